/** Which agents hold which shard, as pure functions of what the agents say of themselves. */
@NullMarked
package io.murmur.ledger.placement;

import org.jspecify.annotations.NullMarked;
