package io.murmur.telemetry.rollup;

import io.murmur.hierarchical.query.rollup.Figures;
import io.murmur.schema.Instrument;
import io.murmur.schema.Signal;
import io.murmur.telemetry.metric.ProducedMetric;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.sdk.metrics.data.AggregationTemporality;
import io.opentelemetry.sdk.metrics.data.HistogramData;
import io.opentelemetry.sdk.metrics.data.HistogramPointData;
import io.opentelemetry.sdk.metrics.data.MetricData;
import io.opentelemetry.sdk.metrics.data.MetricDataType;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** The cumulative counters and histograms of everything that an agent has exported, for itself or for others. */
final class Totals {
    private final Map<Signal.Metric, Map<Attributes, Long>> counters = new LinkedHashMap<>();
    private final Map<Signal.Metric, Map<Attributes, Histogram>> histograms = new LinkedHashMap<>();
    private int size;

    /** Its bounds are those of the first increment. Agents with another set of metrics have others. */
    private static final class Histogram {
        final List<Double> bounds;
        final long[] counts;
        long sum;

        Histogram(List<Double> bounds) {
            this.bounds = bounds;
            this.counts = new long[bounds.size() + 1];
        }

        void add(HistogramPart part, long increment) {
            if (part.bucket() == HistogramPart.SUM) {
                sum = Figures.sum(sum, increment);
            } else {
                int bucket = part.within(bounds);
                counts[bucket] = Figures.sum(counts[bucket], increment);
            }
        }
    }

    /** Adds an increment. Returns false if it is of no counter or histogram, or if there are too many series. */
    boolean add(SeriesName series, long increment) {
        Signal.Metric metric = series.metric();
        if (metric.instrument() == Instrument.COUNTER && series.part().isEmpty()) {
            Map<Attributes, Long> known = counters.computeIfAbsent(metric, _ -> new HashMap<>());
            if (admits(known, series)) {
                known.merge(series.attributes(), increment, Figures::sum);
                return true;
            }
        } else if (metric.instrument() == Instrument.HISTOGRAM) {
            HistogramPart part = HistogramPart.parse(series.part());
            Map<Attributes, Histogram> known = histograms.computeIfAbsent(metric, _ -> new HashMap<>());
            if (part != null && admits(known, series)) {
                known.computeIfAbsent(series.attributes(), _ -> new Histogram(part.bounds()))
                        .add(part, increment);
                return true;
            }
        }
        return false;
    }

    private boolean admits(Map<Attributes, ?> known, SeriesName series) {
        if (known.containsKey(series.attributes())) {
            return true;
        }
        boolean room = size < Figures.SERIES_MAX;
        size += room ? 1 : 0;
        return room;
    }

    List<MetricData> metrics(Points points) {
        List<MetricData> metrics = new ArrayList<>();
        counters.forEach((metric, series) -> metrics.add(points.metric(metric, series)));
        histograms.forEach((metric, series) -> metrics.add(new ProducedMetric(
                points.resource(),
                metric,
                MetricDataType.HISTOGRAM,
                HistogramData.create(
                        AggregationTemporality.CUMULATIVE,
                        series.entrySet().stream()
                                .map(each -> point(points, each.getKey(), each.getValue()))
                                .toList()))));
        metrics.removeIf(MetricData::isEmpty);
        return metrics;
    }

    private static HistogramPointData point(Points points, Attributes attributes, Histogram histogram) {
        return HistogramPointData.create(
                points.startNanos(),
                points.nowNanos(),
                attributes,
                histogram.sum / SeriesName.MILLIONTHS,
                false,
                0,
                false,
                0,
                histogram.bounds,
                Arrays.stream(histogram.counts).boxed().toList());
    }
}
