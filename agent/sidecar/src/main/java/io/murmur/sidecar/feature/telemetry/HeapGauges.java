package io.murmur.sidecar.feature.telemetry;

import io.murmur.config.Platform;
import io.murmur.schema.MurmurAttributes;
import io.murmur.schema.MurmurMetrics;
import io.murmur.telemetry.vocabulary.Instrumentation;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.BatchCallback;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.metrics.ObservableLongMeasurement;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryType;

/**
 * The JVM metrics of the basic set: the old generation's usage after a collection, and its limit. The other pools are
 * empty at that point, so including them would make a full heap look half empty.
 */
final class HeapGauges implements AutoCloseable {
    private final BatchCallback callback;

    HeapGauges(OpenTelemetry openTelemetry) {
        Meter meter = Instrumentation.meter(openTelemetry);
        ObservableLongMeasurement used =
                MurmurMetrics.jvmMemoryUsedAfterLastGc(meter).buildObserver();
        ObservableLongMeasurement limit = MurmurMetrics.jvmMemoryLimit(meter).buildObserver();
        callback = meter.batchCallback(
                () -> Platform.CURRENT.oldGeneration().ifPresent(old -> observe(old, used, limit)), used, limit);
    }

    /** Returns whether the full set of runtime metrics has the limit of any heap pool. */
    static boolean areInRuntimeMetrics() {
        return ManagementFactory.getMemoryPoolMXBeans().stream()
                .anyMatch(pool ->
                        pool.getType() == MemoryType.HEAP && pool.getUsage().getMax() > 0);
    }

    private static void observe(
            Platform.OldGeneration pool, ObservableLongMeasurement used, ObservableLongMeasurement limit) {
        Attributes series = Attributes.of(
                MurmurAttributes.JVM_MEMORY_TYPE, "heap", MurmurAttributes.JVM_MEMORY_POOL_NAME, pool.name());
        used.record(pool.usedBytes(), series);
        limit.record(pool.limitBytes(), series);
    }

    @Override
    public void close() {
        callback.close();
    }
}
