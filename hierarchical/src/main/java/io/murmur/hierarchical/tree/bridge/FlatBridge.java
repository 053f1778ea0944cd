package io.murmur.hierarchical.tree.bridge;

import io.murmur.hierarchical.tree.group.FormationSettings;
import io.murmur.hierarchical.tree.group.LocalGroups;
import io.murmur.hierarchical.tree.join.GroupMoves;
import io.murmur.hierarchical.tree.join.Startup;
import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.host.MutableContext;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Sums;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Links an agent of the tree to the flat agents of its swarm.
 *
 * <p><b>Discovery.</b> A flat agent and an agent that is searching for a group both use group 0, but only the former
 * responds to Rosters with its members. That response starts the {@link FlatMembership}.
 *
 * <p><b>Entries.</b> Flat agents gossip to this agent as to any member. In the other direction, it opens a long link
 * whenever a flat agent pings it. The last flat agent thus gets one link per probe interval, however large the tree.
 *
 * <p><b>One tree.</b> The marker of flat agents names a witness, which is an agent of a tree, and the flat roster has
 * its address. A restarted agent joins that tree instead of founding one. Trees that were founded at the same time find
 * each other in the same way.
 */
public final class FlatBridge {
    private static final long FLAT = 0;
    /** The number of flat agents to which this agent offers its writes. */
    private static final int CONTACTS_MAX = 3;
    /** The number of offers that fit into any datagram. Long links carry the rest of a batch. */
    private static final int OFFERS_MAX = 16;

    private final MutableContext local;
    private final Settings settings;
    private final FormationSettings formation;
    private final LocalGroups groups;
    private final GroupMoves moves;
    private final SwitchState state;
    /** The flat agents that contacted this one most recently, latest last. */
    private final List<Sighting> contacts = new ArrayList<>(0);

    private final List<Message.Offer> offers = new ArrayList<>(0);
    /** Null outside a switch. */
    private @Nullable FlatMembership flat;

    private int generation;
    private long joinedNanos;
    /** The address of the tree agent that last pinged this one in the flat swarm. */
    private @Nullable Address switched;
    /** Whether a flat agent has had the same swarm-scoped entries since this agent started. */
    private boolean caughtUp;
    /** When the last switch ended. */
    private long endedNanos;

    private record Sighting(Contact agent, long nanos) {}

    public FlatBridge(
            MutableContext local,
            Settings settings,
            FormationSettings formation,
            LocalGroups groups,
            GroupMoves moves) {
        this.local = local;
        this.settings = settings;
        this.formation = formation;
        this.groups = groups;
        this.moves = moves;
        this.state = new SwitchState(local, formation);
    }

    /** Returns whether an entry records the progress of a switch. */
    public static boolean isMarker(Entry entry) {
        return MarkerKey.FLAT.matches(entry) || MarkerKey.FLAT_END.matches(entry);
    }

    public void start() {
        state.start();
        groups.absences().hasFlatAgents(state.marker().isPresent());
    }

    /** Returns the evidence that flat agents remain, or null if there is none. */
    public @Nullable FlatEvidence evidence() {
        return state.marker().evidence();
    }

    /** Returns whether flat agents remain or may return. They may then have entries that the tree lacks. */
    public boolean isSwitching() {
        return flat != null || state.isOpen();
    }

    /** Requests the flat roster from an agent that may have one. Any other agent ignores the request. */
    public void probe(Address to) {
        if (flat == null) {
            DatagramWriter datagram = local.open(to);
            datagram.header(local.id(), FLAT, 0, Version.NEVER, Hash.ZERO);
            datagram.write(new Message.Rosters(false, Sums.of(new long[1])));
            local.send(to, datagram);
        }
    }

    /** Handles the flat swarm's membership messages in a datagram. Returns whether it has no others. */
    public boolean receive(DatagramReader datagram, Address from) {
        if (datagram.group() != FLAT) {
            return false;
        }
        boolean fromFlatAgent = datagram.reach() == Scope.GROUP;
        boolean listsMembers = has(datagram, Message.Known.class);
        boolean pings = has(datagram, Message.Ping.class);
        boolean relevant =
                (fromFlatAgent || state.isOpen()) && !local.lifecycle().leaving();
        if (flat == null && relevant && listsMembers) {
            flat = new FlatMembership(local, settings, ++generation, from);
            joinedNanos = local.nowNanos();
        }
        if (flat == null) {
            boolean heals = !fromFlatAgent && has(datagram, Message.Join.class);
            if (relevant && (pings || heals)) {
                probe(from);
            }
            return heals;
        }
        caughtUp |= has(datagram, Message.Same.class);
        flat.receive(datagram, from);
        local.flatRoster(flat.roster());
        if (fromFlatAgent && (pings || listsMembers)) {
            onFlatAgent(new Contact(datagram.sender(), from), pings);
        } else if (pings) {
            switched = from;
        }
        return datagram.messages().stream().allMatch(message -> FlatMembership.handles(message, datagram));
    }

    private static boolean has(DatagramReader datagram, Class<? extends Message> kind) {
        return datagram.messages().stream().anyMatch(kind::isInstance);
    }

    private void onFlatAgent(Contact agent, boolean pings) {
        contacts.removeIf(sighting -> sighting.agent.id() == agent.id());
        contacts.add(new Sighting(agent, local.nowNanos()));
        if (contacts.size() > CONTACTS_MAX) {
            contacts.removeFirst();
        }
        if (pings) {
            local.openLink(agent.address(), agent.id());
        }
    }

    public void onEntryApplied(Entry entry) {
        state.onEntryApplied(entry);
        if (flat != null && entry.owner() == local.id() && entry.scope() == Scope.SWARM && offers.size() < OFFERS_MAX) {
            offers.add(new Message.Offer(entry.key().prefix(), entry.version(), entry.owner()));
        }
    }

    /** Offers this agent's writes to flat agents, so that events and queries need not wait for a long link. */
    public void afterInput() {
        if (offers.isEmpty()) {
            return;
        }
        for (Sighting contact : contacts) {
            DatagramWriter datagram = local.open(contact.agent.address(), Scope.SWARM);
            offers.forEach(datagram::write);
            local.send(contact.agent.address(), datagram);
        }
        offers.clear();
    }

    public void fire(long turn) {
        if (flat != null) {
            flat.fire(FlatTimer.of(turn));
            local.flatRoster(flat.roster());
        }
    }

    public void leave() {
        if (flat != null) {
            flat.leave();
        }
    }

    /**
     * Runs once per report interval.
     *
     * @param startup null once the agent has its first group
     */
    public void tick(@Nullable Startup startup) {
        state.marker().tick(witnessed(), Math.clamp(groups.tree().top(), 0, 1));
        groups.absences().hasFlatAgents(state.marker().isPresent());
        if (flat == null) {
            tickOutsideSwitch();
            return;
        }
        flat.dismissDeparted();
        Roster roster = flat.roster();
        contacts.removeIf(sighting -> !roster.isLive(sighting.agent.id()));
        Address witness = witness(roster);
        moves.introduce(Stream.concat(Stream.ofNullable(witness), Stream.ofNullable(switched))
                .toList());
        if (startup != null && local.group() == FLAT) {
            findTree(startup, witness);
        } else if (!state.marker().isPresent() && hasWaited()) {
            finish(roster);
        }
    }

    /** Returns a flat agent that has recently contacted this one, or 0. Only an agent with a group is a witness. */
    private long witnessed() {
        boolean recent = !contacts.isEmpty() && local.nowNanos() - contacts.getLast().nanos < formation.vanishedNanos();
        return recent && local.group() != FLAT ? contacts.getLast().agent.id() : 0;
    }

    /** Returns the address of the tree agent that last renewed the marker, or null. */
    private @Nullable Address witness(Roster roster) {
        long witness = state.marker().writer();
        Member member = witness == local.id() ? null : roster.find(witness);
        return member != null && member.status().live() ? member.address() : null;
    }

    private boolean hasWaited() {
        return local.nowNanos() - joinedNanos >= formation.orphanNanos();
    }

    /** Joins the tree if there is one. Otherwise founds it, after catching up with the flat swarm. */
    private void findTree(Startup startup, @Nullable Address witness) {
        if (!contacts.isEmpty()) {
            Contact contact = contacts.getLast().agent;
            local.openLink(contact.address(), contact.id());
        }
        Address guide = witness == null ? switched : witness;
        if (guide != null) {
            moves.finder().seek(guide);
        }
        startup.onFlatSwarm((caughtUp && witness == null) || hasWaited());
    }

    /** Ends the switch. A live flat agent would have renewed the marker, but a dead one may be behind a partition. */
    private void finish(Roster roster) {
        if (!state.isOpen()) {
            stop(roster);
        } else if (roster.dead() == 0 && local.random().nextInt(Math.max(1, roster.live())) == 0) {
            state.end();
        }
    }

    /** Leaves the flat swarm silently, like all its members. Remembers the departed, whose keys must stay expired. */
    private void stop(Roster roster) {
        List<Member> departed = roster.select(member -> !member.status().live());
        local.flatRoster(departed.isEmpty() ? null : Roster.of(departed));
        endedNanos = local.nowNanos();
        flat = null;
        switched = null;
        contacts.clear();
        moves.introduce(List.of());
    }

    private void tickOutsideSwitch() {
        Member peer = state.marker().isPresent() ? local.randomPeer() : null;
        if (peer != null) {
            probe(peer.address());
        }
        if (local.flatRoster() != null
                && local.nowNanos() - endedNanos > settings.gossip().tombstoneNanos()) {
            local.flatRoster(null); // their keys have been deleted by now
        }
    }
}
