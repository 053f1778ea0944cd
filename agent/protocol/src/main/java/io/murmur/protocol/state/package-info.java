/**
 * The replicated key-value state, as an immutable CRDT.
 *
 * <p>Thousands of agents write, delete and receive entries in any order: some duplicated, some late, some after a week
 * offline. All must converge, and no deleted key may be resurrected. In reading order:
 *
 * <ol>
 * <li>{@link io.murmur.protocol.state.Version} and {@link io.murmur.protocol.state.HybridClock}: the time of a write. A
 *     timestamp tracks physical time, exceeds every one observed, and fits in a long. Timestamps too far in the future
 *     are rejected, so a wrong clock cannot win forever.
 * <li>{@link io.murmur.protocol.state.Entry}: a key with its value, {@link io.murmur.protocol.state.Origin} and
 *     {@link io.murmur.protocol.state.Scope}. It is stored in its wire encoding, which only {@code EntryLayout} knows.
 *     Of two entries for a key, one {@link io.murmur.protocol.state.Entry#supersedes} the other: by version, then
 *     owner, then content.
 * <li>{@link io.murmur.protocol.state.State}: a Merkle trie of entries and a watermark. States form a semilattice, so
 *     they can be joined in any order. {@link io.murmur.protocol.state.Verdict} is the result for one entry, and
 *     {@link io.murmur.protocol.state.Limits} bounds what an agent stores.
 * <li>{@code Lineage}: a state's last few steps, from which a peer that is slightly behind gets a delta without a
 *     search.
 * </ol>
 *
 * <p><b>Invariants.</b> Let a state be entries {@code E} and a watermark {@code w}, let {@code max} keep the winning entry
 * of each key, and let {@code a} be the state with the higher watermark:
 *
 * <pre>
 * join(a, b) = (max(E_a + E_b), w_a)                                    if w_a = w_b
 * join(a, b) = (max(E_a + { e in E_b : version(e) &gt; w_a }), w_a)        if w_a &gt; w_b
 * e in E and e is a tombstone  =&gt;  version(e) &gt; w
 * join is commutative, associative and idempotent; equal roots imply equal states
 * </pre>
 * An entry at or below a state's watermark that the state lacks has therefore been deleted. An agent that missed both a
 * deletion and its collection infers them from the watermark alone. Agents cannot send entire states, so they join
 * incrementally: the one with the lower watermark applies the other's entries, discards what the other lacks, and
 * adopts the watermark last.
 */
@NullMarked
package io.murmur.protocol.state;

import org.jspecify.annotations.NullMarked;
