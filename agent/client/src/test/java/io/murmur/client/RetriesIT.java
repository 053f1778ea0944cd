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
import io.murmur.client.service.Instance;
import java.io.IOException;
import java.math.BigInteger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.util.Iterator;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Failures that a healthy swarm does not produce on demand, served by a stub server in a fixed order. */
@Timeout(120)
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
        String response = responses.removeFirst();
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
        script(problem(503, "not-running"), problem(503, "leaving"));
        assertThrows(
                OutcomeUnknownException.class,
                () -> client.values().counter("c").add(1));
        assertEquals(2, requests.size());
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
        script(page(1), reset, page(2), ready, problem(410, "compacted"), page(3), ready);
        try (Watch<Change<LedgerKey>> watch = client.ledger().watch("")) {
            for (int version = 1; version <= 3; version++) {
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
