/**
 * Splitting and merging groups and trees. {@link LeaderDuties} decides when, {@link ReshapeOrders} executes and
 * forwards the orders, and {@link TreeMerge} unites trees that formed separately or were partitioned.
 *
 * <p><b>States.</b> A group is <i>founded</i>, is then <i>led</i> or <i>leaderless</i>, and is <i>dissolved</i> by its
 * leader's order to split or merge. A group whose parent unit stays leaderless is <i>orphaned</i>, and acts as the top
 * of a separate tree.
 *
 * <p><b>Invariants.</b>
 * <ol>
 * <li>An agent is a member of at most one group per level, because {@code LocalGroups} has one slot for each.
 * <li>A split gives each member one half, because the order names a border between locations
 *     ({@code GroupSplitProperties}).
 * <li>A split creates no rival quorum: each half has a new id, derived from the old id and the term, and only the
 *     founders that the order lists start as voters ({@code ReshapeOrdersTest}).
 * <li>An order outlives its leader: agents that know it repeat it to those that use the old id
 *     ({@code ReshapeOrdersTest}).
 * <li>If senders are proven, only a leader can dissolve its group, because {@code SenderChecks} requires its signature
 *     ({@code LyingMemberScenarioTest}).
 * </ol>
 *
 * <p><b>Assumptions.</b> An order is not a consensus decision: members move one by one, and an agent retains only the
 * orders of the last 16 dissolved groups. During a partition, each side may have a tree of its own.
 */
@NullMarked
package io.murmur.hierarchical.tree.reshape;

import org.jspecify.annotations.NullMarked;
