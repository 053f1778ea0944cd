/**
 * Immutable members and membership lists. A {@link io.murmur.protocol.roster.Member} is a claim about one agent, and a
 * {@link io.murmur.protocol.roster.Roster} is one agent's view of its group. A million simulated agents with the same
 * view can share one roster. This package defines only which of two claims wins; {@code membership} decides when claims
 * are made.
 */
@NullMarked
package io.murmur.protocol.roster;

import org.jspecify.annotations.NullMarked;
