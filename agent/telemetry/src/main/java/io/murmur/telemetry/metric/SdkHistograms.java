package io.murmur.telemetry.metric;

import io.murmur.telemetry.metric.EmptyHistograms.Placeholder;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.DoubleHistogram;
import io.opentelemetry.api.metrics.DoubleHistogramBuilder;
import io.opentelemetry.api.metrics.LongHistogram;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.context.Context;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Records into the SDK's histograms, which support exemplars. Concurrent writers contend for a lock. */
public final class SdkHistograms implements Histograms {
    /** Indexed by measure, then by series. Null for a series that is not exported. */
    private final List<List<@Nullable Series>> all;

    /** A histogram of doubles or of longs. */
    @FunctionalInterface
    private interface Histogram {
        void record(double value, Attributes series, Context context);
    }

    /** The instrument and exported attributes of a series. */
    private record Series(Histogram histogram, Attributes attributes, Placeholder placeholder) {}

    public SdkHistograms(Meter meter, MetricSet set, EmptyHistograms emptyHistograms) {
        all = Measure.ALL.stream()
                .map(measure -> series(meter, set, emptyHistograms, measure))
                .toList();
    }

    private static List<@Nullable Series> series(
            Meter meter, MetricSet set, EmptyHistograms emptyHistograms, Measure measure) {
        List<@Nullable Series> series = new ArrayList<>();
        Map<Attributes, Series> known = new HashMap<>();
        Histogram histogram = null;
        for (Attributes attributes : measure.series()) {
            Attributes exported = set.exportedAttributes(measure.metric(), attributes);
            if (exported == null) {
                series.add(null);
                continue;
            }
            List<Double> bounds = set.bounds(measure);
            Histogram built = histogram == null ? build(meter, measure, bounds) : histogram;
            histogram = built;
            series.add(known.computeIfAbsent(
                    exported, as -> new Series(built, as, emptyHistograms.register(measure.metric(), as, bounds))));
        }
        return series;
    }

    private static Histogram build(Meter meter, Measure measure, List<Double> bounds) {
        DoubleHistogramBuilder builder = meter.histogramBuilder(measure.metric().name())
                .setUnit(measure.metric().unit())
                .setDescription(measure.metric().brief());
        if (measure.metric().floating()) {
            DoubleHistogram doubles =
                    builder.setExplicitBucketBoundariesAdvice(bounds).build();
            return doubles::record;
        }
        LongHistogram longs = builder.ofLongs()
                .setExplicitBucketBoundariesAdvice(
                        bounds.stream().map(Double::longValue).toList())
                .build();
        return (value, series, context) -> longs.record((long) value, series, context);
    }

    @Override
    public void record(Measure measure, int series, double value, Context context) {
        Series exported = all.get(measure.number()).get(series);
        if (exported != null) {
            exported.placeholder().retire(); // first, because Prometheus rejects duplicate series
            exported.histogram().record(value, exported.attributes(), context);
        }
    }
}
