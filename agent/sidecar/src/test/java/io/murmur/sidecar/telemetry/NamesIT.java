package io.murmur.sidecar.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.ConfigDuration;
import io.murmur.config.TelemetryConfig;
import io.murmur.sidecar.testing.Ports;
import io.murmur.sidecar.testing.Program;
import io.murmur.telemetry.metric.MetricSet;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Rules and dashboards ask for one name, whether Prometheus reads agents or their Collector. */
class NamesIT {
    /** Of the first agent and of the second. */
    private static final List<MetricSet> SETS = List.of(MetricSet.BASIC, MetricSet.ALL);

    /** What an agent's endpoint also tells under the name that it had there alone. */
    private static final Set<String> OLD = Set.of(
            "jvm_cpu_recent_utilization",
            "otel_sdk_log_total",
            "otel_sdk_processor_span_processed_span_total",
            "otel_sdk_processor_span_queue_capacity_span",
            "otel_sdk_processor_span_queue_size_span");

    /** Prometheus's library for Java cannot say this name. */
    private static final Set<String> UNSAID = Set.of("otel_sdk_log_created_total");

    private static final int FEW = 60;

    @TempDir
    private Path folder = Path.of("");

    @Test
    void aSeriesHasTheSameNameWithAndWithoutACollector() throws Exception {
        List<Integer> ports = Ports.free(2);
        try (Collector collector = new Collector(folder);
                Observed swarm = new Observed()) {
            Program run = collector.start();
            for (MetricSet set : SETS) {
                TelemetryConfig both = new TelemetryConfig(
                        collector.endpoint(),
                        ConfigDuration.parse("500ms"),
                        "127.0.0.1:" + ports.get(swarm.agents().size()),
                        "",
                        1,
                        1,
                        1_000,
                        8);
                swarm.join(both.with(set));
            }
            run.await("both know both", swarm::complete);
            for (int i = 0; i < SETS.size(); i++) {
                MetricSet set = SETS.get(i);
                String agent = "murmur_agent_name=\"agent-" + i + "\"";
                URI own = URI.create("http://127.0.0.1:" + ports.get(i) + "/metrics");
                run.awaitNone("the names of " + set, () -> {
                    Set<String> missing = names(Observed.series(own), agent);
                    missing.removeAll(names(Observed.series(collector.shown()), agent));
                    missing.removeAll(set == MetricSet.ALL ? OLD : Set.of());
                    return missing;
                });
                Set<String> more = names(Observed.series(collector.shown()), agent);
                more.removeAll(names(Observed.series(own), agent));
                assertEquals(set == MetricSet.ALL ? UNSAID : Set.of(), more);
            }
            run.await(
                    "spans of the swarm as a whole",
                    () -> Observed.series(collector.shown()).stream()
                            .anyMatch(series -> series.startsWith("traces_span_metrics_calls_total{")
                                    && series.contains("murmur_swarm_name=\"murmur\"")
                                    && !series.contains("instance=")));
            long few = Observed.series(collector.shown()).stream()
                    .filter(series -> series.contains("\"agent-0\""))
                    .count();
            assertTrue(few <= FEW, few + " series");
        }
    }

    private static Set<String> names(Set<String> series, String agent) {
        return series.stream()
                .filter(each -> each.contains(agent))
                .map(each -> each.substring(0, each.indexOf('{')))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
