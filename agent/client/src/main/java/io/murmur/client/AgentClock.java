package io.murmur.client;

/** Estimates how long a frame has waited, from the least difference seen between the agent's clock and this one. */
final class AgentClock {
    /** The clocks may drift apart by one part in this many. */
    private static final int DRIFT = 1_000;

    private boolean known;
    private long offsetNanos;
    private long seenNanos;

    /** Returns the local time at which the agent sent a frame that is read now. */
    long sentNanos(long clockMillis, long nowNanos) {
        long sample = nowNanos - clockMillis * 1_000_000;
        offsetNanos = known ? Math.min(sample, offsetNanos + (nowNanos - seenNanos) / DRIFT) : sample;
        known = true;
        seenNanos = nowNanos;
        return nowNanos - (sample - offsetNanos);
    }
}
