package io.murmur.sim.decide;

/**
 * A part of a run.
 *
 * @param toNanos the first moment that is spared again
 */
public record TimeSpan(long fromNanos, long toNanos) {
    /** The whole run. */
    public static final TimeSpan ALWAYS = new TimeSpan(0, Long.MAX_VALUE);

    /** Refuses a time that ends before it begins. */
    public TimeSpan {
        if (fromNanos < 0 || toNanos <= fromNanos) {
            throw new IllegalArgumentException("a time that ends when it begins, or before");
        }
    }

    boolean isEndless() {
        return toNanos == Long.MAX_VALUE;
    }

    boolean holds(long nanos) {
        return nanos >= fromNanos && nanos < toNanos;
    }
}
