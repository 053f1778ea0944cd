package io.murmur.nativeimage;

import java.time.Duration;

/** Detects from the times of collections when a load begins and ends. Thread-safe. */
final class HeapLoad {
    /** A load has ended after this time without a collection. */
    static final Duration IDLE = Duration.ofSeconds(10);

    private static final Duration BUSY = Duration.ofMillis(500);

    /** More than a start causes. */
    private static final int BUSY_COLLECTIONS_MIN = 8;

    private long lastNanos;
    private int busyCollections;
    private boolean busy;

    HeapLoad(long nowNanos) {
        lastNanos = nowNanos;
    }

    /** Notes a collection. Returns true once for each load. */
    synchronized boolean begins(long nowNanos) {
        busyCollections = !busy && nowNanos - lastNanos < BUSY.toNanos() ? busyCollections + 1 : 0;
        lastNanos = nowNanos;
        busy |= busyCollections == BUSY_COLLECTIONS_MIN;
        return busyCollections == BUSY_COLLECTIONS_MIN;
    }

    /** Returns whether there is no load. */
    synchronized boolean hasEnded(long nowNanos) {
        busy &= nowNanos - lastNanos < IDLE.toNanos();
        return !busy;
    }
}
