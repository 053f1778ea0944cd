package io.murmur.protocol.state;

/**
 * Packs a hybrid logical clock timestamp into a long: 48 bits of Unix milliseconds, then a 16-bit counter.
 *
 * <p>Timestamps are non-negative until the year 6429, so they compare as plain longs.
 */
public final class Version {

    /** Precedes every timestamp. As a watermark, it means that nothing has been collected. */
    public static final long NEVER = 0;

    /** The largest representable millisecond. */
    public static final long MILLIS_MAX = Long.MAX_VALUE >>> 16;

    private static final int COUNTER_BITS = 16;
    private static final long COUNTER_MASK = (1L << COUNTER_BITS) - 1;

    private Version() {}

    /**
     * Packs a timestamp.
     *
     * @param millis Unix time in milliseconds, 0 to {@link #MILLIS_MAX}
     * @param counter 0 to 65,535
     * @throws IllegalArgumentException if either is out of range
     */
    public static long of(long millis, int counter) {
        if (millis < 0 || millis > MILLIS_MAX) {
            throw new IllegalArgumentException("milliseconds out of range: " + millis);
        }
        if ((counter & ~COUNTER_MASK) != 0) {
            throw new IllegalArgumentException("counter out of range: " + counter);
        }
        return (millis << COUNTER_BITS) | counter;
    }

    /** Returns the Unix milliseconds of a timestamp. */
    public static long millis(long stamp) {
        return stamp >>> COUNTER_BITS;
    }

    /** Returns the counter of a timestamp, 0 to 65,535. */
    public static int counter(long stamp) {
        return (int) (stamp & COUNTER_MASK);
    }

    /** Formats a timestamp as {@code millis.counter}. */
    public static String text(long stamp) {
        return millis(stamp) + "." + counter(stamp);
    }
}
