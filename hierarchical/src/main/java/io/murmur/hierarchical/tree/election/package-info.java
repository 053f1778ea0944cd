/**
 * Leader election within one group of up to 128 members. This is Raft's election (Ongaro 2014, section 3.4) with
 * pre-vote (section 9.6) and leadership transfer (section 3.10), but without a log. Leaders hold leases (Gray and
 * Cheriton 1989). The leader reconfigures the group in steps, each of which may add or remove several members (Schultz,
 * Dardik and Tripakis 2021; see {@link io.murmur.hierarchical.tree.wire.Electorate}).
 *
 * <p>Start with {@link Election}, which dispatches each input to the current role: {@link Follower},
 * {@link PreCandidate}, {@link Candidate} or {@link Leader}. The roles share an {@link ElectionContext}. {@link Voter}
 * handles vote requests, and {@link FollowedLeader} handles heartbeats. The {@link ElectionHost} persists the
 * {@link HardState} before any message that depends on it is sent.
 *
 * <p>Relays bound the fan-out in a large group. A candidate's {@link Poll} and a leader's {@link HeartbeatRounds}
 * address {@link Slices} of the members, each through a {@link Relay}. {@link ElectionQueue} enforces the send limit.
 */
@NullMarked
package io.murmur.hierarchical.tree.election;

import org.jspecify.annotations.NullMarked;
