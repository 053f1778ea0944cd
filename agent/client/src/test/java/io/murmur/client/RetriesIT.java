package io.murmur.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import io.murmur.client.common.Change;
import io.murmur.client.common.Value;
import io.murmur.client.common.Watch;
import io.murmur.client.ledger.LedgerKey;
import io.murmur.client.lock.HeldLock;
import io.murmur.client.service.Instance;
import io.murmur.protocol.manual.ProblemRow;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.ProxySelector;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Iterator;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.parallel.Isolated;

/** Failures that a healthy swarm does not produce on demand, served by a stub server in a fixed order. */
@Timeout(120)
@Isolated("replaces the JVM's proxy")
class RetriesIT {
    private static final String VERSION = "200 {\"version\":7}";

    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final List<String> requests = new CopyOnWriteArrayList<>();
    private final List<String> responses = new CopyOnWriteArrayList<>();
    private final MurmurClient client =
            MurmurClient.at("127.0.0.1:" + server.getAddress().getPort());

    RetriesIT() throws IOException {
        server.createContext("/", this::respond);
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private void respond(HttpExchange exchange) throws IOException {
        requests.add(exchange.getRequestURI().toString());
        send(exchange, responses.removeFirst());
    }

    private static void send(HttpExchange exchange, String response) throws IOException {
        byte[] body = response.substring(4).getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(Integer.parseInt(response.substring(0, 3)), body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    private void script(String... next) {
        requests.clear();
        responses.clear();
        responses.addAll(List.of(next));
    }

    private static String problem(int status, String kind) {
        return status + " {\"type\":\"urn:murmur:problem:" + kind + "\"}";
    }

    @Test
    void eachProblemHasTheEffectAndRetriesOfTheReference() throws Exception {
        for (ProblemRow row : ProblemRow.all()) {
            script(row.status() + " " + row.document());
            MurmurException error = assertThrows(
                    MurmurException.class, () -> client.withRetries(0).version());
            assertEquals(row.kind(), error.kind());
            assertEquals(!row.effect().equals("none"), error.mayHaveBeenApplied(), row.toString());
            assertEquals(row.retry(), Retries.isTransient(error), row.toString());
        }
    }

    @Test
    void theApplicationsProxyAndAVersionInTheAddressAreIgnored() {
        ProxySelector before = ProxySelector.getDefault();
        ProxySelector.setDefault(ProxySelector.of(server.getAddress()));
        try {
            script(VERSION);
            MurmurClient.at("127.0.0.1:" + server.getAddress().getPort() + "/v1")
                    .ledger()
                    .put("k", "v");
            assertEquals(List.of("/v1/ledger/k"), requests); // a proxy would get the whole URL
        } finally {
            ProxySelector.setDefault(before);
        }
    }

    @Test
    void aWriteIsRetriedAfterARefusal() {
        script(problem(503, "no-quorum"), problem(429, "contended"), problem(503, "joining"), VERSION);
        assertEquals(7, client.ledger().put("k", "v"));
    }

    @Test
    void aWriteIsNotRetriedAfterAnErrorThatMayHaveAppliedIt() {
        for (String error : List.of(
                problem(503, "not-running"),
                problem(504, "outcome-unknown"),
                problem(503, "of-a-later-release"),
                problem(500, "internal"),
                "502 <h1>Bad gateway</h1>")) {
            script(error, VERSION);
            assertThrows(OutcomeUnknownException.class, () -> client.ledger().put("k", "v"), error);
            assertEquals(1, requests.size(), error);
        }
    }

    @Test
    void retriesEndWithTheLastRefusal() {
        script(problem(503, "joining"), problem(503, "no-quorum"), VERSION);
        MurmurException error = assertThrows(
                MurmurException.class, () -> client.withRetries(1).ledger().put("k", "v"));
        assertEquals("no-quorum", error.kind());
        assertFalse(error.mayHaveBeenApplied());
    }

    @Test
    void aRefusedRetryDoesNotHideThatTheFirstAttemptMayHaveCounted() {
        script(problem(503, "not-running"), problem(400, "bad-request"));
        assertThrows(
                OutcomeUnknownException.class,
                () -> client.values().counter("c").add(1));
        assertEquals(2, requests.size());
    }

    @Test
    void onlyTheRetryOfAnAdditionThatMayHaveCountedStatesItsAge() {
        script(problem(503, "joining"), problem(503, "not-running"), "200 {\"value\":1}");
        assertEquals(1, client.values().counter("c").add(1));
        assertEquals("/v1/counters/c", requests.get(1));
        assertTrue(requests.get(2).matches("/v1/counters/c\\?age=\\d+ms"), requests.get(2));
    }

    @Test
    void anAdditionToASetIsNotRepeatedBecauseItCouldUndoARemoval() {
        script(problem(503, "not-running"), VERSION);
        assertThrows(
                OutcomeUnknownException.class, () -> client.values().set("s").add("a"));
    }

    @Test
    void aLeaseThatCouldEndBeforeTheNextHeartbeatIsRenewedBeforeTheLockIsReturned() {
        server.createContext("/v1/sessions/", exchange -> send(exchange, problem(404, "no-session")));
        script("200 {\"session\":\"expired\"}", "200 {\"token\":9}");

        assertEquals(
                Optional.empty(), client.locks().withTtl(Duration.ofSeconds(3)).tryAcquire("primary", Duration.ZERO));
    }

    @Test
    @Tag("slow")
    void aWaiterOpensAnotherSessionAfterItsAgentHasRestarted() {
        String leaving = problem(503, "leaving");
        String ended = problem(404, "no-session");
        // Sessions are renewed in the background, at any point of the script.
        server.createContext("/v1/sessions/", exchange -> {
            boolean isOld = exchange.getRequestURI().getPath().endsWith("old");
            send(exchange, isOld && exchange.getRequestMethod().equals("PUT") ? ended : "200 {}");
        });
        script(
                "200 {\"session\":\"old\"}",
                leaving,
                leaving,
                leaving,
                leaving,
                ended,
                "200 {\"session\":\"new\"}",
                "200 {\"token\":9}");
        try (HeldLock lock = client.locks().acquire("primary")) {
            assertEquals("new", lock.session());
        }
    }

    @Test
    @Tag("slow")
    void aLeaderWatchActsForAsLongAsTheLeaseIsRenewed() {
        String acts = "{\"acts\":true,\"term\":1,\"leaseLeftMillis\":6000}";
        server.createContext("/v1/leader/watch", exchange -> {
            exchange.sendResponseHeaders(200, 0);
            exchange.getResponseBody()
                    .write(("event: leader\ndata: " + acts + "\n\n").getBytes(StandardCharsets.UTF_8));
            exchange.getResponseBody().flush();
        });
        server.createContext(
                "/v1/leader", exchange -> send(exchange, responses.isEmpty() ? "200 {}" : responses.removeFirst()));
        // The watch asks halfway through the lease, so this renewal extends it to at least 7 s.
        script("200 " + acts.replace("6000", "4000"));
        long began = System.nanoTime();
        try (SwarmWatch<GroupLeader> watch = client.watchLeader()) {
            assertTrue(watch.iterator().next().acts());
            assertFalse(watch.iterator().next().acts());
            assertEquals(List.of(), responses);
            assertTrue(Duration.ofNanos(System.nanoTime() - began).toSeconds() >= 7);
        }
    }

    @Test
    void aListIsLazyAndStopsAtAPartialPage() {
        String partial = "200 {\"instances\":[],\"coverage\":{\"partial\":true,\"reason\":\"missing\"}}";
        script("200 {\"instances\":[{\"id\":\"a\"}],\"next\":\"a\"}", partial, partial);
        Iterator<Instance> instances = client.services().instances("web").iterator();
        assertEquals("a", instances.next().id());
        assertEquals(1, requests.size());
        assertEquals(
                "partial", assertThrows(MurmurException.class, instances::next).kind());
        assertTrue(client.services().find("web").coverage().isPartial());
    }

    @Test
    void aLedgerWatchThatMissedChangesDeliversAnotherSnapshot() {
        String ready = "200 event: ready\nid: c\ndata: {}\n\n";
        String reset = ready + "event: reset\nid: \ndata: {}\n\n";
        String otherLedger = problem(400, "bad-request");
        script(page(1), reset, page(2), ready, problem(410, "compacted"), page(3), ready, otherLedger, page(4), ready);
        try (Watch<Change<LedgerKey>> watch = client.ledger().watch("")) {
            for (int version = 1; version <= 4; version++) {
                assertEquals(
                        new Change.Snapshot<>(List.of(new LedgerKey("k", version, Value.of("")))),
                        watch.iterator().next());
            }
        }
    }

    private static String page(int version) {
        return "200 {\"keys\":[{\"key\":\"k\",\"version\":" + version + "}],\"cursor\":\"c\"}";
    }

    @Test
    void aCounterBeyondALongDoesNotWrapAround() {
        String huge = "200 {\"value\":9223372036854775808}";
        script(huge, huge);
        assertEquals(Long.MAX_VALUE, client.values().counter("c").get());
        assertEquals(BigInteger.TWO.pow(63), client.values().counter("c").getExact());
    }
}
