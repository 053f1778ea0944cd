package io.murmur.protocol.host;

import io.murmur.protocol.random.SplitMix64;

/**
 * An agent's random number generator: SplitMix64 (Steele, Lea, Flood 2014). Its state is a single word, which matters
 * with a million simulated agents. Not cryptographically secure.
 */
public final class SeededRandom {

    private long state;

    public SeededRandom(long seed) {
        state = seed;
    }

    public long nextLong() {
        state += SplitMix64.GAMMA;
        return SplitMix64.mix(state);
    }

    /**
     * Returns a number in 0..bound-1. The bias is below bound / 2^31.
     *
     * @param bound at least 1
     */
    public int nextInt(int bound) {
        return below(bound, nextLong());
    }

    /** Returns what {@link #nextInt} makes of these random bits. */
    public static int below(int bound, long randomBits) {
        return (int) (((randomBits >>> 33) * bound) >>> 31);
    }

    /** Returns a number in [0, 1). */
    public double nextDouble() {
        return SplitMix64.unit(nextLong());
    }

    /**
     * Returns {@code nanos} with up to 10% of jitter either way, so that agents started together do not stay in step.
     */
    public long jittered(long nanos) {
        return nanos - nanos / 10 + (long) (nextDouble() * nanos / 5);
    }

    /**
     * Returns a wait of up to {@code nanos} before a task that one agent can do for all. Exponentially more waits end as
     * time passes, so the first is well ahead of the others in a swarm of any size.
     */
    public long staggered(long nanos) {
        double logAgents = 14; // of a million
        return (long) (StrictMath.log1p(nextDouble() * StrictMath.expm1(logAgents)) / logAgents * nanos);
    }
}
