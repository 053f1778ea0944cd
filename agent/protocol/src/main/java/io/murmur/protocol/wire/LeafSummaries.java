package io.murmur.protocol.wire;

import io.murmur.protocol.state.Entry;
import java.util.Arrays;
import java.util.List;

/**
 * Summarises the entries below one trie node, in key order. Each row has a 64-bit key prefix, a version, and a 64-bit
 * hash prefix that distinguishes two writes of the same version. Immutable.
 */
public final class LeafSummaries {
    /** The maximum number of entries per message. */
    public static final int MAX = 32;

    static final int WIDTH = 3;

    private final long[] rows;

    private LeafSummaries(long[] rows) {
        this.rows = rows;
    }

    /** Wraps an array of (key, version, hash) triples without copying it. The caller must not use it afterwards. */
    public static LeafSummaries of(long[] rows) {
        if (rows.length % WIDTH != 0 || rows.length > MAX * WIDTH) {
            throw new IllegalArgumentException("expected up to " + MAX + " triples, got " + rows.length + " numbers");
        }
        return new LeafSummaries(rows);
    }

    /** Summarises up to {@value #MAX} entries, which must be in key order. */
    public static LeafSummaries of(List<Entry> entries) {
        long[] rows = new long[entries.size() * WIDTH];
        for (int i = 0; i < entries.size(); i++) {
            Entry entry = entries.get(i);
            rows[i * WIDTH] = entry.key().prefix();
            rows[i * WIDTH + 1] = entry.version();
            rows[i * WIDTH + 2] = entry.hash().prefix();
        }
        return of(rows);
    }

    public int size() {
        return rows.length / WIDTH;
    }

    public long key(int index) {
        return rows[index * WIDTH];
    }

    public long version(int index) {
        return rows[index * WIDTH + 1];
    }

    public long hash(int index) {
        return rows[index * WIDTH + 2];
    }

    /** Returns the index of a key prefix, or -1. */
    public int indexOf(long key) {
        for (int i = 0; i < size(); i++) {
            if (key(i) == key) {
                return i;
            }
        }
        return -1;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof LeafSummaries that && Arrays.equals(rows, that.rows);
    }

    @Override
    public int hashCode() {
        return Arrays.hashCode(rows);
    }

    @Override
    public String toString() {
        return "LeafSummaries[" + size() + "]";
    }
}
