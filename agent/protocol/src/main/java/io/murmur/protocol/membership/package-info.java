/**
 * Membership and failure detection: SWIM (Das, Gupta, Motivala 2002) with Lifeguard (Dadgar, Phillips, Currey 2018). A
 * <i>claim</i> is SWIM's membership update. {@link Membership} receives all inputs. {@code SwarmDiscovery} joins the
 * swarm and heals partitions.
 *
 * <p><b>Terms.</b> A member is <i>lasting</i> unless it is ephemeral, and <i>absent</i> if it is lasting and dead. The
 * <i>registrar</i> is the live lasting member with the lowest id. A probe's <i>relay</i> pings the target on this
 * agent's behalf, whereas a <i>relayed</i> address is that of an agent which peers cannot reach directly.
 *
 * <p><b>A claim's path.</b> Start with {@code ClaimReceiver}, which lists what can become of a claim. One about this
 * agent goes to {@link OwnClaims}, and a third party's risky one to {@code ClaimVerifier}. {@code RosterUpdater}
 * applies those that are harmless or verified, and {@code ClaimQueue} gossips them on.
 *
 * <p><b>States.</b> A failed probe turns an ALIVE member SUSPECT, and an unrefuted suspicion turns it DEAD. It is LEFT
 * once it says so, or is dismissed or replaced while dead. Only a later incarnation leads back to ALIVE.
 *
 * <p><b>Invariants.</b>
 * <ol>
 * <li>A stale claim never undoes a newer one: a listed member changes only by a later incarnation, or by a more severe
 *     status in the same one ({@code ClaimsTest}).
 * <li>A member can refute any claim, because incarnations wrap around and none is the highest ({@code ClaimsTest}).
 * <li>A third party cannot remove or move a member that responds: {@code ClaimVerifier} first checks such a claim with
 *     this agent's own probes ({@code FalseClaimsTest}).
 * <li>Every agent learns of a death: {@code Prober} visits each member once per cycle, {@code ClaimQueue} gossips the
 *     result, and {@code RosterSync} repairs what gossip missed ({@code FailureDetectionTest}).
 * </ol>
 *
 * <p><b>Assumptions.</b> DEAD means unreachable, so the member may still run. An identity belongs to one agent;
 * {@code DuplicateDetector} finds copies. Unless the host proves senders, a claim from a member's address counts as its
 * own.
 */
@NullMarked
package io.murmur.protocol.membership;

import org.jspecify.annotations.NullMarked;
