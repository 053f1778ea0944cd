package io.murmur.telemetry.export;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpServer;
import io.murmur.protocol.testing.Ports;
import io.murmur.telemetry.EventSamples;
import io.murmur.telemetry.Telemetry;
import io.murmur.telemetry.metric.MetricSet;
import io.murmur.telemetry.trace.FollowSettings;
import io.murmur.telemetry.trace.SpanPolicy;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.testing.exporter.InMemoryMetricReader;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.Semaphore;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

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
                Telemetry telemetry =
                        Telemetry.of(pipeline.openTelemetry(), SpanPolicy.all(), FollowSettings.NONE, 1)) {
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
                Telemetry telemetry =
                        Telemetry.of(pipeline.openTelemetry(), SpanPolicy.all(), FollowSettings.NONE, 1)) {
            EventSamples.all().forEach(event -> telemetry.record(7, 1_000, event));

            assertEquals(EventSamples.all().size(), telemetry.counts().operations());
        }
    }

    @Test
    @Timeout(value = 120, threadMode = Timeout.ThreadMode.SEPARATE_THREAD)
    void closingAbandonsAnExporterThatHangs() throws InterruptedException {
        HungExporter exporter = new HungExporter();
        Pipeline.local(AGENT, SimpleSpanProcessor.create(exporter), _ -> List.of(), InMemoryMetricReader.create())
                .close();

        exporter.entered.acquire();
        exporter.released.release();
    }

    private static final class HungExporter implements SpanExporter {
        final Semaphore entered = new Semaphore(0);
        final Semaphore released = new Semaphore(0);

        @Override
        public CompletableResultCode export(Collection<SpanData> spans) {
            return CompletableResultCode.ofSuccess();
        }

        @Override
        public CompletableResultCode flush() {
            return CompletableResultCode.ofSuccess();
        }

        @Override
        public CompletableResultCode shutdown() {
            entered.release();
            released.acquireUninterruptibly();
            return CompletableResultCode.ofSuccess();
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
