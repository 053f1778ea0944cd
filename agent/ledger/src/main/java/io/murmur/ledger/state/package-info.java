/**
 * The deterministic state machine of a shard. {@link io.murmur.ledger.state.ShardState} applies batches of commands.
 * Nothing here has a thread, a clock, a file or a random source, so equal logs give equal states.
 */
@NullMarked
package io.murmur.ledger.state;

import org.jspecify.annotations.NullMarked;
