/**
 * Membership and failure detection: SWIM (Das, Gupta, Motivala 2002) with Lifeguard (Dadgar, Phillips, Currey 2018).
 *
 * <p>A <i>claim</i> is SWIM's membership update. {@link io.murmur.protocol.membership.Membership} applies claims to the
 * roster. {@link io.murmur.protocol.membership.Prober} probes members, and
 * {@link io.murmur.protocol.membership.Suspicions} gives suspects time to refute.
 * {@link io.murmur.protocol.membership.ClaimQueue} is the broadcast queue, and
 * {@link io.murmur.protocol.membership.RosterSync} repairs what broadcasts missed.
 * {@link io.murmur.protocol.membership.SwarmDiscovery} joins the swarm and heals partitions.
 * {@link io.murmur.protocol.membership.DuplicateDetector} detects copied identities.
 */
@NullMarked
package io.murmur.protocol.membership;

import org.jspecify.annotations.NullMarked;
