package io.murmur.telemetry.metric;

import io.murmur.schema.Basic;
import io.murmur.schema.MurmurAttributes;
import io.murmur.schema.MurmurMetrics;
import io.murmur.schema.Signal;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * How much an agent tells of itself in numbers. The basic set tells failures apart from successes and not from each other:
 * their {@code error.type} is the one that OpenTelemetry has for errors without a name.
 */
public enum MetricSet {
    /** What alerts ask for, as the registry says: a few dozen series. */
    BASIC,
    /** All that there is. */
    ALL;

    private static final String SOME_ERROR = "_OTHER";

    /**
     * Which series of a metric are told, in their order, and which of the series that there are count together in each.
     *
     * @param series all that there are
     */
    Map<Attributes, List<Integer>> told(Signal.Metric metric, List<Attributes> series) {
        Map<Attributes, List<Integer>> told = new LinkedHashMap<>();
        for (int i = 0; i < series.size(); i++) {
            Attributes as = as(metric, series.get(i));
            if (as != null) {
                told.computeIfAbsent(as, _ -> new ArrayList<>()).add(i);
            }
        }
        return told;
    }

    /** What a series of a metric is told as; null if it is not told. */
    @Nullable
    Attributes as(Signal.Metric metric, Attributes series) {
        if (this == ALL) {
            return series;
        }
        Basic basic = MurmurMetrics.BASIC.get(metric.name());
        if (basic == null) {
            return null;
        }
        AttributesBuilder kept = series.toBuilder();
        kept.removeIf(key -> !basic.by().contains(key.getKey()));
        if (series.get(MurmurAttributes.ERROR_TYPE) != null) {
            kept.put(MurmurAttributes.ERROR_TYPE, SOME_ERROR);
        }
        Attributes left = kept.build();
        boolean wanted = basic.only().isEmpty()
                || left.asMap().values().stream().anyMatch(value -> basic.only().contains(value.toString()));
        return wanted ? left : null;
    }

    /** The upper bounds of a histogram's buckets. */
    List<Double> bounds(Measure measure) {
        Basic basic =
                this == ALL ? null : MurmurMetrics.BASIC.get(measure.metric().name());
        return basic == null ? measure.bounds() : basic.bounds();
    }
}
