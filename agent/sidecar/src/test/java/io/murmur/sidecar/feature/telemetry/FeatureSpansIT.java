package io.murmur.sidecar.feature.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import com.fasterxml.jackson.databind.ObjectMapper;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.feature.ledger.LocalLedger;
import io.murmur.sidecar.feature.telemetry.OtlpReceiver.ReceivedSpan;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.TestSwarm;
import io.opentelemetry.proto.trace.v1.Span.SpanKind;
import java.io.IOException;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Tests the spans of checks, handlers, queries, locks and changes of keys at real agents. */
@Tag("slow")
class FeatureSpansIT {
    private static final String TRACE = "4bf92f3577b34da6a3ce929d0e0e4736";
    private static final String SECRET = "s3cr3t";

    private final OtlpReceiver receiver;
    private final TestSwarm swarm = new TestSwarm();

    FeatureSpansIT() throws IOException {
        receiver = new OtlpReceiver();
    }

    @AfterEach
    void stop() {
        swarm.close();
        receiver.close();
    }

    private Sidecar start(double spanShare, String yaml) {
        return swarm.start(swarm.config(ObservedSwarm.SHORT_SPAN_DELAY, yaml)
                .with(ObservedSwarm.exportingTo(receiver, spanShare)));
    }

    @Test
    void aQueryIsOneTraceFromTheRequestThroughEveryHandlerToItsResponse() throws Exception {
        String handler = "events: {handlers: [{on: query, name: uptime, run: [/bin/echo, %s]}]}".formatted(SECRET);
        Sidecar asker = start(0, "{}");
        start(0, handler);
        swarm.awaitMembers();

        assertEquals(200, traced(asker, "POST", "/v1/queries/uptime?within=30s").statusCode());

        List<ReceivedSpan> queries = await("query", 3);
        ReceivedSpan create = await("create", 1).getFirst();
        ReceivedSpan process = await("process", 1).getFirst();
        ReceivedSpan client = queries.stream()
                .filter(query -> query.span().getKind() == SpanKind.SPAN_KIND_CLIENT)
                .findFirst()
                .orElseThrow();
        assertEquals(await("POST /v1/queries/{name}", 1).getFirst().id(), client.parent());
        assertEquals(create.span().getSpanId(), client.span().getLinks(0).getSpanId());
        assertEquals("complete", text(client, "murmur.query.outcome"));
        assertEquals(
                Map.of("built_in", create.id(), "handler", process.id()),
                queries.stream()
                        .filter(query -> !query.equals(client))
                        .collect(Collectors.toMap(
                                query -> text(query, "murmur.query.responder"), ReceivedSpan::parent)));
        assertEquals(process.id(), await("handler query", 1).getFirst().parent());
        assertEquals(
                Set.of(TRACE),
                receiver.spans().stream().map(ReceivedSpan::trace).collect(Collectors.toSet()));
        assertNoSecret();
    }

    @Test
    void aFailedCheckNamesItsServiceButNotItsCommand() throws Exception {
        start(1, "services: {register: [{name: web, port: 80, check: {command: [/bin/false, %s]}}]}".formatted(SECRET));

        ReceivedSpan check = await("check command", 1).getFirst();
        assertEquals("web", text(check, "murmur.service.label"));
        assertEquals("unhealthy", text(check, "error.type"));
        assertNoSecret();
    }

    @Test
    void aRejectedChangeOfKeysIsAFailedSpanOfItsRequest() throws Exception {
        traced(start(0, "{}"), "POST", "/v1/keys");

        ReceivedSpan add = await("keys add", 1).getFirst();
        assertEquals(await("POST /v1/keys", 1).getFirst().id(), add.parent());
        assertEquals("key_file", text(add, "error.type"));
    }

    @Test
    void everyOperationOnALockIsASpanWithItsOutcome(@TempDir Path folder) throws Exception {
        try (LocalLedger ledger = new LocalLedger(folder, "ada")) {
            Sidecar ada = ledger.start("ada", Map.of("telemetry.endpoint", receiver.endpoint()));
            ledger.awaitLeaders();
            String first = "/v1/locks/door?session=" + session(ada);
            String second = "/v1/locks/door?session=" + session(ada);

            traced(ada, "PUT", first);
            traced(ada, "PUT", second);
            traced(ada, "PUT", "/v1/locks/door?session=0000000000abcdef");
            traced(ada, "DELETE", second);
            traced(ada, "DELETE", first);

            assertEquals(List.of("acquired", "held", "failed"), outcomes(await("lock acquire", 3)));
            assertEquals(List.of("not_held", "released"), outcomes(await("lock release", 2)));
            assertNoSecret();
        }
    }

    private static List<String> outcomes(List<ReceivedSpan> spans) {
        return spans.stream().map(span -> text(span, "murmur.lock.outcome")).toList();
    }

    private static String session(Sidecar agent) throws Exception {
        String opened = traced(agent, "POST", "/v1/sessions?ttl=5m").body();
        return new ObjectMapper().readTree(opened).path("session").asText();
    }

    /** Sends a request in the application's trace, with a body that no span may contain. */
    private static HttpResponse<String> traced(Sidecar agent, String method, String path) throws Exception {
        Requests api = Requests.to(agent);
        return api.send(api.request(path)
                .header("traceparent", "00-" + TRACE + "-00f067aa0ba902b7-01")
                .method(method, BodyPublishers.ofString(SECRET)));
    }

    private List<ReceivedSpan> await(String name, int count) throws InterruptedException {
        receiver.await(name, () -> named(name).size() >= count);
        return named(name);
    }

    private List<ReceivedSpan> named(String name) {
        return receiver.spans().stream()
                .filter(received -> received.span().getName().equals(name))
                .toList();
    }

    private static String text(ReceivedSpan received, String key) {
        return OtlpReceiver.text(received.span().getAttributesList(), key);
    }

    private void assertNoSecret() {
        receiver.spans().forEach(received -> assertFalse(received.toString().contains(SECRET), received::toString));
    }
}
