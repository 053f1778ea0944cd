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
 * Selects the metrics that an agent exports. The basic set distinguishes failure from success but not one failure from
 * another: {@code error.type} is always OpenTelemetry's fallback, {@code _OTHER}.
 */
public enum MetricSet {
    /** The few dozen series that alerts need, as marked in the registry. */
    BASIC,
    /** Every metric. */
    ALL;

    private static final String OTHER_ERROR = "_OTHER";

    /**
     * Maps each exported series of a metric, in order, to the indexes of the series that it sums.
     *
     * @param series all series of the metric
     */
    Map<Attributes, List<Integer>> group(Signal.Metric metric, List<Attributes> series) {
        Map<Attributes, List<Integer>> groups = new LinkedHashMap<>();
        for (int i = 0; i < series.size(); i++) {
            Attributes exported = exportedAttributes(metric, series.get(i));
            if (exported != null) {
                groups.computeIfAbsent(exported, _ -> new ArrayList<>()).add(i);
            }
        }
        return groups;
    }

    /** Returns the attributes with which a series is exported, or null if it is not in this set. */
    @Nullable
    Attributes exportedAttributes(Signal.Metric metric, Attributes series) {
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
            kept.put(MurmurAttributes.ERROR_TYPE, OTHER_ERROR);
        }
        Attributes left = kept.build();
        boolean wanted = basic.only().isEmpty()
                || left.asMap().values().stream().anyMatch(value -> basic.only().contains(value.toString()));
        return wanted ? left : null;
    }

    /** Returns the upper bounds of a histogram's buckets. */
    List<Double> bounds(Measure measure) {
        Basic basic =
                this == ALL ? null : MurmurMetrics.BASIC.get(measure.metric().name());
        return basic == null ? measure.bounds() : basic.bounds();
    }
}
