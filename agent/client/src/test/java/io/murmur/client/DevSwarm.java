package io.murmur.client;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.murmur.client.common.Watch;
import io.murmur.client.internal.Request;
import io.murmur.protocol.testing.TcpRelay;
import io.murmur.sidecar.testing.Launched;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.URI;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.UUID;
import java.util.function.Predicate;
import java.util.stream.StreamSupport;
import org.junit.jupiter.api.extension.ExtensionContext;
import org.junit.jupiter.api.extension.ParameterContext;
import org.junit.jupiter.api.extension.ParameterResolver;

/** The swarm of {@code murmur dev}, in a child process. All tests share one, so each uses names of its own. */
final class DevSwarm implements AutoCloseable {
    static final int SIZE = 4;

    /** The lock of the classes that use the shared swarm, whose counts and votes would mix. */
    static final String SHARED = "the shared swarm";

    private final Process process;
    private final JsonNode document;
    private final List<URI> apis = new ArrayList<>();

    /** Passes the swarm to the constructors of tests. It stops after the last test. */
    static final class Shared implements ParameterResolver {
        @Override
        public boolean supportsParameter(ParameterContext parameter, ExtensionContext context) {
            return parameter.getParameter().getType() == DevSwarm.class;
        }

        @Override
        public Object resolveParameter(ParameterContext parameter, ExtensionContext context) {
            return context.getRoot()
                    .getStore(ExtensionContext.Namespace.GLOBAL)
                    .getOrComputeIfAbsent(DevSwarm.class, _ -> new DevSwarm(), DevSwarm.class);
        }
    }

    private DevSwarm() {
        this(Map.of(), "" + SIZE);
    }

    /** Starts a swarm that is not shared. */
    DevSwarm(Map<String, String> environment, String... arguments) {
        List<String> command = Launched.murmur(List.of("-Dmurmur.root=../.."), "dev", "--port", "0", "--json");
        command.addAll(List.of(arguments));
        ProcessBuilder builder = new ProcessBuilder(command).redirectError(ProcessBuilder.Redirect.INHERIT);
        builder.environment().putAll(environment);
        try {
            process = builder.start();
            String line = Objects.requireNonNull(process.inputReader().readLine(), "murmur dev did not start");
            document = new ObjectMapper().readTree(line);
            document.path("agents")
                    .forEach(agent -> apis.add(URI.create(agent.path("api").asText())));
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    /** Returns what {@code murmur dev --json} printed. */
    JsonNode document() {
        return document;
    }

    static String uniqueName() {
        return "n" + UUID.randomUUID();
    }

    /** Returns a client that outlasts an election on a busy machine. */
    MurmurClient client(int agent) {
        return MurmurClient.at(apis.get(agent).toString()).withRetries(10);
    }

    TcpRelay relay(int agent) throws IOException {
        return new TcpRelay(apis.get(agent).getPort());
    }

    /** Sends a request for which the client has no method. */
    void send(Request request) {
        AgentRequests.to(apis.getFirst().toString()).send(request.idempotent());
    }

    /** Skips events until one matches. */
    static <T> T first(Watch<T> watch, Predicate<T> wanted) {
        return StreamSupport.stream(watch.spliterator(), false)
                .filter(wanted)
                .findFirst()
                .orElseThrow();
    }

    @Override
    public void close() {
        process.destroy();
        process.onExit().join();
    }
}
