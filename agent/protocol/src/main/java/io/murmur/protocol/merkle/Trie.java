package io.murmur.protocol.merkle;

import java.util.Iterator;
import java.util.List;
import java.util.Objects;
import java.util.function.BiConsumer;
import java.util.function.BiPredicate;
import java.util.function.Consumer;
import org.jspecify.annotations.Nullable;

/**
 * A persistent binary Merkle trie over 256-bit keys.
 *
 * <p>An empty subtree hashes to {@link Hash#ZERO}. A subtree with exactly one leaf <i>is</i> that leaf, at any depth.
 * Any other subtree is a node over its two halves. Shape and hash therefore depend only on the contents, not on the
 * order of updates. A trie of n random keys is about log2(n) deep (Dahlberg et al., "Efficient Sparse Merkle Trees",
 * 2016; Gao et al., "Jellyfish Merkle Tree", 2021).
 *
 * <p>An update copies the path to the change and shares the rest. A no-op returns the same instance, so {@code ==} is a
 * cheap first test.
 *
 * @param <L> the leaf type
 */
public final class Trie<L extends Trie.Leaf> implements Iterable<L> {

    /** The maximum depth for {@link #hashAt}, {@link #sizeAt} and {@link #forEachAt}, in bits. */
    public static final int DEPTH_MAX = 60;

    private static final Trie<?> EMPTY = new Trie<>(null);

    private final @Nullable Node top;

    private Trie(@Nullable Node top) {
        this.top = top;
    }

    /** A subtree. An empty one is null. */
    sealed interface Node permits Branch, Leaf {}

    /** An element of a trie. Its key and hashes must be constant and cheap to obtain. */
    public non-sealed interface Leaf extends Node {
        /** Returns the position in the trie. Leaves with equal keys replace each other. */
        Hash key();

        /** Returns the content hash, which a {@link Proof} attests. */
        Hash content();

        /** Returns {@link Hasher#leaf} of the key and the content. Leaves with equal hashes are considered equal. */
        Hash hash();
    }

    /** Returns the empty trie. */
    @SuppressWarnings("unchecked") // the empty trie has no leaves, so it is valid for any leaf type
    public static <L extends Leaf> Trie<L> empty() {
        return (Trie<L>) EMPTY;
    }

    /** Returns the number of leaves. */
    public int size() {
        return size(top);
    }

    /**
     * Returns the hash of the trie, or {@link Hash#ZERO} if it is empty. Node hashes are computed lazily and cached, so
     * nodes that are replaced first are never hashed. Thread-safe, given one hasher per thread.
     */
    public Hash hash(Hasher hasher) {
        return hash(top, hasher);
    }

    /** Returns the leaf at a key, or null. */
    public @Nullable L get(Hash key) {
        return leaf(find(top, 0, key));
    }

    /** Returns the last leaf whose key starts with these 64 bits, or null. */
    public @Nullable L withPrefix(long prefix) {
        Node node = top;
        for (int level = 0; node instanceof Branch branch; level++) {
            boolean right = level < Long.SIZE ? (prefix << level) < 0 : branch.right() != null;
            node = right ? branch.right() : branch.left();
        }
        return node instanceof Leaf leaf && leaf.key().prefix() == prefix ? leaf(leaf) : null;
    }

    /** Returns this trie with one leaf added or replaced. */
    public Trie<L> put(L leaf) {
        return with(new Batch(new Leaf[] {leaf}).applyTo(top));
    }

    /**
     * Returns this trie with a batch of changes applied. Each affected node is rebuilt once. The changes may be in any
     * order; key order is fastest.
     *
     * @throws IllegalArgumentException if two changes have the same key
     */
    public Trie<L> update(List<? extends L> puts, List<Hash> removes) {
        if (puts.isEmpty() && removes.isEmpty()) {
            return this;
        }
        return with(Batch.of(puts, removes).applyTo(top));
    }

    /**
     * Returns the hash of the subtree of all keys that start with the top {@code depth} bits of {@code path}.
     *
     * @param depth 0 to {@value #DEPTH_MAX}
     * @throws IllegalArgumentException if the depth is out of range
     */
    public Hash hashAt(int depth, long path, Hasher hasher) {
        return hash(at(depth, path), hasher);
    }

    /**
     * Returns the number of keys that start with the top {@code depth} bits of {@code path}.
     *
     * @param depth 0 to {@value #DEPTH_MAX}
     * @throws IllegalArgumentException if the depth is out of range
     */
    public int sizeAt(int depth, long path) {
        return size(at(depth, path));
    }

    /**
     * Visits, in key order, the leaves whose keys start with the top {@code depth} bits of {@code path}.
     *
     * @param depth 0 to {@value #DEPTH_MAX}
     * @throws IllegalArgumentException if the depth is out of range
     */
    public void forEachAt(int depth, long path, Consumer<? super L> action) {
        walk(at(depth, path), action);
    }

    /** Visits every leaf in key order. */
    @Override
    public void forEach(Consumer<? super L> action) {
        walk(top, action);
    }

    /**
     * Visits, in key order, the leaves of another trie that are missing or different in this one. Skips subtrees that
     * are shared, or whose cached hashes are equal.
     */
    public void forEachMissing(Trie<L> other, Consumer<? super L> action) {
        missing(top, other.top, 0, action);
    }

    /**
     * Visits, in key order, each key whose leaf differs in a later version of this trie: with the leaf before and the leaf
     * after, of which one may be null. Skips only the subtrees that are shared.
     */
    public void forEachChange(Trie<L> later, BiConsumer<@Nullable L, @Nullable L> action) {
        allChanges(later, (before, after) -> {
            action.accept(before, after);
            return true;
        });
    }

    /** Likewise tests the changes, up to the first that fails. */
    public boolean allChanges(Trie<L> later, BiPredicate<@Nullable L, @Nullable L> test) {
        return changes(top, later.top, 0, test);
    }

    /** Returns a lazy iterator over the leaves in key order. */
    @Override
    public Iterator<L> iterator() {
        return new Walk<>(this, top);
    }

    /** Proves inclusion or absence of a key, against {@link Hasher#root} of this trie and the watermark. */
    public Proof prove(Hash key, long watermark, Hasher hasher) {
        return Proof.write(top, key, watermark, hasher);
    }

    /** Proves inclusion or absence of a key in the half that all groups share, against {@link Hasher#swarmRoot}. */
    public Proof proveInSwarm(Hash key, Hasher hasher) {
        return Proof.writeInSwarm(left(top, 0), key, hasher);
    }

    /** Returns whether both tries contain equal leaves. */
    @Override
    public boolean equals(@Nullable Object object) {
        return this == object || (object instanceof Trie<?> other && same(top, other.top));
    }

    @Override
    public int hashCode() {
        return size();
    }

    @Override
    public String toString() {
        return "Trie[" + size() + " leaves]";
    }

    static Hash hash(@Nullable Node node, Hasher hasher) {
        if (node instanceof Branch branch) {
            return branch.hash(hasher);
        }
        return node == null ? Hash.ZERO : ((Leaf) node).hash();
    }

    /** Returns whether two subtrees are equal. Compares cached hashes if both have one, and leaves otherwise. */
    @SuppressWarnings("ReferenceEquality") // shared subtrees are the common case
    static boolean same(@Nullable Node one, @Nullable Node two) {
        if (one == two) {
            return true;
        }
        if (one instanceof Branch mine && two instanceof Branch theirs) {
            Hash known = mine.cachedHash();
            Hash other = theirs.cachedHash();
            if (known != null && other != null) {
                return known.equals(other);
            }
            return mine.size() == theirs.size()
                    && same(mine.left(), theirs.left())
                    && same(mine.right(), theirs.right());
        }
        return one instanceof Leaf mine
                && two instanceof Leaf theirs
                && mine.hash().equals(theirs.hash());
    }

    static int size(@Nullable Node node) {
        if (node instanceof Branch branch) {
            return branch.size();
        }
        return node == null ? 0 : 1;
    }

    /** Returns the 0 side of a subtree at {@code depth}. A lone leaf is returned on the side that its key selects. */
    static @Nullable Node left(@Nullable Node node, int depth) {
        if (node instanceof Branch branch) {
            return branch.left();
        }
        return node == null || ((Leaf) node).key().bit(depth) ? null : node;
    }

    /** Returns the 1 side of a subtree at {@code depth}. */
    static @Nullable Node right(@Nullable Node node, int depth) {
        if (node instanceof Branch branch) {
            return branch.right();
        }
        return node != null && ((Leaf) node).key().bit(depth) ? node : null;
    }

    @SuppressWarnings("ReferenceEquality") // a no-op batch returns the same node
    private Trie<L> with(@Nullable Node changed) {
        if (changed == top) {
            return this;
        }
        return changed == null ? empty() : new Trie<>(changed);
    }

    private @Nullable Node at(int depth, long path) {
        if (depth < 0 || depth > DEPTH_MAX) {
            throw new IllegalArgumentException("depth " + depth + " is not within 0 to " + DEPTH_MAX);
        }
        Node node = top;
        for (int level = 0; level < depth; level++) {
            if (!(node instanceof Branch branch)) {
                break;
            }
            node = (path << level) < 0 ? branch.right() : branch.left();
        }
        if (node instanceof Leaf leaf && depth > 0 && ((leaf.key().prefix() ^ path) >>> (64 - depth)) != 0) {
            return null;
        }
        return node;
    }

    private static @Nullable Leaf find(@Nullable Node node, int depth, Hash key) {
        int level = depth;
        while (node instanceof Branch branch) {
            node = key.bit(level++) ? branch.right() : branch.left();
        }
        return node instanceof Leaf leaf && leaf.key().equals(key) ? leaf : null;
    }

    private void walk(@Nullable Node node, Consumer<? super L> action) {
        if (node instanceof Branch branch) {
            walk(branch.left(), action);
            walk(branch.right(), action);
        } else if (node != null) {
            action.accept(Objects.requireNonNull(leaf((Leaf) node)));
        }
    }

    @SuppressWarnings("ReferenceEquality") // shared subtrees are the common case
    private void missing(@Nullable Node mine, @Nullable Node theirs, int depth, Consumer<? super L> action) {
        if (mine == theirs || knownEqual(mine, theirs)) {
            return;
        }
        if (theirs instanceof Branch branch) {
            missing(left(mine, depth), branch.left(), depth + 1, action);
            missing(right(mine, depth), branch.right(), depth + 1, action);
        } else if (theirs instanceof Leaf leaf) {
            Leaf own = find(mine, depth, leaf.key());
            if (own == null || !own.hash().equals(leaf.hash())) {
                action.accept(Objects.requireNonNull(leaf(leaf)));
            }
        }
    }

    @SuppressWarnings("ReferenceEquality") // shared subtrees are the common case
    private boolean changes(
            @Nullable Node before, @Nullable Node after, int depth, BiPredicate<@Nullable L, @Nullable L> test) {
        if (before == after) {
            return true;
        }
        if (before instanceof Leaf one && after instanceof Leaf two && one.key().equals(two.key())) {
            return one.hash().equals(two.hash()) || test.test(leaf(one), leaf(two));
        }
        if (before == null && after instanceof Leaf added) {
            return test.test(null, leaf(added));
        }
        if (after == null && before instanceof Leaf removed) {
            return test.test(leaf(removed), null);
        }
        return changes(left(before, depth), left(after, depth), depth + 1, test)
                && changes(right(before, depth), right(after, depth), depth + 1, test);
    }

    private static boolean knownEqual(@Nullable Node mine, @Nullable Node theirs) {
        if (!(mine instanceof Branch one) || !(theirs instanceof Branch two)) {
            return false;
        }
        Hash known = one.cachedHash();
        return known != null && known.equals(two.cachedHash());
    }

    @SuppressWarnings("unchecked") // only leaves of type L are ever put into a Trie<L>
    @Nullable
    L leaf(@Nullable Leaf leaf) {
        return (L) leaf;
    }
}
