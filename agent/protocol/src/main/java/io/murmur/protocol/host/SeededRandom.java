package io.murmur.protocol.host;

/**
 * Generates the random numbers of one agent with SplitMix64 (Steele, Lea, Flood 2014). Its state is a single word,
 * which matters for a million simulated agents. Not for secrets.
 */
public final class SeededRandom {
    private static final long GAMMA = 0x9E3779B97F4A7C15L;

    private long state;

    public SeededRandom(long seed) {
        state = seed;
    }

    public long nextLong() {
        long next = peek(0);
        state += GAMMA;
        return next;
    }

    /** Returns what {@link #nextLong} will return after so many other calls, and changes nothing. */
    public long peek(int after) {
        long z = state + (after + 1L) * GAMMA;
        z = (z ^ (z >>> 30)) * 0xBF58476D1CE4E5B9L;
        z = (z ^ (z >>> 27)) * 0x94D049BB133111EBL;
        return z ^ (z >>> 31);
    }

    /**
     * Returns a number in 0..bound-1. The bias is below bound / 2^31.
     *
     * @param bound at least 1
     */
    public int nextInt(int bound) {
        return (int) (((nextLong() >>> 33) * bound) >>> 31);
    }

    /** Returns a number from 0 up to, but not including, 1. */
    public double nextDouble() {
        return (nextLong() >>> 11) * 0x1.0p-53;
    }

    /** Returns {@code nanos} moved by up to a tenth either way, so that agents started together do not stay in step. */
    public long jittered(long nanos) {
        return nanos - nanos / 10 + (long) (nextDouble() * nanos / 5);
    }
}
