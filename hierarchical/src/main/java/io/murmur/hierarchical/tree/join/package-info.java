/**
 * Joining a group, and moving between groups. {@link io.murmur.hierarchical.tree.join.Startup} finds or founds the first
 * group, {@link io.murmur.hierarchical.tree.join.GroupFinder} searches for a nearby one, and
 * {@link io.murmur.hierarchical.tree.join.GroupMoves} moves the agent from one to another.
 *
 * <p>An agent that starts with seeds finds its leader as follows:
 * <ol>
 * <li>{@link io.murmur.hierarchical.agent.Hierarchy} starts without a group, and {@link Startup} waits for a response.
 * <li>{@link io.murmur.protocol.membership.SwarmDiscovery} picks a seed, and {@link GroupFinder} requests a referral
 *     from it. The referral lists the agents to query next.
 * <li>The finder sends a join request to a member of the nearest group, which responds with that group's members.
 * <li>{@link io.murmur.protocol.agent.Agent} receives the response, and
 *     {@link io.murmur.hierarchical.tree.group.LocalGroups} enters the group. From then on
 *     {@link io.murmur.protocol.host.AgentContext} puts the group's id in every datagram, and
 *     {@link io.murmur.protocol.membership.Membership} gossips the arrival.
 * <li>{@link io.murmur.hierarchical.tree.group.LocalGroup} starts the group's
 *     {@link io.murmur.hierarchical.tree.election.Election} as a follower. The first heartbeat identifies the leader.
 * </ol>
 */
@NullMarked
package io.murmur.hierarchical.tree.join;

import org.jspecify.annotations.NullMarked;
