package io.murmur.sidecar.http;

import java.util.concurrent.atomic.AtomicLong;

/**
 * Limits the memory of request bodies, for all connections together. A body counts until its request is answered. For any
 * thread.
 */
final class BodyBudget {
    private final long bytesMax;
    private final AtomicLong bytes = new AtomicLong();

    BodyBudget(long bytesMax) {
        this.bytesMax = bytesMax;
    }

    /**
     * Takes a sixteenth of the heap, because a body is in memory several times while it is written. The longest body always
     * fits.
     */
    static BodyBudget fitting(int bodyBytesMax) {
        return new BodyBudget(Math.max(bodyBytesMax, Runtime.getRuntime().maxMemory() / 16));
    }

    /** There is no memory for another body. */
    static final class CrowdedException extends Exception {
        CrowdedException() {
            super("too many bodies", null, false, false);
        }
    }

    /** Reserves memory. Returns false if there is not enough. */
    boolean take(long more) {
        boolean fits = bytes.addAndGet(more) <= bytesMax;
        if (!fits) {
            give(more);
        }
        return fits;
    }

    void give(long less) {
        bytes.addAndGet(-less);
    }
}
