package io.murmur.telemetry.metric;

import io.murmur.schema.MurmurSchema;
import io.murmur.schema.Signal;
import io.murmur.telemetry.vocabulary.Build;
import io.opentelemetry.sdk.common.InstrumentationScopeInfo;
import io.opentelemetry.sdk.metrics.data.HistogramData;
import io.opentelemetry.sdk.metrics.data.MetricData;
import io.opentelemetry.sdk.metrics.data.MetricDataType;
import io.opentelemetry.sdk.resources.Resource;

/** A histogram snapshot that does not come from an SDK instrument. */
record HistogramMetric(Resource resource, Signal.Metric metric, HistogramData data) implements MetricData {
    private static final InstrumentationScopeInfo SCOPE = InstrumentationScopeInfo.builder(Build.SCOPE)
            .setSchemaUrl(MurmurSchema.URL)
            .build();

    @Override
    public Resource getResource() {
        return resource;
    }

    @Override
    public InstrumentationScopeInfo getInstrumentationScopeInfo() {
        return SCOPE;
    }

    @Override
    public String getName() {
        return metric.name();
    }

    @Override
    public String getDescription() {
        return metric.brief();
    }

    @Override
    public String getUnit() {
        return metric.unit();
    }

    @Override
    public MetricDataType getType() {
        return MetricDataType.HISTOGRAM;
    }

    @Override
    public HistogramData getData() {
        return data;
    }
}
