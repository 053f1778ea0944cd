package io.murmur.hierarchical.report;

import io.murmur.hierarchical.group.HierarchySettings;
import io.murmur.hierarchical.group.LocalGroup;
import io.murmur.hierarchical.group.LocalGroups;
import io.murmur.hierarchical.group.TreeEvent;
import io.murmur.hierarchical.tree.Contact;
import io.murmur.hierarchical.tree.Descriptor;
import io.murmur.hierarchical.tree.Summary;
import io.murmur.hierarchical.wire.TreeCodec;
import io.murmur.hierarchical.wire.TreeMessage;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.roster.Member;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * The reports of members to their leaders. Each member reports now and then, and a leader reports to the unit above for
 * its whole group. The leader answers only if the member knows something else of the tree than the leader does.
 */
public final class Reports {
    private static final long NEVER = Long.MIN_VALUE;

    private final AgentContext local;
    private final HierarchySettings settings;
    private final LocalGroups groups;
    private final DirectorySync sync;
    private final Summaries summaries;
    /** Up to which level this agent hears of leaders; -1 if of none. */
    private int reach = -1;
    /** Whether the leader of the highest unit says that no agent is out of reach. */
    private boolean whole;
    /** When some agent was last out of reach. Used where this agent leads the highest unit. */
    private long absentNanos = NEVER;

    public Reports(
            AgentContext local,
            HierarchySettings settings,
            LocalGroups groups,
            DirectorySync sync,
            Summaries summaries) {
        this.local = local;
        this.settings = settings;
        this.groups = groups;
        this.sync = sync;
        this.summaries = summaries;
    }

    /** Returns up to which level this agent hears of leaders, or -1 if of none. */
    public int reach() {
        return reach;
    }

    /**
     * Returns whether no agent of the swarm is out of reach. The leader of the highest unit says so, and its word comes
     * down with the answers to reports.
     */
    public boolean isWhole() {
        return whole && reach >= groups.tree().top();
    }

    /**
     * Notes that this agent leads all groups up to a level, which may be the top. The leader at the top says that all
     * agents are there only after that has held for a while: a new leader hears of its groups one by one, and otherwise
     * the answer would change again and again while a tree grows.
     */
    public void reaches(int level) {
        reach = level;
        LocalGroup membership = groups.at(level);
        boolean acts = membership != null
                && membership.acts()
                && level == groups.tree().top();
        if (!acts || absentNanos == NEVER || summaries.of(level).absent()) {
            absentNanos = local.nowNanos();
        }
        whole = local.nowNanos() - absentNanos >= summaries.doubtNanos();
    }

    // --- telling ---------------------------------------------------------------------------------------------------

    /** Reports to the leader of a group. */
    public void report(LocalGroup membership) {
        Contact leader = leader(membership);
        if (leader == null) {
            reach = membership.level() - 1;
            absentNanos = local.nowNanos();
            return;
        }
        absentNanos = local.nowNanos();
        reach = heard(membership, Math.max(reach, membership.level()));
        Summary summary = membership.level() == 0 ? summaries.own() : summaries.of(membership.level() - 1);
        sync.forget(membership.level());
        TreeMessage report = new TreeMessage.Report(
                membership.level(),
                membership.group(),
                replaced(membership.level()),
                membership.level() == 0 ? null : groups.tree().unit(membership.level() - 1),
                summary,
                sync.chain(membership.level(), reach, whole),
                sync.digest(membership.level(), local.id()));
        local.send(leader.address(), TreeCodec.wrap(report));
    }

    /** Returns the group that was split to become the one that this agent leads below a level, or 0. */
    private long replaced(int level) {
        LocalGroup led = groups.at(level - 1);
        return led == null ? 0 : led.replaced();
    }

    /**
     * Returns the reach as far as this agent may pass it on. It ends below a group without a leader: members that only
     * quote each other would go on for ever.
     */
    private static int heard(LocalGroup membership, int reach) {
        return membership.isLed() ? reach : Math.min(reach, membership.level() - 1);
    }

    /**
     * Returns the agent to report to. That is the leader, if this agent has heard from it lately. A member with a vote
     * first waits for the election. Others ask a node or a member of the group, since the group may have elected a
     * leader without them, or may have ended.
     */
    private @Nullable Contact leader(LocalGroup membership) {
        Contact leader = membership.leader();
        boolean late = membership.leaderlessNanos() > 2 * settings.formation().reportNanos();
        if (!late && (leader != null || membership.election().votes())) {
            return leader;
        }
        Contact named = named(membership.level(), late);
        Member mate = named == null && membership.level() == 0 ? local.randomPeer() : null;
        Contact chosen = mate == null ? named : new Contact(mate.id(), mate.address());
        return chosen == null || chosen.id() == local.id() ? null : chosen;
    }

    /**
     * Returns a node of a group's descriptor. It is the first one, the leader, if some answer since the last report
     * said that the group is led. Otherwise the descriptor may be old: then it is the first or a random one with equal
     * chance, and after a while always a random one.
     */
    private @Nullable Contact named(int level, boolean late) {
        Descriptor group = groups.tree().unit(level);
        List<Contact> nodes = group == null ? List.of() : group.nodes();
        boolean first = reach >= level || (!late && local.random().nextInt(2) == 0);
        return nodes.isEmpty() ? null : nodes.get(first ? 0 : local.random().nextInt(nodes.size()));
    }

    // --- being told ------------------------------------------------------------------------------------------------

    /**
     * Takes the report of a member, and answers it. Returns why it is refused, or null.
     *
     * @param membership this agent's part in the group that the report names, or null if it has none
     */
    public TreeEvent.@Nullable Reason receive(
            @Nullable LocalGroup membership, TreeMessage.Report report, long from, Reply reply) {
        TreeEvent.Reason flaw = flaw(membership, report, from);
        if (membership == null || flaw != null) {
            return flaw;
        }
        if (membership.leads()) {
            Descriptor self = report.self();
            long child = self == null ? from : self.group();
            Summary taken = groups.shared(report.summary().by(local.nowMillis()));
            summaries.reports(membership.level()).report(child, taken, local.nowNanos());
            if (self != null) {
                sync.leaderDirectory().list(membership.level(), self, report.replaced());
            }
        }
        sync.leaderDirectory().answer(membership, report, from, heard(membership, reach), whole, reply);
        return null;
    }

    private TreeEvent.@Nullable Reason flaw(@Nullable LocalGroup membership, TreeMessage.Report report, long from) {
        if (membership == null || membership.level() != report.level()) {
            return TreeEvent.Reason.FOREIGN_GROUP;
        }
        Descriptor self = report.self();
        boolean member = membership.level() == 0
                ? self == null && local.roster().find(from) != null
                : self != null && self.level() == membership.level() - 1 && self.numberOf(from) == 0;
        if (!member) {
            return TreeEvent.Reason.STRANGER;
        }
        Summary summary = report.summary();
        boolean alone = summary.live() == 1 && summary.groups() == 0 && summary.missing() == 0;
        boolean together = summary.live() >= summary.groups() && summary.groups() >= 1;
        return (membership.level() == 0 ? alone : together) ? null : TreeEvent.Reason.DOES_NOT_ADD_UP;
    }

    /** Takes what a leader tells of the units above. */
    public void above(TreeMessage.Above above, long from, Reply reply) {
        if (sync.above(above, from, reply)) {
            reach = above.reach();
            whole = above.whole();
        }
    }
}
