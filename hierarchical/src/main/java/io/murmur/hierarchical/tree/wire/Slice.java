package io.murmur.hierarchical.tree.wire;

/**
 * The members to which a relay must forward a message, as a bitmap over consecutive indexes of a configuration.
 *
 * @param first the index of the lowest bit, 0..127; 0 if the slice is empty
 * @param members one bit per index from {@code first} on, 0..0xFFFF
 * @param lacking the subset that may lack the configuration; empty except in heartbeats
 */
public record Slice(int first, int members, int lacking) {
    /** The maximum number of indexes that a slice spans. */
    public static final int SPAN = 16;

    /** No members. */
    public static final Slice NONE = new Slice(0, 0, 0);

    /**
     * Validates the fields.
     *
     * @throws IllegalArgumentException if an index is outside 0..127, if an empty slice has a first index, or if
     *     {@code lacking} is not a subset of {@code members}
     */
    public Slice {
        if (!isSlice(first, members, lacking)) {
            throw new IllegalArgumentException("invalid slice: " + first + ", " + members + ", " + lacking);
        }
    }

    static boolean isSlice(int first, int members, int lacking) {
        if (members == 0) {
            return first == 0 && lacking == 0;
        }
        int last = first + Integer.SIZE - 1 - Integer.numberOfLeadingZeros(members);
        return first >= 0 && members > 0 && members < 1 << SPAN && last < Ids.MAX && (lacking & ~members) == 0;
    }

    public boolean isEmpty() {
        return members == 0;
    }

    public int size() {
        return Integer.bitCount(members);
    }

    public boolean contains(int index) {
        return isSet(members, index);
    }

    /** Returns whether the member at an index is in the slice and may lack the configuration. */
    public boolean lacks(int index) {
        return isSet(lacking, index);
    }

    private boolean isSet(int bits, int index) {
        int bit = index - first;
        return bit >= 0 && bit < SPAN && (bits >> bit & 1) == 1;
    }

    /**
     * Returns this slice with a member added after all others.
     *
     * @throws IllegalArgumentException if its index is too far from the first
     */
    public Slice with(int index, boolean lacks) {
        int from = isEmpty() ? index : first;
        int bit = 1 << Math.min(index - from, SPAN);
        return new Slice(from, members | bit, lacks ? lacking | bit : lacking);
    }
}
