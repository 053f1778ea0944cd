package io.murmur.sidecar.testing;

import static org.junit.jupiter.api.Assertions.assertEquals;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.murmur.config.HostPort;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.cli.team.Tunnel;
import io.murmur.sidecar.feature.enrol.JoinToken;
import io.murmur.sidecar.feature.gateway.GatewayDirectory;
import io.murmur.sidecar.feature.ledger.LedgerPrefixes;
import io.murmur.sidecar.run.Sidecar;
import java.io.IOException;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.Stream;

/** Servers from {@code murmur init}, and the tunnels of jobs, in this JVM. */
public final class TeamSwarm implements AutoCloseable {
    private static final List<String> NAMES = List.of("ada", "ben", "cy");

    public final InitSwarm servers;
    private final Map<String, String> variables;
    private final List<Tunnel> tunnels = new ArrayList<>();

    /** Starts three servers with a ledger, or else the issuer alone. */
    public TeamSwarm(Path folder, boolean ledger, Map<String, String> settings) throws Exception {
        variables = new HashMap<>(settings);
        variables.put("MURMUR_API_ROLE", "admin");
        servers = ledger ? new InitSwarm(folder, "--ledger") : new InitSwarm(folder);
        var _ = start("ada");
        if (ledger) {
            for (String name : NAMES.subList(1, NAMES.size())) {
                servers.setUp(name, "join", servers.token(), "--ledger").expect(0);
                var _ = start(name);
            }
            for (Sidecar server : servers.agents()) {
                Eventually.until(() -> new LedgerPrefixes(Objects.requireNonNull(server.ledger())).isAvailable()
                        && server.feature(GatewayDirectory.class).serving().size() == NAMES.size());
            }
            Eventually.until(() -> run("ledger", "list").code() == 0); // the first election may still be running
        }
        Eventually.until(
                () -> servers.nodes().stream().allMatch(node -> node.view().stage() == Lifecycle.READY));
    }

    public Sidecar start(String name) throws Exception {
        return servers.start(name, variables);
    }

    public Requests operator() {
        return Requests.to(servers.agent("ada"));
    }

    public CommandRun run(String... words) {
        return servers.at("ada", words);
    }

    public String invite(String team, String... options) {
        return run(Stream.concat(Stream.of("invite", "--team", team), Stream.of(options))
                        .toArray(String[]::new))
                .assertSuccess();
    }

    /** Starts a tunnel, without waiting for a gateway. */
    public Tunnel tunnel(String token, String name, Map<String, String> environment) throws Exception {
        tunnels.add(new Tunnel(JoinToken.parse(token), name, List.of(), environment, _ -> {}));
        return tunnels.getLast();
    }

    public Tunnel job(String token, String name) throws Exception {
        Tunnel tunnel = tunnel(token, name, Map.of());
        Eventually.until(() -> tunnel.gateway() != null);
        return tunnel;
    }

    /** Returns a job at one server. Jobs choose at random. */
    public Tunnel jobAt(Sidecar server, String token, String name) throws Exception {
        while (true) {
            Tunnel tunnel = job(token, name);
            if (gatewayOf(tunnel).equals(server)) {
                return tunnel;
            }
            tunnel.close();
        }
    }

    public Sidecar gatewayOf(Tunnel job) {
        HostPort address = Objects.requireNonNull(job.gateway());
        return servers.agents().stream()
                .filter(each -> each.node().hostAddress().port() == address.port())
                .findFirst()
                .orElseThrow();
    }

    public static Requests api(Tunnel job) {
        return new Requests(job.address());
    }

    /** Runs a command in a job. */
    public static CommandRun in(Tunnel job, String... words) {
        return CommandRun.at("127.0.0.1:" + job.address().getPort(), words);
    }

    /** Asserts success, and returns a field of the response. */
    public static String field(HttpResponse<String> response, String name) throws IOException {
        assertEquals(200, response.statusCode(), response.body());
        return new ObjectMapper().readTree(response.body()).path(name).asText();
    }

    @Override
    public void close() {
        tunnels.forEach(Tunnel::close);
        servers.close();
    }
}
