/**
 * Ledger bootstrap, replica supervision and membership changes. Start with {@link io.murmur.ledger.node.LedgerNode},
 * which wires the components together.
 *
 * <p>Each shard is one Raft group. It tolerates a minority that crashes, pauses or is partitioned, but no Byzantine
 * member. Gossip only guides routing and placement.
 */
@NullMarked
package io.murmur.ledger.node;

import org.jspecify.annotations.NullMarked;
