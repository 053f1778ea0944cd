/**
 * The replicated key-value state, as an immutable CRDT.
 *
 * <p>Thousands of agents write, delete and receive entries in any order: some duplicated, some late, some after a week
 * offline. All must converge. In reading order:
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
 * <p><b>Invariants.</b> Every tombstone is newer than the watermark. Among states with the same watermark, a join is
 * commutative, associative and idempotent. Equal roots imply equal states.
 */
@NullMarked
package io.murmur.protocol.state;

import org.jspecify.annotations.NullMarked;
