package io.murmur.nativeimage;

import java.time.Duration;

/**
 * Sizes the young generation by the load. Even an idle agent fills it sooner or later, so it is part of its footprint.
 * Under load, a small one promotes requests that are still in progress.
 */
final class YoungGeneration {
    private static final long BUSY_NANOS = Duration.ofMillis(500).toNanos();
    private static final long IDLE_NANOS = Duration.ofSeconds(10).toNanos();

    /** More than a start causes. */
    private static final int BUSY_COLLECTIONS_MIN = 8;

    private final HeapSizes sizes;
    private long bytes;
    private long lastNanos;
    private int busyCollections;

    YoungGeneration(HeapSizes sizes, long nowNanos) {
        this.sizes = sizes;
        this.bytes = sizes.youngBytes();
        this.lastNanos = nowNanos;
    }

    long bytes() {
        return bytes;
    }

    /** Notes a collection, and returns whether the size has changed. */
    boolean onCollection(long nowNanos) {
        long interval = nowNanos - lastNanos;
        long old = bytes;
        lastNanos = nowNanos;
        busyCollections = interval < BUSY_NANOS ? Math.min(busyCollections + 1, BUSY_COLLECTIONS_MIN) : 0;
        if (busyCollections == BUSY_COLLECTIONS_MIN) {
            bytes = sizes.busyYoungBytes();
        } else if (interval > IDLE_NANOS) {
            bytes = sizes.youngBytes();
        }
        return bytes != old;
    }
}
