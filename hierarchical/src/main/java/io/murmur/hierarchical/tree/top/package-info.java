/**
 * Keeps one leader at the top of the tree, and every agent aware of what the swarm has lost.
 * Start with {@link TopProtocol}, which dispatches the messages and ticks.
 *
 * <p><b>Invariants.</b>
 * <ol>
 * <li>A new leader of the swarm ends up in a term above those that its agents know: they pass a higher term up, and
 *     {@link TopDuties} raises the top's. Each side of a partition may have a leader until the trees merge
 *     ({@code TopScenarioTest}).
 * <li>A unit of two groups survives the loss of one voter, once an agent has accepted the third seat from
 *     {@link SeatOffers} and the election has made it a voter ({@code TopScenarioTest}).
 * <li>Every agent of a tree learns of a lost group: {@link LossSync} repeats each record between a member and its leader
 *     until it is acknowledged ({@code TopScenarioTest}). A stale record undoes neither a return nor an operator's
 *     decision, while the record of that is retained ({@code LostGroupsTest}).
 * <li>A group whose members all leave does not count as lost, provided that one of the unacknowledged announcements of
 *     {@link GroupLeaves} arrives ({@code TopScenarioTest}).
 * <li>An agent takes losses only from its leaders and followers, a term to exceed only from its followers, and a seat
 *     only from the unit's leader or nodes ({@code TopMessagesTest}).
 * </ol>
 *
 * <p><b>Assumptions.</b> The election's invariants hold, and members eventually reach their leaders. Wall clocks roughly
 * agree, because they order and expire the records of losses. An agent retains only the latest 256 lost groups. The
 * checks of senders need pair keys, and do not stop a member from reporting a false loss.
 */
@NullMarked
package io.murmur.hierarchical.tree.top;

import org.jspecify.annotations.NullMarked;
