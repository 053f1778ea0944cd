package io.murmur.sidecar.feature.kv;

import static io.murmur.sidecar.api.http.Requests.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.testing.Eventually;
import io.murmur.sidecar.api.http.Events;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.api.http.Route;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.CommandRun;
import io.murmur.sidecar.testing.DnsClient;
import io.murmur.sidecar.testing.TestSwarm;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;
import org.junit.jupiter.api.AutoClose;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** An agent whose peer's entries do not fit. */
@Timeout(120)
class IncompleteIT {
    /** Each route must match this or {@link #SERVED}. */
    static final String REJECTED = "GET /v1/(entries|proofs|signed-proofs|convergence|watch|events|services"
            + "|targets|choose|census/watch|authority/former)(/.*)?|GET /v1/count/.*"
            + "|\\w+ /v1/(sets|maps|maxima|minima|counters|questions|questions-watch|decisions|voters|epoch|censuses"
            + "|post-quantum/attestation)(/.*)?|\\w+ /v1/aggregates(/\\{aggregate}(/watch)?)?";

    /** These do not answer from the entries, or are needed to repair the swarm. */
    private static final String SERVED = "(PUT|POST|DELETE) /v1/(entries|services|events)(/.*)?"
            + "|GET /v1/(count|authority|post-quantum/key|census/request)|\\w+ /v1/aggregates/.*/value"
            + "|\\w+ /v1/(application|discarded|network|patterns|tree|leader|groups|members|swarm|revocations|admission"
            + "|authority/(plans|passports|deletions)|ledger[-a-z]*|sessions|locks|locks-watch|queries|query-responses"
            + "|calls|call-[a-z]+|workers|traces|reports|tags|reload|keys|key-permits|version|access|health"
            + "|passport-request|member-keys|join-tokens|enrolments|issuers|delegations|capacity|jobs|teams)(/.*)?";

    @AutoClose
    private final TestSwarm swarm = new TestSwarm("{agent: {leave: 10ms}, dns: {bind: '127.0.0.1:0'}}");

    private final String disk;
    private final Sidecar small;
    private final Requests api;
    private final Requests large;

    IncompleteIT(@TempDir Path folder) throws Exception {
        disk = "{agent: {name: small}, store: {dataDir: '" + folder + "'}}";
        large = Requests.to(swarm.start());
        small = swarm.start(swarm.config(disk, "limits: {state: 64KiB}"));
        api = Requests.to(small);
        swarm.awaitMembers();
        large.put("/v1/entries/held", "old");
        Eventually.until(() -> api.get("/v1/entries/held").statusCode() == 200
                && api.get("/v1/health/ready").statusCode() == 200);
    }

    private void overfill() throws Exception {
        for (int i = 0; i < 20; i++) {
            String path = "/v1/entries/fill/" + i;
            Eventually.until(() -> large.put(path, "x".repeat(10_000)).statusCode() == 200);
        }
        TestSwarm.awaitTrouble(small, Trouble.INCOMPLETE, "more heap");
    }

    private static void assertIncomplete(HttpResponse<String> response) {
        assertTrue(assertProblem(503, response).is(ProblemKind.INCOMPLETE), response::body);
        assertEquals(Optional.of("5"), response.headers().firstValue("Retry-After"));
    }

    @Test
    void itIsUnreadyAndAnswersNothingFromItsEntries() throws Exception {
        overfill();

        assertEquals(503, api.get("/v1/health/ready").statusCode());
        assertEquals(200, api.get("/v1/health/live").statusCode());
        assertTrue(CommandRun.at(small, "doctor").expect(1).contains("incomplete: the agent lacks entries"));
        assertTrue(CommandRun.at(small, "get", "held").expectError(1).contains("use another agent"));
        CommandRun export = CommandRun.at(small, "export");
        assertEquals(1, export.expect(1).lines().count(), "only the header");
        assertTrue(export.err().contains("lacks entries"));
        for (Route route : small.routes()) {
            String name = route.method() + " " + route.path();
            assertTrue(name.matches(REJECTED) != name.matches(SERVED), name + " must be in one list");
            if (name.matches(REJECTED)) {
                String path = route.path().replaceAll("\\{\\w+}", "0");
                assertIncomplete(api.send(api.request(path).method(route.method(), BodyPublishers.noBody())));
            } else if (route.stateReads() != null) {
                assertTrue(name.matches("GET /v1/members|POST /v1/queries/.*"), name + " must be served");
            }
        }
        assertIncomplete(api.get("/v1/members?where=role=db"));
        assertIncomplete(api.post("/v1/queries/load?where=role=db", ""));
        assertIncomplete(api.post("/v1/calls?service=echo", ""));
        assertIncomplete(api.send(
                api.request("/v1/entries/new").header("If-None-Match", "*").PUT(BodyPublishers.noBody())));
        assertIncomplete(
                api.send(api.request("/v1/entries/held").header("If-Match", "*").DELETE()));
        assertIncomplete(
                api.post("/v1/entries", "{\"changes\": [{\"key\": \"new\", \"value\": \"\", \"ifAbsent\": true}]}"));
        try (DnsClient dns = new DnsClient(small)) {
            assertEquals(DnsClient.SERVFAIL, dns.query("web.service.murmur").code());
            assertEquals(1, dns.query("small.member.murmur").answers());
        }

        assertEquals(200, api.get("/v1/members").statusCode());
        assertProblem(404, api.delete("/v1/entries/own?scope=agent"));
        HttpRequest.Builder own = api.request("/v1/entries/own?scope=agent").header("If-None-Match", "*");
        assertEquals(200, api.send(own.PUT(BodyPublishers.ofString("mine"))).statusCode());
        assertTrue(api.get("/v1/entries?scope=agent").body().contains("mine"));
    }

    @Test
    void itDeletesKeysThatItLacksAndReportsNoPartOfAPrefixAsSuccess() throws Exception {
        overfill();
        List<String> lacking = new ArrayList<>();
        for (int i = 0; i < 2; i++) {
            lacking.add("late/" + i);
            assertEquals(
                    200, large.put("/v1/entries/late/" + i, "x".repeat(15_000)).statusCode());
        }

        CommandRun.at(small, "delete", lacking.getFirst()).expect(0);
        String batch = "{\"changes\": [{\"key\": \"" + lacking.getLast() + "\", \"delete\": true}]}";
        assertEquals(200, api.post("/v1/entries", batch).statusCode());
        assertTrue(
                CommandRun.at(small, "delete", "--prefix=held").expectError(1).contains("others may remain"));

        Eventually.until(
                () -> !large.get("/v1/entries?prefix=late/&prefix=held").body().contains("\"key\""));
    }

    @Test
    void itEndsWatchesAndResetsThemAgainOnceItHasRecovered() throws Exception {
        String last;
        try (HttpClient http = HttpClient.newHttpClient();
                Events keys = api.events("/v1/watch?prefix=held", null);
                Events members = api.events("/v1/watch?of=members", null)) {
            assertEquals("ready", keys.next().name());
            List<Stream<String>> others = new ArrayList<>();
            for (String value : List.of("counters/a", "sets/b", "services/c")) {
                HttpRequest watch = api.request("/v1/" + value + "/watch").build();
                others.add(http.send(watch, BodyHandlers.ofLines()).body());
            }

            overfill();

            Events.Event reset = keys.next();
            assertEquals("reset", reset.name());
            last = reset.id();
            others.forEach(lines -> assertFalse(lines.toList().isEmpty(), "the stream has started and ended"));
            swarm.start();
            assertEquals("ready", members.next().name());
            assertEquals("change", members.next().name());
            swarm.stop(swarm.agents().getLast());
        }

        assertEquals(200, large.delete("/v1/entries?prefix=fill/").statusCode());
        Eventually.until(() -> api.get("/v1/health/ready").statusCode() == 200);

        assertEquals(large.get("/v1/entries").body(), api.get("/v1/entries").body());
        try (Events resumed = api.events("/v1/watch?prefix=held", last)) {
            assertEquals("ready", resumed.next().name());
            assertEquals("reset", resumed.next().name());
        }
    }

    @Test
    void itStaysIncompleteAfterARestartUntilItHasRoom() throws Exception {
        overfill();
        swarm.stop(small);

        Sidecar again = swarm.restart("small");
        assertIncomplete(Requests.to(again).get("/v1/entries/held"));
        assertFalse(again.node().troubles().ready());
        swarm.stop(again);

        Requests larger = Requests.to(swarm.start(disk));
        Eventually.until(() -> larger.get("/v1/health/ready").statusCode() == 200);
        assertEquals(large.get("/v1/entries").body(), larger.get("/v1/entries").body());
    }
}
