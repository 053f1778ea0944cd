package io.murmur.protocol.flow;

import java.util.Arrays;

/**
 * Lets quiet lanes write while the agent is busy. Each lane is a leaky bucket, stored as the time at which it is empty.
 * Another bucket bounds what all lanes together write beyond the window.
 */
public final class Allowances {
    /** A lane is quiet up to this many entries at once, and half as many a second. */
    public static final int BURST = 32;

    private static final long BURST_NANOS = 2_000_000_000L;

    /** All lanes together get the allowance of this many. */
    private static final int LANES_MAX = 8;

    /** Of the lanes that are equal modulo this prime, the fullest has the bucket. The others count as empty. */
    private static final int BUCKETS = 251;

    private final int[] lanes = new int[BUCKETS];
    private final long[] emptyNanos = new long[BUCKETS];
    private long excessEmptyNanos = Long.MIN_VALUE;

    public Allowances() {
        Arrays.fill(emptyNanos, Long.MIN_VALUE);
    }

    public boolean isQuiet(int lane, long nowNanos) {
        return Math.max(emptyNanos(lane), excessEmptyNanos) < nowNanos + BURST_NANOS;
    }

    /** Counts a write. It is in excess if only its allowance has admitted it. */
    public void charge(int lane, int entries, boolean excess, long nowNanos) {
        long costNanos = entries * (BURST_NANOS / BURST);
        long nextNanos = filled(emptyNanos(lane), costNanos, nowNanos);
        if (nextNanos >= emptyNanos[lane % BUCKETS]) {
            lanes[lane % BUCKETS] = lane;
            emptyNanos[lane % BUCKETS] = nextNanos;
        }
        excessEmptyNanos = excess ? filled(excessEmptyNanos, costNanos / LANES_MAX, nowNanos) : excessEmptyNanos;
    }

    private long emptyNanos(int lane) {
        return lanes[lane % BUCKETS] == lane ? emptyNanos[lane % BUCKETS] : Long.MIN_VALUE;
    }

    private static long filled(long emptyNanos, long costNanos, long nowNanos) {
        return Math.min(Math.max(emptyNanos, nowNanos) + costNanos, nowNanos + 2 * BURST_NANOS);
    }
}
