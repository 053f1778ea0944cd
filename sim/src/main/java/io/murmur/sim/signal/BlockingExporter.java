package io.murmur.sim.signal;

import io.opentelemetry.sdk.common.CompletableResultCode;
import io.opentelemetry.sdk.trace.data.SpanData;
import io.opentelemetry.sdk.trace.export.SpanExporter;
import java.util.Collection;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;

/**
 * Exports spans synchronously. Simulated time stands still meanwhile, so a slow receiver causes no drops. Once a batch
 * fails after the exporter's retries, all later batches are dropped.
 */
final class BlockingExporter {
    private static final long TIMEOUT_SECONDS = 60;

    private final SpanExporter exporter;
    private final AtomicLong exported = new AtomicLong();
    private final AtomicLong dropped = new AtomicLong();
    private volatile boolean failed;

    BlockingExporter(SpanExporter exporter) {
        this.exporter = exporter;
    }

    void send(Collection<SpanData> batch) {
        if (!failed
                && exporter.export(batch)
                        .join(TIMEOUT_SECONDS, TimeUnit.SECONDS)
                        .isSuccess()) {
            exported.addAndGet(batch.size());
        } else {
            failed = true;
            dropped.addAndGet(batch.size());
        }
    }

    /** Shuts down the exporter. */
    CompletableResultCode close() {
        return exporter.shutdown();
    }

    long exported() {
        return exported.get();
    }

    long dropped() {
        return dropped.get();
    }
}
