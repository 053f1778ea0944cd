package io.murmur.telemetry.metric;

import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.metrics.ObservableLongCounter;
import io.opentelemetry.api.metrics.ObservableLongMeasurement;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;

/**
 * The counters of OpenTelemetry over some tallies. A collection reads their sums, and they cost nothing before. Each
 * counter is reported from the start, at 0. If a series began with its first count, a rate over it would miss that
 * count. Those of decisions start when an agent learns of voters, since most swarms have none.
 */
public final class Counters implements AutoCloseable {
    private final List<Tally> tallies;
    private final List<ObservableLongCounter> counters = new ArrayList<>();

    /**
     * Registers every counter of a set.
     *
     * @param tallies those of all threads
     */
    public Counters(Meter meter, MetricSet set, List<Tally> tallies) {
        this.tallies = List.copyOf(tallies);
        for (Cells.Family family : Cells.FAMILIES) {
            Map<Attributes, List<Integer>> told = set.told(family.metric(), family.series());
            if (!told.isEmpty()) {
                counters.add(meter.counterBuilder(family.metric().name())
                        .setUnit(family.metric().unit())
                        .setDescription(family.metric().brief())
                        .buildWithCallback(measurement -> observe(family, told, measurement)));
            }
        }
    }

    private void observe(
            Cells.Family family, Map<Attributes, List<Integer>> told, ObservableLongMeasurement measurement) {
        if (family.isOfDecisions() && tallies.stream().noneMatch(Tally::knowsVoters)) {
            return;
        }
        told.forEach((series, cells) -> {
            long sum = 0;
            for (int cell : cells) {
                for (Tally tally : tallies) {
                    sum += tally.read(family.first() + cell);
                }
            }
            measurement.record(sum, series);
        });
    }

    /** Stops telling. */
    @Override
    public void close() {
        counters.forEach(ObservableLongCounter::close);
    }
}
