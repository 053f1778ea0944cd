package io.murmur.hierarchical.agent;

import io.murmur.hierarchical.tree.election.HardState;
import io.murmur.hierarchical.tree.group.KnownTerm;
import io.murmur.hierarchical.tree.group.LocalGroup;
import io.murmur.hierarchical.tree.group.LocalGroups;
import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.SwarmTerm;
import io.murmur.protocol.host.AgentContext;

/**
 * The leader of the whole swarm, as one agent sees it: the leader of the top unit, or of the only group.
 *
 * @param level the level of the top group
 * @param group the top group, or 0 while the agent is in no group
 * @param leader the leader's id, or {@link HardState#NO_MEMBER} if none is known or it is unreachable
 * @param term the highest term that this agent has known
 * @param actsUntilNanos when this agent's lease as leader of the swarm expires unless renewed, on the clock of its
 *     inputs; {@link Long#MIN_VALUE} if it holds none
 */
public record SwarmLeader(int level, long group, long leader, SwarmTerm term, long actsUntilNanos) {
    /** The view of an agent that has never been in a group. */
    public static final SwarmLeader NONE = new SwarmLeader(0, 0, HardState.NO_MEMBER, SwarmTerm.NONE, Long.MIN_VALUE);

    /** Returns whether this agent may act for the swarm at {@code nowNanos}. */
    public boolean holdsLease(long nowNanos) {
        return nowNanos < actsUntilNanos;
    }

    /** Returns whether the local agent may act for the swarm now. Cheap at an agent that is not in the top unit. */
    static boolean holdsLease(AgentContext local, LocalGroups groups) {
        return groups.highest() >= groups.tree().top() && of(local, groups, 0).holdsLease(local.nowNanos());
    }

    static SwarmLeader of(AgentContext local, LocalGroups groups, int reach) {
        int level = groups.tree().top();
        Descriptor top = groups.tree().unit(level);
        SwarmTerm known = groups.swarmTerm();
        KnownTerm terms = new KnownTerm(local, groups);
        LocalGroup own = terms.top();
        if (top == null || own == null) {
            Contact first = top == null || reach < level ? null : top.node(0);
            long leader = first == null ? HardState.NO_MEMBER : first.id();
            return new SwarmLeader(level, top == null ? 0 : top.group(), leader, known, Long.MIN_VALUE);
        }
        boolean current = terms.isCurrent(own);
        boolean follows = own.isLed() && !own.leads() && known.value() > 0 && !groups.mayBeDetached();
        return new SwarmLeader(
                level,
                top.group(),
                current || follows ? own.election().leader() : HardState.NO_MEMBER,
                current ? own.swarmTerm() : known,
                current ? own.election().actsUntilNanos() : Long.MIN_VALUE);
    }
}
