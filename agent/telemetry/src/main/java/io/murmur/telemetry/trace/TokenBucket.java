package io.murmur.telemetry.trace;

/** A token bucket that is driven by the caller's clock. Only {@link #tryAcquire} is thread-safe. */
public final class TokenBucket {
    private static final double NANOS_PER_SECOND = 1e9;

    private final double perSecond;
    private final double capacity;
    private double tokens;
    private long filledNanos = Long.MIN_VALUE;

    /**
     * Creates a full bucket. Its capacity is one second's worth of tokens, and at least one.
     *
     * @param perSecond the refill rate; 0 denies every request
     */
    public TokenBucket(double perSecond) {
        this.perSecond = perSecond;
        this.capacity = perSecond == 0 ? 0 : Math.max(1, perSecond);
        this.tokens = capacity;
    }

    /** Takes a token, or returns false if none is available. */
    public synchronized boolean tryAcquire(long nowNanos) {
        boolean available = hasToken(nowNanos);
        tokens -= available ? 1 : 0;
        return available;
    }

    /** Takes a token even if there is none. The debt is at most the capacity. */
    void charge(long nowNanos) {
        var _ = hasToken(nowNanos);
        tokens = Math.max(-capacity, tokens - 1);
    }

    boolean hasToken(long nowNanos) {
        if (filledNanos == Long.MIN_VALUE || filledNanos - nowNanos > NANOS_PER_SECOND) { // or the clock was set back
            filledNanos = nowNanos;
        }
        if (nowNanos > filledNanos) {
            tokens = Math.min(capacity, tokens + (nowNanos - filledNanos) / NANOS_PER_SECOND * perSecond);
            filledNanos = nowNanos;
        }
        return tokens >= 1;
    }
}
