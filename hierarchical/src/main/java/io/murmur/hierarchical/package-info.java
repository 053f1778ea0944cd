/**
 * The hierarchical kernel: groups, leader election, tree multicast and voting. Agents form groups, the groups form a
 * tree, and updates travel along it. Like the gossip kernel, it owns no thread, clock or socket.
 *
 * <p>The packages, in reading order. Each depends only on those before it:
 * <ol>
 * <li>{@code tree}: the tree as immutable values.
 * <li>{@code wire}: messages and codecs.
 * <li>{@code voting} and its subpackages: Byzantine fault-tolerant decisions.
 * <li>{@code election}: leader election within one group.
 * <li>{@code spread}: multicast of updates along the tree.
 * <li>{@code group}: an agent's memberships; the settings and events of the tree.
 * <li>{@code join}: joining a group, and moving between groups.
 * <li>{@code legacy}: detection of agents of older releases.
 * <li>{@code bridge}: the switch of a running flat swarm to a tree.
 * <li>{@code report}: reports to leaders, directory synchronisation and aggregation.
 * <li>{@code reshape}: splitting and merging groups and trees.
 * <li>{@code top}: the leader of the swarm, and lost groups.
 * <li>{@code facts}: the tags, services, load and keys that agents publish.
 * <li>{@code aggregate}: definitions, signed totals and their proofs.
 * <li>{@code gather} and its subpackage: questions to every group.
 * <li>{@code aggregate.publish}: the results that the leader of the swarm writes.
 * <li>{@code index}: lookups of services, and the subscriptions that keep them current.
 * <li>{@code values}: large values, replicas and expiring keys across groups.
 * <li>{@code census} and its subpackage: a vote of every agent on a roll.
 * <li>{@code agent}: the entry point, which dispatches an agent's inputs.
 * </ol>
 */
@NullMarked
package io.murmur.hierarchical;

import org.jspecify.annotations.NullMarked;
