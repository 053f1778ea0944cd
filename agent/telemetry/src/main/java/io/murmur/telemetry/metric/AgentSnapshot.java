package io.murmur.telemetry.metric;

import io.murmur.hierarchical.agent.TreeView;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.State;
import java.util.ArrayList;
import java.util.EnumMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * A snapshot of an agent's state size and membership view, for gauges.
 *
 * @param entries the number of entries in the replicated state
 * @param bytes the size of those entries
 * @param members the number of members in each status
 * @param dead the dead members that this agent reports by name
 * @param group null in a flat swarm, or while the agent has no group
 */
public record AgentSnapshot(
        int entries,
        long bytes,
        Map<Status, Integer> members,
        List<Member> dead,
        @Nullable Group group) {
    /** The maximum number of dead members reported by name. More at once are a single incident. */
    public static final int DEAD_MAX = 10;
    /** How many agents report dead members, besides the leader. A single reporter might itself have failed. */
    private static final int REPORTERS = 3;

    public AgentSnapshot {
        members = Map.copyOf(members);
        dead = List.copyOf(dead);
    }

    /**
     * The agent's own group.
     *
     * @param led whether the agent knows a leader with a valid lease
     * @param terms of all groups that the agent leads
     */
    public record Group(long id, boolean led, List<Term> terms) {
        public Group {
            terms = List.copyOf(terms);
        }
    }

    /** The term in which the agent leads a group. */
    public record Term(int level, long group, long term) {}

    /**
     * Takes a snapshot from an agent's published views.
     *
     * @param self the agent's id
     * @param tree null in a flat swarm
     * @param nowNanos the time on the agent's clock
     */
    public static AgentSnapshot of(long self, State state, Roster roster, @Nullable TreeView tree, long nowNanos) {
        Map<Status, Integer> members = new EnumMap<>(Status.class);
        List<Member> dead = new ArrayList<>();
        List<Long> reporters = new ArrayList<>();
        // the roster iterates in id order
        roster.forEach(member -> {
            if (member.ephemeral() && member.status() == Status.DEAD) {
                return; // nobody waits for it
            }
            members.merge(member.status(), 1, Integer::sum);
            if (member.status() == Status.DEAD && dead.size() < DEAD_MAX) {
                dead.add(member);
            } else if (member.status().live() && !member.ephemeral() && reporters.size() < REPORTERS) {
                reporters.add(member.id());
            }
        });
        Group group = tree == null ? null : group(tree, nowNanos);
        boolean leads = group != null && group.terms().stream().anyMatch(term -> term.level() == 0);
        boolean reports = leads || reporters.contains(self);
        return new AgentSnapshot(state.size(), state.bytes(), members, reports ? dead : List.of(), group);
    }

    private static @Nullable Group group(TreeView tree, long nowNanos) {
        if (tree.memberships().isEmpty()) {
            return null;
        }
        TreeView.GroupView own = tree.memberships().getFirst();
        List<Term> terms = tree.memberships().stream()
                .filter(membership -> membership.holdsLease(nowNanos))
                .map(membership -> new Term(membership.level(), membership.group(), membership.term()))
                .toList();
        return new Group(own.group(), own.led(), terms);
    }
}
