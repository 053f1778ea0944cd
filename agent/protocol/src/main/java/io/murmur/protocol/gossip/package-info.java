/**
 * Push-pull gossip: rumour mongering and anti-entropy (Demers et al. 1987; Karp et al. 2000).
 *
 * <p>{@link io.murmur.protocol.gossip.Gossip} runs the rounds. {@link io.murmur.protocol.gossip.PeerSelector} selects the
 * peers, and {@link io.murmur.protocol.gossip.Spread} derives the fanout and hop limits.
 * {@link io.murmur.protocol.gossip.RumourQueue} queues the entries to send, and
 * {@link io.murmur.protocol.gossip.EntryMerger} merges those that arrive. {@link io.murmur.protocol.gossip.Repair}
 * compares Merkle tries when the lineage does not cover a difference. {@link io.murmur.protocol.gossip.Watermarks}
 * collects tombstones.
 */
@NullMarked
package io.murmur.protocol.gossip;

import org.jspecify.annotations.NullMarked;
