package io.murmur.sidecar.testing;

import com.fasterxml.jackson.databind.JsonNode;
import io.murmur.config.ConfigReader;
import io.murmur.protocol.testing.Ports;
import io.murmur.sidecar.trust.security.Keyring;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.nio.file.Files;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/** A hierarchical swarm of agent processes, started as the launcher starts them. The first agent is the seed. */
public final class ProcessSwarm implements AutoCloseable {
    private static final Path TARGET = Path.of("target").toAbsolutePath();

    private final Path folder;
    private final TestAuthority authority;
    private final String endpoint;
    private final String key = Keyring.generate(new SecureRandom());
    private final List<Integer> ports;
    private final List<Member> members = new ArrayList<>();

    /** One agent process. */
    public record Member(String name, String id, String api, Program program) {
        public int put(String key, String value, String... headers) throws IOException, InterruptedException {
            HttpRequest.Builder request = entry(key).PUT(BodyPublishers.ofString(value));
            return PlainHttp.send(headers.length == 0 ? request : request.headers(headers));
        }

        public int delete(String key) throws IOException, InterruptedException {
            return PlainHttp.send(entry(key).DELETE());
        }

        public int get(String path) throws IOException, InterruptedException {
            return PlainHttp.send(HttpRequest.newBuilder(URI.create(api + path)));
        }

        private HttpRequest.Builder entry(String key) {
            return HttpRequest.newBuilder(URI.create(api + "/v1/entries/" + key));
        }

        /** Returns the agent's health document. */
        JsonNode health() throws IOException, InterruptedException {
            return PlainHttp.json(URI.create(api + "/v1/health"));
        }
    }

    /** Starts the agents, and waits until they all know each other. */
    public static ProcessSwarm start(Path folder, String endpoint, List<String> names) throws Exception {

        ProcessSwarm swarm = new ProcessSwarm(folder, endpoint, names.size());
        try {
            for (String name : names) {
                swarm.join(name);
            }
            for (Member member : swarm.members) {
                member.program.await(
                        "all agents know each other",
                        () -> member.health().path("members").asInt() == names.size());
            }
            return swarm;
        } catch (Exception | AssertionError e) {
            swarm.close();
            throw e;
        }
    }

    private ProcessSwarm(Path folder, String endpoint, int size) {
        this.folder = folder;
        this.authority = TestAuthority.create(folder);
        this.endpoint = endpoint;
        this.ports = Ports.free(2 * size);
    }

    private void join(String name) throws Exception {
        int number = members.size();
        String api = "127.0.0.1:" + ports.get(2 * number + 1);
        Map<String, String> environment = new HashMap<>();
        set(environment, "agent.name", name);
        set(environment, "agent.bind", "127.0.0.1:" + ports.get(2 * number));
        if (number > 0) {
            set(environment, "agent.join", "127.0.0.1:" + ports.getFirst());
        }
        set(environment, "api.bind", api);
        set(environment, "swarm.topology", "hierarchical");
        set(environment, "security.keys", key);
        set(environment, "security.authority", authority.publicFile().toString());
        set(environment, "store.dataDir", folder.resolve("store-" + name).toString());
        set(environment, "telemetry.endpoint", endpoint);
        set(environment, "telemetry.interval", "1s");
        set(environment, "telemetry.metrics", "all");
        set(environment, "telemetry.spanShare", "1");
        Program program = Program.start(name, folder, command(), environment);
        URI version = URI.create("http://" + api + "/v1/version");
        program.awaitOk(version);
        String id = PlainHttp.json(version).get("agent").asText();
        members.add(new Member(name, id, "http://" + api, program));
    }

    public static void set(Map<String, String> environment, String key, String value) {
        environment.put(ConfigReader.variable(key), value);
    }

    /**
     * Returns the command that starts an agent: with the launcher's options, or by the installed launcher that
     * {@code -Dmurmur.installed} names.
     */
    public static List<String> command() throws IOException {
        return murmur("agent");
    }

    /** Returns any command line, launched in the same way, as a mutable list. */
    public static List<String> murmur(String... words) throws IOException {
        if (!Launched.INSTALLED.isEmpty()) {
            return Launched.murmur(List.of(), words);
        }
        List<String> options =
                List.of("-XX:+UseCompactObjectHeaders", "-Djdk.reflect.useNativeAccessorOnly=true", "-Xmx64m");
        return Launched.murmur(classPath(), options, words);
    }

    /**
     * Returns the launcher's class path, which is the module's jar and its libraries, or the test's own if they are not
     * built.
     */
    public static String classPath() throws IOException {
        try (Stream<Path> files = Files.list(TARGET)) {
            return files.filter(file -> file.getFileName().toString().matches("murmur-sidecar-.*(?<!tests)\\.jar"))
                    .findFirst()
                    .map(jar -> jar + File.pathSeparator + TARGET.resolve("lib") + File.separator + "*")
                    .orElseGet(() -> System.getProperty("java.class.path"));
        }
    }

    /** Makes the first agent the only voter. */
    public void found() {
        Member voter = members.getFirst();
        Path epoch = authority.found(List.of(folder.resolve("store-" + voter.name, voter.name + ".request")));
        CommandRun.at(URI.create(voter.api).getAuthority(), "found", epoch.toString())
                .assertSuccess();
    }

    public List<Member> members() {
        return members;
    }

    /** Returns the agents that are still running. */
    public List<Member> running() {
        return members.stream().filter(member -> member.program.running()).toList();
    }

    /** Stops every running agent gracefully. */
    public void leave() throws InterruptedException {
        for (Member member : running()) {
            member.program.stop();
        }
    }

    @Override
    public void close() {
        members.forEach(member -> member.program.close());
    }
}
