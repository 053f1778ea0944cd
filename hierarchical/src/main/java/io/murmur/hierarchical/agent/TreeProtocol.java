package io.murmur.hierarchical.agent;

import io.murmur.hierarchical.election.HardState;
import io.murmur.hierarchical.group.GroupPolls;
import io.murmur.hierarchical.group.HierarchySettings;
import io.murmur.hierarchical.group.KnownTerm;
import io.murmur.hierarchical.group.LocalGroup;
import io.murmur.hierarchical.group.LocalGroups;
import io.murmur.hierarchical.group.TreeEvent;
import io.murmur.hierarchical.join.GroupMoves;
import io.murmur.hierarchical.legacy.LegacyDetector;
import io.murmur.hierarchical.report.DirectorySync;
import io.murmur.hierarchical.report.Reports;
import io.murmur.hierarchical.report.Summaries;
import io.murmur.hierarchical.report.SwarmCount;
import io.murmur.hierarchical.reshape.LeaderDuties;
import io.murmur.hierarchical.reshape.ReshapeOrders;
import io.murmur.hierarchical.reshape.SenderChecks;
import io.murmur.hierarchical.reshape.TreeMerge;
import io.murmur.hierarchical.spread.LongLinkSchedule;
import io.murmur.hierarchical.top.SeedHints;
import io.murmur.hierarchical.top.TopProtocol;
import io.murmur.hierarchical.wire.TreeCodec;
import io.murmur.hierarchical.wire.TreeMessage;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.DatagramReader;
import org.jspecify.annotations.Nullable;

/**
 * Dispatches tree messages and ticks to the components that maintain the tree. Components that few agents need are
 * created lazily.
 */
final class TreeProtocol {
    private final AgentContext local;
    private final HierarchySettings settings;
    private final LocalGroups groups;
    private final SenderChecks checks;
    private final GroupMoves moves;
    private final DirectorySync sync;
    private final Summaries summaries;
    private final Reports reports;
    /** Null until this agent leads a group or receives an order. */
    private @Nullable ReshapeOrders orders;
    /** Null until this agent leads a separate tree or receives a discovery message. */
    private @Nullable TreeMerge merge;

    /** Null until this agent sends or receives a count request. */
    private @Nullable SwarmCount counting;
    /** Null until this agent leads a group. */
    private @Nullable LeaderDuties duties;

    /** Null until this agent leads a group, holds a seat, or learns of a lost group. */
    private @Nullable TopProtocol top;

    TreeProtocol(AgentContext local, HierarchySettings settings, LocalGroups groups, GroupMoves moves) {
        this.local = local;
        this.settings = settings;
        this.groups = groups;
        this.checks = new SenderChecks(local, groups);
        this.moves = moves;
        this.sync = new DirectorySync(local, groups, settings);
        this.summaries = new Summaries(local, groups, settings);
        this.reports = new Reports(local, settings, groups, sync, summaries);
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
        maintain(streaming);
        if (top != null || duties != null || TopProtocol.isNeeded(groups, reports.reach())) {
            top().tick(reports.reach());
        }
    }

    private void maintain(boolean streaming) {
        if (orders != null) {
            orders.tick();
        }
        moves.tick();
        if (groups.top(settings.formation().orphanNanos()) != null) {
            merge().tick(moves.seeds());
        } else {
            SeedHints.tick(local, groups.tree(), reports.reach(), moves.seeds(), settings.formation());
        }
        groups.updateMembers();
        summaries.tick();
        if (reports.reach() >= 0) {
            new LongLinkSchedule(local, groups.tree()).tick(settings.formation().reportNanos(), streaming);
        }
        for (int level = 0; level <= groups.highest(); level++) {
            LocalGroup membership = groups.at(level);
            if (membership == null || !membership.leads()) {
                follow(level, membership);
                return;
            }
            duties().lead(membership);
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
        boolean vanished = membership.leaderlessNanos() > settings.formation().vanishedNanos();
        if (membership.election().leader() != HardState.NO_MEMBER || vanished) {
            groups.retire(level + 1, settings.formation().vanishedNanos());
        }
        reports.report(membership);
    }

    void receive(TreeMessage message, long from, Reply reply) {
        switch (message) {
            case TreeMessage.Report report -> onReport(report, from, reply);
            case TreeMessage.Above above -> reports.onAbove(above, from, reply);
            case TreeMessage.Index index -> sync.onIndex(index, from, reply);
            case TreeMessage.Absent absent -> sync.onAbsent(absent, from);
            case TreeMessage.Lookup lookup -> sync.onLookup(lookup, reply);
            case TreeMessage.Listing listing -> sync.onListing(listing, from);
            case TreeMessage.Inquiry inquiry -> onInquiry(inquiry, from, reply);
            case TreeMessage.Left left -> accepts(moves.onLeft(left, from), from);
            case TreeMessage.Split founding -> onSplit(founding, from);
            case TreeMessage.Merge merger -> onMerge(merger, from);
            case TreeMessage.Referral referral -> moves.onReferral(referral, from);
            case TreeMessage.Seek seek -> moves.finder().onSeek(seek, reply);
            case TreeMessage.Discovery hail -> merge().receive(hail, from, reply);
            case TreeMessage.CountRequest count -> counting().respond(count, from, reply);
            case TreeMessage.CountResponse counted -> counting().receive(counted, from);
            case TreeMessage.CountRedirect pointer -> counting().receive(pointer, from);
            case TreeMessage.AddressList addresses -> onAddressList(addresses, from);
            case TreeMessage.OrderSignature _ -> {} // read with its order
            case TreeMessage.GroupRequest request -> GroupPolls.respond(groups, request, reply);
            case TreeMessage.GroupResponse response -> onGroupResponse(response, from, reply);
        }
    }

    /** Resumes the handling of a message that waited for this confirmation. */
    private void onGroupResponse(TreeMessage.GroupResponse response, long from, Reply reply) {
        reply.flush();
        groups.heardFrom(from, response.group());
        for (GroupPolls.Claim claim : groups.onResponse(response, from)) {
            switch (claim.message()) {
                case TreeMessage.Report report -> reports.record(report, claim.claimant());
                case TreeMessage.Discovery discovery -> merge().reconcile(discovery, claim.claimant());
                case TreeMessage.Order order -> receive(order, claim.claimant(), reply);
                case null, default -> {}
            }
        }
    }

    private void onReport(TreeMessage.Report report, long from, Reply reply) {
        TreeEvent.Reason rejection = reports.receive(groups.of(report.group()), report, from, reply);
        if (rejection == null && groups.losses() != null && reports.isListed(report, from)) {
            top().onReport(report, from, reply);
        }
        accepts(rejection == null || redirectIfDissolved(report.group(), from, reply) ? null : rejection, from);
    }

    /** Returns true if {@code rejection} is null; otherwise emits a rejection event. */
    private boolean accepts(TreeEvent.@Nullable Reason rejection, long from) {
        if (rejection != null) {
            local.observe(new TreeEvent.Rejected(from, rejection));
        }
        return rejection == null;
    }

    /** Handles an order to split one of this agent's groups. */
    private void onSplit(TreeMessage.Split founding, long from) {
        if (!hasLeftDissolved(founding.group())
                && accepts(checks.validate(founding, from), from)
                && checks.authorise(founding, from) instanceof TreeMessage.Split order) {
            orders().receive(order);
        }
    }

    private void onAddressList(TreeMessage.AddressList addresses, long from) {
        if (accepts(checks.validate(addresses, from), from)) {
            groups.addresses().learn(addresses);
        }
    }

    /** Responds to an agent that still lists this one as a member of its group. */
    private void onInquiry(TreeMessage.Inquiry inquiry, long from, Reply reply) {
        if (inquiry.group() != local.group() && !redirectIfDissolved(inquiry.group(), from, reply)) {
            moves.deny(inquiry.group(), reply);
        }
    }

    /**
     * Handles a merge order. A group's leader receives it from the leader of the parent unit, and other members receive
     * it from a peer. A leaving agent stays in its level-0 group, or it would be declared dead in the other.
     */
    private void onMerge(TreeMessage.Merge merger, long from) {
        boolean stays = local.lifecycle().leaving() && merger.group() == local.group();
        if (stays || hasLeftDissolved(merger.group()) || !accepts(checks.validate(merger, from), from)) {
            return;
        }
        LocalGroup membership = groups.of(merger.group());
        if (membership != null && checks.isParentLeader(membership, from)) {
            orders().merge(membership, merger.into());
        } else if (checks.authorise(merger, from) instanceof TreeMessage.Merge order) {
            orders().receive(order);
        }
    }

    /** Handles a datagram from another group. Either side may have missed a split, a merge or a departure. */
    void onForeignDatagram(DatagramReader datagram, boolean hasExtension, Reply reply) {
        if (local.group() == 0
                || redirectIfDissolved(datagram.group(), datagram.sender(), reply)
                || moves.joinIfOrphaned(datagram)) {
            return;
        }
        Member sender = local.roster().find(datagram.sender());
        if (!hasExtension && sender != null && sender.status() != Status.LEFT) {
            reply.add(TreeCodec.wrap(new TreeMessage.Inquiry(local.group())));
        }
    }

    /** Sends the next batch of queued orders. */
    void flushOrders() {
        orders().flush();
    }

    /**
     * Returns whether a group is known to be dissolved. If so, sends its successors to the agent that still uses its
     * id.
     */
    private boolean redirectIfDissolved(long group, long sender, Reply reply) {
        return orders != null && orders.redirect(group, sender, reply);
    }

    /** Returns whether this agent has already left the dissolved group, which makes an order for it a duplicate. */
    private boolean hasLeftDissolved(long group) {
        return orders != null && orders.isDissolved(group) && groups.of(group) == null;
    }

    private ReshapeOrders orders() {
        if (orders == null) {
            orders = new ReshapeOrders(local, settings, groups, moves, summaries);
        }
        return orders;
    }

    private LeaderDuties duties() {
        if (duties == null) {
            duties = new LeaderDuties(local, settings, groups, sync.leaderDirectory(), summaries, orders());
        }
        return duties;
    }

    TopProtocol top() {
        if (top == null) {
            top = new TopProtocol(local, settings, groups, summaries);
        }
        return top;
    }

    /** Handles a message about lost groups, seats, seeds or the swarm's term. */
    void onTopMessage(Bytes body, DatagramReader datagram, Reply reply) {
        accepts(top().receive(body, datagram, reply, merge), datagram.sender());
    }

    private TreeMerge merge() {
        if (merge == null) {
            merge = new TreeMerge(local, settings, groups, orders(), moves.seeds(), reports);
        }
        return merge;
    }

    /** Returns the highest level with a reachable leader, or -1. */
    int reach() {
        return reports.reach();
    }

    /** Returns whether every agent is reachable, according to the top leader. */
    boolean isWhole() {
        return local.group() != 0 && reports.isWhole();
    }

    void assumeWhole() {
        reports.assumeWhole();
    }

    LegacyDetector legacy() {
        return reports.legacy();
    }

    DirectorySync directories() {
        return sync;
    }

    Summaries summaries() {
        return summaries;
    }

    SwarmCount counting() {
        if (counting == null) {
            counting = new SwarmCount(local, settings, groups, summaries);
        }
        return counting;
    }
}
