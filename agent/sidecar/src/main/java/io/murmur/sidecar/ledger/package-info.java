/**
 * The ledger inside an agent: how its members find each other by gossip, and how its roots, troubles and signals get out.
 * An agent without {@code ledger.bind} loads nothing of this package.
 */
@NullMarked
package io.murmur.sidecar.ledger;

import org.jspecify.annotations.NullMarked;
