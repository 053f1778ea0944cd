package io.murmur.telemetry.export;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.murmur.protocol.testing.Ports;
import io.murmur.telemetry.EventSamples;
import io.murmur.telemetry.Telemetry;
import io.murmur.telemetry.metric.MetricSet;
import io.murmur.telemetry.trace.SpanPolicy;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;

/** Tests the pipeline against a real HTTP server that accepts every export. */
class PipelineIT {
    private static final AgentResource AGENT = new AgentResource(7, "cup", "kitchen", "1");

    private final Map<String, String> bodies = new ConcurrentHashMap<>();
    private final HttpServer server = open();

    private static HttpServer open() {
        try {
            return HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), Ports.free()), 0);
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    @BeforeEach
    void listen() {
        server.createContext("/", exchange -> {
            byte[] body = exchange.getRequestBody().readAllBytes();
            String path = exchange.getRequestURI().getPath();
            bodies.merge(path, new String(body, StandardCharsets.ISO_8859_1), String::concat);
            exchange.sendResponseHeaders(200, -1);
            exchange.close();
        });
        server.start();
    }

    @AfterEach
    void stop() {
        server.stop(0);
    }

    @Test
    void spansMetricsAndEventsReachTheEndpointUnderTheAgentsName() {
        try (Pipeline pipeline = pipeline();
                Telemetry telemetry = Telemetry.of(pipeline.openTelemetry(), SpanPolicy.all(), 1)) {
            EventSamples.all().forEach(event -> telemetry.record(7, 1_000, event));
            pipeline.flush();
        }

        assertEquals(Set.of("/v1/traces", "/v1/metrics", "/v1/logs"), bodies.keySet());
        assertTrue(body("/v1/traces").contains("gossip round"));
        assertTrue(body("/v1/metrics").contains("murmur.gossip.rounds"));
        assertTrue(body("/v1/logs").contains("murmur.member.state_change"));
        bodies.values().forEach(body -> assertTrue(body.contains("0000000000000007")));
    }

    @Test
    void recordingContinuesWhileTheEndpointIsDown() {
        server.stop(0);
        try (Pipeline pipeline = pipeline();
                Telemetry telemetry = Telemetry.of(pipeline.openTelemetry(), SpanPolicy.all(), 1)) {
            EventSamples.all().forEach(event -> telemetry.record(7, 1_000, event));

            assertEquals(EventSamples.all().size(), telemetry.counts().operations());
        }
    }

    private String body(String path) {
        return bodies.getOrDefault(path, "");
    }

    private Pipeline pipeline() {
        String endpoint = "http://127.0.0.1:" + server.getAddress().getPort();
        ExportSettings settings = new ExportSettings(endpoint, Map.of(), Duration.ofMinutes(1));
        return Pipeline.of(settings.variables(), AGENT, List.of(), MetricSet.ALL, Components.PLAIN);
    }
}
