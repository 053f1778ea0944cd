package io.murmur.sim.signal;

import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.sdk.metrics.data.HistogramPointData;
import io.opentelemetry.sdk.metrics.data.MetricData;
import java.util.Collection;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;

/** One metric series at the end of a run. Its value is independent of the number of threads. */
public sealed interface Metric {
    /** Returns the metric's name in the registry. */
    String name();

    /** Returns the attributes that identify the series within its metric. */
    Map<String, String> attributes();

    /** A counter. */
    record Count(String name, String unit, Map<String, String> attributes, long value) implements Metric {}

    /** A histogram's count, sum (to nine decimals) and maximum. */
    record Distribution(String name, String unit, Map<String, String> attributes, long count, double sum, double max)
            implements Metric {}

    /** Returns the series sorted by name and attributes. Gauges are omitted because they describe single agents. */
    static List<Metric> of(Collection<MetricData> data) {
        return data.stream()
                .flatMap(Metric::of)
                .sorted(Comparator.comparing(Metric::name)
                        .thenComparing(metric -> metric.attributes().toString()))
                .toList();
    }

    private static Stream<Metric> of(MetricData data) {
        return switch (data.getType()) {
            case LONG_SUM ->
                data.getLongSumData().getPoints().stream()
                        .map(point -> new Count(
                                data.getName(), data.getUnit(), sorted(point.getAttributes()), point.getValue()));
            case HISTOGRAM -> data.getHistogramData().getPoints().stream().map(point -> distribution(data, point));
            case LONG_GAUGE, DOUBLE_GAUGE, DOUBLE_SUM, SUMMARY, EXPONENTIAL_HISTOGRAM -> Stream.empty();
        };
    }

    /**
     * Rounds the sum to nine decimals. Values are integers or whole nanoseconds, so further digits depend only on the
     * order of addition.
     */
    private static Metric distribution(MetricData data, HistogramPointData point) {
        double digits = 1e9;
        return new Distribution(
                data.getName(),
                data.getUnit(),
                sorted(point.getAttributes()),
                point.getCount(),
                Math.round(point.getSum() * digits) / digits,
                point.getMax());
    }

    private static Map<String, String> sorted(Attributes attributes) {
        Map<String, String> sorted = new TreeMap<>();
        attributes.forEach((key, value) -> sorted.put(key.getKey(), value.toString()));
        return sorted;
    }
}
