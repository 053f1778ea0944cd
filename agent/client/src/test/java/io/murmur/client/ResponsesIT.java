package io.murmur.client;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.murmur.client.common.Value;
import io.murmur.client.event.Query;
import io.murmur.protocol.testing.Ports;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.Iterator;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CopyOnWriteArrayList;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** Responses that current agents never send, served by a stub server. */
@Timeout(120)
class ResponsesIT {
    private final HttpServer server = server();
    private final List<String> tokens = new ArrayList<>();
    private final List<String> contexts = new CopyOnWriteArrayList<>();

    private static HttpServer server() {
        try {
            HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
            server.start();
            return server;
        } catch (IOException e) {
            throw new IllegalStateException(e);
        }
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    private MurmurClient respondingWith(int status, String type, String body) {
        server.createContext("/", exchange -> {
            tokens.add(String.valueOf(exchange.getRequestHeaders().getFirst("Authorization")));
            contexts.add(exchange.getRequestHeaders().getFirst("traceparent") + " "
                    + exchange.getRequestHeaders().getFirst("tracestate"));
            exchange.getResponseHeaders().set("Content-Type", type);
            byte[] bytes = body.getBytes(StandardCharsets.UTF_8);
            exchange.sendResponseHeaders(status, bytes.length);
            exchange.getResponseBody().write(bytes);
            exchange.close();
        });
        return MurmurClient.at("http://127.0.0.1:" + server.getAddress().getPort() + "/");
    }

    private static String parent(int trace, int span) {
        return "00-%032x-%016x-01".formatted(trace, span);
    }

    @Test
    void aLargeValueThatTimesOutMayStillBeOnItsWay() {
        server.createContext("/", _ -> {});
        AgentRequests agent =
                AgentRequests.to("127.0.0.1:" + server.getAddress().getPort());
        MurmurException failure =
                assertThrows(MurmurException.class, () -> agent.bytes(agent.request("/"), Duration.ofSeconds(2)));
        assertTrue(failure.isTemporary());
        assertTrue(String.valueOf(failure.getMessage()).contains("may still be fetching"), failure.toString());
    }

    @Test
    void aRequestCarriesTheCallersContextOrElseThatOfTheEnvironment() {
        respondingWith(200, "application/json", "{}");
        Map<String, String> current = new HashMap<>(Map.of("traceparent", parent(2, 2), "tracestate", "c=d"));
        MurmurClient client = MurmurClient.of(
                        Map.of("MURMUR_API", "127.0.0.1:" + server.getAddress().getPort(), "TRACEPARENT", parent(1, 1)))
                .withTraceContext(headers -> headers.putAll(current));

        client.events().send("own", "");
        client.withTraceparent("").events().send("untraced", "");
        client.withTraceparent(parent(3, 3)).events().send("continued", "");
        for (String delivered : List.of(parent(4, 4), parent(2, 5))) {
            client.queries().respond(new Query("q", "n", Value.of(""), "o", Duration.ZERO, delivered), "");
        }
        current.put("traceparent", "malformed");
        client.events().send("inherited", "");

        String own = parent(2, 2) + " c=d";
        assertEquals(
                List.of(own, own, parent(3, 3) + " null", parent(4, 4) + " null", own, parent(1, 1) + " null"),
                contexts);
    }

    @Test
    void aWatchDeliversTheContextOfEachChangeAndIsItselfInNoTrace() {
        MurmurClient client = respondingWith(200, "text/event-stream", """
                event: ready
                data: {}

                event: change
                data: {"change":"delete","entry":{"key":"k"},"traceparent":"%s"}

                event: change
                data: {"change":"delete","entry":{"key":"k"}}

                """.formatted(parent(1, 1)));
        try (SwarmWatch<EntryChange> watch =
                client.withTraceparent(parent(2, 2)).entries().watch("")) {
            Iterator<EntryChange> changes = watch.iterator();
            for (String expected : List.of("", parent(1, 1), "")) {
                changes.next();
                assertEquals(expected, watch.traceparent());
            }
        }
        assertEquals(List.of("null null"), contexts);
    }

    @Test
    void fieldsAndEventsOfLaterReleasesAreIgnored() {
        MurmurClient client = respondingWith(200, "text/event-stream", """
                event: ready
                id: a-1
                data: {"since":1}

                event: weather
                id: a-2
                data: {"sun":true}

                : still here

                event: change
                id: a-3
                mood: fine
                data: {"change":"put","why":"so","entry":{"key":"k","value":"v","version":"1.0","colour":"red"}}

                """);
        try (SwarmWatch<EntryChange> watch = client.entries().watch("")) {
            Iterator<EntryChange> changes = watch.iterator();
            assertEquals(new EntryChange.Reset(), changes.next());
            assertTrue(changes.next() instanceof EntryChange.Put(SwarmEntry entry)
                    && entry.text().equals("v"));
        }
    }

    @Test
    void aResetIsNotMissedIfTheConnectionDropsJustBeforeIt() {
        List<String> ids = new ArrayList<>();
        server.createContext("/", exchange -> {
            ids.add(String.valueOf(exchange.getRequestHeaders().getFirst("Last-Event-ID")));
            String stream = "event: ready\nid: run-" + ids.size() + "\ndata: {}\n\n"
                    + (ids.size() < 3 ? "" : "event: reset\nid: run-3\ndata: {}\n\n");
            exchange.getResponseHeaders().set("Content-Type", "text/event-stream");
            exchange.sendResponseHeaders(200, stream.length());
            exchange.getResponseBody().write(stream.getBytes(StandardCharsets.UTF_8));
            exchange.close();
        });
        MurmurClient client = MurmurClient.at("127.0.0.1:" + server.getAddress().getPort());
        try (SwarmWatch<EntryChange> watch = client.entries().watch("")) {
            Iterator<EntryChange> changes = watch.iterator();
            assertEquals(new EntryChange.Reset(), changes.next());
            assertEquals(new EntryChange.Reset(), changes.next());
            assertEquals(List.of("null", "run-1", "run-1"), ids);
        }
    }

    @Test
    void aTokenIsSentWithEachRequest() {
        MurmurClient client =
                respondingWith(200, "application/json", "{\"members\":[]}").withToken("secret");
        assertEquals(List.of(), client.members());
        client.watchMembers().close();
        assertEquals(List.of("Bearer secret", "Bearer secret"), tokens);
        assertThrows(IllegalArgumentException.class, () -> client.withToken("two\nlines"));
    }

    @Test
    void anUnknownProblemKeepsItsKindAndMessage() {
        MurmurClient client = respondingWith(
                503,
                "application/problem+json",
                "{\"type\":\"urn:murmur:problem:tired\",\"title\":\"The agent rests\",\"detail\":\"come back later\"}");
        for (MurmurException error : List.of(
                assertThrows(MurmurException.class, client::health),
                assertThrows(MurmurException.class, client::watchMembers),
                assertThrows(MurmurException.class, () -> client.entries().get("k")))) {
            assertEquals("tired", error.kind());
            assertEquals("The agent rests: come back later", error.getMessage());
            assertTrue(error.isTemporary());
        }
    }

    @Test
    void anotherServerIsNotMistakenForAnAgent() {
        MurmurClient client = respondingWith(404, "text/html", "<h1>Nothing here</h1>");
        MurmurException error =
                assertThrows(MurmurException.class, () -> client.entries().get("k"));
        assertEquals("answer", error.kind());
        assertFalse(error.isTemporary());
    }

    @Test
    void aClosedPortIsReportedAsUnreachable() throws IOException {
        int port = Ports.free();
        MurmurClient client = MurmurClient.at("127.0.0.1:" + port);
        AgentUnreachableException error = assertThrows(AgentUnreachableException.class, client.withRetries(1)::members);
        assertTrue(String.valueOf(error.getMessage()).contains("nothing was sent"), error.getMessage());
        assertThrows(AgentUnreachableException.class, client::watchMembers);
        assertThrows(AgentUnreachableException.class, () -> client.awaitReady(Duration.ofMillis(300)));
    }

    @Test
    void anInvalidAddressIsRejectedImmediately() {
        for (String address : List.of("", "http://", "ftp://127.0.0.1:1", "unix:/run/api.sock", "a b")) {
            assertThrows(IllegalArgumentException.class, () -> MurmurClient.at(address), address);
        }
    }
}
