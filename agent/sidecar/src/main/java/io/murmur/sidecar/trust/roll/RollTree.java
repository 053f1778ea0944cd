package io.murmur.sidecar.trust.roll;

import io.murmur.protocol.merkle.Domain;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import java.nio.ByteBuffer;
import java.util.ArrayDeque;
import java.util.Deque;

/** Computes the Merkle root of a roll, one row at a time. The tree has the shape of RFC 6962. */
final class RollTree {
    private final Hasher hasher = new Hasher();

    /** The roots of the complete subtrees so far, smallest first. */
    private final Deque<Hash> subtrees = new ArrayDeque<>();

    private int size;

    void add(byte[] row) {
        byte[] leaf = ByteBuffer.allocate(Integer.BYTES + row.length)
                .putInt(size)
                .put(row)
                .array();
        Hash hash = hasher.hash(Domain.ROLL_ROW, leaf, 0, leaf.length);
        size++;
        for (int level = 0; level < Integer.numberOfTrailingZeros(size); level++) {
            hash = node(subtrees.pop(), hash);
        }
        subtrees.push(hash);
    }

    Hash root() {
        return subtrees.stream().reduce((right, left) -> node(left, right)).orElseThrow();
    }

    private Hash node(Hash left, Hash right) {
        byte[] children = new byte[2 * Hash.BYTES];
        left.write(children, 0);
        right.write(children, Hash.BYTES);
        return hasher.hash(Domain.ROLL_NODE, children, 0, children.length);
    }
}
