package io.murmur.telemetry.export;

import io.murmur.schema.MurmurAttributes;
import io.murmur.schema.MurmurMetrics;
import io.opentelemetry.sdk.metrics.Aggregation;
import io.opentelemetry.sdk.metrics.InstrumentSelector;
import io.opentelemetry.sdk.metrics.SdkMeterProviderBuilder;
import io.opentelemetry.sdk.metrics.View;
import io.opentelemetry.sdk.metrics.data.LongPointData;
import io.opentelemetry.sdk.metrics.data.MetricData;
import java.util.Collection;
import java.util.Set;

/** Filters and reads the SDK's internal metrics. */
final class SdkMetrics {
    /** The counters of spans and log records that were passed to an exporter, or dropped from a full queue. */
    private static final Set<String> PROCESSED = Set.of(
            MurmurMetrics.OTEL_SDK_PROCESSOR_SPAN_PROCESSED.name(),
            MurmurMetrics.OTEL_SDK_PROCESSOR_LOG_PROCESSED.name());

    private SdkMetrics() {}

    /** Drops all internal metrics except the processed counters, which keep only their error type. */
    static void restrictToBasic(SdkMeterProviderBuilder meters) {
        meters.registerView(
                InstrumentSelector.builder().setName("otel.*").build(),
                View.builder().setAggregation(Aggregation.drop()).build());
        PROCESSED.forEach(name -> meters.registerView(
                InstrumentSelector.builder().setName(name).build(),
                View.builder()
                        .setAttributeFilter(Set.of(MurmurAttributes.ERROR_TYPE.getKey()))
                        .build()));
    }

    /** Returns how many spans and log records were dropped. */
    static long dropped(Collection<MetricData> metrics) {
        return metrics.stream()
                .filter(metric -> PROCESSED.contains(metric.getName()))
                .flatMap(metric -> metric.getLongSumData().getPoints().stream())
                .filter(point -> point.getAttributes().get(MurmurAttributes.ERROR_TYPE) != null)
                .mapToLong(LongPointData::getValue)
                .sum();
    }
}
