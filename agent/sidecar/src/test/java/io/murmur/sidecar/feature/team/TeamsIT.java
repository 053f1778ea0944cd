package io.murmur.sidecar.feature.team;

import static io.murmur.sidecar.feature.call.Calling.assertKind;
import static io.murmur.sidecar.feature.call.Calling.inBackground;
import static io.murmur.sidecar.testing.TeamSwarm.api;
import static io.murmur.sidecar.testing.TeamSwarm.field;
import static io.murmur.sidecar.testing.TeamSwarm.in;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.state.Scope;
import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.api.AgentCalls;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.Events;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.cli.team.Tunnel;
import io.murmur.sidecar.feature.call.CallDocuments.WorkerDocument;
import io.murmur.sidecar.feature.enrol.JoinToken;
import io.murmur.sidecar.feature.team.JobDocuments.JobsDocument;
import io.murmur.sidecar.feature.team.JobDocuments.UsageDocument;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.WriteLease;
import io.murmur.sidecar.host.write.Condition;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.CommandRun;
import io.murmur.sidecar.testing.TeamSwarm;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.Future;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.concurrent.atomic.AtomicInteger;
import java.util.stream.IntStream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What operators and jobs do in a swarm whose gateways all run. */
@Timeout(180)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TeamsIT {
    @AutoClose
    private final TeamSwarm swarm;

    private final Path folder;

    TeamsIT(@TempDir Path folder) throws Exception {
        this.folder = folder;
        swarm = new TeamSwarm(folder, true, Map.of("MURMUR_GATEWAY_REQUESTS", "20000"));
    }

    private String invite(String team) {
        return swarm.invite(team, "--quota", "1MiB");
    }

    private UsageDocument usage(String team) {
        return Objects.requireNonNull(
                Json.read(swarm.run("jobs", "--team", team, "--json").assertSuccess(), JobsDocument.class)
                        .teams()
                        .getFirst()
                        .usage());
    }

    @Test
    @Tag("thorough")
    void aTeamThatRenewsManySessionsGetsNoMoreButKeepsThem(@TempDir Path own) throws Exception {
        try (TeamSwarm slow = new TeamSwarm(own, true, Map.of("MURMUR_GATEWAY_REQUESTS", "100"))) {
            Requests api = api(slow.job(slow.invite("a"), "one"));
            String session = "/v1/sessions/" + field(api.post("/v1/sessions?ttl=1m", ""), "session");
            AtomicBoolean done = new AtomicBoolean();
            List<Future<Integer>> renewals = IntStream.range(0, 8)
                    .mapToObj(_ -> inBackground(() -> {
                        int status = 200;
                        while (status == 200 && !done.get()) {
                            status = api.put(session, "").statusCode();
                        }
                        return status;
                    }))
                    .toList();

            HttpResponse<String> refusal =
                    Eventually.read(() -> api.post("/v1/sessions", ""), each -> each.statusCode() != 200);

            assertTrue(assertKind("team-limit", refusal).contains("as many sessions as this agent can renew"));
            done.set(true);
            for (Future<Integer> each : renewals) {
                assertEquals(200, each.get());
            }
        }
    }

    @Test
    void aWriteThatReachesTheEventLoopAfterItsLeaseIsNotApplied() throws Exception {
        Thread requester = Thread.currentThread();
        Node node = swarm.servers.agent("ada").node();

        var write = WriteLease.during(
                () -> Thread.currentThread().equals(requester),
                () -> node.writes().put(new byte[] {'k'}, new byte[1], Scope.SWARM, Condition.NONE));

        assertTrue(assertThrows(ApiException.class, () -> AgentCalls.await(write))
                .problem()
                .is(ProblemKind.LEAVING));
        assertKind("not-found", swarm.operator().get("/v1/entries/k"));
    }

    @Test
    void theCommandsWorkUnchangedAndAnExportMovesToAnotherTeam() throws Exception {
        Tunnel from = swarm.job(invite("from"), "one");
        Tunnel to = swarm.job(invite("to"), "two");
        in(from, "put", "colour", "red").expect(0);
        in(from, "counter", "add", "done", "3").expect(0);
        in(from, "set", "add", "seen", "x").expect(0);
        assertTrue(in(from, "list").assertSuccess().matches("(?s)KEY.*\\ncolour +red.*"));
        assertEquals(
                "red",
                CommandRun.soon(swarm.servers.agent("ada"), "get", "team/from/colour")
                        .strip());
        Path export =
                Files.writeString(folder.resolve("export"), in(from, "export").expect(0));
        in(to, "import", export.toString()).expect(0);
        assertEquals("red", in(to, "get", "colour").assertSuccess());
        assertEquals("3", field(api(to).get("/v1/counters/done"), "value"));
        assertTrue(in(to, "members").expectError(1).contains("the team to may not use GET /v1/members"));
    }

    @Test
    void aStoppedTeamIsShutOutAndAPurgeLeavesNothing() throws Exception {
        String token = invite("gone");
        List<Tunnel> jobs = List.of(swarm.job(token, "one"), swarm.job(token, "two"), swarm.job(token, "three"));
        for (Tunnel job : jobs) {
            String name = Integer.toString(job.address().getPort());
            api(job).put("/v1/entries/" + name + "?ttl=1h", "x".repeat(20_000));
            api(job).put("/v1/ledger/" + name, "v");
            api(job).post("/v1/maxima/" + name, "{\"value\": 1}");
            api(job).post("/v1/counters/all", "{\"amount\": 1}");
            field(
                    api(job).put(
                                    "/v1/locks/" + name + "?session="
                                            + field(api(job).post("/v1/sessions?ttl=1h", ""), "session"),
                                    ""),
                    "token");
        }
        assertTrue(swarm.run("ledger", "locks").assertSuccess().contains("gone/two"));
        String listed = swarm.run("jobs", "--team", "gone").assertSuccess();
        assertTrue(listed.matches("(?s).*\\ngone +1 +3 +1 ?MiB .*gone/one.*gone/three.*gone/two.*"), listed);

        assertEquals("jobs stopped: 1", swarm.run("jobs", "stop", "gone/two").assertSuccess());
        Eventually.until(() -> jobs.get(1).stop().isPresent());
        assertKind("role", api(jobs.get(1)).get("/v1/entries"));
        assertEquals(200, api(jobs.get(0)).get("/v1/entries").statusCode());

        assertTrue(
                swarm.servers.at("ben", "jobs", "stop", "--team", "gone").err().contains("Run this at an issuer"));
        assertTrue(swarm.run("jobs", "stop", "--team", "gone", "--purge")
                .assertSuccess()
                .startsWith("jobs stopped: 2; tokens deleted: 1"));
        Tunnel late = swarm.tunnel(token, "late", Map.of());
        Eventually.until(() -> late.stop().isPresent()
                && jobs.stream().allMatch(job -> job.stop().isPresent()));
        Tunnel next = swarm.job(swarm.invite("gone"), "next");
        swarm.servers.awaitConvergence();
        for (String list : List.of("entries", "ledger", "locks", "sessions", "maxima", "counters")) {
            String body = api(next).get("/v1/" + list).body();
            assertTrue(body.matches("\\{\"\\w+\":\\[].*"), body);
        }
    }

    @Test
    @Tag("thorough")
    void writersAtAllGatewaysExceedAQuotaByAtMostATenthAndMayStillDelete() throws Exception {
        for (int bytes : List.of(2_000, 100_000)) {
            String team = "full-" + bytes;
            String token = invite(team);
            List<Tunnel> jobs = new ArrayList<>();
            for (Sidecar server : swarm.servers.agents()) {
                jobs.add(swarm.jobAt(server, token, "writer"));
            }
            AtomicInteger keys = new AtomicInteger();
            List<Future<HttpResponse<String>>> refusals = IntStream.range(0, 12)
                    .mapToObj(i -> inBackground(() -> {
                        HttpResponse<String> last;
                        do {
                            int key = keys.incrementAndGet();
                            last = api(jobs.get(i % 3))
                                    .put(
                                            "/v1/entries/k" + key,
                                            "%08d".formatted(key).repeat(bytes / 8));
                        } while (last.statusCode() == 200);
                        return last;
                    }))
                    .toList();
            for (var refusal : refusals) {
                assertTrue(assertKind("quota", refusal.get()).startsWith("the team " + team + " has"));
            }
            swarm.servers.awaitConvergence();
            long stored = bytes
                    * (swarm.operator()
                                    .get("/v1/entries?limit=10000&prefix=team/" + team + "/")
                                    .body()
                                    .split("\"key\"", -1)
                                    .length
                            - 1L);
            assertTrue(stored > 0.7 * (1 << 20) && stored <= 1.1 * (1 << 20), stored + " bytes");
            assertEquals(
                    200, api(jobs.getFirst()).delete("/v1/entries?prefix=k").statusCode());
            assertEquals(
                    200,
                    api(jobs.getFirst())
                            .put("/v1/entries/again", "x".repeat(bytes))
                            .statusCode());
        }
    }

    @ParameterizedTest
    @ValueSource(strings = {"entries", "ledger"})
    void aFullTeamMayReplaceAValueByOneThatIsNoLarger(String store) throws Exception {
        Requests api = api(swarm.job(swarm.invite("tight-" + store, "--quota", "512KiB"), "one"));
        String keys = "/v1/" + store + "/";
        api.put(keys + "status", "x".repeat(2_000));
        int key = 0;
        for (int bytes : List.of(30_000, 1_000)) {
            while (api.put(keys + key, "x".repeat(bytes)).statusCode() == 200) {
                key++;
            }
        }
        assertKind("quota", api.put(keys + "status", "y".repeat(2_001)));
        assertKind("quota", api.put(keys + "other", "y".repeat(2_000)));
        assertEquals(200, api.put(keys + "status", "y".repeat(2_000)).statusCode());
    }

    @Test
    void aStopReachesNoNamesOfMembersOrOfOtherTeams() throws Exception {
        swarm.run("put", "team/never/k", "v").expect(0);
        assertTrue(swarm.run("jobs", "stop", "--team", "never", "--purge")
                .expectError(1)
                .contains("no join token"));
        assertEquals("v", swarm.run("get", "team/never/k").assertSuccess());

        Tunnel job = swarm.job(swarm.invite("named", "--quota", "512KiB"), "common");
        assertTrue(swarm.run("jobs", "stop", "common").err().contains("TEAM/JOB"));
        assertEquals(200, api(job).get("/v1/entries").statusCode());
    }

    @Test
    @Tag("thorough")
    void theLedgerHasTheSameQuota() throws Exception {
        Tunnel job = swarm.job(invite("books"), "one");
        int keys = 0;
        while (api(job).put("/v1/ledger/k" + keys, "x".repeat(50_000)).statusCode() == 200) {
            keys++;
        }
        assertEquals(20, keys);
        assertTrue(assertKind("quota", api(job).put("/v1/ledger/more", "x".repeat(50_000)))
                .contains("in the ledger"));
        Eventually.until(() -> Objects.requireNonNullElse(usage("books").ledgerBytes(), 0L) > 1_000_000);
        assertEquals(200, api(job).delete("/v1/ledger/k0").statusCode());
        assertEquals(200, api(job).put("/v1/ledger/more", "x".repeat(50_000)).statusCode());
    }

    @Test
    @Tag("thorough")
    void aTeamLeavesCountersForOthers() throws Exception {
        Tunnel job = swarm.job(invite("counts"), "one");
        List<Future<HttpResponse<String>>> refusals = IntStream.range(0, 16)
                .mapToObj(i -> inBackground(() -> {
                    for (int n = 0; ; n++) {
                        var response = api(job).post("/v1/counters/c" + i + "-" + n, "{\"amount\": 1}");
                        if (response.statusCode() != 200) {
                            return response;
                        }
                    }
                }))
                .toList();
        for (var refusal : refusals) {
            assertTrue(assertKind("quota", refusal.get())
                    .matches("the team counts has \\d+ counters, and may have 5\\d\\d"));
        }
        assertEquals(200, api(job).post("/v1/counters/c0-0", "{\"amount\": 1}").statusCode());
        assertEquals(
                200,
                swarm.operator().post("/v1/counters/own", "{\"amount\": 1}").statusCode());
    }

    @Test
    @Tag("thorough")
    void aGatewayTakesMoreWorkersThanServicesButNotEveryService() throws Exception {
        Tunnel job = swarm.job(invite("many"), "one");
        List<Events> workers = new ArrayList<>();
        for (int i = 0; i < 70 + 63; i++) {
            workers.add(api(job).events("/v1/calls/" + (i < 70 ? "same" : "s" + i), null));
            workers.getLast().next("ready", WorkerDocument.class);
        }
        assertTrue(assertKind("team-limit", api(job).get("/v1/calls/another"))
                .startsWith("the team many has workers with 64"));
        try (Events own = Requests.to(swarm.gatewayOf(job)).events("/v1/calls/own", null)) {
            own.next("ready", WorkerDocument.class);
        }
        for (Events worker : workers) {
            worker.close();
        }
    }

    @Test
    void inviteRefusesWhatTheSwarmCannotHoldAndNamesInUse() throws Exception {
        assertTrue(
                swarm.run("invite", "--team", "big", "--quota", "64GiB").err().contains("murmur capacity"));
        assertTrue(swarm.run("invite", "--team", "a--b").expectError(1).contains("single dashes"));
        swarm.run("put", "team/old/plan", "x").expect(0);
        assertTrue(swarm.run("invite", "--team", "old").err().contains("--force"));
        assertEquals(
                "x",
                in(swarm.job(swarm.invite("old", "--force", "--quota", "1MiB"), "one"), "get", "plan")
                        .assertSuccess());
    }

    @Test
    void aTeamsTokenEnrolsNoMemberEvenIfItClaimsTo() throws Exception {
        JoinToken token = JoinToken.parse(invite("sly"));
        String claimed = JoinToken.of(
                        token.key(),
                        swarm.servers.agent("ada").voting().authorities().current(),
                        JoinToken.NO_END,
                        token.seeds().subList(0, 1))
                .text();
        assertNotEquals(
                0, swarm.servers.setUp("sly", "join", claimed, "--timeout=2s").code());
        assertFalse(swarm.run("invite", "enrolled").assertSuccess().contains("sly"));
    }

    @Test
    void aMemberWithoutTheLedgerUsesThatOfAGateway() throws Exception {
        swarm.servers.setUp("dee", "join", swarm.servers.token()).expect(0);
        Sidecar dee = swarm.start("dee");
        try {
            Requests member = Requests.to(dee);
            Eventually.until(() -> member.get("/v1/ledger").statusCode() == 200);
            try (Events watch = member.events("/v1/ledger-watch?prefix=a%20", null)) {
                assertEquals("ready", watch.next().name());
                String version = field(member.put("/v1/ledger/a%20%7Cb", "v"), "version");
                assertTrue(watch.next().data().contains("a |b"));
                assertEquals(
                        Optional.of("\"" + version + "\""),
                        member.get("/v1/ledger/a%20%7Cb").headers().firstValue("ETag"));
            }
            assertKind(
                    "precondition",
                    member.send(member.request("/v1/ledger/a%20%7Cb")
                            .header("If-None-Match", "*")
                            .PUT(HttpRequest.BodyPublishers.noBody())));
            String session = field(member.post("/v1/sessions", ""), "session");
            assertEquals("dee", field(member.put("/v1/locks/relayed?session=" + session, ""), "owner"));
            assertKind(
                    "role",
                    member.delete("/v1/sessions/" + field(swarm.operator().post("/v1/sessions", ""), "session")));
            assertKind("no-ledger", member.post("/v1/ledger-backups", ""));
        } finally {
            swarm.servers.leave(dee);
        }
    }
}
