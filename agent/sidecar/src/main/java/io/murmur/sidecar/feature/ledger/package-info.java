/**
 * The ledger's HTTP API, and its link to gossip, health and telemetry. Start with
 * {@link io.murmur.sidecar.feature.ledger.LedgerHost} for the lifecycle, and {@link io.murmur.sidecar.feature.ledger.LedgerRoutes} for
 * the API. An agent without {@code ledger.bind} loads the routes and documents, but nothing of the ledger module or
 * Ratis.
 */
@NullMarked
package io.murmur.sidecar.feature.ledger;

import org.jspecify.annotations.NullMarked;
