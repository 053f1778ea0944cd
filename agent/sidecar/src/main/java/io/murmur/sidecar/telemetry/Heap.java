package io.murmur.sidecar.telemetry;

import io.murmur.schema.MurmurAttributes;
import io.murmur.schema.MurmurMetrics;
import io.murmur.schema.MurmurSchema;
import io.murmur.telemetry.vocabulary.Build;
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
 * What of the JVM belongs to the basic metrics: how full the pool of its heap is in which objects stay, after a collection. The
 * other pools are empty then, and a heap that is full would look half empty with them.
 */
final class Heap implements AutoCloseable {
    private final Optional<MemoryPoolMXBean> pool = ManagementFactory.getMemoryPoolMXBeans().stream()
            .filter(each -> each.getType() == MemoryType.HEAP && each.getCollectionUsage() != null)
            .max(Comparator.comparingLong(each -> each.getUsage().getMax()));
    private final BatchCallback callback;

    Heap(OpenTelemetry openTelemetry) {
        Meter meter = openTelemetry
                .getMeterProvider()
                .meterBuilder(Build.SCOPE)
                .setSchemaUrl(MurmurSchema.URL)
                .build();
        ObservableLongMeasurement used =
                MurmurMetrics.jvmMemoryUsedAfterLastGc(meter).buildObserver();
        ObservableLongMeasurement limit = MurmurMetrics.jvmMemoryLimit(meter).buildObserver();
        callback = meter.batchCallback(() -> pool.ifPresent(old -> tell(old, used, limit)), used, limit);
    }

    private static void tell(MemoryPoolMXBean pool, ObservableLongMeasurement used, ObservableLongMeasurement limit) {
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
