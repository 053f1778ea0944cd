/** The TLS port at which teams' jobs use the API, and members without a ledger use this agent's. */
@NullMarked
package io.murmur.sidecar.feature.gateway;

import org.jspecify.annotations.NullMarked;
