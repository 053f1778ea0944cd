package io.murmur.protocol.merkle;

import java.util.ArrayList;
import java.util.List;
import java.util.SortedMap;
import java.util.TreeMap;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;

/** A minimal leaf, and a reference implementation of the trie hash. */
record TestLeaf(Hash key, Hash content, Hash hash) implements Trie.Leaf {

    static TestLeaf of(Hash key, long content, Hasher hasher) {
        Hash contentHash = Hash.of(0, 0, 0, content);
        return new TestLeaf(key, contentHash, hasher.leaf(key, contentHash));
    }

    /** Returns keys with long common prefixes, which diverge at the start, in the middle and at the very end. */
    static Arbitrary<Hash> keys() {
        Arbitrary<Long> few = Arbitraries.longs().between(0, 7).map(three -> three << 61);
        Arbitrary<Long> last = Arbitraries.longs().between(0, 3);
        return Combinators.combine(few, Arbitraries.of(0L, 1L, Long.MIN_VALUE), last)
                .as((first, second, fourth) -> Hash.of(first, second, 0, fourth));
    }

    static Trie<TestLeaf> trie(List<Hash> keys, Hasher hasher) {
        SortedMap<Hash, TestLeaf> model = new TreeMap<>();
        keys.forEach(key -> model.put(key, of(key, key.prefix(), hasher)));
        return Trie.<TestLeaf>empty().update(List.copyOf(model.values()), List.of());
    }

    /** Returns the trie hash of leaves sorted by key, straight from the definition. */
    static Hash hashOf(List<TestLeaf> leaves, int depth, Hasher hasher) {
        return hashOf(leaves, depth, hasher, new ArrayList<>());
    }

    /** Returns the hashes of all nodes above two leaves or more. */
    static List<Hash> branches(Trie<TestLeaf> trie, Hasher hasher) {
        List<TestLeaf> leaves = new ArrayList<>();
        trie.forEach(leaves::add);
        List<Hash> branches = new ArrayList<>();
        hashOf(leaves, 0, hasher, branches);
        return branches;
    }

    private static Hash hashOf(List<TestLeaf> leaves, int depth, Hasher hasher, List<Hash> branches) {
        if (leaves.size() < 2) {
            return leaves.isEmpty() ? Hash.ZERO : leaves.getFirst().hash();
        }
        List<TestLeaf> left =
                leaves.stream().filter(leaf -> !leaf.key.bit(depth)).toList();
        List<TestLeaf> right =
                leaves.stream().filter(leaf -> leaf.key.bit(depth)).toList();
        Hash hash = hasher.node(hashOf(left, depth + 1, hasher, branches), hashOf(right, depth + 1, hasher, branches));
        branches.add(hash);
        return hash;
    }
}
