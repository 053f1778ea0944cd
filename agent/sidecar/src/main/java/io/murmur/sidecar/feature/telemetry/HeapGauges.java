package io.murmur.sidecar.feature.telemetry;

import io.murmur.schema.MurmurAttributes;
import io.murmur.schema.MurmurMetrics;
import io.murmur.telemetry.vocabulary.Instrumentation;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.metrics.BatchCallback;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.metrics.ObservableLongMeasurement;
import java.lang.management.ManagementFactory;
import java.lang.management.MemoryPoolMXBean;
import java.lang.management.MemoryType;
import java.util.Comparator;
import java.util.Optional;

/**
 * The JVM metrics of the basic set: the old generation's usage after a collection, and its limit. The other pools are
 * empty at that point, so including them would make a full heap look half empty.
 */
final class HeapGauges implements AutoCloseable {
    private final Optional<MemoryPoolMXBean> pool = ManagementFactory.getMemoryPoolMXBeans().stream()
            .filter(each -> each.getType() == MemoryType.HEAP && each.getCollectionUsage() != null)
            .max(Comparator.comparingLong(each -> each.getUsage().getMax()));
    private final BatchCallback callback;

    HeapGauges(OpenTelemetry openTelemetry) {
        Meter meter = Instrumentation.meter(openTelemetry);
        ObservableLongMeasurement used =
                MurmurMetrics.jvmMemoryUsedAfterLastGc(meter).buildObserver();
        ObservableLongMeasurement limit = MurmurMetrics.jvmMemoryLimit(meter).buildObserver();
        callback = meter.batchCallback(() -> pool.ifPresent(old -> observe(old, used, limit)), used, limit);
    }

    private static void observe(
            MemoryPoolMXBean pool, ObservableLongMeasurement used, ObservableLongMeasurement limit) {
        Attributes series = Attributes.of(
                MurmurAttributes.JVM_MEMORY_TYPE, "heap", MurmurAttributes.JVM_MEMORY_POOL_NAME, pool.getName());
        used.record(pool.getCollectionUsage().getUsed(), series);
        limit.record(pool.getUsage().getMax(), series);
    }

    @Override
    public void close() {
        callback.close();
    }
}
