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
 * <p>Relays bound the fan-out in a large group. A candidate's {@link VoteCollector} and a leader's
 * {@link HeartbeatRounds} address {@link Slices} of the members, each through a relay (see {@link HeartbeatRelay}).
 * {@link ElectionQueue} enforces the send limit.
 *
 * <p><b>States.</b> A follower becomes a pre-candidate after its election timeout, a candidate with a quorum of
 * pre-votes, and the leader with a quorum of votes. A leader stops acting when its lease expires. A late one
 * keeps its term for some seconds, in which a quorum may renew the lease.
 *
 * <p><b>Invariants.</b>
 * <ol>
 * <li>A term has at most one leader: quorums intersect, and a member votes once per term and persists the vote first.
 *     One that has lost its hard state abstains ({@code ElectionSafetyScenarioTest}, {@code ElectionDiskTest}).
 * <li>At most one leader acts at a time: a quorum votes for no rival during the lease, and the leader's own count ends
 *     first, because it starts when the heartbeat is sent and is shortened for drift ({@code ElectionLeaseTest}).
 * <li>A lapsed lease is renewed only if no successor was elected: the quorum consists of members that remember their
 *     votes ({@code ElectionLatenessTest}).
 * <li>Reconfiguration preserves these: consecutive quorums intersect ({@code ElectorateProperties}), a step begins only
 *     once a quorum has the previous one, and voters reject a candidate with an older configuration. A step back to
 *     the last committed voters need not wait, because it adds no new quorum ({@code FullDiskScenarioTest}).
 * </ol>
 *
 * <p><b>Why a step cannot elect a second leader.</b> The quorums of consecutive configurations share a member, because
 * their sizes add up to more than the union of both. Before a step, a quorum has the previous one, stamped with the
 * leader's term, and denies candidates with older stamps. A candidate that can win therefore has the leader's
 * configuration or the one before, and its quorum intersects both the leader's voters and its leases. A member that has
 * lost its hard state may have acknowledged a stamp, but it never votes, so it cannot be the shared member.
 *
 * <p><b>Assumptions.</b> Founders share one configuration, hosts persist the hard state or report its loss, and clock
 * rates stay within the configured drift. {@code ElectionGuard} protects a live leader from liars, but the election is
 * not Byzantine fault-tolerant.
 */
@NullMarked
package io.murmur.hierarchical.tree.election;

import org.jspecify.annotations.NullMarked;
