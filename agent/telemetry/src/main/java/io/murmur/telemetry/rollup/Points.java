package io.murmur.telemetry.rollup;

import io.murmur.schema.Instrument;
import io.murmur.schema.Signal;
import io.murmur.telemetry.metric.ProducedMetric;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.sdk.metrics.data.AggregationTemporality;
import io.opentelemetry.sdk.metrics.data.DoublePointData;
import io.opentelemetry.sdk.metrics.data.GaugeData;
import io.opentelemetry.sdk.metrics.data.LongPointData;
import io.opentelemetry.sdk.metrics.data.MetricData;
import io.opentelemetry.sdk.metrics.data.MetricDataType;
import io.opentelemetry.sdk.metrics.data.PointData;
import io.opentelemetry.sdk.metrics.data.SumData;
import io.opentelemetry.sdk.resources.Resource;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.stream.Stream;

/**
 * Converts between the SDK's points and the whole numbers that agents send.
 *
 * @param resource that of the exporting agent
 */
record Points(Resource resource, long startNanos, long nowNanos) {
    /** Returns the points of a metric. */
    static Stream<PointData> of(Signal.Metric metric, Collection<MetricData> metrics) {
        return metrics.stream()
                .filter(data -> data.getName().equals(metric.name()))
                .flatMap(data -> data.getData().getPoints().stream());
    }

    static double value(PointData point) {
        return switch (point) {
            case LongPointData whole -> (double) whole.getValue();
            case DoublePointData decimal -> decimal.getValue();
            default -> 0;
        };
    }

    static long scaled(Signal.Metric metric, PointData point) {
        return !metric.floating() && point instanceof LongPointData whole
                ? whole.getValue()
                : Math.round(value(point) * (metric.floating() ? SeriesName.MILLIONTHS : 1));
    }

    /** Returns a counter or gauge with these series. */
    MetricData metric(Signal.Metric metric, Map<Attributes, Long> series) {
        boolean gauge = metric.instrument() == Instrument.GAUGE;
        boolean monotonic = metric.instrument() == Instrument.COUNTER;
        AggregationTemporality cumulative = AggregationTemporality.CUMULATIVE;
        if (metric.floating()) {
            List<DoublePointData> points = series.entrySet().stream()
                    .map(each -> DoublePointData.create(
                            startNanos, nowNanos, each.getKey(), each.getValue() / SeriesName.MILLIONTHS, List.of()))
                    .toList();
            return gauge
                    ? new ProducedMetric(
                            resource, metric, MetricDataType.DOUBLE_GAUGE, GaugeData.createDoubleGaugeData(points))
                    : new ProducedMetric(
                            resource,
                            metric,
                            MetricDataType.DOUBLE_SUM,
                            SumData.createDoubleSumData(monotonic, cumulative, points));
        }
        List<LongPointData> points = series.entrySet().stream()
                .map(each -> LongPointData.create(startNanos, nowNanos, each.getKey(), each.getValue()))
                .toList();
        return gauge
                ? new ProducedMetric(resource, metric, MetricDataType.LONG_GAUGE, GaugeData.createLongGaugeData(points))
                : new ProducedMetric(
                        resource,
                        metric,
                        MetricDataType.LONG_SUM,
                        SumData.createLongSumData(monotonic, cumulative, points));
    }
}
