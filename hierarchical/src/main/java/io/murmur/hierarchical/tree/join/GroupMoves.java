package io.murmur.hierarchical.tree.join;

import io.murmur.hierarchical.tree.election.Configuration;
import io.murmur.hierarchical.tree.election.HardState;
import io.murmur.hierarchical.tree.group.HierarchySettings;
import io.murmur.hierarchical.tree.group.KnownTerm;
import io.murmur.hierarchical.tree.group.LocalGroup;
import io.murmur.hierarchical.tree.group.LocalGroups;
import io.murmur.hierarchical.tree.group.Renewal;
import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.Directory;
import io.murmur.hierarchical.tree.model.KnownTree;
import io.murmur.hierarchical.tree.wire.ElectionMessage;
import io.murmur.hierarchical.tree.wire.Ids;
import io.murmur.hierarchical.tree.wire.TreeCodec;
import io.murmur.hierarchical.tree.wire.TreeMessage;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.GreetingBudget;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.host.SeedList;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.roster.Zone;
import io.murmur.protocol.wire.DatagramLayout;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.Message;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Moves an agent between level-0 groups: after a merge order, towards a nearer group, or out of a leaderless one. An
 * agent always announces its own arrival and departure.
 */
public final class GroupMoves {
    /** The number of members, besides the leader, that are notified of a departure. Gossip reaches the rest. */
    private static final int DEPARTURE_FANOUT = 3;
    /** The number of group members, and of other groups' nodes, that an agent samples as contacts when it leaves. */
    private static final int FORMER_MAX = 8;
    /** One in this many of an orphan's join requests goes to an agent that is not in its view of the tree. */
    private static final int OTHERS_EVERY = 4;

    /** The join requests per interval of a member that is about to found a group instead. */
    private static final int FOUNDER_REQUESTS = 4;

    private final AgentContext local;
    private final HierarchySettings settings;
    private final LocalGroups groups;
    private List<Address> seeds = List.of();
    /** Agents of a tree that the flat swarm has introduced. They serve as further seeds. */
    private List<Address> introduced = List.of();

    /** Agents of other groups that departing peers have named, latest last. They serve as further seeds. */
    private List<Address> inherited = List.of();

    private boolean seedRequired;
    /** Whether the group has been leaderless for so long that the agent joins the first other group to respond. */
    private boolean orphaned;
    /** Null until the agent sends or receives a search request. */
    private @Nullable GroupFinder finder;

    /** The group that this agent last left by a merge order, and when. */
    private long merged;

    private long mergedNanos;

    /** When this agent last left a group to search for another. */
    private long soughtNanos;

    /** Null unless the group has been leaderless for some seconds. */
    private @Nullable Refounding refounding;

    /** Null unless the group is deserted. */
    private @Nullable Succession succession;

    public GroupMoves(AgentContext local, HierarchySettings settings, LocalGroups groups) {
        this.local = local;
        this.settings = settings;
        this.groups = groups;
    }

    /** Returns whether the tick has work at an agent that has not needed this component yet. */
    public static boolean isNeeded(AgentContext local, HierarchySettings settings, LocalGroups groups) {
        LocalGroup membership = groups.at(0);
        return isMisplaced(local, groups)
                || (membership != null
                        && (membership.isOrphaned(settings.formation().orphanNanos())
                                || Refounding.isNeeded(membership, settings.formation())
                                || membership.isDeserted()));
    }

    public GroupFinder finder() {
        if (finder == null) {
            finder = new GroupFinder(local, groups, settings.formation(), this);
        }
        return finder;
    }

    public void seeds(SeedList list) {
        seeds = List.copyOf(list.addresses());
        seedRequired = list.namesOthersThan(local.self().address());
    }

    /** Returns whether the agent waits indefinitely for a seed. */
    boolean seedRequired() {
        return seedRequired;
    }

    /** Returns the seeds' current addresses. */
    public List<Address> seeds() {
        return introduced.isEmpty() && inherited.isEmpty()
                ? seeds
                : Stream.of(seeds, introduced, inherited).flatMap(List::stream).toList();
    }

    /** Retains an address that a departing peer has named, in case the seeds leave too. */
    public void inherit(Address agent) {
        if (!inherited.contains(agent)) {
            inherited = Stream.concat(inherited.stream().skip(inherited.size() < FORMER_MAX ? 0 : 1), Stream.of(agent))
                    .toList();
        }
    }

    /** Replaces the addresses that serve as seeds besides the configured ones. */
    public void introduce(List<Address> agents) {
        introduced = agents;
    }

    /**
     * Leaves the group and searches for another, like a new agent. Tries {@code contacts} first, then former contacts.
     */
    private void seek(List<Contact> contacts) {
        List<Address> former = sampleContacts();
        groups.leave();
        groups.tree(KnownTree.NONE);
        local.enter(Lifecycle.JOINING);
        soughtNanos = local.nowNanos();
        finder().start(contacts, former);
    }

    /**
     * Returns whether this agent has searched for so long that no other group may exist. The one that it was ordered to
     * merge into may be gone, so it must be able to found its own.
     */
    public boolean searchesInVain() {
        return local.lifecycle() == Lifecycle.JOINING
                && local.nowNanos() - soughtNanos >= settings.formation().refoundNanos();
    }

    /** Leaves a group that is merged, and joins the one with these nodes. */
    public void merge(List<Contact> nodes) {
        merged = local.group();
        mergedNanos = local.nowNanos();
        seek(nodes);
    }

    /**
     * Returns whether a group has just been merged. Its members offer it until they receive the order, and this agent
     * would otherwise enter it again.
     */
    public boolean isDissolving(long group) {
        return group == merged
                && local.nowNanos() - mergedNanos < settings.formation().transitNanos();
    }

    /** Handles the response to a probe for a nearer group, and moves there. */
    public void onReferral(TreeMessage.Referral referral, long from) {
        List<Contact> nearer = isMisplaced(local, groups) ? finder().nearer(referral, from) : List.of();
        if (!nearer.isEmpty()) {
            announceDeparture();
            seek(nearer);
        }
    }

    /** Returns whether a nearer group may exist: this agent is a follower, and its group is mostly in another zone. */
    private static boolean isMisplaced(AgentContext local, LocalGroups groups) {
        Descriptor group = groups.tree().unit(0);
        Zone zone = local.self().zone();
        LocalGroup membership = groups.at(0);
        return group != null
                && membership != null
                && !membership.leads()
                && group.group() == local.group()
                && group.zone().shared(zone) < zone.depth();
    }

    /**
     * Returns a random node of a random group in the parent unit, or of the unit itself if its directory is unknown.
     */
    private @Nullable Contact neighbour() {
        Directory directory = groups.tree().directory(1);
        Descriptor group = directory == null || directory.size() == 0
                ? groups.tree().unit(1)
                : directory.at(local.random().nextInt(directory.size()));
        return group == null || group.nodes().isEmpty()
                ? null
                : group.node(local.random().nextInt(group.nodes().size()));
    }

    /** Samples members of this group and nodes of other groups. */
    private List<Address> sampleContacts() {
        Set<Address> known = new LinkedHashSet<>();
        for (int i = 0; i < FORMER_MAX; i++) {
            Member peer = local.randomLastingPeer();
            Contact neighbour = neighbour();
            if (peer != null) {
                known.add(peer.address());
            }
            if (neighbour != null && neighbour.id() != local.id()) {
                known.add(neighbour.address());
            }
        }
        return List.copyOf(known);
    }

    /**
     * Continues any search, and probes for a nearer group. An orphaned member sends a join request to one other agent.
     */
    public void tick() {
        if (finder != null) {
            finder.tick();
        }
        if (local.connectivity().isUnreachable()) {
            orphaned = false; // no other group would hear from it either
            refounding = null;
            return;
        }
        if (isMisplaced(local, groups)) {
            finder().probe();
        }
        LocalGroup membership = groups.at(0);
        if (membership == null || !Refounding.isNeeded(membership, settings.formation())) {
            refounding = null;
        } else if (refounding == null || !refounding.isOf(membership)) {
            refounding = new Refounding(local, settings.formation(), membership);
        }
        if (refounding != null && local.lifecycle() == Lifecycle.READY && refounding.tick()) {
            refound(Refounding.survivors(local));
            return;
        }
        orphaned = membership != null
                && membership.isOrphaned(settings.formation().orphanNanos())
                && !(membership.election().votes() && (refounding == null || refounding.mayElect()));
        int requests = refounding != null && refounding.isNext() ? FOUNDER_REQUESTS : 1;
        for (int i = 0; orphaned && i < requests; i++) {
            requestOtherGroup();
        }
        succeedIfDeserted();
    }

    /** Handles an election message of a member of this agent's own group. */
    public void onElectionMessage(long member, ElectionMessage message) {
        if (refounding != null) {
            refounding.onHeard(member, message);
        }
    }

    /** Handles a Discovery. An orphaned member asks to join the sender, because all its own contacts may be down. */
    public void onDiscovery(Reply reply) {
        if (orphaned) {
            reply.add(new Message.Join(local.self()));
        }
    }

    private void requestOtherGroup() {
        Address other = other();
        if (other != null) {
            local.send(other, new Message.Join(local.self()));
        }
    }

    /** Replaces a group whose voters have left by a new one, in the same place in the tree. */
    private void succeedIfDeserted() {
        LocalGroup membership = groups.at(0);
        if (membership == null || !membership.isDeserted() || local.lifecycle() != Lifecycle.READY) {
            succession = null;
            return;
        }
        if (succession == null || !succession.isOf(membership)) {
            succession = new Succession(local, groups, membership);
        }
        if (succession.tick() && !membership.isDiskFailing()) {
            succession = null;
            orphaned = false;
            succeed(membership.group());
        }
    }

    private void succeed(long deserted) {
        groups.absences().dissolved(deserted);
        announceDeparture();
        groups.leave();
        long group = newGroup();
        groups.tree(groups.tree().with(new Descriptor(group, 0, 0, 0, List.of(groups.self()))));
        groups.enter(group, local.roster(), deserted, Configuration.founding(Ids.of(local.id()), local.id()));
        local.observe(new TreeEvent.Regrouped(0, deserted, group));
    }

    /** Handles a join request of a member of this agent's own group. */
    public void onJoinRequest(long member) {
        if (succession != null) {
            succession.onRequest(member);
        }
    }

    /** Replaces a group that has lost its quorum, and invites its other members. */
    private void refound(List<Member> survivors) {
        local.observe(new TreeEvent.Abandoned(0, local.group()));
        local.roster().forEach(member -> {
            if (member.isAbsent() || (member.status() == Status.SUSPECT && !GreetingBudget.covers(local, member))) {
                // behind a one-way partition, it would otherwise only hear from others that this agent has left
                local.send(member.address(), TreeCodec.wrap(new TreeMessage.Left(local.group())));
            }
        });
        finder().remember(sampleContacts());
        groups.leave();
        found();
        orphaned = false;
        refounding = null;
        survivors.forEach(peer -> local.send(peer.address(), new Message.Known(local.self())));
    }

    /** Renews the group, and invites the members that have returned. */
    void renew() {
        List<Member> peers = Refounding.survivors(local);
        groups.renew();
        peers.forEach(peer -> local.send(peer.address(), new Message.Known(local.self())));
    }

    /** Founds a group with this agent as its only member. */
    void found() {
        groups.join(newGroup(), Configuration.founding(Ids.of(local.id())));
        groups.absences().former().giveUp();
    }

    private long newGroup() {
        return SplitMix64.next(local.id() ^ local.random().nextLong()) | 1;
    }

    /**
     * Returns an agent that may be in another group. This is usually a node from the view of the tree. That node may be
     * overloaded, so it is sometimes a former contact or a member that has left.
     */
    private @Nullable Address other() {
        Address node = outsideNode();
        List<Address> others = others();
        if (node != null && (others.isEmpty() || local.random().nextInt(OTHERS_EVERY) > 0)) {
            return node;
        }
        return others.isEmpty() ? null : others.get(local.random().nextInt(others.size()));
    }

    private @Nullable Address outsideNode() {
        Contact node = neighbour();
        return node == null || local.roster().isLive(node.id()) ? null : node.address();
    }

    private List<Address> others() {
        List<Address> others = new ArrayList<>(finder().contacts());
        local.roster().forEach(member -> {
            if (member.status() == Status.LEFT && !member.ephemeral()) {
                others.add(member.address());
            }
        });
        return others;
    }

    /** Joins the responder's group if this agent is orphaned, or has missed a renewal. Returns whether it did. */
    public boolean joinIfOrphaned(DatagramReader datagram) {
        LocalGroup own = groups.at(0);
        boolean renewed = own != null
                && own.election().lastLeader() == HardState.NO_MEMBER
                && Renewal.isSameGroup(own.group(), datagram.group());
        boolean moves = orphaned || renewed || (succession != null && succession.isFounder(datagram.sender()));
        if (!moves || datagram.group() == 0 || !listsMembers(datagram)) { // a flat agent has no group to offer
            return false;
        }
        finder().remember(sampleContacts());
        announceDeparture();
        orphaned = false;
        succession = null;
        groups.leave();
        groups.join(datagram.group(), Configuration.NONE);
        local.claim(local.self());
        if (renewed) {
            new KnownTerm(local, groups).onRenewed();
        }
        return true;
    }

    private static boolean listsMembers(DatagramReader datagram) {
        return datagram.messages().stream().anyMatch(message -> message instanceof Message.Known);
    }

    /**
     * Abandons a group that appears to be dissolved, and searches for another. Returns whether there are any contacts.
     */
    boolean abandon() {
        local.observe(new TreeEvent.Abandoned(0, local.group()));
        announceDeparture();
        seek(List.of());
        return !finder().contacts().isEmpty();
    }

    /**
     * Notifies the leader and a few members that this agent has left. A group that is ending cannot be relied on for
     * gossip, so all its members are notified. Those that seem dead may be paused, and read it later.
     */
    private void announceDeparture() {
        LocalGroup membership = groups.at(0);
        if (membership == null
                || !membership.isLed()
                || local.roster().live() < settings.formation().groupMin()) {
            // if a large group ends by overload, greeting all its members would prolong that
            local.roster().forEach(member -> {
                if (member.id() != local.id() && !member.isGone() && !GreetingBudget.covers(local, member)) {
                    announceDeparture(member.address());
                }
            });
            return;
        }
        Contact leader = membership.leader();
        if (leader != null) {
            announceDeparture(leader.address());
        }
        for (int i = 0; i < DEPARTURE_FANOUT; i++) {
            Member peer = local.randomPeer();
            if (peer != null) {
                announceDeparture(peer.address());
            }
        }
    }

    private void announceDeparture(Address to) {
        DatagramWriter datagram = local.open(to);
        datagram.update(local.self().with(Status.LEFT), local.id());
        if (orphaned && local.roster().any(peer -> peer.status() == Status.SUSPECT || peer.status() == Status.DEAD)) {
            // behind a one-way partition, the new group may be in another tree
            datagram.write(TreeCodec.wrap(new TreeMessage.Left(local.group())));
        }
        local.send(to, datagram);
    }

    /** Marks a dead member as left if an agent of another group responds at its address, with its name. */
    public static void dismissReplaced(AgentContext local, DatagramReader datagram, Address from) {
        if (local.roster().dead() == 0 || !datagram.contains(DatagramLayout.KNOWN)) {
            return;
        }
        for (Message message : datagram.messages()) {
            if (message instanceof Message.Known(Member sender) && sender.id() == datagram.sender()) {
                local.roster().forEach(member -> {
                    if (member.status() == Status.DEAD
                            && member.id() != sender.id()
                            && member.address().equals(from)
                            && member.name().equals(sender.name())) {
                        local.claim(member.with(Status.LEFT));
                    }
                });
                return;
            }
        }
    }

    /** Responds that this agent is not a member of a group. */
    public void deny(long group, Reply reply) {
        reply.add(TreeCodec.wrap(new TreeMessage.Left(group)));
    }

    /**
     * Marks a member as left after its departure notice was lost. Awaits it if there is any sign of a
     * partition. Returns why the message is rejected, or null.
     */
    public TreeEvent.@Nullable Reason onLeft(TreeMessage.Left left, long from, Address address) {
        Member member = local.roster().find(from);
        if (left.group() != local.group()) {
            return TreeEvent.Reason.FOREIGN_GROUP;
        }
        if (member != null && member.status() != Status.LEFT) {
            local.claim(member.with(Status.LEFT));
        }
        LocalGroup own = groups.at(0);
        boolean intact = own != null && own.isLed() && local.roster().dead() == 0;
        if (member != null && (member.status() != Status.ALIVE || !intact)) {
            groups.absences().former().onMoved(member.at(address));
        }
        return member == null ? TreeEvent.Reason.STRANGER : null;
    }
}
