package io.murmur.telemetry.export;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpHandler;
import com.sun.net.httpserver.HttpServer;
import io.murmur.protocol.testing.Eventually;
import io.murmur.telemetry.export.ExportListener.Cause;
import io.murmur.telemetry.export.ExportListener.Destination;
import io.murmur.telemetry.export.ExportListener.Failure;
import io.murmur.telemetry.export.ExportListener.Kind;
import io.murmur.telemetry.metric.MetricSet;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.concurrent.TimeUnit;
import java.util.function.UnaryOperator;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Tests the outcomes of exports to a real HTTP server that misbehaves. */
class DeliveryIT {
    private final HttpServer server = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
    private final String address = "127.0.0.1:" + server.getAddress().getPort();
    private final Destination traces = new Destination(Kind.TRACES, "http://" + address + "/v1/traces");
    private final List<String> authorizations = new CopyOnWriteArrayList<>();
    /** The destination of each success, and the destination and failure of each failure. */
    private final BlockingQueue<Object> outcomes = new LinkedBlockingQueue<>();

    private final List<Pipeline> pipelines = new ArrayList<>();
    private String protocol = "http/protobuf";

    DeliveryIT() throws IOException {}

    @AfterEach
    void stop() {
        pipelines.forEach(pipeline -> pipeline.close(Duration.ZERO));
        server.stop(0);
    }

    /** Exports three spans to a server that gives its first response with a handler, and accepts all later exports. */
    private void export(String timeoutMillis, HttpHandler first) {
        server.createContext("/", exchange -> {
            if (exchange.getRequestBody().readAllBytes().length == 0) { // a probe, which may follow any failure
                respond(exchange, 200, "");
                return;
            }
            authorizations.add(exchange.getRequestHeaders().getFirst("Authorization"));
            HttpHandler handler = authorizations.size() == 1 ? first : later -> respond(later, 200, "");
            handler.handle(exchange);
        });
        server.start();
        Map<String, String> variables = Map.of(
                "OTEL_EXPORTER_OTLP_ENDPOINT",
                "http://user:s%40cret@" + address,
                "OTEL_EXPORTER_OTLP_HEADERS",
                "x-key=hidden",
                "OTEL_EXPORTER_OTLP_PROTOCOL",
                protocol,
                "OTEL_EXPORTER_OTLP_TIMEOUT",
                timeoutMillis,
                "OTEL_METRICS_EXPORTER",
                "none");
        Components components = new Components(new Outcomes(), UnaryOperator.identity(), () -> null);
        Pipeline pipeline = Pipeline.of(
                variables, new AgentResource(7, "cup", "kitchen", "1"), List.of(), MetricSet.ALL, components);
        pipelines.add(pipeline);
        for (int i = 0; i < 3; i++) {
            pipeline.openTelemetry()
                    .getTracer("test")
                    .spanBuilder("test")
                    .startSpan()
                    .end();
        }
        pipeline.flush();
    }

    private static void respond(HttpExchange exchange, int status, String body) throws IOException {
        exchange.sendResponseHeaders(status, body.isEmpty() ? -1 : body.length());
        exchange.getResponseBody().write(body.getBytes(StandardCharsets.ISO_8859_1));
        exchange.close();
    }

    private Object next() throws InterruptedException {
        Object outcome = outcomes.poll(60, TimeUnit.SECONDS);
        assertNotNull(outcome, "no export has ended");
        return outcome;
    }

    private void assertFails(Cause cause, String reason, int lost) throws InterruptedException {
        assertEquals(List.of(traces, new Failure(cause, reason, lost)), next());
    }

    @Test
    void grpcToAReceiverOfPlainHttpNamesTheProtocol() throws Exception {
        protocol = "grpc";
        export("60000", exchange -> respond(exchange, 200, ""));
        String outcome = next().toString();
        assertTrue(outcome.contains("the protocol is grpc"), outcome);
    }

    @Test
    void theUserAndPasswordOfAnEndpointAreSentButNotReported() throws Exception {
        export("60000", exchange -> respond(exchange, 404, ""));
        assertFails(Cause.UNSUPPORTED, "HTTP status 404", 3);
        assertEquals(List.of("Basic dXNlcjpzQGNyZXQ="), authorizations);
    }

    @Test
    void aPartialSuccessIsAFailureAndItsMessageLosesTheCredentials() throws Exception {
        String message = "s@cret\nand hidden";
        String partial = "\b\2\22" + (char) message.length() + message;
        export("60000", exchange -> respond(exchange, 200, "\n" + (char) partial.length() + partial));
        assertFails(Cause.REJECTED, "the receiver rejected 2 of the spans (*** and ***)", 2);
    }

    @Test
    void aWarningOrABodyThatIsNotOtlpIsASuccess() {
        for (String body : List.of("", "{}", "\n\0", "\n\4\22\2hi", "\n<html>")) {
            assertEquals(
                    0,
                    PartialSuccess.parse(body.getBytes(StandardCharsets.ISO_8859_1))
                            .rejected(),
                    body);
        }
    }

    @Test
    @Tag("slow")
    void aResponseThatStallsTimesOutAndAProbeFindsTheRecovery() throws Exception {
        export("1000", exchange -> {
            exchange.sendResponseHeaders(200, 100);
            exchange.getResponseBody().flush();
        });
        assertFails(Cause.UNANSWERED, "request timed out", 3);
        // A probe has the same short timeout, so the first may fail too.
        List<Object> lateProbe = List.of(traces, new Failure(Cause.UNANSWERED, "request timed out", 0));
        assertEquals(traces, Eventually.read(this::next, outcome -> !outcome.equals(lateProbe)));
    }

    @Test
    @Tag("slow")
    void anExportIsNotRetriedBeforeTheTimeThatTheReceiverAsksFor() throws Exception {
        export("2000", exchange -> {
            exchange.getResponseHeaders().add("Retry-After", "3600");
            respond(exchange, 429, "");
        });
        assertEquals(traces, ((List<?>) next()).getFirst());
        assertEquals(1, authorizations.size());
    }

    private final class Outcomes implements ExportListener {
        @Override
        public void succeeded(Destination destination) {
            outcomes.add(destination);
        }

        @Override
        public void failed(Destination destination, Failure failure) {
            outcomes.add(List.of(destination, failure));
        }

        @Override
        public void dropped(long count) {}
    }
}
