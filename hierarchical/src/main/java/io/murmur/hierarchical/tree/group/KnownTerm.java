package io.murmur.hierarchical.tree.group;

import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.SwarmTerm;
import io.murmur.protocol.host.AgentContext;
import org.jspecify.annotations.Nullable;

/**
 * A view of the highest {@link SwarmTerm} that an agent has known. No agent acts for the swarm until its term covers
 * that one.
 */
public record KnownTerm(AgentContext local, LocalGroups groups) {
    /** Adopts the term of a top group's leader, if it may follow the known one. */
    public void observe(SwarmTerm term) {
        if (term.value() > 0 && term.covers(groups.swarmTerm()) && isAttainable(term, true)) {
            groups.confirmSwarmTerm(term);
        }
    }

    /** Adopts the term of the top group's election, if this agent leads it or knows that it is the top. */
    public void observeElection() {
        LocalGroup top = top();
        if (top != null && isCurrent(top)) {
            groups.confirmSwarmTerm(top.swarmTerm());
        }
    }

    /** Returns whether the election of this agent's top group has the swarm's current leader and term. */
    public boolean isCurrent(LocalGroup top) {
        boolean isTop = top.group() == groups.swarmTerm().group() || (top.holdsLease() && !groups.mayBeDetached());
        return isTop && top.isLed() && isCovered(top);
    }

    /** Adopts a term that another agent has known. */
    public void raiseFloor(SwarmTerm floor) {
        if (isAttainable(floor, false)) {
            groups.swarmTerm(groups.swarmTerm().max(floor));
        }
    }

    /** Lets a renewed top group continue its generation. */
    public void onRenewed() {
        if (Renewal.isSameGroup(groups.swarmTerm().group(), local.group())) {
            groups.swarmTerm(new SwarmTerm(local.group(), groups.swarmTerm().value()));
        }
    }

    private boolean isAttainable(SwarmTerm term, boolean ofLeader) {
        return SwarmTerm.isAttainable(term.value(), local.wallMillis(), ofLeader);
    }

    /** Returns this agent's membership of the top group, or null. */
    public @Nullable LocalGroup top() {
        Descriptor unit = groups.tree().unit(groups.tree().top());
        return unit == null ? null : groups.of(unit.group());
    }

    /** Returns whether a group's term may follow the known one. */
    private boolean isCovered(LocalGroup top) {
        return top.swarmTerm().covers(groups.swarmTerm());
    }

    /** Moves the election of a top group, which this agent leads or has just founded, above the known term if necessary. */
    public void raise(LocalGroup top) {
        groups.confirmSwarmTerm(groups.swarmTerm());
        if (isCovered(top)) {
            return;
        }
        SwarmTerm before = top.swarmTerm();
        SwarmTerm next = before.raisedAbove(groups.swarmTerm());
        top.election().raiseTerm(local.nowNanos(), next.value());
        if (next.generation() > before.generation()) {
            local.observe(new TopEvent.GenerationBegan(top.level(), next));
        }
    }
}
