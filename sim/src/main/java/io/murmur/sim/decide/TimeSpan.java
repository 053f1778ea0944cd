package io.murmur.sim.decide;

/**
 * A period of a run.
 *
 * @param toNanos exclusive
 */
public record TimeSpan(long fromNanos, long toNanos) {
    /** The whole run. */
    public static final TimeSpan ALWAYS = new TimeSpan(0, Long.MAX_VALUE);

    /** Rejects an empty or negative period. */
    public TimeSpan {
        if (fromNanos < 0 || toNanos <= fromNanos) {
            throw new IllegalArgumentException("a period must end after it starts");
        }
    }

    boolean isEndless() {
        return toNanos == Long.MAX_VALUE;
    }

    boolean contains(long nanos) {
        return nanos >= fromNanos && nanos < toNanos;
    }
}
