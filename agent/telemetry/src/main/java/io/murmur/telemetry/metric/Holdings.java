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
 * What an agent holds, and which members it knows.
 *
 * @param entries of the replicated state
 * @param bytes of those entries
 * @param members how many are believed to be in each status
 * @param dead the dead members that this agent names
 * @param group null in a flat swarm, and as long as the agent is a member of no group
 */
public record Holdings(
        int entries,
        long bytes,
        Map<Status, Integer> members,
        List<Member> dead,
        @Nullable Group group) {
    /** The most dead members that are named. More of them at once are one trouble. */
    public static final int DEAD_MAX = 10;
    /** How many agents name the dead, beside the leader. A single one may itself be in trouble. */
    private static final int WITNESSES = 3;

    public Holdings {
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

    /** The term in which an agent leads a group. */
    public record Term(int level, long group, long term) {}

    /**
     * Of an agent as it is seen from outside.
     *
     * @param self its id
     * @param tree null in a flat swarm
     * @param nowNanos on the clock of the agent
     */
    public static Holdings of(long self, State state, Roster roster, @Nullable TreeView tree, long nowNanos) {
        Map<Status, Integer> members = new EnumMap<>(Status.class);
        List<Member> dead = new ArrayList<>();
        List<Long> witnesses = new ArrayList<>();
        // in the order of ids
        roster.forEach(member -> {
            members.merge(member.status(), 1, Integer::sum);
            if (member.status() == Status.DEAD && dead.size() < DEAD_MAX) {
                dead.add(member);
            } else if (member.status().live() && witnesses.size() < WITNESSES) {
                witnesses.add(member.id());
            }
        });
        Group group = tree == null ? null : group(tree, nowNanos);
        boolean leads = group != null && group.terms().stream().anyMatch(term -> term.level() == 0);
        boolean names = leads || witnesses.contains(self);
        return new Holdings(state.size(), state.bytes(), members, names ? dead : List.of(), group);
    }

    private static @Nullable Group group(TreeView tree, long nowNanos) {
        if (tree.memberships().isEmpty()) {
            return null;
        }
        TreeView.GroupView own = tree.memberships().getFirst();
        List<Term> terms = tree.memberships().stream()
                .filter(seat -> seat.acts(nowNanos))
                .map(seat -> new Term(seat.level(), seat.group(), seat.term()))
                .toList();
        return new Group(own.group(), own.led(), terms);
    }
}
