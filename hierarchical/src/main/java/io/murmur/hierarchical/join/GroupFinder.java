package io.murmur.hierarchical.join;

import io.murmur.hierarchical.group.FormationSettings;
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
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Zone;
import io.murmur.protocol.wire.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Finds a group that is near, by zone labels and then by latency.
 *
 * <p>An agent that is asked where to join names nodes of groups in the asker's zone, or of groups that share as many
 * labels as possible. It names itself first if its own group is no farther. A member that knows no other groups names
 * nodes of its group, which do.
 *
 * <p>The joining agent sends its question on to those that it was told of. It joins the first that offers its own group
 * and answers as fast as a near agent does. After a few steps it joins the fastest that made an offer.
 */
public final class GroupFinder {
    /** Agents that one answer names. */
    private static final int OFFERED_MAX = 8;
    /** Nodes that a member names if it knows no other groups. */
    private static final int GUIDES = 2;
    /** Steps after which an offer is taken even if it did not come from near. */
    private static final int RACES = 2;

    /** Steps after which the agent joins anybody that it was told of. */
    private static final int HOPS_MAX = 5;
    /** Reports between two searches for a nearer group, on average. */
    private static final int LOOKS_EVERY = 5;

    private final AgentContext local;
    private final LocalGroups groups;
    private final FormationSettings settings;
    private final GroupMoves moves;
    /** Agents that were known in the last group. */
    private List<Address> former = List.of();
    /** The agents that are asked now, and those that were named beside them. */
    private List<Address> sought = List.of();
    /** Steps that the search has taken since it began. */
    private int hops;

    private long askedNanos;
    /** The agent that offered its own group and answered fastest, and the time that it took. */
    private @Nullable Contact nearest;

    private long nearestNanos;
    /** The member that was asked for a nearer group, or 0. */
    private long guided;

    /**
     * The search of an agent that has not begun to look.
     *
     * @param moves know the seeds; the agent asks the first one before they are known there
     */
    GroupFinder(AgentContext local, LocalGroups groups, FormationSettings settings, GroupMoves moves) {
        this.local = local;
        this.groups = groups;
        this.settings = settings;
        this.moves = moves;
    }

    // --- looking for a group ---------------------------------------------------------------------------------------

    /** Begins to look for a group: through the contacts if there are any, else through acquaintances and seeds. */
    void begin(List<Contact> contacts, List<Address> acquaintances) {
        former = acquaintances;
        sought = contacts.stream().map(Contact::address).toList();
        hops = 0;
        nearest = null;
        askOne(contacts.isEmpty() ? contacts() : sought);
    }

    /** Remembers agents of a group that this agent leaves. */
    void remember(List<Address> acquaintances) {
        former = acquaintances;
    }

    /** Returns all agents that may know a group. */
    List<Address> contacts() {
        return Stream.of(sought, former, moves.seeds()).flatMap(List::stream).toList();
    }

    private void askOne(List<Address> contacts) {
        if (!contacts.isEmpty()) {
            Address contact = contacts.get(local.random().nextInt(contacts.size()));
            local.send(contact, new Message.Join(local.self()));
        }
    }

    /**
     * Begins the search anew if it has led to no group. If nobody has answered at all, it asks somebody to let the
     * agent in.
     */
    void tick() {
        boolean begun = !sought.isEmpty() || !former.isEmpty();
        if (begun && local.group() == 0 && local.lifecycle() == Lifecycle.JOINING) {
            boolean idle = hops == 0;
            hops = 0;
            nearest = null;
            if (idle) {
                askOne(contacts());
            }
        }
    }

    /** Asks an agent where to join. */
    public void seek(Address guide) {
        if (hops == 0) {
            askedNanos = local.nowNanos();
        }
        TreeMessage seek = new TreeMessage.Seek(groups.self(), local.self().zone());
        local.send(guide, TreeCodec.wrap(seek));
    }

    /** Takes an answer that names agents to ask. Returns false if this agent did not ask the sender. */
    public boolean referred(TreeMessage.Referral referral, long from, Address by) {
        boolean asked = contacts().contains(by);
        if (asked) {
            follow(referral.contacts(), from, by);
        }
        return asked;
    }

    /** Joins, or goes one step further. Only the first answer to each step counts. */
    private void follow(List<Contact> offered, long from, Address by) {
        if (offered.isEmpty() || (hops > 0 && !sought.contains(by))) {
            return;
        }
        boolean itself = offered.getFirst().id() == from;
        List<Contact> others = itself ? offered.subList(1, offered.size()) : offered;
        long tookNanos = local.nowNanos() - askedNanos;
        if (itself && (nearest == null || tookNanos < nearestNanos)) {
            nearest = offered.getFirst();
            nearestNanos = tookNanos;
        }
        boolean near = itself && tookNanos <= settings.nearNanos();
        if (near || others.isEmpty() || (itself && hops >= RACES) || hops >= HOPS_MAX) {
            join(nearest == null ? others.getFirst() : nearest, others);
        } else {
            goOn(others);
        }
    }

    private void goOn(List<Contact> others) {
        hops++;
        askedNanos = local.nowNanos();
        sought = others.stream().map(Contact::address).toList();
        sought.forEach(this::seek);
    }

    /** Asks to become a member. Keeps the others in mind, since an agent that is asked by many answers few. */
    private void join(Contact chosen, List<Contact> others) {
        sought = Stream.concat(Stream.of(chosen), others.stream())
                .map(Contact::address)
                .distinct()
                .toList();
        local.send(chosen.address(), new Message.Join(local.self()));
    }

    /** Asks a node of this agent's group for a nearer group, now and then. */
    void look() {
        Descriptor group = groups.tree().unit(0);
        boolean now = local.random().nextInt(LOOKS_EVERY) == 0;
        if (now && group != null && !group.nodes().isEmpty()) {
            Contact guide = any(group);
            guided = guide.id();
            seek(guide.address());
        }
    }

    /** Returns nodes of nearer groups, if this is the answer to {@link #look}; else none. */
    List<Contact> nearer(TreeMessage.Referral referral, long from) {
        Descriptor group = groups.tree().unit(0);
        if (guided == 0 || from != guided) {
            return List.of();
        }
        guided = 0;
        if (group == null
                || referral.shared() <= group.zone().shared(local.self().zone())) {
            return List.of();
        }
        return referral.contacts().stream()
                .filter(contact -> contact.id() != from)
                .toList();
    }

    // --- being asked -----------------------------------------------------------------------------------------------

    /** Answers an agent that looks for a group. */
    public void asked(TreeMessage.Seek seek, Reply reply) {
        reply.say(TreeCodec.wrap(offers(seek.zone(), hasRoom())));
    }

    /**
     * Takes the question of an agent that wants to become a member. Returns whether it was sent to another group, since
     * this one is full.
     */
    public boolean joins(Zone zone, Reply reply) {
        if (hasRoom()) {
            return false;
        }
        TreeMessage.Referral elsewhere = offers(zone, false);
        if (elsewhere.contacts().isEmpty()) {
            return false;
        }
        reply.say(TreeCodec.wrap(elsewhere));
        local.observe(new TreeEvent.Referred(elsewhere.contacts().size()));
        return true;
    }

    /**
     * Returns whether the group takes new members. It may exceed its size by a quarter, since it takes a while to
     * split.
     */
    private boolean hasRoom() {
        return local.roster().live() < settings.groupMax() + settings.groupMax() / 4;
    }

    /**
     * Returns the agents that an agent of a zone should ask, the best first.
     *
     * @param self whether this agent may offer its own group
     */
    private TreeMessage.Referral offers(Zone zone, boolean self) {
        KnownTree tree = groups.tree();
        Descriptor own = tree.unit(0);
        if (own == null) {
            return new TreeMessage.Referral(0, List.of());
        }
        int near = self ? own.zone().shared(zone) : -1;
        if (tree.top() > 0 && own.numberOf(local.id()) < 0) {
            return offers(near, near == zone.depth(), guides(own)); // the nodes know the other groups
        }
        List<Descriptor> others = others(tree);
        int nearest = others.stream()
                .mapToInt(group -> group.zone().shared(zone))
                .max()
                .orElse(-1);
        int shared = Math.max(near, nearest);
        others.removeIf(group -> group.zone().shared(zone) < shared);
        return offers(shared, near >= nearest && self, drawn(others));
    }

    private TreeMessage.Referral offers(int shared, boolean self, List<Contact> others) {
        List<Contact> offers = new ArrayList<>(others);
        if (self) {
            offers.addFirst(groups.self());
        }
        return new TreeMessage.Referral(Math.max(0, shared), offers);
    }

    /** Returns the groups and units beside this agent's own, as far as it knows them. */
    private static List<Descriptor> others(KnownTree tree) {
        List<Descriptor> others = new ArrayList<>();
        for (int level = 1; level <= tree.top(); level++) {
            Directory directory = tree.directory(level);
            Descriptor own = tree.unit(level - 1);
            for (int i = 0; directory != null && i < directory.size(); i++) {
                Descriptor group = directory.at(i);
                if ((own == null || group.group() != own.group())
                        && !group.nodes().isEmpty()) {
                    others.add(group);
                }
            }
        }
        return others;
    }

    /** Returns some nodes of a group, which know the groups beside it. */
    private List<Contact> guides(Descriptor group) {
        List<Contact> guides = new ArrayList<>();
        for (int i = 0; i < GUIDES && !group.nodes().isEmpty(); i++) {
            Contact guide = any(group);
            if (!guides.contains(guide)) {
                guides.add(guide);
            }
        }
        return guides;
    }

    /** Returns a random node of each of some groups. */
    private List<Contact> drawn(List<Descriptor> groups) {
        List<Contact> drawn = new ArrayList<>();
        for (int last = groups.size() - 1; last >= 0 && drawn.size() < OFFERED_MAX - 1; last--) {
            int chosen = local.random().nextInt(last + 1);
            drawn.add(any(groups.get(chosen)));
            groups.set(chosen, groups.get(last));
        }
        return drawn;
    }

    /**
     * Returns a random deputy, since deputies have less to do than the leader; or the leader if there is no other node.
     */
    private Contact any(Descriptor group) {
        int deputies = group.nodes().size() - 1;
        return group.nodes().get(deputies == 0 ? 0 : 1 + local.random().nextInt(deputies));
    }
}
