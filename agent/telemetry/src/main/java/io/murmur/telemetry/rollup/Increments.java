package io.murmur.telemetry.rollup;

import io.murmur.schema.Instrument;
import io.murmur.schema.Signal;
import io.opentelemetry.sdk.metrics.data.DoublePointData;
import io.opentelemetry.sdk.metrics.data.HistogramPointData;
import io.opentelemetry.sdk.metrics.data.LongPointData;
import io.opentelemetry.sdk.metrics.data.MetricData;
import io.opentelemetry.sdk.metrics.data.PointData;
import java.util.Collection;
import java.util.HashMap;
import java.util.Map;

/** Turns an agent's cumulative counters and histograms into increments. */
final class Increments {
    private final Map<SeriesName, Long> previous = new HashMap<>();

    /** Returns whether a metric is added up. */
    static boolean covers(String name) {
        Signal.Metric metric = SeriesName.find(name);
        return metric != null
                && (metric.instrument() == Instrument.COUNTER || metric.instrument() == Instrument.HISTOGRAM);
    }

    /** Returns by how much each series has grown since the previous call, including those that have not. */
    Map<SeriesName, Long> next(Collection<MetricData> metrics) {
        Map<SeriesName, Long> increments = new HashMap<>();
        for (MetricData data : metrics) {
            Signal.Metric metric = SeriesName.find(data.getName());
            if (metric != null && covers(data.getName())) {
                data.getData().getPoints().forEach(point -> read(metric, point, increments));
            }
        }
        increments.replaceAll((series, now) -> {
            long before = previous.getOrDefault(series, 0L);
            previous.put(series, Math.max(before, now));
            return Math.max(0, now - before);
        });
        return increments;
    }

    private static void read(Signal.Metric metric, PointData point, Map<SeriesName, Long> to) {
        if (point instanceof HistogramPointData histogram) {
            for (int bucket = HistogramPart.SUM; bucket < histogram.getCounts().size(); bucket++) {
                String part = new HistogramPart(histogram.getBoundaries(), bucket).text();
                long value = bucket == HistogramPart.SUM
                        ? Math.round(histogram.getSum() * SeriesName.MILLIONTHS)
                        : histogram.getCounts().get(bucket);
                to.merge(new SeriesName(metric, point.getAttributes(), part), value, Long::sum);
            }
        } else if (point instanceof LongPointData || point instanceof DoublePointData) {
            to.merge(new SeriesName(metric, point.getAttributes(), ""), Points.scaled(metric, point), Long::sum);
        }
    }
}
