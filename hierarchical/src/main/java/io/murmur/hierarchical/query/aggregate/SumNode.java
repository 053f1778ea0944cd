package io.murmur.hierarchical.query.aggregate;

import io.murmur.hierarchical.query.summary.Reading;
import io.murmur.hierarchical.query.summary.Stats;
import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.List;

/**
 * A node of a Merkle sum tree. Its hash covers the stats of its children, so a path to the root shows that a leaf was
 * counted, not merely listed.
 *
 * @param hash of a leaf: the content hash of an agent's entry, or the statement of a {@link Step}
 */
public record SumNode(Hash hash, Stats stats) {
    /** The root of no leaves. */
    static final SumNode EMPTY = new SumNode(Hash.ZERO, Stats.NONE);

    private static final int TAG = 0;

    /** Returns the leaf of an agent's reading. A text counts as 0. */
    static SumNode of(Entry entry, Reading reading) {
        return new SumNode(entry.contentHash(), Stats.of(reading.text() ? 0 : reading.value()));
    }

    /** Returns the parent of two nodes. They are ordered by hash, so a path needs no directions. */
    SumNode join(SumNode sibling, Hasher hasher) {
        boolean first = hash.compareTo(sibling.hash) <= 0;
        RecordWriter to = new RecordWriter().u8(TAG);
        (first ? this : sibling).write(to);
        (first ? sibling : this).write(to);
        return new SumNode(hash(to, hasher), stats.plus(sibling.stats));
    }

    /**
     * Returns the root above some leaves.
     *
     * @param proven the index of the leaf whose path is wanted, or -1
     * @param path receives that leaf's siblings, from the bottom
     */
    static SumNode root(List<SumNode> leaves, int proven, List<SumNode> path, Hasher hasher) {
        if (leaves.size() <= 1) {
            return leaves.isEmpty() ? EMPTY : leaves.getFirst();
        }
        int half = leaves.size() / 2;
        SumNode lower = root(leaves.subList(0, half), proven, path, hasher);
        SumNode upper = root(leaves.subList(half, leaves.size()), proven - half, path, hasher);
        if (proven >= 0 && proven < leaves.size()) {
            path.add(proven < half ? upper : lower);
        }
        return lower.join(upper, hasher);
    }

    /** Hashes a record whose first byte is a tag, which keeps nodes, summaries and statements apart. */
    static Hash hash(RecordWriter tagged, Hasher hasher) {
        return hasher.hash(Domain.AGGREGATE, tagged.toArray(), 0, tagged.length());
    }

    void write(RecordWriter to) {
        stats.write(to.hash(hash));
    }

    static SumNode read(RecordReader from) {
        return new SumNode(from.hash(), Stats.read(from));
    }
}
