package io.murmur.sim.engine;

/** The links on which a shard's agents send. Each has a rate, and a queue that drops what would wait too long. */
final class Uplinks {
    static final long QUEUE_NANOS = 50_000_000;

    /** When each link has sent all that is queued. */
    private final long[] idleNanos;

    Uplinks(int agents) {
        idleNanos = new long[agents];
    }

    /** Queues a datagram. Returns how long it takes to leave, or -1 if it is dropped. */
    long enqueue(int local, int bytesPerSecond, int length, long nowNanos) {
        if (bytesPerSecond == 0) {
            return 0;
        }
        long waitNanos = Math.max(0, idleNanos[local] - nowNanos) + length * 1_000_000_000L / bytesPerSecond;
        if (waitNanos > QUEUE_NANOS) {
            return -1;
        }
        idleNanos[local] = nowNanos + waitNanos;
        return waitNanos;
    }
}
