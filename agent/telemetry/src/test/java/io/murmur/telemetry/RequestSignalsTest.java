package io.murmur.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.schema.MurmurAttributes;
import io.murmur.telemetry.RequestSignals.Headers;
import io.murmur.telemetry.RequestSignals.Request;
import io.murmur.telemetry.export.Pipeline;
import io.murmur.telemetry.metric.MetricSet;
import io.murmur.telemetry.trace.DerivedIds;
import io.murmur.telemetry.trace.FollowSettings;
import io.murmur.telemetry.trace.SpanPolicy;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.metrics.SdkMeterProvider;
import io.opentelemetry.sdk.metrics.data.HistogramPointData;
import io.opentelemetry.sdk.metrics.data.MetricData;
import io.opentelemetry.sdk.testing.exporter.InMemoryMetricReader;
import io.opentelemetry.sdk.testing.exporter.InMemorySpanExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.data.StatusData;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

class RequestSignalsTest {
    private static final String TRACE = "4bf92f3577b34da6a3ce929d0e0e4736";
    private static final Headers NONE = name -> List.of();
    private static final Headers SAMPLED =
            name -> name.equals("traceparent") ? List.of("00-" + TRACE + "-00f067aa0ba902b7-01") : List.of();
    private static final Headers UNSAMPLED =
            name -> name.equals("traceparent") ? List.of("00-" + TRACE + "-00f067aa0ba902b7-00") : List.of();

    private final InMemoryMetricReader metrics = InMemoryMetricReader.create();
    private final InMemorySpanExporter spans = InMemorySpanExporter.create();
    private final OpenTelemetrySdk sdk = OpenTelemetrySdk.builder()
            .setMeterProvider(
                    SdkMeterProvider.builder().registerMetricReader(metrics).build())
            .setTracerProvider(SdkTracerProvider.builder()
                    .setIdGenerator(new DerivedIds())
                    .addSpanProcessor(SimpleSpanProcessor.create(spans))
                    .build())
            .build();

    @AfterEach
    void close() {
        sdk.close();
    }

    private RequestSignals signals(SpanPolicy policy, FollowSettings following) {
        return new RequestSignals(Pipeline.of(sdk), MetricSet.ALL, Telemetry.of(sdk, policy, following, 1), policy);
    }

    @Test
    void aSampledRequestJoinsItsTrace() {
        Request request = signals(SpanPolicy.off(), new FollowSettings(1, 10, 3))
                .start(false, "PUT", "/v1/entries/a%20b", null, "/v1/entries/{key}", SAMPLED);
        request.end(200, false);

        SpanData span = spans.getFinishedSpanItems().getFirst();
        assertEquals(TRACE, span.getTraceId());
        assertEquals("00f067aa0ba902b7", span.getParentSpanId());
        assertEquals("PUT /v1/entries/{key}", span.getName());
        assertEquals(SpanKind.SERVER, span.getKind());
        assertEquals("/v1/entries/a%20b", span.getAttributes().get(MurmurAttributes.URL_PATH));
        assertEquals(200, span.getAttributes().get(MurmurAttributes.HTTP_RESPONSE_STATUS_CODE));
        assertEquals(span.getAttributes().size(), span.getTotalAttributeCount(), "none was dropped");
    }

    @Test
    void spansAndDurationsHaveTheSchemeOfTheConnection() {
        RequestSignals signals = signals(SpanPolicy.all(), new FollowSettings(1, 10, 3));
        signals.start(false, "GET", "/v1/health", null, "/v1/health", NONE).end(200, false);
        signals.start(true, "GET", "/v1/health", null, "/v1/health", NONE).end(200, false);

        assertEquals(
                List.of("http", "https"),
                spans.getFinishedSpanItems().stream()
                        .map(span -> span.getAttributes().get(MurmurAttributes.URL_SCHEME))
                        .toList());
        assertEquals(
                List.of("http", "https"),
                metrics.collectAllMetrics().stream()
                        .filter(metric -> metric.getName().equals("http.server.request.duration"))
                        .flatMap(metric -> metric.getHistogramData().getPoints().stream())
                        .map(point -> String.valueOf(point.getAttributes().get(MurmurAttributes.URL_SCHEME)))
                        .sorted()
                        .toList());
    }

    @Test
    void anUntracedRequestIsSampledByThePolicy() {
        Request request = signals(SpanPolicy.all(), new FollowSettings(1, 10, 3))
                .start(false, "GET", "/v1/health", null, "/v1/health", NONE);
        request.end(200, false);
        assertEquals(1, spans.getFinishedSpanItems().size());
    }

    @Test
    void anUnsampledTraceGetsNoSpanRegardlessOfThePolicy() {
        Request request = signals(SpanPolicy.all(), new FollowSettings(1, 10, 3))
                .start(false, "PUT", "/v1/entries/a", null, "/v1/entries/{key}", UNSAMPLED);
        request.end(200, false);
        assertTrue(spans.getFinishedSpanItems().isEmpty());
    }

    @Test
    void ignoresARepeatedTraceparentAndJoinsTracestateLines() {
        RequestSignals signals = signals(SpanPolicy.all(), new FollowSettings(1, 10, 3));
        String parent = "00-" + TRACE + "-00f067aa0ba902b7-01";
        Request twice = signals.start(
                false,
                "PUT",
                "/v1/entries/a",
                null,
                "/v1/entries/{key}",
                name -> name.equals("traceparent") ? List.of(parent, parent) : List.of());
        twice.end(200, false);
        signals.start(
                        false,
                        "GET",
                        "/v1/entries",
                        "prefix=a;b",
                        "/v1/entries",
                        name -> name.equals("traceparent") ? List.of(parent) : List.of("one=1", "two=2,three=3"))
                .end(200, false);
        SpanData first = spans.getFinishedSpanItems().getFirst();
        SpanData second = spans.getFinishedSpanItems().getLast();
        assertNotEquals(TRACE, first.getTraceId());
        assertNull(first.getAttributes().get(MurmurAttributes.URL_QUERY));
        assertEquals(TRACE, second.getTraceId());
        assertEquals(
                Map.of("one", "1", "two", "2", "three", "3"),
                second.getSpanContext().getTraceState().asMap());
        assertEquals("prefix=a;b", second.getAttributes().get(MurmurAttributes.URL_QUERY));
    }

    @Test
    void noMoreAreFollowedThanTheRateAllows() {
        long startNanos = System.nanoTime();
        RequestSignals signals = signals(SpanPolicy.off(), new FollowSettings(1, 2, 3));
        for (int i = 0; i < 20; i++) {
            Request request = signals.start(false, "PUT", "/v1/entries/a", null, "/v1/entries/{key}", SAMPLED);
            request.end(200, false);
        }
        assertTrue(spans.getFinishedSpanItems().size() >= 2);
        double refilled = 2 * (System.nanoTime() - startNanos) / 1e9;
        assertTrue(spans.getFinishedSpanItems().size() <= 2.01 + refilled, "spans are limited by the real clock");
    }

    @Test
    void aTraceOutsideTheFollowShareGetsNoSpan() {
        Request request = signals(SpanPolicy.all(), new FollowSettings(0, 10, 3))
                .start(false, "PUT", "/v1/entries/a", null, "/v1/entries/{key}", SAMPLED);
        request.end(200, false);
        assertTrue(spans.getFinishedSpanItems().isEmpty());
    }

    @Test
    void anUnknownMethodIsKeptAsTheOriginalMethodAttribute() {
        signals(SpanPolicy.all(), FollowSettings.NONE)
                .start(false, "BREW", "/tea", null, null, NONE)
                .end(404, false);
        SpanData span = spans.getFinishedSpanItems().getFirst();
        assertEquals("HTTP", span.getName());
        assertEquals("_OTHER", span.getAttributes().get(MurmurAttributes.HTTP_REQUEST_METHOD));
        assertEquals("BREW", span.getAttributes().get(MurmurAttributes.HTTP_REQUEST_METHOD_ORIGINAL));
    }

    @Test
    void measuresRequestsByRouteAndNotByPath() {
        RequestSignals signals = signals(SpanPolicy.off(), FollowSettings.NONE);
        for (int i = 0; i < 50; i++) {
            signals.start(false, "GET", "/v1/entries/key-" + i, null, "/v1/entries/{key}", NONE)
                    .end(404, false);
            signals.start(false, "BREW" + i, "/tea/" + i, null, null, NONE).end(404, false);
        }
        List<HistogramPointData> points = points();
        assertEquals(2, points.size());
        assertEquals(
                100, points.stream().mapToLong(HistogramPointData::getCount).sum());
        assertEquals(
                Set.of("GET", "_OTHER"),
                points.stream()
                        .map(point -> point.getAttributes().get(MurmurAttributes.HTTP_REQUEST_METHOD))
                        .collect(Collectors.toSet()));
    }

    @Test
    void aServerFailureIsAnErrorButAClientErrorIsNot() {
        RequestSignals signals = signals(SpanPolicy.all(), FollowSettings.NONE);
        signals.start(false, "GET", "/v1/entries", null, "/v1/entries", NONE).end(503, true);
        signals.start(false, "GET", "/v1/nothing", null, null, NONE).end(404, false);

        SpanData failed = spans.getFinishedSpanItems().getFirst();
        assertEquals(StatusData.error(), failed.getStatus());
        assertEquals("503", failed.getAttributes().get(MurmurAttributes.ERROR_TYPE));
        assertEquals(StatusData.unset(), spans.getFinishedSpanItems().getLast().getStatus());
    }

    @Test
    void aNotReadyResponseIsNotAnError() {
        RequestSignals signals = signals(SpanPolicy.all(), FollowSettings.NONE);
        signals.start(false, "GET", "/v1/health/ready", null, "/v1/health/ready", NONE)
                .end(503, false);

        SpanData probe = spans.getFinishedSpanItems().getFirst();
        assertEquals(StatusData.unset(), probe.getStatus());
        assertEquals(503, probe.getAttributes().get(MurmurAttributes.HTTP_RESPONSE_STATUS_CODE));
        assertNull(probe.getAttributes().get(MurmurAttributes.ERROR_TYPE));
        assertNull(points().getFirst().getAttributes().get(MurmurAttributes.ERROR_TYPE));
    }

    @Test
    void aRequestsExemplarPointsToItsSpan() {
        signals(SpanPolicy.all(), FollowSettings.NONE)
                .start(false, "GET", "/v1/health", null, "/v1/health", NONE)
                .end(200, false);
        var exemplar = points().getFirst().getExemplars().getFirst();
        assertNotNull(exemplar);
        assertEquals(
                spans.getFinishedSpanItems().getFirst().getSpanId(),
                exemplar.getSpanContext().getSpanId());
    }

    private List<HistogramPointData> points() {
        MetricData durations = metrics.collectAllMetrics().stream()
                .filter(metric -> metric.getName().equals("http.server.request.duration"))
                .findFirst()
                .orElseThrow();
        return List.copyOf(durations.getHistogramData().getPoints());
    }
}
