package io.murmur.telemetry.metric;

import io.opentelemetry.sdk.common.Clock;
import io.opentelemetry.sdk.metrics.data.AggregationTemporality;
import io.opentelemetry.sdk.metrics.data.HistogramData;
import io.opentelemetry.sdk.metrics.data.HistogramPointData;
import io.opentelemetry.sdk.metrics.data.MetricData;
import io.opentelemetry.sdk.metrics.data.MetricDataType;
import io.opentelemetry.sdk.metrics.export.MetricProducer;
import io.opentelemetry.sdk.resources.Resource;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Collection;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Contention-free histograms for a multi-threaded host. Each thread records into its own {@link Buckets}, and a
 * collection merges them. Exemplars are not supported.
 */
public final class ThreadHistograms implements MetricProducer {
    private final Clock clock = Clock.getDefault();
    private final long startNanos = clock.now();
    private final List<Buckets> threads;

    /** Creates buckets for {@code count} threads. */
    public ThreadHistograms(int count) {
        threads = Stream.generate(Buckets::new).limit(count).toList();
    }

    /** Returns the buckets of each thread. */
    public List<Buckets> threads() {
        return threads;
    }

    @Override
    public Collection<MetricData> produce(Resource resource) {
        List<MetricData> all = new ArrayList<>();
        for (Measure measure : Measure.ALL) {
            List<HistogramPointData> points = IntStream.range(
                            0, measure.series().size())
                    .mapToObj(series -> point(measure, series))
                    .filter(point -> point.getCount() > 0)
                    .toList();
            if (!points.isEmpty()) {
                HistogramData data = HistogramData.create(AggregationTemporality.CUMULATIVE, points);
                all.add(new ProducedMetric(resource, measure.metric(), MetricDataType.HISTOGRAM, data));
            }
        }
        return all;
    }

    private HistogramPointData point(Measure measure, int series) {
        long[] counts = new long[measure.bounds().size() + 1];
        double sum = 0;
        double min = Double.POSITIVE_INFINITY;
        double max = 0;
        for (Buckets thread : threads) {
            for (int bucket = 0; bucket < counts.length; bucket++) {
                counts[bucket] += thread.count(measure, series, bucket);
            }
            sum += thread.sum(measure, series);
            min = Math.min(min, thread.min(measure, series));
            max = Math.max(max, thread.max(measure, series));
        }
        return HistogramPointData.create(
                startNanos,
                clock.now(),
                measure.series().get(series),
                sum,
                true,
                min,
                true,
                max,
                measure.bounds(),
                Arrays.stream(counts).boxed().toList());
    }
}
