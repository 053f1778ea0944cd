package io.murmur.telemetry.metric;

import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.metrics.ObservableLongCounter;
import io.opentelemetry.api.metrics.ObservableLongMeasurement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * Exposes event counts as asynchronous counters, which are summed only at collection. Every series is exported from the
 * start at 0, because a rate would miss the first increment of a series that starts with it. {@link Cells.Presence}
 * has the exceptions, which keep the basic set small.
 */
public final class Counters implements AutoCloseable {
    private final MetricSet set;
    private final List<EventCounts> perThread;
    private final List<ObservableLongCounter> counters = new ArrayList<>();

    /**
     * Registers every counter in the set.
     *
     * @param perThread the counts of each thread
     */
    public Counters(Meter meter, MetricSet set, List<EventCounts> perThread) {
        this.set = set;
        this.perThread = List.copyOf(perThread);
        for (Cells.Family family : Cells.FAMILIES) {
            Map<Attributes, List<Integer>> exported = set.group(family.metric(), family.series());
            if (!exported.isEmpty()) {
                counters.add(meter.counterBuilder(family.metric().name())
                        .setUnit(family.metric().unit())
                        .setDescription(family.metric().brief())
                        .buildWithCallback(measurement -> observe(family, exported, measurement)));
            }
        }
    }

    private void observe(
            Cells.Family family, Map<Attributes, List<Integer>> exported, ObservableLongMeasurement measurement) {
        if (family.presence() == Cells.Presence.WITH_VOTERS
                && perThread.stream().noneMatch(EventCounts::knowsVoters)) {
            return;
        }
        boolean omitsZero = set == MetricSet.BASIC && family.presence() == Cells.Presence.ONCE_COUNTED;
        exported.forEach((series, cells) -> {
            long sum = 0;
            for (int cell : cells) {
                for (EventCounts counts : perThread) {
                    sum += counts.read(family.first() + cell);
                }
            }
            if (sum > 0 || !omitsZero) {
                measurement.record(sum, series);
            }
        });
    }

    /** Unregisters the counters. */
    @Override
    public void close() {
        counters.forEach(ObservableLongCounter::close);
    }
}
