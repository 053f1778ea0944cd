package io.murmur.telemetry.metric;

import io.murmur.telemetry.metric.EmptyHistograms.Blank;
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

/** OpenTelemetry's own histograms, with exemplars. Threads that record at once wait for each other. */
public final class SdkHistograms implements Histograms {
    /** By number of the measure, then by series: null for one that is not told. */
    private final List<List<@Nullable Series>> all;

    /** A histogram of doubles or of longs. */
    @FunctionalInterface
    private interface Histogram {
        void record(double value, Attributes series, Context context);
    }

    /** Where the values of a series go, and what it is told as. */
    private record Series(Histogram histogram, Attributes told, Blank blank) {}

    public SdkHistograms(Meter meter, MetricSet set, EmptyHistograms blanks) {
        all = Measure.ALL.stream()
                .map(measure -> series(meter, set, blanks, measure))
                .toList();
    }

    private static List<@Nullable Series> series(Meter meter, MetricSet set, EmptyHistograms blanks, Measure measure) {
        List<@Nullable Series> series = new ArrayList<>();
        Map<Attributes, Series> known = new HashMap<>();
        Histogram histogram = null;
        for (Attributes attributes : measure.series()) {
            Attributes told = set.as(measure.metric(), attributes);
            if (told == null) {
                series.add(null);
                continue;
            }
            List<Double> bounds = set.bounds(measure);
            Histogram built = histogram == null ? build(meter, measure, bounds) : histogram;
            histogram = built;
            series.add(known.computeIfAbsent(
                    told, as -> new Series(built, as, blanks.expect(measure.metric(), as, bounds))));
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
        Series told = all.get(measure.number()).get(series);
        if (told != null) {
            told.blank().fill(); // first: one series told twice is an error to Prometheus
            told.histogram().record(value, told.told(), context);
        }
    }
}
