package io.murmur.protocol.state;

import static io.murmur.protocol.state.Millis.NANOS_PER_MILLI;

/**
 * A hybrid logical clock. Its timestamps track physical time, are monotonic, and exceed every timestamp observed
 * (Kulkarni et al., "Logical Physical Clocks", OPODIS 2014, figure 5).
 *
 * <p>Callers pass the physical time, in Unix nanoseconds. Counter overflow carries into the milliseconds. Not
 * thread-safe; each agent has its own.
 */
public final class HybridClock {

    private final long driftMillisMax;
    private long last;

    /**
     * Creates a clock that resumes after a timestamp.
     *
     * @param last the last timestamp of the previous run, or {@link Version#NEVER}
     * @param driftMillisMax how far a remote timestamp may be ahead of physical time, in milliseconds
     * @throws IllegalArgumentException if either is negative
     */
    public HybridClock(long last, long driftMillisMax) {
        if (last < 0 || driftMillisMax < 0) {
            throw new IllegalArgumentException("negative: last " + last + ", driftMillisMax " + driftMillisMax);
        }
        this.last = last;
        this.driftMillisMax = driftMillisMax;
    }

    /** The result of observing a remote timestamp. */
    public enum Verdict {
        /** The timestamp was accepted: every later {@link #tick} exceeds it. */
        ACCEPTED,
        /** The timestamp exceeds the drift limit. The clock is unchanged. */
        TOO_FAR_AHEAD
    }

    /** Returns a timestamp for a local event, greater than every one issued or observed before. */
    public long tick(long nowNanos) {
        last = Math.max(last + 1, Version.of(nowNanos / NANOS_PER_MILLI, 0));
        return last;
    }

    /** Advances the clock to a remote timestamp, unless that exceeds the drift limit. */
    public Verdict observe(long stamp, long nowNanos) {
        if (!accepts(stamp, nowNanos)) {
            return Verdict.TOO_FAR_AHEAD;
        }
        last = Math.max(last, stamp);
        return Verdict.ACCEPTED;
    }

    /** Returns whether {@link #observe} would accept this timestamp. */
    public boolean accepts(long stamp, long nowNanos) {
        return stamp >= 0 && Version.millis(stamp) - nowNanos / NANOS_PER_MILLI <= driftMillisMax;
    }

    /** Returns how far a remote timestamp may be ahead of physical time, in milliseconds. */
    public long driftMillisMax() {
        return driftMillisMax;
    }

    /** Rewinds the clock, after the entries that were versioned while it ran ahead have been rewritten. */
    public void reset(long stamp) {
        last = stamp;
    }

    /** Returns the highest timestamp issued or observed, which the host should persist. */
    public long last() {
        return last;
    }
}
