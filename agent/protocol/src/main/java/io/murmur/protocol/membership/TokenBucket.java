package io.murmur.protocol.membership;

/** A token bucket whose tokens are time. It stores only when it may be used again, and so needs no refill. */
final class TokenBucket {
    private long availableNanos = Long.MIN_VALUE / 2;

    /** Returns the time until the bucket may be used, or 0. */
    long delayNanos(long nowNanos) {
        return Math.max(0, availableNanos - nowNanos);
    }

    boolean holds(long nowNanos, long costNanos) {
        return availableNanos + costNanos <= nowNanos;
    }

    /** Takes {@code costNanos} from a bucket that holds up to {@code capacityNanos}. It may go into debt. */
    void take(long nowNanos, long costNanos, long capacityNanos) {
        availableNanos = Math.max(availableNanos, nowNanos - capacityNanos) + costNanos;
    }
}
