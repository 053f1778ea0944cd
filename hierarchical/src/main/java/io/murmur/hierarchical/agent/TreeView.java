package io.murmur.hierarchical.agent;

import io.murmur.hierarchical.tree.election.ElectionState;
import io.murmur.hierarchical.tree.election.HardState;
import io.murmur.hierarchical.tree.group.LocalGroup;
import io.murmur.hierarchical.tree.group.LocalGroups;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.KnownTree;
import io.murmur.hierarchical.tree.model.MissingGroup;
import io.murmur.hierarchical.tree.model.Summary;
import io.murmur.hierarchical.tree.wire.Ids;
import io.murmur.protocol.host.AgentContext;
import java.util.ArrayList;
import java.util.List;

/**
 * A snapshot of the tree as one agent sees it.
 *
 * @param tree the agent's group and the units above it
 * @param memberships its role in each group that it is a member of, by level
 * @param reach the highest level with a reachable leader, or -1; the agent is cut off if this is below the top
 * @param leader the leader of the swarm
 * @param lost the lost groups and units of the whole swarm, oldest first
 * @param waiting whether the agent has no group, and a member has recently deferred its join
 */
public record TreeView(
        KnownTree tree,
        List<GroupView> memberships,
        int reach,
        SwarmLeader leader,
        List<MissingGroup> lost,
        boolean waiting) {
    public TreeView {
        memberships = List.copyOf(memberships);
        lost = List.copyOf(lost);
    }

    /**
     * The agent's role in one group.
     *
     * @param leader the leader's id, or 0 if unknown
     * @param led whether this agent leads, or follows a leader with an unexpired lease
     * @param actsUntilNanos when the agent's leader lease expires unless renewed, on the clock of the agent's inputs;
     *     {@link Long#MIN_VALUE} if it holds none
     * @param summary the aggregate of all agents below the group if the agent leads it, otherwise {@link Summary#NONE}
     */
    public record GroupView(
            int level,
            long group,
            ElectionState state,
            long term,
            long leader,
            boolean led,
            long actsUntilNanos,
            Ids deputies,
            int members,
            Summary summary) {
        /** Returns whether the agent holds the leader lease at {@code nowNanos}. */
        public boolean holdsLease(long nowNanos) {
            return nowNanos < actsUntilNanos;
        }
    }

    /** Returns whether the leader of the top unit is unreachable. */
    public boolean cutOff() {
        return reach < tree.top();
    }

    public Descriptor group(int level) {
        return tree.chain().get(level);
    }

    public static TreeView of(AgentContext local, LocalGroups groups, TreeProtocol formation, boolean waiting) {
        List<GroupView> memberships = new ArrayList<>();
        for (int level = 0; level <= groups.highest(); level++) {
            LocalGroup membership = groups.at(level);
            if (membership != null) {
                // a leader whose lease has lapsed has stepped down, as far as users can tell
                boolean lapsed = membership.leads() && !membership.isLed();
                boolean leads = membership.leads() && !lapsed;
                memberships.add(new GroupView(
                        level,
                        membership.group(),
                        lapsed ? ElectionState.FOLLOWER : membership.election().state(),
                        membership.election().term(),
                        lapsed ? HardState.NO_MEMBER : membership.election().leader(),
                        membership.isLed(),
                        membership.election().actsUntilNanos(),
                        membership.election().deputies(),
                        groups.size(level),
                        leads ? formation.summaries().of(level) : Summary.NONE));
            }
        }
        return new TreeView(
                groups.tree(),
                memberships,
                formation.reach(),
                SwarmLeader.of(local, groups, formation.reach()),
                groups.lost(),
                waiting);
    }
}
