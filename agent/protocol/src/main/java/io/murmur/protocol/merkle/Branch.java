package io.murmur.protocol.merkle;

import io.murmur.protocol.merkle.Trie.Node;
import org.jspecify.annotations.Nullable;

/**
 * A subtree with at least two leaves. If one child is empty, the other is also a branch.
 *
 * <p>The hash is computed lazily, because under heavy writes most branches are replaced before it is needed. The race
 * on it is benign: every thread computes the same immutable {@link Hash}.
 */
final class Branch implements Node {
    private final @Nullable Node left;
    private final @Nullable Node right;
    private final int size;
    private @Nullable Hash hash;

    Branch(@Nullable Node left, @Nullable Node right) {
        this.left = left;
        this.right = right;
        this.size = Trie.size(left) + Trie.size(right);
    }

    @Nullable
    Node left() {
        return left;
    }

    @Nullable
    Node right() {
        return right;
    }

    /** Returns the number of leaves. */
    int size() {
        return size;
    }

    Hash hash(Hasher hasher) {
        Hash known = hash;
        if (known == null) {
            known = hasher.node(Trie.hash(left, hasher), Trie.hash(right, hasher));
            hash = known;
        }
        return known;
    }

    /** Returns the hash if it has been computed, otherwise null. */
    @Nullable
    Hash cachedHash() {
        return hash;
    }
}
