package io.murmur.hierarchical.agent;

import io.murmur.hierarchical.tree.election.HardState;
import io.murmur.hierarchical.tree.group.FormerView;
import io.murmur.hierarchical.tree.group.HierarchySettings;
import io.murmur.hierarchical.tree.group.KnownTerm;
import io.murmur.hierarchical.tree.group.LocalGroup;
import io.murmur.hierarchical.tree.group.LocalGroups;
import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.hierarchical.tree.join.GroupMoves;
import io.murmur.hierarchical.tree.report.DirectorySync;
import io.murmur.hierarchical.tree.report.ReportAcks;
import io.murmur.hierarchical.tree.report.Reports;
import io.murmur.hierarchical.tree.report.Summaries;
import io.murmur.hierarchical.tree.reshape.SplitPreparation;
import io.murmur.hierarchical.tree.spread.LongLinkSchedule;
import io.murmur.hierarchical.tree.top.SeedHints;
import io.murmur.hierarchical.tree.top.TopProtocol;
import io.murmur.hierarchical.tree.wire.ElectionMessage;
import io.murmur.hierarchical.tree.wire.TreeCodec;
import io.murmur.hierarchical.tree.wire.TreeMessage;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.host.SeedList;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.wire.DatagramLayout;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.Message;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Dispatches tree messages and ticks: to the reports that every agent sends, and to the changes that few take part in. */
final class TreeProtocol {
    private final AgentContext local;
    private final HierarchySettings settings;
    private final LocalGroups groups;
    private final Reports reports;

    /** Null until the agent starts. */
    private @Nullable SeedList seeds;

    /** Null while this agent has only followed the leaders of one group. */
    private @Nullable TreeChanges changes;

    TreeProtocol(AgentContext local, HierarchySettings settings, LocalGroups groups) {
        this.local = local;
        this.settings = settings;
        this.groups = groups;
        this.reports = new Reports(local, groups);
    }

    /**
     * Runs once per report interval: maintains the groups that this agent leads, and reports in the lowest one that it
     * does not lead.
     */
    void tick(boolean streaming) {
        if (local.lifecycle().leaving()) {
            return;
        }
        new KnownTerm(local, groups).observeElection();
        groups.account(reports.reach());
        maintain(streaming);
        if (reports.reach() >= groups.tree().top()) {
            groups.markReached();
        }
        if ((changes != null && changes.concernsTop()) || TopProtocol.isNeeded(groups, reports.reach())) {
            changes().top().tick(reports.reach());
        }
    }

    private void maintain(boolean streaming) {
        if (changes != null || GroupMoves.isNeeded(local, settings, groups)) {
            changes().tick();
        }
        if (groups.top(settings.formation().orphanNanos()) != null) {
            changes().merge().tick(seeds());
        } else {
            SeedHints.tick(local, groups.tree(), reports.reach(), seeds(), settings.formation());
        }
        if (SplitPreparation.isNeeded(local, groups)) {
            SplitPreparation.tick(local, groups, reports.summaries());
        }
        groups.updateMembers();
        reports.tick();
        if (reports.reach() >= 0) {
            new LongLinkSchedule(local, groups.tree()).tick(settings.formation().reportNanos(), streaming);
        }
        leadAndReport();
    }

    /** Handles the timer of {@link LocalGroups#expedite}. */
    void onExpedited() {
        groups.onExpedited();
        if (!local.lifecycle().leaving()) {
            leadAndReport();
        }
    }

    private void leadAndReport() {
        leadOrFollow();
        reports.updateDigest();
    }

    private void leadOrFollow() {
        for (int level = 0; level <= groups.highest(); level++) {
            LocalGroup membership = groups.at(level);
            if (membership == null || !membership.leads()) {
                follow(level, membership);
                return;
            }
            int top = groups.tree().top();
            changes().duties().lead(membership);
            reports.extendReach(top);
        }
        reports.leadsUpTo(groups.highest());
    }

    /**
     * Reports in a group that this agent does not lead. Retires from the units above once the group has another leader,
     * or has been leaderless for too long to re-elect this agent.
     */
    private void follow(int level, @Nullable LocalGroup membership) {
        if (membership == null) {
            groups.leaveUnits(level + 1);
            return;
        }
        boolean vanished = membership.isLeaderlessFor(settings.formation().vanishedNanos());
        if (membership.election().leader() != HardState.NO_MEMBER || vanished) {
            groups.retire(level + 1);
        }
        reports.report(membership);
    }

    void receive(TreeMessage message, long from, Reply reply) {
        switch (message) {
            case TreeMessage.Report report -> onReport(report, from, reply);
            case TreeMessage.Above above -> reports.onAbove(above, from, reply);
            case TreeMessage.Index index -> directories().onIndex(index, from, reply);
            case TreeMessage.Absent absent -> directories().onAbsent(absent, from);
            case TreeMessage.Lookup lookup -> directories().onLookup(lookup, reply);
            case TreeMessage.Listing listing -> directories().onListing(listing, from);
            default -> changes().receive(message, from, reply);
        }
    }

    private void onReport(TreeMessage.Report report, long from, Reply reply) {
        TreeEvent.Reason rejection = reports.receive(groups.of(report.group()), report, from, reply);
        if (rejection == null && groups.losses() != null && reports.isListed(report, from)) {
            changes().top().onReport(report, from, reply);
        }
        if (rejection != null && !redirectIfDissolved(report.group(), from, reply)) {
            local.observe(new TreeEvent.Rejected(from, rejection));
        }
    }

    /** Handles a datagram from another group. Either side may have missed a split, a merge or a departure. */
    void onForeignDatagram(DatagramReader datagram, boolean hasExtension, Reply reply) {
        FormerView.onForeignDatagram(local, datagram, reply);
        if (!local.isInGroup()
                || redirectIfDissolved(datagram.group(), datagram.sender(), reply)
                || (changes != null && changes.moves().joinIfOrphaned(datagram))) {
            return;
        }
        GroupMoves.dismissReplaced(local, datagram, reply.to());
        Member sender = local.roster().find(datagram.sender());
        if (sender != null
                && sender.status() != Status.LEFT
                && (!hasExtension || (sender.status() == Status.DEAD && datagram.contains(DatagramLayout.PING)))) {
            reply.add(TreeCodec.wrap(new TreeMessage.Inquiry(local.group())));
            if (sender.status() == Status.DEAD) {
                // The sender refutes this. The claim that it has left then has a lower incarnation than the sender, and
                // cannot override a later report of its death.
                reply.add(new Message.Update(sender, 0));
            }
        }
    }

    boolean isDissolving(long group) {
        return changes != null && changes.moves().isDissolving(group);
    }

    void onElectionMessage(long from, ElectionMessage message) {
        if (changes != null) {
            changes.moves().onElectionMessage(from, message);
        }
    }

    private boolean redirectIfDissolved(long group, long sender, Reply reply) {
        return changes != null && changes.redirectIfDissolved(group, sender, reply);
    }

    void seeds(SeedList list) {
        seeds = list;
        if (changes != null) {
            changes.moves().seeds(list);
        }
    }

    private List<Address> seeds() {
        if (changes != null) {
            return changes.moves().seeds();
        }
        return seeds == null ? List.of() : seeds.addresses();
    }

    TreeChanges changes() {
        if (changes == null) {
            changes = new TreeChanges(local, groups, reports);
            if (seeds != null) {
                changes.moves().seeds(seeds);
            }
        }
        return changes;
    }

    GroupMoves moves() {
        return changes().moves();
    }

    /** Returns the highest level with a reachable leader, or -1. */
    int reach() {
        return reports.reach();
    }

    /** Returns whether every agent is reachable, according to the top leader. */
    boolean isWhole() {
        return local.isInGroup() && reports.isWhole();
    }

    long connectedNanos() {
        return reports.connectedNanos();
    }

    void assumeWhole() {
        reports.assumeWhole();
    }

    ReportAcks acks() {
        return reports.acks();
    }

    DirectorySync directories() {
        return reports.directories();
    }

    Summaries summaries() {
        return reports.summaries();
    }
}
