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

/** The metrics of the SDK about itself. */
final class SdkMetrics {
    /** How many spans and log records the SDK handed on to be sent, and how many it dropped since there was no room. */
    private static final Set<String> PROCESSED = Set.of(
            MurmurMetrics.OTEL_SDK_PROCESSOR_SPAN_PROCESSED.name(),
            MurmurMetrics.OTEL_SDK_PROCESSOR_LOG_PROCESSED.name());

    private SdkMetrics() {}

    /** Leaves what was handed on and what was dropped, and nothing else. */
    static void cut(SdkMeterProviderBuilder meters) {
        meters.registerView(
                InstrumentSelector.builder().setName("otel.*").build(),
                View.builder().setAggregation(Aggregation.drop()).build());
        PROCESSED.forEach(name -> meters.registerView(
                InstrumentSelector.builder().setName(name).build(),
                View.builder()
                        .setAttributeFilter(Set.of(MurmurAttributes.ERROR_TYPE.getKey()))
                        .build()));
    }

    /** The spans and log records that were dropped. */
    static long dropped(Collection<MetricData> metrics) {
        return metrics.stream()
                .filter(metric -> PROCESSED.contains(metric.getName()))
                .flatMap(metric -> metric.getLongSumData().getPoints().stream())
                .filter(point -> point.getAttributes().get(MurmurAttributes.ERROR_TYPE) != null)
                .mapToLong(LongPointData::getValue)
                .sum();
    }
}
