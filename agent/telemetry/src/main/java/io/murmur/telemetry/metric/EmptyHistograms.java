package io.murmur.telemetry.metric;

import io.murmur.schema.Signal;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.sdk.common.Clock;
import io.opentelemetry.sdk.metrics.data.AggregationTemporality;
import io.opentelemetry.sdk.metrics.data.HistogramData;
import io.opentelemetry.sdk.metrics.data.HistogramPointData;
import io.opentelemetry.sdk.metrics.data.MetricData;
import io.opentelemetry.sdk.metrics.export.MetricProducer;
import io.opentelemetry.sdk.resources.Resource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Reports histograms that have no value yet. OpenTelemetry begins a series with its first value, so a rate over the
 * series would miss that value.
 */
public final class EmptyHistograms implements MetricProducer {
    private final Clock clock = Clock.getDefault();
    private final long startNanos = clock.now();
    private final List<Blank> all = new CopyOnWriteArrayList<>();

    /** A series that is told with no values until it is filled. For any thread. */
    public static final class Blank {
        private final Signal.Metric metric;
        private final Attributes series;
        private final List<Double> bounds;
        private volatile boolean filled;

        private Blank(Signal.Metric metric, Attributes series, List<Double> bounds) {
            this.metric = metric;
            this.series = series;
            this.bounds = bounds;
        }

        /** The instrument tells the series from now on. */
        public void fill() {
            if (!filled) {
                filled = true;
            }
        }
    }

    public Blank expect(Signal.Metric metric, Attributes series, List<Double> bounds) {
        Blank blank = new Blank(metric, series, bounds);
        all.add(blank);
        return blank;
    }

    @Override
    public Collection<MetricData> produce(Resource resource) {
        List<MetricData> blank = new ArrayList<>();
        for (Blank each : all) {
            if (!each.filled) {
                HistogramData data = HistogramData.create(AggregationTemporality.CUMULATIVE, List.of(point(each)));
                blank.add(new HistogramMetric(resource, each.metric, data));
            }
        }
        return blank;
    }

    private HistogramPointData point(Blank blank) {
        List<Long> counts = Collections.nCopies(blank.bounds.size() + 1, 0L);
        return HistogramPointData.create(
                startNanos, clock.now(), blank.series, 0, false, 0, false, 0, blank.bounds, counts);
    }
}
