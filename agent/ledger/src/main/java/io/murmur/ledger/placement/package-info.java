/** Replica placement, as pure functions of the gossiped member records. */
@NullMarked
package io.murmur.ledger.placement;

import org.jspecify.annotations.NullMarked;
