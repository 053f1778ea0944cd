package io.murmur.sidecar.feature.team;

import static io.murmur.sidecar.feature.call.Calling.assertKind;
import static io.murmur.sidecar.feature.call.Calling.inBackground;
import static io.murmur.sidecar.testing.TeamSwarm.api;
import static io.murmur.sidecar.testing.TeamSwarm.field;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;
import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.testing.Eventually;
import io.murmur.protocol.testing.Ports;
import io.murmur.sidecar.api.http.Events;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.cli.team.Tunnel;
import io.murmur.sidecar.feature.call.CallDocuments.WorkerDocument;
import io.murmur.sidecar.feature.call.FrameClient;
import io.murmur.sidecar.feature.enrol.JoinToken;
import io.murmur.sidecar.os.process.Account;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.CommandRun;
import io.murmur.sidecar.testing.Launched;
import io.murmur.sidecar.testing.Program;
import io.murmur.sidecar.testing.TeamSwarm;
import io.murmur.sidecar.testing.TestSwarm;
import java.io.BufferedReader;
import java.io.IOException;
import java.io.InputStreamReader;
import java.net.ConnectException;
import java.net.InetAddress;
import java.net.ServerSocket;
import java.net.Socket;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.charset.StandardCharsets;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.Future;
import java.util.function.BiFunction;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** How a job reaches a lone issuer, which is a gateway only once the swarm has a team. */
@Timeout(120)
class TunnelIT {
    @AutoClose
    private final TeamSwarm swarm;

    private final Path folder;

    TunnelIT(@TempDir Path folder) throws Exception {
        this.folder = folder;
        swarm = new TeamSwarm(folder, false, Map.of("MURMUR_GATEWAY_REQUESTS", "100"));
    }

    private int port() {
        return swarm.servers.agent("ada").node().hostAddress().port();
    }

    @Test
    @Tag("thorough")
    void thePortOpensWithTheFirstTeamAndAJobsCommandEndsWithIt() throws Exception {
        assertThrows(ConnectException.class, () -> new Socket(InetAddress.getLoopbackAddress(), port()).close());
        Program.onThePath("curl");
        String script = "curl -s $MURMUR_API/v1/access; echo \" token=$MURMUR_JOIN_TOKEN.\"; sleep 600";
        try (Program job = Program.start(
                "job",
                folder,
                Launched.murmur(List.of(), "join", swarm.invite("a"), "--name=one", "--", "sh", "-c", script),
                Map.of())) {
            Eventually.until(() -> job.log().contains("\"team\":\"a\",\"job\":\"one\",\"ledger\":false} token=."));
            swarm.run("jobs", "stop", "--team", "a").expect(0);
            assertEquals(143, job.awaitExit());
            assertTrue(job.log().contains("murmur: the job was ended: an operator has stopped its team"), job.log());
        }
    }

    @Test
    void anotherUserNeedsToBeNamed() throws Exception {
        assumeTrue(Account.ownUser() == 0, "only root can act as another user");
        Program.onThePath("curl");
        String token = swarm.invite("a");
        for (String users : List.of("", "1, 65534")) {
            Tunnel job = swarm.tunnel(token, "one", Map.of("MURMUR_API_USERS", users));
            Eventually.until(() -> job.gateway() != null);
            String url = "http://127.0.0.1:" + job.address().getPort() + "/v1/access";
            Process curl = new ProcessBuilder(
                            "setpriv",
                            "--reuid=65534",
                            "--regid=65534",
                            "--clear-groups",
                            "curl",
                            "-s",
                            "--noproxy",
                            "*",
                            url)
                    .start();
            String response = new String(curl.getInputStream().readAllBytes(), StandardCharsets.UTF_8);
            assertTrue(response.contains(users.isEmpty() ? "may not use" : "\"team\":\"a\""), response);
        }
    }

    @Test
    void aJobThatCannotConnectNamesThePortAndTheCause() throws Exception {
        String closed = "127.0.0.1:" + Ports.free();
        Tunnel job = swarm.tunnel(
                swarm.invite("a", "--address", closed),
                "one",
                Map.of("HTTPS_PROXY", closed, "no_proxy", "x.test, 127.0.0.0/8"));
        Eventually.until(() -> job.trouble().contains(closed + ": Connection refused"));
    }

    @Test
    void manyNewConnectionsGetNoRequestRefused() throws Exception {
        Tunnel job = swarm.job(swarm.invite("a"), "one");
        List<Future<Integer>> statuses = IntStream.range(0, 8)
                .mapToObj(_ -> inBackground(() -> api(job).get("/v1/version").statusCode()))
                .toList();
        for (Future<Integer> status : statuses) {
            assertEquals(200, status.get());
        }
    }

    @Test
    @Tag("thorough")
    void connectionsBeyondTheRateAreRefusedByNameBeforeTheirClientsTimeOut() throws Exception {
        Tunnel job = swarm.job(swarm.invite("a"), "one");
        List<Future<HttpResponse<String>>> responses = IntStream.range(0, 64)
                .mapToObj(_ -> inBackground(() -> api(job).get("/v1/version")))
                .toList();
        Set<Integer> statuses = new HashSet<>();
        for (Future<HttpResponse<String>> response : responses) {
            statuses.add(response.get().statusCode());
        }
        assertEquals(Set.of(200, 429), statuses);
    }

    @Test
    void aJobEndsWithItsToken() throws Exception {
        Tunnel job = swarm.tunnel(swarm.invite("a", "--ttl", "2s"), "one", Map.of());
        Eventually.until(() -> job.stop().equals(Optional.of("its token has expired")));
    }

    @Test
    void aCallForTheGatewayItselfReachesNoTeam() throws Exception {
        try (Events worker = api(swarm.job(swarm.invite("a"), "one")).events("/v1/calls/job", null)) {
            worker.next("ready", WorkerDocument.class);
            assertKind("no-instance", swarm.operator().post("/v1/calls?agent=ada&timeout=5s", ""));
        }
    }

    @Test
    void aGatewayOfAnotherSwarmIsRefused() throws Exception {
        JoinToken own = JoinToken.parse(swarm.invite("a"));
        Tunnel job = swarm.tunnel(
                JoinToken.of(own.key(), own.key().publicKey(), JoinToken.NO_END, own.seeds())
                        .forTeam()
                        .text(),
                "one",
                Map.of());
        Eventually.until(() -> job.trouble().contains("another swarm"));
        assertNull(job.gateway());
    }

    @Test
    void aProxyGetsTheGatewaysNameAndThePassword() throws Exception {
        String token = swarm.invite("a", "--address", "gateway.test:443");
        assertEquals("[gateway.test:443]", JoinToken.parse(token).seeds().toString());
        try (ServerSocket proxy = new ServerSocket(0, 8, InetAddress.getLoopbackAddress())) {
            var _ = inBackground(() -> {
                while (true) {
                    Socket client = proxy.accept();
                    var _ = inBackground(() -> forward(client));
                }
            });
            String address = "@127.0.0.1:" + proxy.getLocalPort();
            Tunnel refused = swarm.tunnel(token, "one", Map.of("HTTPS_PROXY", "http://ada:wrong" + address));
            Eventually.until(() -> refused.trouble().contains("of HTTPS_PROXY: it responded with HTTP/1.1 407"));
            assertFalse(refused.trouble().contains("wrong"));
            Tunnel job = swarm.tunnel(token, "two", Map.of("https_proxy", "http://ada:p%40ss" + address));
            Eventually.until(() -> job.gateway() != null);
            assertEquals("v", field(api(job).put("/v1/entries/k", "v"), "value"));
        }
    }

    private long forward(Socket client) throws IOException {
        try (client) {
            BufferedReader lines =
                    new BufferedReader(new InputStreamReader(client.getInputStream(), StandardCharsets.US_ASCII));
            List<String> head = lines.lines().takeWhile(line -> !line.isEmpty()).toList();
            boolean admitted = head.containsAll(
                    List.of("CONNECT gateway.test:443 HTTP/1.1", "Proxy-Authorization: Basic YWRhOnBAc3M="));
            client.getOutputStream()
                    .write(("HTTP/1.1 " + (admitted ? 200 : 407) + "\r\n\r\n").getBytes(StandardCharsets.US_ASCII));
            try (Socket gateway = new Socket(InetAddress.getLoopbackAddress(), port())) {
                var _ = inBackground(() -> gateway.getInputStream().transferTo(client.getOutputStream()));
                return client.getInputStream().transferTo(gateway.getOutputStream());
            }
        }
    }

    @Test
    void aTeamBeyondItsRateIsRefusedByNameAndAnotherIsServed() throws Exception {
        Tunnel flood = swarm.job(swarm.invite("a"), "one");
        Tunnel other = swarm.job(swarm.invite("b"), "two");
        try (FrameClient frames = FrameClient.open(flood.address(), "")) {
            String calls = "x".repeat(1_000_000);
            var _ = inBackground(() -> {
                for (long id = 1; ; id++) {
                    frames.send(FrameClient.CALL, id, calls, "service=none&timeout=1ms");
                }
            });
            // One request at a time would only be delayed. Each of these counts for a sixth of a second.
            Requests api = api(flood);
            CompletableFuture<HttpResponse<String>> refused = new CompletableFuture<>();
            for (int i = 0; i < 8; i++) {
                var _ = inBackground(() -> {
                    while (!refused.isDone()) {
                        HttpResponse<String> response = api.put("/v1/entries/k", "x".repeat(100_000));
                        if (response.body().contains("team-limit")) {
                            refused.complete(response);
                        }
                    }
                    return true;
                });
            }
            String detail = assertKind("team-limit", refused.get());
            assertEquals("the team a makes more than 100 requests a second at this agent (gateway.requests)", detail);
            assertEquals("v", field(api(other).put("/v1/entries/k", "v"), "value"));
        }
    }

    @Test
    void anApiTokenPassesTheSameGate() throws Exception {
        Path file = folder.resolve("tokens");
        CommandRun.of("token", "x", "admin", "--team", "a", "--file", file.toString())
                .expectError(2);
        String token = CommandRun.succeed(
                "token", "x", "write", "--team", "a", "--quota", "512KiB", "--file", file.toString());
        try (TestSwarm plain = new TestSwarm()) {
            Sidecar agent = plain.start("api: {tokens: '%s'}".formatted(file));
            Requests api = Requests.to(agent);
            BiFunction<String, String, HttpRequest.Builder> put = (path, body) -> api.request(path)
                    .header("Authorization", "Bearer " + token)
                    .PUT(HttpRequest.BodyPublishers.ofString(body));
            assertEquals("k", field(api.send(put.apply("/v1/entries/k", "v")), "key"));
            assertNotNull(agent.node()
                    .view()
                    .state()
                    .get(Scope.SWARM, "team/a/k".getBytes(StandardCharsets.UTF_8), new Hasher()));
            assertKind("quota", api.send(put.apply("/v1/entries/large", "x".repeat(600_000))));
            assertKind("role", api.send(put.apply("/v1/tags/role", "v")));
        }
    }
}
