package io.murmur.sidecar.feature.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.TelemetryConfig;
import io.murmur.protocol.testing.Ports;
import io.murmur.sidecar.testing.Program;
import io.murmur.telemetry.metric.MetricSet;
import java.net.URI;
import java.nio.file.Path;
import java.util.List;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** A metric has the same name whether Prometheus scrapes the agent or the Collector. */
@Tag("slow")
class NamesIT {
    /** The metric sets of the first and second agent. */
    private static final List<MetricSet> SETS = List.of(MetricSet.BASIC, MetricSet.ALL);

    /** Released names that an agent's endpoint exports in addition to the Collector's. */
    private static final Set<String> ALIASES = Set.of(
            "jvm_cpu_recent_utilization",
            "otel_sdk_log_total",
            "otel_sdk_processor_span_processed_span_total",
            "otel_sdk_processor_span_queue_capacity_span",
            "otel_sdk_processor_span_queue_size_span");

    /** Prometheus's Java client cannot export this name. */
    private static final Set<String> COLLECTOR_ONLY = Set.of("otel_sdk_log_created_total");

    private static final int BASIC_SERIES_MAX = 60;

    @TempDir
    private Path directory = Path.of("");

    @Test
    void aSeriesHasTheSameNameWithAndWithoutACollector() throws Exception {
        List<Integer> ports = Ports.free(2);
        try (Collector collector = new Collector(directory);
                ObservedSwarm swarm = new ObservedSwarm()) {
            Program run = collector.start();
            for (MetricSet set : SETS) {
                TelemetryConfig both = ObservedSwarm.settings(
                        collector.endpoint(),
                        "500ms",
                        "127.0.0.1:" + ports.get(swarm.agents().size()),
                        "",
                        1);
                swarm.join(ObservedSwarm.withMetrics(both, set));
            }
            run.await("membership converges", swarm::isComplete);
            for (int i = 0; i < SETS.size(); i++) {
                MetricSet set = SETS.get(i);
                String agent = "murmur_agent_name=\"agent-" + i + "\"";
                URI own = URI.create("http://127.0.0.1:" + ports.get(i) + "/metrics");
                run.awaitNone("the names of " + set, () -> {
                    Set<String> missing = names(ObservedSwarm.series(own), agent);
                    missing.removeAll(names(ObservedSwarm.series(collector.metricsUrl()), agent));
                    missing.removeAll(set == MetricSet.ALL ? ALIASES : Set.of());
                    return missing;
                });
                run.await(
                        "the names that only the Collector has",
                        () -> names(ObservedSwarm.series(collector.metricsUrl()), agent)
                                .containsAll(set == MetricSet.ALL ? COLLECTOR_ONLY : Set.of()));
                Set<String> more = names(ObservedSwarm.series(collector.metricsUrl()), agent);
                more.removeAll(names(ObservedSwarm.series(own), agent));
                assertEquals(set == MetricSet.ALL ? COLLECTOR_ONLY : Set.of(), more);
            }
            run.await(
                    "spans of the swarm as a whole",
                    () -> ObservedSwarm.series(collector.metricsUrl()).stream()
                            .anyMatch(series -> series.startsWith("traces_span_metrics_calls_total{")
                                    && series.contains("murmur_swarm_name=\"murmur\"")
                                    && !series.contains("instance=")));
            long count = ObservedSwarm.series(collector.metricsUrl()).stream()
                    .filter(series -> series.contains("\"agent-0\""))
                    .count();
            assertTrue(count <= BASIC_SERIES_MAX, count + " series");
        }
    }

    private static Set<String> names(Set<String> series, String agent) {
        return series.stream()
                .filter(each -> each.contains(agent))
                .map(each -> each.substring(0, each.indexOf('{')))
                .collect(Collectors.toCollection(TreeSet::new));
    }
}
