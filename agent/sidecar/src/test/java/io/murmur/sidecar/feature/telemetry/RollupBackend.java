package io.murmur.sidecar.feature.telemetry;

import io.opentelemetry.proto.metrics.v1.Metric;
import io.opentelemetry.proto.metrics.v1.NumberDataPoint;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Keeps what a backend would of each agent's exports: the latest, and how far its count of writes has increased. */
final class RollupBackend {
    private static final String WRITES = "murmur.state.writes";

    private final Map<String, Map<String, Metric>> latest = new HashMap<>();
    private final Map<String, Long> exportedNanos = new HashMap<>();
    private long writes;

    /** As in Prometheus, the first sample of a series adds nothing, and a fall is a restart. */
    synchronized void add(String agent, List<Metric> metrics) {
        Map<String, Metric> now = new HashMap<>();
        metrics.forEach(metric -> now.put(metric.getName(), metric));
        Map<String, Metric> before = latest.put(agent, now);
        exportedNanos.put(agent, System.nanoTime());
        if (before != null) {
            writes += writes(now) < writes(before) ? writes(now) : writes(now) - writes(before);
        }
    }

    private static long writes(Map<String, Metric> metrics) {
        return metrics.getOrDefault(WRITES, Metric.getDefaultInstance()).getSum().getDataPointsList().stream()
                .mapToLong(NumberDataPoint::getAsInt)
                .sum();
    }

    synchronized long writes() {
        return writes;
    }

    /** Returns the count in an agent's latest export. */
    synchronized long writesOf(String agent) {
        return writes(latest.getOrDefault(agent, Map.of()));
    }

    /** Returns the latest export of each agent that has exported recently. */
    synchronized Map<String, Map<String, Metric>> current(long withinNanos) {
        Map<String, Map<String, Metric>> current = new HashMap<>(latest);
        current.keySet().removeIf(agent -> System.nanoTime() - exportedNanos.getOrDefault(agent, 0L) > withinNanos);
        return current;
    }
}
