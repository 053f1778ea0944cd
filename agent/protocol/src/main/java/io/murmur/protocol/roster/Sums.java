package io.murmur.protocol.roster;

import java.util.Arrays;

/** A roster digest split into 2^n checksums by the leading bits of the member ids. Immutable. */
public final class Sums {
    /** The maximum prefix length that fits in a datagram: 128 sums of 8 bytes. */
    public static final int BITS_MAX = 7;

    private final long[] values;

    private Sums(long[] values) {
        this.values = values;
    }

    /** Wraps the array without copying it. The caller must not use it afterwards. */
    public static Sums of(long[] values) {
        if (Integer.bitCount(values.length) != 1) {
            throw new IllegalArgumentException("the number of sums must be a power of two: " + values.length);
        }
        return new Sums(values);
    }

    /** Returns the number of leading id bits that select a sum. */
    public int bits() {
        return Integer.numberOfTrailingZeros(values.length);
    }

    public int size() {
        return values.length;
    }

    public long at(int bucket) {
        return values[bucket];
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Sums that && Arrays.equals(values, that.values);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(values);
    }

    @Override
    public String toString() {
        return "Sums" + Arrays.toString(values);
    }
}
