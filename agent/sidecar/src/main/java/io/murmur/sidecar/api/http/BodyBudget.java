package io.murmur.sidecar.api.http;

import java.util.concurrent.atomic.AtomicLong;

/** Limits the memory of request bodies across connections. A body counts until its response is written. Thread-safe. */
final class BodyBudget {
    private final long bytesMax;
    private final AtomicLong bytes = new AtomicLong();

    BodyBudget(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /**
     * Allows a sixteenth of the heap, because a write copies its body several times. One body of the maximum size
     * always fits.
     */
    static BodyBudget forHeap(int bodyBytesMax) {
        return new BodyBudget(Math.max(bodyBytesMax, Runtime.getRuntime().maxMemory() / 16));
    }

    /** The budget has no space for another body. */
    static final class ExhaustedException extends Exception {
        ExhaustedException() {
            super("too many bodies", null, false, false);
        }
    }

    /** Reserves memory. Returns false if the budget is exhausted. */
    boolean tryReserve(long more) {
        boolean fits = bytes.addAndGet(more) <= bytesMax;
        if (!fits) {
            release(more);
        }
        return fits;
    }

    void release(long freed) {
        bytes.addAndGet(-freed);
    }
}
