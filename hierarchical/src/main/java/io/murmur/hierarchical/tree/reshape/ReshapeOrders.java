package io.murmur.hierarchical.tree.reshape;

import io.murmur.hierarchical.tree.election.Configuration;
import io.murmur.hierarchical.tree.group.HierarchySettings;
import io.murmur.hierarchical.tree.group.LocalGroup;
import io.murmur.hierarchical.tree.group.LocalGroups;
import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.hierarchical.tree.join.GroupMoves;
import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.Directory;
import io.murmur.hierarchical.tree.model.Location;
import io.murmur.hierarchical.tree.model.Side;
import io.murmur.hierarchical.tree.report.Summaries;
import io.murmur.hierarchical.tree.wire.TreeMessage;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.wire.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/**
 * Executes the split and merge orders that dissolve a group. An order is self-contained, and every agent that knows it
 * forwards it to agents that still use the old group id. It therefore reaches all members even if the leader that
 * issued it fails.
 */
public final class ReshapeOrders {
    private final AgentContext local;
    private final HierarchySettings settings;
    private final LocalGroups groups;
    private final GroupMoves moves;
    private final MembersByLocation members;
    private final OrderQueue queue;
    private final DissolvedGroups dissolved;

    public ReshapeOrders(
            AgentContext local, HierarchySettings settings, LocalGroups groups, GroupMoves moves, Summaries summaries) {
        this.local = local;
        this.settings = settings;
        this.groups = groups;
        this.moves = moves;
        this.queue = new OrderQueue(local, settings);
        this.members = new MembersByLocation(local, groups, summaries);
        this.dissolved = new DissolvedGroups(groups);
    }

    /** Splits a group that this agent leads. Idempotent. */
    void split(LocalGroup membership) {
        assert membership.holdsLease() : "splits without a lease";
        if (dissolved.contains(membership.group())) {
            return;
        }
        GroupSplit split =
                new GroupSplit(groups, membership, members.reporting(membership.level()), new OrderSignatures(local));
        local.observe(new TreeEvent.Split(membership.level(), membership.group(), split.size()));
        split.enqueue(queue, settings.formation().relays());
        dissolved.remember(membership.group(), split.lower(), local.nowNanos());
        dissolved.remember(membership.group(), split.upper(), local.nowNanos());
        boolean founds = membership.level() + 1 > groups.tree().top();
        apply(isFor(split.lower()) ? split.lower() : split.upper());
        if (founds) {
            groups.foundAbove(split.above());
        }
        queue.flush();
    }

    /**
     * Handles and relays a split order from the leader or a peer. If the order lists the other half's founders, the
     * agent waits for the next tick: it may be a founder of its own half, and the first election needs all founders.
     */
    public void receive(TreeMessage.Split order) {
        TreeMessage.Split forwarded = order.relayedTo(List.of());
        dissolved.remember(order.group(), forwarded, local.nowNanos());
        order.relayTo().stream().limit(settings.formation().relays()).forEach(member -> queue.add(member, forwarded));
        queue.schedule();
        LocalGroup membership = groups.of(order.group());
        // beside ephemeral members the founders are few, and none can be spared
        boolean founds = membership != null && membership.isMixed() && !local.isEphemeral();
        if (order.founders().size() == 0 ? !founds : isFor(order)) {
            applySide(order);
        }
    }

    /** Applies deferred split orders. An agent that no order has listed by now is not a founder. */
    public void tick() {
        for (int level = 0; level <= groups.highest(); level++) {
            LocalGroup membership = groups.at(level);
            TreeMessage.Split order = membership == null ? null : dissolved.split(membership.group());
            if (membership != null && !isBinding(membership.group())) {
                if (membership.isLed()) {
                    dissolved.forget(membership.group());
                }
            } else if (order != null) {
                applySide(order);
            }
        }
    }

    /**
     * If senders are proven, a group outlives an order that most members reject: a liar's, or a deposed leader's. An old
     * order must not keep the few that obeyed it from returning, or from noticing who has moved there.
     */
    private boolean isBinding(long group) {
        return !local.host().provesSenders()
                || dissolved.wasOrderedSince(
                        group, local.nowNanos() - settings.formation().orphanNanos());
    }

    private void applySide(TreeMessage.Split order) {
        apply(isFor(order) ? order : order.mirrored());
    }

    /** Returns whether an order is for this agent's half. */
    private boolean isFor(TreeMessage.Split order) {
        return order.side().holds(members.location(order.level()));
    }

    /**
     * Enters the new group. Only the listed founders start as voters. The order is also the initial leader's vote
     * request, so a half has a leader two messages after the order has reached a quorum.
     */
    private void apply(TreeMessage.Split order) {
        int level = order.level();
        long founded = order.half().group();
        assert founded != order.group() && order.above().level() == level + 1 : "applies an unchecked order";
        Contact first = order.half().first();
        Directory directory = groups.tree().directory(level);
        groups.absences().dissolved(order.group());
        Descriptor described = new Descriptor(founded, level, 0, 0, order.half().nodes());
        // the initial leader may report before it has written a descriptor
        groups.tree(groups.tree().with(groups.isEphemeral(level, first.id()) ? described.asEphemeral() : described));
        if (level > 0 && directory != null) {
            groups.tree(groups.tree().with(half(directory, order)));
        }
        Descriptor above = groups.tree().unit(level + 1);
        if (above == null || above.group() != order.above().group()) {
            groups.tree(groups.tree().with(order.above()));
        }
        boolean founds = order.founders().contains(local.id());
        Configuration initial = founds ? Configuration.founding(order.founders(), first.id()) : Configuration.NONE;
        if (level == 0) {
            if (order.half().nodes().stream().anyMatch(node -> node.id() == local.id())) {
                groups.absences().former().onSplit(members(order.mirrored().side()));
            }
            groups.enter(founded, Roster.of(members(order.side())), order.group(), initial);
            // agents that joined together may know nobody in their half
            if (local.roster().find(first.id()) == null && local.self().status().live()) {
                local.send(first.address(), new Message.Join(local.self()));
            }
        } else {
            groups.enterUnit(level, founded, order.group(), initial);
            groups.expedite();
        }
        LocalGroup half = Objects.requireNonNull(groups.at(level));
        half.setSibling(order.other().group());
        local.observe(new TreeEvent.Regrouped(level, order.group(), founded));
        half.election().onFoundingOrder(local.nowNanos());
    }

    /** Returns the known members on one side, including dead and departed ones. */
    private List<Member> members(Side side) {
        return local.roster().select(member -> side.holds(Location.of(member)));
    }

    /** Returns one half's directory. Both halves retain the absent groups, which have no location to divide them by. */
    private static Directory half(Directory directory, TreeMessage.Split order) {
        List<Descriptor> groups = new ArrayList<>();
        for (int i = 0; i < directory.size(); i++) {
            Descriptor group = directory.at(i);
            Contact leader = group.node(0);
            if (leader != null && order.side().holds(new Location(group.zone(), leader.address()))) {
                groups.add(group);
            }
        }
        return Directory.of(order.half().group(), order.level(), groups)
                .withAbsent(directory.absent())
                .withPartial(directory.isPartial());
    }

    /** Merges a group that this agent leads into another. */
    public void merge(LocalGroup membership, Descriptor into) {
        assert membership.leads() : "a follower dissolves its group";
        assert into.level() == membership.level() : "merges into another level";
        TreeMessage.Merge order = new OrderSignatures(local)
                .sign(new TreeMessage.Merge(
                        membership.group(), membership.election().term(), into.brief(), null));
        members.all(membership.level()).forEach(member -> queue.add(member.contact(), order));
        dissolved.remember(membership.group(), order, local.nowNanos());
        local.observe(new TreeEvent.Merged(membership.level(), membership.group(), into.group()));
        join(order);
        queue.flush();
    }

    /** Handles a merge order from the leader or a peer. */
    public void receive(TreeMessage.Merge order) {
        dissolved.remember(order.group(), order, local.nowNanos());
        join(order);
    }

    private void join(TreeMessage.Merge order) {
        Descriptor into = order.into();
        int level = into.level();
        Directory before = groups.tree().directory(level);
        groups.absences().dissolved(order.group());
        if (level == 0) {
            moves.merge(into.nodes());
            return;
        }
        groups.tree(groups.tree().with(into).with(Directory.empty(into.group(), level)));
        groups.enterUnit(level, into.group(), order.group(), Configuration.NONE);
        if (before != null) {
            groups.absences().adopt(before);
        }
        local.observe(new TreeEvent.Regrouped(level, order.group(), into.group()));
    }

    /** Returns whether a group is known to be dissolved. */
    public boolean isDissolved(long group) {
        return dissolved.contains(group);
    }

    /** Returns whether a group is known to have split into two groups of this unit. */
    boolean wasSplitIn(long group, long unit) {
        TreeMessage.Split order = dissolved.split(group);
        return order != null && order.above().group() == unit;
    }

    /** Redirects an agent that uses the id of a dissolved group. Returns false if the group may exist. */
    public boolean redirect(long group, long sender, Reply reply) {
        boolean binding = isBinding(group);
        // two agents that each take the other's group for dissolved must not exchange orders for ever
        boolean sends = binding || (dissolved.contains(group) && local.random().nextInt(2) == 0);
        return sends && dissolved.redirect(group, sender, reply) && binding;
    }

    /** Sends the next batch of queued orders. */
    public void flush() {
        queue.fire();
    }
}
