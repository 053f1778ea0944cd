package io.murmur.hierarchical.agent;

import io.murmur.hierarchical.tree.election.ElectedTerm;
import io.murmur.hierarchical.tree.group.LocalGroup;
import io.murmur.hierarchical.tree.group.LocalGroups;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.Summary;
import io.murmur.hierarchical.tree.report.MemberReports;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.state.Scope;
import java.util.List;
import java.util.Objects;

/**
 * The state of one group or unit after its first election and a round of reports. A simulator starts every agent of a
 * preformed tree with it, at the same instant, to skip the elections.
 *
 * @param children the members of a level-0 group, or the groups of a unit, except the leader and its own group
 */
public record ElectedStart(ElectedTerm term, List<Child> children) {
    public ElectedStart {
        children = List.copyOf(children);
    }

    /**
     * A member or group that has reported to the leader.
     *
     * @param live the agents below it
     * @param groups the level-0 groups below it; 0 for a member
     */
    public record Child(long id, int live, int groups) {}

    /** Enters the agent's group or unit at a level. The agent must lead the levels below. */
    void enter(int level, AgentContext local, LocalGroups groups, TreeProtocol tree) {
        Descriptor unit = Objects.requireNonNull(groups.tree().unit(level), "the tree lacks this level");
        if (level == 0) {
            groups.enter(unit.group(), local.roster(), 0, term.configuration());
        } else {
            groups.enterUnit(level, unit.group(), 0, term.configuration());
        }
        LocalGroup membership = Objects.requireNonNull(groups.at(level));
        membership.assume(term);
        if (membership.leads()) {
            recordReports(local, tree.summaries().reports(level));
        } else {
            tree.acks().assumeAnswered(membership);
        }
    }

    private void recordReports(AgentContext local, MemberReports reports) {
        long root = local.root(Scope.SWARM).prefix();
        for (Child child : children) {
            Summary summary = new Summary(child.live, child.groups, 0, root, child.live, 0, local.wallMillis(), false);
            reports.report(child.id, summary, local.nowNanos());
        }
    }
}
