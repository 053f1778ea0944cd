/**
 * A Merkle trie, its hashes and its proofs.
 *
 * <p>Two agents each store a map of up to a million entries. The trie lets them test for equality by comparing one
 * hash, find differences by descending only where hashes differ, and prove a key's value to a third party with about
 * twenty hashes. In reading order:
 *
 * <ol>
 * <li>{@link io.murmur.protocol.merkle.Hash}: a 256-bit value that compares in a few cycles.
 * <li>{@link io.murmur.protocol.merkle.Domain} and {@link io.murmur.protocol.merkle.Hasher}: BLAKE3 with domain
 *     separation. The hasher is the only type here that is not thread-safe.
 * <li>{@link io.murmur.protocol.merkle.Trie}: the map. A key's bits, most significant first, are the path to its leaf,
 *     and a subtree with one leaf is that leaf. The shape depends only on the keys, so equal contents give equal hashes
 *     regardless of history. Tries are immutable and share structure: an update costs one path, and a {@code Batch} of
 *     updates rebuilds each node once. The keys that start with 0 are shared by all groups, and have their own root.
 * <li>{@link io.murmur.protocol.merkle.Proof}: the siblings along a key's path, verifiable with only the root. It
 *     proves inclusion or absence, and its encoding is canonical and not malleable.
 * </ol>
 *
 * <p><b>Invariants.</b> With {@code H} collision-resistant and {@code |S|} the number of leaves in a subtree {@code S}:
 *
 * <pre>
 * hash(S) = 0                                  if |S| = 0
 * hash(S) = H_leaf(key, content)               if |S| = 1
 * hash(S) = H_node(hash(left), hash(right))    if |S| &gt; 1
 * root    = H_root(hash(trie), watermark)
 * swarm root = H_swarm(hash(the half of the trie whose keys start with 0))
 * equal roots  =&gt;  equal leaves and equal watermarks
 * equal swarm roots  =&gt;  equal leaves in that half
 * </pre>
 *
 * <p>Keys are themselves hashes, so n of them form a trie about log2(n) deep. An attacker who searches for keys to
 * deepen a branch must double the work for every two extra levels.
 */
@NullMarked
package io.murmur.protocol.merkle;

import org.jspecify.annotations.NullMarked;
