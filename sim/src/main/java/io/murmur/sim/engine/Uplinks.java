package io.murmur.sim.engine;

/** The links on which a shard's agents send. Each has a rate, and a queue that drops what would wait too long. */
final class Uplinks {
    static final long QUEUE_NANOS = 50_000_000;

    /** In place of a wait: the packet never leaves. */
    static final long DROPPED = -1;

    private final Plan plan;
    private final int first;
    /** When each link has sent all that is queued. Empty if no link has a limit. */
    private final long[] idleNanos;

    Uplinks(Plan plan, int first, int agents) {
        this.plan = plan;
        this.first = first;
        this.idleNanos = new long[plan.limitsBandwidth() ? agents : 0];
    }

    /** Queues a packet. Returns how long it takes to leave, or {@link #DROPPED}. */
    long enqueue(int local, int length, long nowNanos) {
        int bytesPerSecond = idleNanos.length == 0 ? 0 : plan.bandwidth(first + local);
        if (bytesPerSecond == 0) {
            return 0;
        }
        long waitNanos = Math.max(0, idleNanos[local] - nowNanos) + length * 1_000_000_000L / bytesPerSecond;
        if (waitNanos > QUEUE_NANOS) {
            return DROPPED;
        }
        idleNanos[local] = nowNanos + waitNanos;
        return waitNanos;
    }
}
