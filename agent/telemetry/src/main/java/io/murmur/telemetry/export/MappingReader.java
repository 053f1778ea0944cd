package io.murmur.telemetry.export;

import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.common.export.MemoryMode;
import io.opentelemetry.sdk.metrics.Aggregation;
import io.opentelemetry.sdk.metrics.InstrumentType;
import io.opentelemetry.sdk.metrics.data.AggregationTemporality;
import io.opentelemetry.sdk.metrics.data.MetricData;
import io.opentelemetry.sdk.metrics.export.CollectionRegistration;
import io.opentelemetry.sdk.metrics.export.MetricReader;
import java.io.IOException;
import java.util.Collection;
import java.util.function.UnaryOperator;

/** Changes each collection of metrics before another reader gets it. */
public final class MappingReader implements MetricReader {
    private final MetricReader delegate;
    private final UnaryOperator<Collection<MetricData>> mapping;
    private volatile CollectionRegistration source = CollectionRegistration.noop();

    public MappingReader(MetricReader delegate, UnaryOperator<Collection<MetricData>> mapping) {
        this.delegate = delegate;
        this.mapping = mapping;
    }

    /** Collects the metrics as they are. */
    public Collection<MetricData> unmapped() {
        return source.collectAllMetrics();
    }

    @Override
    public void register(CollectionRegistration metrics) {
        source = metrics;
        delegate.register(new CollectionRegistration() {
            @Override
            public Collection<MetricData> collectAllMetrics() {
                return mapping.apply(unmapped());
            }
        });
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

    @Override
    public CompletableResultCode forceFlush() {
        return delegate.forceFlush();
    }

    @Override
    public CompletableResultCode shutdown() {
        return delegate.shutdown();
    }

    @Override
    public void close() throws IOException {
        delegate.close();
    }
}
