package io.murmur.sidecar.host.node;

import io.murmur.hierarchical.agent.SwarmLeader;
import io.murmur.hierarchical.agent.TreeView;
import io.murmur.hierarchical.tree.election.HardState;

/**
 * The leader of a group.
 *
 * @param group the group's id, or 0 while the agent is in no group
 * @param leader the leader's id, or {@link HardState#NO_MEMBER} if none is known or its lease has expired
 * @param term the group's term; terms of different groups are not comparable
 * @param actsUntilNanos when this agent's leader lease expires unless renewed, on the node's clock;
 *     {@link Long#MIN_VALUE} if it is not the acting leader
 */
public record Leadership(long group, long leader, long term, long actsUntilNanos) {
    /** Returns the leader of the swarm, with its term within the generation. */
    public static Leadership ofSwarm(TreeView tree) {
        SwarmLeader top = tree.leader();
        return new Leadership(top.group(), top.leader(), top.term().term(), top.actsUntilNanos());
    }

    /** Returns the leader of the agent's own group. */
    public static Leadership of(TreeView tree) {
        if (tree.memberships().isEmpty()) {
            return new Leadership(0, HardState.NO_MEMBER, 0, Long.MIN_VALUE);
        }
        TreeView.GroupView own = tree.memberships().getFirst();
        return new Leadership(
                own.group(), own.led() ? own.leader() : HardState.NO_MEMBER, own.term(), own.actsUntilNanos());
    }

    /** Returns whether this agent may act as leader at the given time. */
    public boolean holdsLease(long nowNanos) {
        return nowNanos < actsUntilNanos;
    }
}
