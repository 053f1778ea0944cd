package io.murmur.protocol.wire;

import java.util.Arrays;

/** The 64-bit hash prefixes of the sixteen subtrees below one trie node. An empty subtree has 0. */
public final class Children {
    public static final int COUNT = 16;
    /** The number of key bits consumed per level of a repair. */
    public static final int BITS = 4;

    private final long[] prefixes;

    private Children(long[] prefixes) {
        this.prefixes = prefixes;
    }

    /** Wraps an array of {@value #COUNT} prefixes without copying it. The caller must not use it afterwards. */
    public static Children of(long[] prefixes) {
        if (prefixes.length != COUNT) {
            throw new IllegalArgumentException("expected " + COUNT + " children, got " + prefixes.length);
        }
        return new Children(prefixes);
    }

    public long at(int child) {
        return prefixes[child];
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof Children that && Arrays.equals(prefixes, that.prefixes);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(prefixes);
    }

    @Override
    public String toString() {
        return "Children" + Arrays.toString(prefixes);
    }
}
