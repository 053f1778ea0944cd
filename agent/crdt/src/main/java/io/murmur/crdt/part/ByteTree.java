package io.murmur.crdt.part;

import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A persistent AVL tree with byte strings as keys, in unsigned order. An update copies the path to the change. Null is
 * the empty tree, which keeps the many trees with one key small.
 */
public final class ByteTree<V> {
    private final byte[] key;
    private final V value;
    private final @Nullable ByteTree<V> left;
    private final @Nullable ByteTree<V> right;
    private final int size;
    private final int height;

    private ByteTree(byte[] key, V value, @Nullable ByteTree<V> left, @Nullable ByteTree<V> right) {
        this.key = key;
        this.value = value;
        this.left = left;
        this.right = right;
        this.size = 1 + size(left) + size(right);
        this.height = 1 + Math.max(height(left), height(right));
    }

    static int size(@Nullable ByteTree<?> tree) {
        return tree == null ? 0 : tree.size;
    }

    static int height(@Nullable ByteTree<?> tree) {
        return tree == null ? 0 : tree.height;
    }

    /** Returns the value with the lowest key. */
    V first() {
        return left == null ? value : left.first();
    }

    /** Returns the value with the highest key. */
    V last() {
        return right == null ? value : right.last();
    }

    static <V> @Nullable V get(@Nullable ByteTree<V> tree, byte[] key) {
        ByteTree<V> at = tree;
        while (at != null) {
            int order = Arrays.compareUnsigned(key, at.key);
            if (order == 0) {
                return at.value;
            }
            at = order < 0 ? at.left : at.right;
        }
        return null;
    }

    /** Returns the value with the highest key that is not above a key, or null. */
    public static <V> @Nullable V floor(@Nullable ByteTree<V> tree, byte[] key) {
        V found = null;
        for (ByteTree<V> at = tree; at != null; ) {
            boolean above = Arrays.compareUnsigned(at.key, key) > 0;
            found = above ? found : at.value;
            at = above ? at.left : at.right;
        }
        return found;
    }

    /** Returns the tree with a key set to a value, or removed if the value is null. */
    public static <V> @Nullable ByteTree<V> with(@Nullable ByteTree<V> tree, byte[] key, @Nullable V value) {
        if (tree == null) {
            return value == null ? null : new ByteTree<>(key, value, null, null);
        }
        int order = Arrays.compareUnsigned(key, tree.key);
        if (order != 0) {
            return order < 0
                    ? tree.balanced(with(tree.left, key, value), tree.right)
                    : tree.balanced(tree.left, with(tree.right, key, value));
        }
        return value == null ? tree.withoutRoot() : new ByteTree<>(tree.key, value, tree.left, tree.right);
    }

    private @Nullable ByteTree<V> withoutRoot() {
        if (right == null) {
            return left;
        }
        ByteTree<V> next = right;
        while (next.left != null) {
            next = next.left;
        }
        return next.balanced(left, with(right, next.key, null));
    }

    /** Returns this node over two subtrees whose heights differ by at most two. */
    private ByteTree<V> balanced(@Nullable ByteTree<V> low, @Nullable ByteTree<V> high) {
        if (low != null && low.height > height(high) + 1) {
            ByteTree<V> inner = low.right;
            return inner != null && inner.height > height(low.left)
                    ? inner.over(low.over(low.left, inner.left), over(inner.right, high))
                    : low.over(low.left, over(inner, high));
        }
        if (high != null && high.height > height(low) + 1) {
            ByteTree<V> inner = high.left;
            return inner != null && inner.height > height(high.right)
                    ? inner.over(over(low, inner.left), high.over(inner.right, high.right))
                    : high.over(over(low, inner), high.right);
        }
        return over(low, high);
    }

    private ByteTree<V> over(@Nullable ByteTree<V> low, @Nullable ByteTree<V> high) {
        return new ByteTree<>(key, value, low, high);
    }

    /** Returns all values in key order. */
    static <V> List<V> values(@Nullable ByteTree<V> tree) {
        return values(tree, null, Integer.MAX_VALUE);
    }

    /** Returns up to {@code max} values in key order, starting after a key, or with the first if that is null. */
    public static <V> List<V> values(@Nullable ByteTree<V> tree, byte @Nullable [] after, int max) {
        List<V> found = new ArrayList<>();
        collect(tree, after, max, found);
        return found;
    }

    private static <V> void collect(@Nullable ByteTree<V> tree, byte @Nullable [] after, int max, List<V> found) {
        if (tree == null || found.size() >= max) {
            return;
        }
        if (after == null || Arrays.compareUnsigned(tree.key, after) > 0) {
            collect(tree.left, after, max, found);
            if (found.size() < max) {
                found.add(tree.value);
            }
        }
        collect(tree.right, after, max, found);
    }
}
