package io.murmur.hierarchical.agent;

import io.murmur.hierarchical.tree.group.HierarchySettings;
import io.murmur.hierarchical.tree.group.LeaderChecks;
import io.murmur.hierarchical.tree.group.LocalGroup;
import io.murmur.hierarchical.tree.group.LocalGroups;
import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.hierarchical.tree.join.GroupMoves;
import io.murmur.hierarchical.tree.report.Reports;
import io.murmur.hierarchical.tree.report.SwarmCount;
import io.murmur.hierarchical.tree.reshape.LeaderDuties;
import io.murmur.hierarchical.tree.reshape.ReshapeOrders;
import io.murmur.hierarchical.tree.reshape.SenderChecks;
import io.murmur.hierarchical.tree.reshape.TreeMerge;
import io.murmur.hierarchical.tree.top.TopProtocol;
import io.murmur.hierarchical.tree.wire.TreeMessage;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.AwaitedMembers;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.DatagramReader;
import org.jspecify.annotations.Nullable;

/**
 * The components that change the tree: by leading, moving, splitting and merging, and by accounting for groups. An
 * agent that only follows its leader has none.
 */
final class TreeChanges {
    private final AgentContext local;
    private final HierarchySettings settings;
    private final LocalGroups groups;
    private final Reports reports;
    private final GroupMoves moves;
    private final SenderChecks checks;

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

    TreeChanges(AgentContext local, LocalGroups groups, Reports reports) {
        this.local = local;
        this.settings = groups.settings();
        this.groups = groups;
        this.reports = reports;
        this.moves = new GroupMoves(local, settings, groups);
        this.checks = new SenderChecks(local, groups);
    }

    GroupMoves moves() {
        return moves;
    }

    /** Continues the orders and moves in progress. Runs once per report interval. */
    void tick() {
        if (orders != null) {
            orders.tick();
        }
        moves.tick();
    }

    /** Returns whether this agent has led a group, or has taken part in the protocol of the top. */
    boolean concernsTop() {
        return top != null || duties != null;
    }

    /** Handles a message that is neither a report nor a response to one. */
    void receive(TreeMessage message, long from, Reply reply) {
        switch (message) {
            case TreeMessage.Inquiry inquiry -> onInquiry(inquiry, from, reply);
            case TreeMessage.Left left -> accepts(moves.onLeft(left, from, reply.to()), from);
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
            case TreeMessage.GroupRequest request -> LeaderChecks.respond(groups, reports.reach(), request, reply);
            case TreeMessage.GroupResponse response -> onGroupResponse(response, from, reply);
            default -> throw new IllegalArgumentException("not a message about changes: " + message);
        }
    }

    /** Resumes the handling of a message that waited for this confirmation. */
    private void onGroupResponse(TreeMessage.GroupResponse response, long from, Reply reply) {
        reply.flush();
        groups.heardFrom(from, response.group());
        if (duties != null
                || groups.losses() != null
                || !AwaitedMembers.list(local).isEmpty()) {
            groups.absences().onResponse(response, from, reply.to());
        }
        for (LeaderChecks.Claim claim : groups.onResponse(response, from)) {
            switch (claim.message()) {
                case TreeMessage.Report report -> reports.record(report, claim.claimant());
                case TreeMessage.Discovery discovery -> merge().reconcile(discovery, claim.claimant());
                case TreeMessage.Order order -> receive(order, claim.claimant(), reply);
                case null, default -> {}
            }
        }
    }

    /** Handles an order to split one of this agent's groups. */
    private void onSplit(TreeMessage.Split founding, long from) {
        if (!hasLeftDissolved(founding.group())
                && accepts(checks.validate(founding, from), from)
                && checks.authorise(founding, from) instanceof TreeMessage.Split order) {
            int top = groups.tree().top();
            orders().receive(order);
            reports.extendReach(top);
        }
    }

    private void onAddressList(TreeMessage.AddressList addresses, long from) {
        if (accepts(checks.validate(addresses, from), from)) {
            groups.addresses().learn(addresses);
        }
    }

    /** Responds to an agent that still lists this one as a member of its group. */
    private void onInquiry(TreeMessage.Inquiry inquiry, long from, Reply reply) {
        if (inquiry.group() != local.group()) {
            var _ = redirectIfDissolved(inquiry.group(), from, reply);
            moves.deny(inquiry.group(), reply); // a member that rejects the order would list this agent for ever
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

    /**
     * Returns whether a group is known to be dissolved. If so, sends its successors to the agent that still uses its
     * id.
     */
    boolean redirectIfDissolved(long group, long sender, Reply reply) {
        return orders != null && orders.redirect(group, sender, reply);
    }

    /**
     * Returns whether this agent has already left the dissolved group, which makes an order for it a duplicate. Many
     * members forward each order, so a duplicate is not reported as a rejection.
     */
    private boolean hasLeftDissolved(long group) {
        return orders != null && orders.isDissolved(group) && groups.of(group) == null;
    }

    ReshapeOrders orders() {
        if (orders == null) {
            orders = new ReshapeOrders(local, settings, groups, moves, reports.summaries());
        }
        return orders;
    }

    LeaderDuties duties() {
        if (duties == null) {
            duties = new LeaderDuties(
                    local, settings, groups, reports.directories().leaderDirectory(), reports.summaries(), orders());
        }
        return duties;
    }

    TopProtocol top() {
        if (top == null) {
            top = new TopProtocol(local, settings, groups, reports.summaries());
        }
        return top;
    }

    /** Handles a message about lost groups, seats, seeds or the swarm's term. */
    void onTopMessage(Bytes body, DatagramReader datagram, Reply reply) {
        accepts(top().receive(body, datagram, reply, merge, moves::inherit), datagram.sender());
    }

    TreeMerge merge() {
        if (merge == null) {
            merge = new TreeMerge(local, settings, groups, orders(), moves.seeds(), reports);
        }
        return merge;
    }

    SwarmCount counting() {
        if (counting == null) {
            counting = new SwarmCount(local, settings, groups, reports.summaries());
        }
        return counting;
    }

    /** Returns true if {@code rejection} is null; otherwise emits a rejection event. */
    private boolean accepts(TreeEvent.@Nullable Reason rejection, long from) {
        if (rejection != null) {
            local.observe(new TreeEvent.Rejected(from, rejection));
        }
        return rejection == null;
    }
}
