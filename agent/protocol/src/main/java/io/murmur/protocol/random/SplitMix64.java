package io.murmur.protocol.random;

/**
 * The mixing function of SplitMix64 (Steele, Lea and Flood 2014), a bijection on 64 bits. It is not cryptographic.
 * Digests, shard placement and run hashes depend on its exact results.
 */
public final class SplitMix64 {
    /** The increment between two states of the generator. */
    public static final long GAMMA = 0x9E3779B97F4A7C15L;

    private SplitMix64() {}

    public static long mix(long value) {
        long z = (value ^ (value >>> 30)) * 0xBF58476D1CE4E5B9L;
        z = (z ^ (z >>> 27)) * 0x94D049BB133111EBL;
        return z ^ (z >>> 31);
    }

    /** Returns bits that depend on both arguments and on their order. */
    public static long mix(long a, long b) {
        return mix(next(a) + b * GAMMA);
    }

    public static long mix(long a, long b, long c) {
        return mix(mix(a, b), c);
    }

    /** Returns the generator's next output after a state. Unlike {@link #mix(long)}, it does not map 0 to 0. */
    public static long next(long state) {
        return mix(state + GAMMA);
    }

    /** Maps random bits to a number from 0, inclusive, to 1, exclusive. */
    public static double unit(long bits) {
        return (bits >>> 11) * 0x1.0p-53;
    }
}
