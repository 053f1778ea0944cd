package io.murmur.hierarchical.agent;

import io.murmur.hierarchical.election.HardState;
import io.murmur.hierarchical.group.HierarchySettings;
import io.murmur.hierarchical.group.LocalGroup;
import io.murmur.hierarchical.group.LocalGroups;
import io.murmur.hierarchical.group.TreeEvent;
import io.murmur.hierarchical.join.GroupMoves;
import io.murmur.hierarchical.report.DirectorySync;
import io.murmur.hierarchical.report.Reports;
import io.murmur.hierarchical.report.Summaries;
import io.murmur.hierarchical.report.SwarmCount;
import io.murmur.hierarchical.reshape.LeaderDuties;
import io.murmur.hierarchical.reshape.ReshapeOrders;
import io.murmur.hierarchical.reshape.SenderChecks;
import io.murmur.hierarchical.reshape.TreeMerge;
import io.murmur.hierarchical.tree.Contact;
import io.murmur.hierarchical.tree.Directory;
import io.murmur.hierarchical.wire.TreeCodec;
import io.murmur.hierarchical.wire.TreeMessage;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.wire.DatagramReader;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Hands each message of the tree to the part that it is about, and gives each part its turn when time has passed. A
 * part that few agents need exists only while it is needed.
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
    /** Null until this agent leads a group, or hears of an order. */
    private @Nullable ReshapeOrders orders;
    /** Null until this agent leads a separate tree, or is hailed. */
    private @Nullable TreeMerge merge;

    /** Null until this agent asks or is asked how many agents there are. */
    private @Nullable SwarmCount counting;
    /** Null until this agent leads a group. */
    private @Nullable LeaderDuties duties;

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

    // --- time ------------------------------------------------------------------------------------------------------

    /**
     * Does what every agent does between two reports: it looks after the groups that it leads, and reports in the first
     * one that it does not lead.
     */
    void tick() {
        if (local.lifecycle().leaving()) {
            return;
        }
        if (orders != null) {
            orders.tick();
        }
        moves.tick();
        if (groups.top(settings.formation().orphanNanos()) != null) {
            merge().tick(moves.seeds());
        }
        groups.tellMembers();
        summaries.tick();
        link();
        for (int level = 0; level <= groups.highest(); level++) {
            LocalGroup membership = groups.at(level);
            if (membership == null || !membership.leads()) {
                follow(level, membership);
                return;
            }
            duties().lead(membership);
        }
        reports.reaches(groups.highest());
    }

    /**
     * Reports in a group that this agent does not lead, and leaves the units above. It waits for that as long as the
     * group may elect it again.
     */
    private void follow(int level, @Nullable LocalGroup membership) {
        if (membership == null) {
            groups.leaveUnits(level + 1);
            return;
        }
        boolean vanished = membership.leaderlessNanos() > settings.formation().vanishedNanos();
        if (membership.election().leader() != HardState.NOBODY || vanished) {
            groups.retire(level + 1, settings.formation().vanishedNanos());
        }
        reports.report(membership);
    }

    /** Compares states with an agent of another group. That repairs what did not arrive along the tree. */
    private void link() {
        int known = reports.reach() < 0 ? 0 : groups.tree().directories().size();
        Directory directory =
                known == 0 ? null : groups.tree().directory(1 + local.random().nextInt(known));
        if (directory == null || directory.size() == 0) {
            return;
        }
        List<Contact> nodes =
                directory.at(local.random().nextInt(directory.size())).nodes();
        Contact node = nodes.isEmpty() ? null : nodes.get(local.random().nextInt(nodes.size()));
        if (node != null && node.id() != local.id() && local.roster().find(node.id()) == null) {
            local.openLink(node.address(), node.id());
        }
    }

    // --- messages --------------------------------------------------------------------------------------------------

    void receive(TreeMessage message, long from, Reply reply) {
        switch (message) {
            case TreeMessage.Report report -> reported(report, from, reply);
            case TreeMessage.Above above -> reports.above(above, from, reply);
            case TreeMessage.Index index -> sync.index(index, from, reply);
            case TreeMessage.Absent absent -> sync.absent(absent, from);
            case TreeMessage.Lookup lookup -> sync.lookup(lookup, reply);
            case TreeMessage.Listing listing -> sync.listing(listing, from);
            case TreeMessage.Inquiry inquiry -> asked(inquiry, from, reply);
            case TreeMessage.Left left -> takes(moves.left(left, from), from);
            case TreeMessage.Founding founding -> founding(founding, from);
            case TreeMessage.Merger merger -> merger(merger, from);
            case TreeMessage.Referral referral -> moves.referred(referral, from);
            case TreeMessage.Seek seek -> moves.finder().asked(seek, reply);
            case TreeMessage.Hail hail -> merge().receive(hail, from, reply);
            case TreeMessage.Count count -> counting().answer(count, reply);
            case TreeMessage.Counted counted -> counting().receive(counted, from);
            case TreeMessage.Pointer pointer -> counting().receive(pointer, from);
            case TreeMessage.Roll addresses -> addresses(addresses, from);
        }
    }

    private void reported(TreeMessage.Report report, long from, Reply reply) {
        TreeEvent.Reason flaw = reports.receive(groups.of(report.group()), report, from, reply);
        takes(flaw == null || isOver(report.group(), from, reply) ? null : flaw, from);
    }

    /** Returns true if a message has no flaw, and observes the refusal otherwise. */
    private boolean takes(TreeEvent.@Nullable Reason flaw, long from) {
        if (flaw != null) {
            local.observe(new TreeEvent.Refused(from, flaw));
        }
        return flaw == null;
    }

    /** Takes the order to split one of this agent's groups. */
    private void founding(TreeMessage.Founding founding, long from) {
        if (!isPast(founding.group()) && takes(checks.flaw(founding, from), from)) {
            orders().receive(founding);
        }
    }

    private void addresses(TreeMessage.Roll addresses, long from) {
        if (takes(checks.flaw(addresses, from), from)) {
            groups.addresses().learn(addresses);
        }
    }

    /** Answers an agent that believes this one to be a member of its group. */
    private void asked(TreeMessage.Inquiry inquiry, long from, Reply reply) {
        if (inquiry.group() != local.group() && !isOver(inquiry.group(), from, reply)) {
            moves.deny(inquiry.group(), reply);
        }
    }

    /**
     * Takes the order to join another group. It comes from the leader of the unit above if this agent leads the group,
     * otherwise from a member.
     */
    private void merger(TreeMessage.Merger merger, long from) {
        if (isPast(merger.group()) || !takes(checks.flaw(merger, from), from)) {
            return;
        }
        LocalGroup membership = groups.of(merger.group());
        if (membership != null && checks.commands(membership, from)) {
            orders().merge(membership, merger.into());
        } else {
            orders().receive(merger);
        }
    }

    /** Takes a datagram of an agent in another group. One of the two may not know what became of its own. */
    void met(DatagramReader datagram, boolean answers, Reply reply) {
        if (local.group() == 0 || isOver(datagram.group(), datagram.sender(), reply) || moves.adopted(datagram)) {
            return;
        }
        Member sender = local.roster().find(datagram.sender());
        if (!answers && sender != null && sender.status() != Status.LEFT) {
            reply.say(TreeCodec.wrap(new TreeMessage.Inquiry(local.group())));
        }
    }

    /** Sends more of the orders that wait. */
    void tell() {
        orders().tell();
    }

    /**
     * Returns whether a group has ended as far as this agent knows. Then it tells the agent that uses the group's id.
     */
    private boolean isOver(long group, long speaker, Reply reply) {
        return orders != null && orders.met(group, speaker, reply);
    }

    /**
     * Returns whether this agent was a member of a group that has ended, and knows what became of it. Then the order is
     * old.
     */
    private boolean isPast(long group) {
        return orders != null && orders.recalls(group) && groups.of(group) == null;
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

    private TreeMerge merge() {
        if (merge == null) {
            merge = new TreeMerge(local, settings, groups, orders(), moves.seeds(), reports);
        }
        return merge;
    }

    /** Returns up to which level this agent hears of leaders, or -1 if of none. */
    int reach() {
        return reports.reach();
    }

    /** Returns whether no agent of the swarm is out of reach, as far as the leader of the highest unit says. */
    boolean isWhole() {
        return local.group() != 0 && reports.isWhole();
    }

    /** Returns the totals of the groups that this agent leads. */
    Summaries summaries() {
        return summaries;
    }

    /** Returns what counts the swarm. */
    SwarmCount counting() {
        if (counting == null) {
            counting = new SwarmCount(local, settings, groups, summaries);
        }
        return counting;
    }
}
