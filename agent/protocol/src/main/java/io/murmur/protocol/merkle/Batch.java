package io.murmur.protocol.merkle;

import io.murmur.protocol.merkle.Trie.Leaf;
import io.murmur.protocol.merkle.Trie.Node;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Applies many changes to a trie in one descent.
 *
 * <p>Each level partitions the changes by the next key bit and recurses into both sides. A node is rebuilt only if one
 * of its children changed.
 */
final class Batch {

    private final Leaf[] changes;

    /** @param changes sorted by key, without duplicates */
    Batch(Leaf[] changes) {
        this.changes = changes;
    }

    /** A removal, represented as a leaf with the zero hash. */
    record Removal(Hash key) implements Leaf {
        @Override
        public Hash content() {
            return Hash.ZERO;
        }

        @Override
        public Hash hash() {
            return Hash.ZERO;
        }
    }

    static Batch of(List<? extends Leaf> puts, List<Hash> removes) {
        Leaf[] changes = new Leaf[puts.size() + removes.size()];
        int next = 0;
        for (Leaf leaf : puts) {
            changes[next++] = leaf;
        }
        for (Hash key : removes) {
            changes[next++] = new Removal(key);
        }
        Arrays.sort(changes, Comparator.comparing(Leaf::key));
        for (int i = 1; i < changes.length; i++) {
            if (changes[i].key().equals(changes[i - 1].key())) {
                throw new IllegalArgumentException("duplicate change for key " + changes[i].key());
            }
        }
        return new Batch(changes);
    }

    @Nullable
    Node applyTo(@Nullable Node top) {
        return apply(top, 0, 0, changes.length);
    }

    @SuppressWarnings("ReferenceEquality") // an unchanged subtree is returned as the same instance
    private @Nullable Node apply(@Nullable Node node, int depth, int from, int to) {
        if (from == to) {
            return node;
        }
        if (to - from == 1 && !(node instanceof Branch)) {
            Leaf change = changes[from];
            if (node == null || ((Leaf) node).key().equals(change.key())) {
                return replace(node, change);
            }
            if (change instanceof Removal) {
                return node;
            }
        }
        int middle = split(depth, from, to);
        Node oldLeft = Trie.left(node, depth);
        Node oldRight = Trie.right(node, depth);
        Node left = apply(oldLeft, depth + 1, from, middle);
        Node right = apply(oldRight, depth + 1, middle, to);
        return left == oldLeft && right == oldRight ? node : combine(left, right);
    }

    private static @Nullable Node replace(@Nullable Node node, Leaf change) {
        if (change instanceof Removal) {
            return null;
        }
        return Trie.same(node, change) ? node : change;
    }

    private @Nullable Node combine(@Nullable Node left, @Nullable Node right) {
        if (left == null && !(right instanceof Branch)) {
            return right;
        }
        if (right == null && !(left instanceof Branch)) {
            return left;
        }
        return new Branch(left, right);
    }

    /** Returns the index of the first change in the range whose key has a 1 at this depth. */
    private int split(int depth, int from, int to) {
        int low = from;
        int high = to;
        while (low < high) {
            int middle = (low + high) >>> 1;
            if (changes[middle].key().bit(depth)) {
                high = middle;
            } else {
                low = middle + 1;
            }
        }
        return low;
    }
}
