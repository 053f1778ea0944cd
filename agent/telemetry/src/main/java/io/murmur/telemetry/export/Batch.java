package io.murmur.telemetry.export;

import io.murmur.telemetry.export.ExportListener.Kind;
import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.common.export.MemoryMode;
import io.opentelemetry.sdk.logs.data.LogRecordData;
import io.opentelemetry.sdk.logs.export.LogRecordExporter;
import io.opentelemetry.sdk.metrics.Aggregation;
import io.opentelemetry.sdk.metrics.InstrumentType;
import io.opentelemetry.sdk.metrics.data.AggregationTemporality;
import io.opentelemetry.sdk.metrics.data.MetricData;
import io.opentelemetry.sdk.metrics.data.MetricDataType;
import io.opentelemetry.sdk.metrics.export.MetricExporter;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.util.Collection;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.function.Consumer;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;

/**
 * What an exporter is sending. Only the exporter knows that, and only its sender sees the response, so the exporter's
 * wrapper passes it down in a scoped value.
 *
 * @param size how many spans or log records are lost if the export fails; 0 for metrics
 */
record Batch(Kind kind, int size) {
    static final ScopedValue<Batch> CURRENT = ScopedValue.newInstance();

    boolean isProbe() {
        return size == 0 && kind != Kind.METRICS;
    }

    private CompletableResultCode export(Supplier<CompletableResultCode> export) {
        return ScopedValue.where(CURRENT, this).call(export::get);
    }

    record Spans(SpanExporter delegate) implements SpanExporter {
        @Override
        public CompletableResultCode export(Collection<SpanData> spans) {
            return new Batch(Kind.TRACES, spans.size()).export(() -> delegate.export(spans));
        }

        @Override
        public CompletableResultCode flush() {
            return delegate.flush();
        }

        @Override
        public CompletableResultCode shutdown() {
            return delegate.shutdown();
        }
    }

    record Logs(LogRecordExporter delegate, UnaryOperator<LogRecordData> mapping) implements LogRecordExporter {
        @Override
        public CompletableResultCode export(Collection<LogRecordData> logs) {
            return new Batch(Kind.LOGS, logs.size())
                    .export(() -> delegate.export(logs.stream().map(mapping).toList()));
        }

        @Override
        public CompletableResultCode flush() {
            return delegate.flush();
        }

        @Override
        public CompletableResultCode shutdown() {
            return delegate.shutdown();
        }
    }

    /** Also reports what the SDK's own metrics count as dropped. */
    static final class Metrics implements MetricExporter {
        private final MetricExporter delegate;
        private final ExportListener listener;
        private final Consumer<Boolean> accepted;
        private long reported;

        Metrics(MetricExporter delegate, ExportListener listener, Consumer<Boolean> accepted) {
            this.delegate = delegate;
            this.listener = listener;
            this.accepted = accepted;
        }

        @Override
        public CompletableResultCode export(Collection<MetricData> metrics) {
            boolean delta = getAggregationTemporality(InstrumentType.COUNTER) == AggregationTemporality.DELTA;
            long dropped = Math.max(0, SdkMetrics.dropped(metrics) - (delta ? 0 : reported));
            reported += dropped;
            listener.dropped(dropped);
            // The reader waits only for one interval. Exports to a slow receiver would then pile up, and share the data
            // that each collection overwrites. The sender has its own deadline.
            CompletableResultCode result = new Batch(Kind.METRICS, 0)
                    .export(() -> delegate.export(compatible(metrics)))
                    .join(1, TimeUnit.DAYS);
            accepted.accept(result.isSuccess());
            return result;
        }

        /** Omits the placeholders of empty histograms unless the real ones are also cumulative, with explicit buckets. */
        private Collection<MetricData> compatible(Collection<MetricData> metrics) {
            if (getAggregationTemporality(InstrumentType.HISTOGRAM) == AggregationTemporality.CUMULATIVE
                    && List.of(Aggregation.defaultAggregation(), Aggregation.explicitBucketHistogram())
                            .contains(getDefaultAggregation(InstrumentType.HISTOGRAM))) {
                return metrics;
            }
            return metrics.stream()
                    .filter(metric -> metric.getType() != MetricDataType.HISTOGRAM
                            || metric.getHistogramData().getPoints().stream().anyMatch(point -> point.getCount() > 0))
                    .toList();
        }

        @Override
        public CompletableResultCode flush() {
            return delegate.flush();
        }

        @Override
        public CompletableResultCode shutdown() {
            return delegate.shutdown();
        }

        @Override
        public AggregationTemporality getAggregationTemporality(InstrumentType type) {
            return delegate.getAggregationTemporality(type);
        }

        @Override
        public Aggregation getDefaultAggregation(InstrumentType type) {
            return delegate.getDefaultAggregation(type);
        }

        @Override
        public MemoryMode getMemoryMode() {
            return delegate.getMemoryMode();
        }
    }
}
