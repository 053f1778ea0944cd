package io.murmur.hierarchical.join;

import io.murmur.hierarchical.election.Configuration;
import io.murmur.hierarchical.group.HierarchySettings;
import io.murmur.hierarchical.group.LocalGroup;
import io.murmur.hierarchical.group.LocalGroups;
import io.murmur.hierarchical.group.TreeEvent;
import io.murmur.hierarchical.tree.Contact;
import io.murmur.hierarchical.tree.Descriptor;
import io.murmur.hierarchical.tree.Directory;
import io.murmur.hierarchical.tree.KnownTree;
import io.murmur.hierarchical.wire.TreeCodec;
import io.murmur.hierarchical.wire.TreeMessage;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.host.SeedList;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.roster.Zone;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.Message;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * How an agent goes from one group of agents to another: because its group was ordered to join another one, because
 * another group is nearer, or because its own has no leader. An agent always says itself that it has become a member,
 * and that it has left.
 */
public final class GroupMoves {
    /** Members beside the leader that are told of a departure. They tell the others. */
    private static final int FAREWELLS = 3;
    /** Members of its group, and nodes of other groups, that an agent remembers when it leaves. */
    private static final int FORMER_MAX = 8;
    /** Every so many times an agent without a leader asks an agent that the tree does not name. */
    private static final int OTHERS_EVERY = 4;

    private final AgentContext local;
    private final HierarchySettings settings;
    private final LocalGroups groups;
    private List<Address> seeds = List.of();
    private boolean seedRequired;
    /** The group has had no leader for long, so that the agent joins the first other group that answers. */
    private boolean orphaned;
    /** Null until the agent looks for a group, or is asked for one. */
    private @Nullable GroupFinder finder;

    /** The moves of an agent that knows no seeds yet. */
    public GroupMoves(AgentContext local, HierarchySettings settings, LocalGroups groups) {
        this.local = local;
        this.settings = settings;
        this.groups = groups;
    }

    /** Returns what finds a group, for this agent and for those that ask it. */
    public GroupFinder finder() {
        if (finder == null) {
            finder = new GroupFinder(local, groups, settings.formation(), this);
        }
        return finder;
    }

    /** Replaces the seeds. */
    public void seeds(SeedList list) {
        seeds = List.copyOf(list.addresses());
        seedRequired = list.namesOthersThan(local.self().address());
    }

    /** Returns whether the agent waits for a seed without a timeout. */
    boolean seedRequired() {
        return seedRequired;
    }

    /** Returns the present addresses of the seeds. */
    public List<Address> seeds() {
        return seeds;
    }

    // --- to another group ------------------------------------------------------------------------------------------

    /**
     * Leaves the group, and looks for another one as an agent does that has just started. It asks the contacts first,
     * if there are any, and then agents that it knew before.
     */
    public void seek(List<Contact> contacts) {
        List<Address> acquaintances = acquaintances();
        farewell();
        groups.leave();
        groups.tree(KnownTree.NONE);
        local.enter(Lifecycle.JOINING);
        finder().begin(contacts, acquaintances);
    }

    /** Takes the answer to the question for a nearer group, and goes there. */
    public void referred(TreeMessage.Referral referral, long from) {
        List<Contact> nearer = strays() ? finder().nearer(referral, from) : List.of();
        if (!nearer.isEmpty()) {
            seek(nearer);
        }
    }

    /**
     * Returns whether other groups may be nearer: this agent is an ordinary member, and its group is mostly in another
     * zone.
     */
    private boolean strays() {
        Descriptor group = groups.tree().unit(0);
        Zone zone = local.self().zone();
        LocalGroup membership = groups.at(0);
        return group != null
                && membership != null
                && !membership.leads()
                && group.group() == local.group()
                && group.zone().shared(zone) < zone.depth();
    }

    /** Returns a random node of a random group of the unit above, or of the unit itself if its groups are not known. */
    private @Nullable Contact neighbour() {
        Directory directory = groups.tree().directory(1);
        Descriptor group = directory == null || directory.size() == 0
                ? groups.tree().unit(1)
                : directory.at(local.random().nextInt(directory.size()));
        return group == null || group.nodes().isEmpty()
                ? null
                : group.node(local.random().nextInt(group.nodes().size()));
    }

    /** Returns some members of this group, and some nodes of others. */
    private List<Address> acquaintances() {
        Set<Address> known = new LinkedHashSet<>();
        for (int i = 0; i < FORMER_MAX; i++) {
            Member mate = local.randomPeer();
            Contact neighbour = neighbour();
            if (mate != null) {
                known.add(mate.address());
            }
            if (neighbour != null && neighbour.id() != local.id()) {
                known.add(neighbour.address());
            }
        }
        return List.copyOf(known);
    }

    /**
     * Looks for a group, or for a nearer one, if that is due. A member without a leader asks one other agent to show
     * its group.
     */
    public void tick() {
        if (finder != null) {
            finder.tick();
        }
        if (strays()) {
            finder().look();
        }
        LocalGroup membership = groups.at(0);
        orphaned =
                membership != null && membership.isAdrift(settings.formation().orphanNanos());
        Address other = orphaned ? other() : null;
        if (other != null) {
            local.send(other, new Message.Join(local.self()));
        }
    }

    /**
     * Returns the address of an agent that may be in another group. Mostly that is a node that the tree names. Since
     * that one may be overloaded, it is sometimes one that was known before, or one that has left this group.
     */
    private @Nullable Address other() {
        Address stranger = stranger();
        List<Address> others = others();
        if (stranger != null && (others.isEmpty() || local.random().nextInt(OTHERS_EVERY) > 0)) {
            return stranger;
        }
        return others.isEmpty() ? null : others.get(local.random().nextInt(others.size()));
    }

    private @Nullable Address stranger() {
        Contact node = neighbour();
        Member mate = node == null ? null : local.roster().find(node.id());
        return node == null || (mate != null && mate.status().live()) ? null : node.address();
    }

    private List<Address> others() {
        List<Address> others = new ArrayList<>(finder().contacts());
        local.roster().forEach(member -> {
            if (member.status() == Status.LEFT) {
                others.add(member.address());
            }
        });
        return others;
    }

    /** Joins the group of an agent that has answered, if this agent's own has no leader. Returns whether it did. */
    public boolean adopted(DatagramReader datagram) {
        if (!orphaned || !shows(datagram)) {
            return false;
        }
        orphaned = false;
        finder().remember(acquaintances());
        farewell();
        groups.leave();
        groups.join(datagram.group(), Configuration.NONE);
        local.state(local.state().carried(Scope.GROUP));
        local.claim(local.self());
        return true;
    }

    private static boolean shows(DatagramReader datagram) {
        return datagram.messages().stream().anyMatch(message -> message instanceof Message.Known);
    }

    /**
     * Gives up a group that seems to have ended, and looks for another one. Returns whether there is anybody to ask.
     */
    boolean giveUp() {
        groups.miss(local.group());
        seek(List.of());
        return !finder().contacts().isEmpty();
    }

    // --- out of the old one ----------------------------------------------------------------------------------------

    /** Tells the leader and some members that this agent has left. */
    private void farewell() {
        LocalGroup membership = groups.at(0);
        Contact leader = membership == null ? null : membership.leader();
        if (leader != null) {
            farewell(leader.address());
        }
        for (int i = 0; i < FAREWELLS; i++) {
            Member mate = local.randomPeer();
            if (mate != null) {
                farewell(mate.address());
            }
        }
    }

    private void farewell(Address to) {
        DatagramWriter datagram = local.open(to);
        datagram.update(local.self().with(Status.LEFT), local.id());
        local.send(to, datagram);
    }

    /** Answers that this agent is no member of a group. */
    public void deny(long group, Reply reply) {
        reply.say(TreeCodec.wrap(new TreeMessage.Left(group)));
    }

    /** Takes the word of a member that it has left, since its farewell was lost. Returns why it is refused, or null. */
    public TreeEvent.@Nullable Reason left(TreeMessage.Left left, long from) {
        Member member = local.roster().find(from);
        if (left.group() != local.group()) {
            return TreeEvent.Reason.FOREIGN_GROUP;
        }
        if (member != null && member.status() != Status.LEFT) {
            local.claim(member.with(Status.LEFT));
        }
        return member == null ? TreeEvent.Reason.STRANGER : null;
    }
}
