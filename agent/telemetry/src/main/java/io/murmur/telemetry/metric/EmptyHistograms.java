package io.murmur.telemetry.metric;

import io.murmur.schema.Signal;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.sdk.common.Clock;
import io.opentelemetry.sdk.metrics.data.AggregationTemporality;
import io.opentelemetry.sdk.metrics.data.HistogramData;
import io.opentelemetry.sdk.metrics.data.HistogramPointData;
import io.opentelemetry.sdk.metrics.data.MetricData;
import io.opentelemetry.sdk.metrics.data.MetricDataType;
import io.opentelemetry.sdk.metrics.export.MetricProducer;
import io.opentelemetry.sdk.resources.Resource;
import java.util.ArrayList;
import java.util.Collection;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/**
 * Exports histogram series that have no measurement yet. The SDK creates a series at its first measurement, which a
 * rate would otherwise miss.
 */
public final class EmptyHistograms implements MetricProducer {
    private final Clock clock = Clock.getDefault();
    private final long startNanos = clock.now();
    private final List<Placeholder> all = new CopyOnWriteArrayList<>();

    /** A series that is exported as empty until it is retired. Thread-safe. */
    public static final class Placeholder {
        private final Signal.Metric metric;
        private final Attributes series;
        private final List<Double> bounds;
        private volatile boolean retired;

        private Placeholder(Signal.Metric metric, Attributes series, List<Double> bounds) {
            this.metric = metric;
            this.series = series;
            this.bounds = bounds;
        }

        /** Stops exporting the empty series, because the instrument exports it from now on. */
        public void retire() {
            if (!retired) {
                retired = true;
            }
        }
    }

    public Placeholder register(Signal.Metric metric, Attributes series, List<Double> bounds) {
        Placeholder placeholder = new Placeholder(metric, series, bounds);
        all.add(placeholder);
        return placeholder;
    }

    @Override
    public Collection<MetricData> produce(Resource resource) {
        List<MetricData> metrics = new ArrayList<>();
        for (Placeholder each : all) {
            if (!each.retired) {
                HistogramData data = HistogramData.create(AggregationTemporality.CUMULATIVE, List.of(point(each)));
                metrics.add(new ProducedMetric(resource, each.metric, MetricDataType.HISTOGRAM, data));
            }
        }
        return metrics;
    }

    private HistogramPointData point(Placeholder placeholder) {
        List<Long> counts = Collections.nCopies(placeholder.bounds.size() + 1, 0L);
        return HistogramPointData.create(
                startNanos, clock.now(), placeholder.series, 0, false, 0, false, 0, placeholder.bounds, counts);
    }
}
