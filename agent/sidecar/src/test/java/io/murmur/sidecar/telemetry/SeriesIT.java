package io.murmur.sidecar.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.Config.Topology;
import io.murmur.config.ConfigDuration;
import io.murmur.config.TelemetryConfig;
import io.murmur.schema.MurmurSpans;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.telemetry.OtlpReceiver.Manner;
import io.murmur.sidecar.testing.Ports;
import io.murmur.telemetry.Telemetry;
import io.murmur.telemetry.export.AgentResource;
import io.murmur.telemetry.export.ExportSettings;
import io.murmur.telemetry.export.Pipeline;
import io.murmur.telemetry.metric.Holdings;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.instrumentation.runtimetelemetry.RuntimeTelemetry;
import io.opentelemetry.sdk.metrics.data.MetricData;
import io.opentelemetry.sdk.testing.exporter.InMemoryMetricReader;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** How many time series an agent costs whoever stores its metrics. */
class SeriesIT {
    private static final int MOST = 600;
    /** Where an agent is not asked for more. */
    private static final int BASIC = 60;
    /** What a pipeline allows an instrument: there are more requests that nobody should make than statuses. */
    private static final int REQUESTS = 128;

    /** Room for what the SDK adds when its exports fail. */
    private static final int OF_FAILURES = 20;

    @Test
    void allSignalsOfAnAgentTogetherAreFewEnough() throws Exception {
        countSeries(false);
    }

    /** The SDK tries each export for seconds before it counts a failure. */
    @Test
    @Tag("campaign")
    void soAreTheyAfterTheReceiverHasFailed() throws Exception {
        countSeries(true);
    }

    private static void countSeries(boolean failing) throws Exception {
        InMemoryMetricReader reader = InMemoryMetricReader.create();
        try (OtlpReceiver receiver = new OtlpReceiver()) {
            ExportSettings settings = new ExportSettings(receiver.endpoint(), Map.of(), Duration.ofMinutes(1));
            AgentResource agent = new AgentResource(7, "cup", "kitchen", "1");
            try (Pipeline pipeline = Pipeline.of(settings, agent, List.of(reader));
                    RuntimeTelemetry _ = RuntimeTelemetry.create(pipeline.openTelemetry())) {
                System.gc();
                exercise(pipeline);
                if (failing) {
                    receiver.behave(Manner.REFUSES);
                    exercise(pipeline);
                    receiver.stop();
                    exercise(pipeline);
                }
                Collection<MetricData> all = reader.collectAllMetrics();
                int others = all.stream()
                        .mapToInt(metric -> metric.getData().getPoints().size())
                        .sum();
                int most = Telemetry.seriesMax() + REQUESTS + others + (failing ? 0 : OF_FAILURES);
                assertTrue(most <= MOST, most + ", of which JVM and SDK " + others + ": " + names(all));
                assertEquals(
                        Set.of("jvm", "otel"),
                        Set.copyOf(names(all).stream()
                                .map(name -> name.substring(0, name.indexOf('.')))
                                .toList()),
                        "what is added to the agent's own");
            }
        }
    }

    @ParameterizedTest
    @EnumSource(Topology.class)
    void anAgentThatIsNotAskedForMoreTellsFewSeriesAndAllFromTheStart(Topology topology) throws Exception {
        String place = "127.0.0.1:" + Ports.free(1).getFirst();
        URI shown = URI.create("http://" + place + "/metrics");
        try (OtlpReceiver receiver = new OtlpReceiver();
                Observed swarm = new Observed(topology)) {
            Sidecar agent = swarm.join(
                    new TelemetryConfig(receiver.endpoint(), ConfigDuration.parse("100ms"), place, "", 1, 1, 1_000, 8));
            swarm.join(Observed.telling(receiver, 1));
            receiver.await("both know both", swarm::complete);
            Set<String> before = Observed.series(shown);
            for (String method : List.of("GET", "PUT", "GET", "DELETE", "GET")) {
                Observed.send(
                        Observed.request(agent, "/v1/entries/cup").method(method, BodyPublishers.ofString("tea")));
            }
            receiver.await("what the SDK counts", () -> receiver.knows("otel.sdk.processor.span.processed"));

            Set<String> after = Observed.series(shown);
            int most = after.size() + Holdings.DEAD_MAX;
            assertTrue(most <= BASIC, most + " series in the worst case: " + String.join("\n", after));
            Set<String> late = new TreeSet<>(after);
            late.removeAll(before);
            late.removeIf(
                    series -> !series.startsWith("murmur_") || series.matches("murmur_(leader_term|member_dead).*"));
            assertEquals(Set.of(), late);
        }
    }

    private static void exercise(Pipeline pipeline) {
        OpenTelemetry openTelemetry = pipeline.openTelemetry();
        Tracer tracer = openTelemetry.getTracer("test");
        for (int i = 0; i < 5_000; i++) { // more than a queue holds
            MurmurSpans.throttleInternal(tracer).startSpan().end();
            openTelemetry.getLogsBridge().get("test").logRecordBuilder().emit();
        }
        pipeline.flush();
    }

    private static Set<String> names(Collection<MetricData> all) {
        Set<String> names = new TreeSet<>();
        all.forEach(metric -> names.add(metric.getName()));
        return names;
    }
}
