package io.murmur.hierarchical.spread;

import io.murmur.hierarchical.tree.Contact;
import io.murmur.hierarchical.tree.Descriptor;
import io.murmur.hierarchical.tree.Directory;
import io.murmur.hierarchical.tree.KnownTree;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.wire.DatagramWriter;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.function.BooleanSupplier;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Lazy push: offers new entries to group members and to other groups' nodes for a few rounds, so that agents missed by
 * the multicast catch up quickly.
 *
 * <p>Targets are deterministic. Every announcer of an entry adds the same offsets to its own roster position, so all
 * members receive about the same number of offers, from different peers in each round.
 */
final class Announcements {
    private final AgentContext local;
    private final SpreadSettings settings;
    private final Supplier<KnownTree> tree;
    private final int timer;
    private final Budget budget;
    private List<Announcement> open = List.of();
    private long turn;
    private boolean scheduled;

    private static final class Announcement {
        final Entry entry;
        /** The next round; negative while the multicast is still in flight. */
        int round;

        Announcement(Entry entry, int delayRounds) {
            this.entry = entry;
            this.round = -delayRounds;
        }
    }

    /**
     * Starts empty.
     *
     * @param tree the agent's current view of the tree
     * @param timer the timer kind to schedule
     */
    Announcements(AgentContext local, SpreadSettings settings, Supplier<KnownTree> tree, Budget budget, int timer) {
        this.local = local;
        this.settings = settings;
        this.tree = tree;
        this.budget = budget;
        this.timer = timer;
    }

    /** Returns whether there is capacity for another entry. */
    boolean ready() {
        return open.size() < settings.announcedMax();
    }

    boolean isEmpty() {
        return open.isEmpty();
    }

    /**
     * Announces an entry.
     *
     * @param delayRounds the number of rounds to wait for the multicast first
     */
    void add(Entry entry, int delayRounds) {
        if (open.isEmpty()) {
            open = new ArrayList<>(1);
        }
        open.add(new Announcement(entry, delayRounds));
        schedule();
    }

    /** Runs one round. */
    void fire(long firedTurn) {
        if (firedTurn != turn) {
            return;
        }
        scheduled = false;
        open.removeIf(each -> !isCurrent(each.entry));
        sendRound();
        open.forEach(each -> each.round++);
        open.removeIf(each -> each.round >= settings.announcements().size());
        if (open.isEmpty()) {
            open = List.of();
        } else {
            schedule();
        }
    }

    private boolean isCurrent(Entry entry) {
        return entry.equals(local.state().get(entry.key()));
    }

    private void schedule() {
        if (!scheduled) {
            scheduled = true;
            local.schedule(settings.announcementNanos(), Timer.token(timer, ++turn));
        }
    }

    /**
     * Sends one round of offers. Other groups' nodes come first, because they may have no other source. Members beyond
     * the budget are left to the other announcers.
     */
    private void sendRound() {
        Map<Address, List<Entry>> others = new LinkedHashMap<>();
        Map<Address, List<Entry>> peers = new LinkedHashMap<>();
        for (Announcement each : open) {
            if (each.round >= 0) {
                addOtherGroups(each, others);
                addPeers(each, peers);
            }
        }
        if (!others.isEmpty() || !peers.isEmpty()) {
            int contacts = offer(others, budget::maySend) + offer(peers, budget::mayOffer);
            local.observe(new SpreadEvent.Announced(contacts, open.size()));
        }
    }

    /** Adds the group members that are offered an entry in this round. */
    private void addPeers(Announcement announcement, Map<Address, List<Entry>> offers) {
        Roster roster = local.roster();
        int others = roster.slots() - 1;
        int contacts = Math.min(settings.announcements().get(announcement.round), others);
        int before = sum(settings.announcements().subList(0, announcement.round));
        long seed = seed(announcement.entry, 0);
        for (int i = 0; i < contacts; i++) {
            Member peer = peer(roster, seed % others + (long) (before + i) * stride(others));
            if (peer != null) {
                addOffer(offers, peer.address(), announcement.entry);
            }
        }
    }

    private static long seed(Entry entry, int round) {
        return SplitMix64.next(TimeSlot.of(entry) + round) >>> 1;
    }

    /** Returns the offset between targets, chosen so that no target repeats across rounds. */
    private int stride(int others) {
        return Math.max(1, others / Math.max(1, sum(settings.announcements())));
    }

    private static int sum(List<Integer> contacts) {
        return contacts.stream().mapToInt(Integer::intValue).sum();
    }

    private static void addOffer(Map<Address, List<Entry>> offers, Address to, Entry entry) {
        offers.computeIfAbsent(to, _ -> new ArrayList<>(1)).add(entry);
    }

    /**
     * If this agent is a node, adds a node of a sibling group at each level. This repairs groups that the multicast
     * missed entirely.
     */
    private void addOtherGroups(Announcement announcement, Map<Address, List<Entry>> offers) {
        KnownTree known = tree.get();
        long seed = seed(announcement.entry, announcement.round);
        for (int level = 1; level <= known.directories().size(); level++) {
            Directory directory = known.directory(level);
            Descriptor own = known.unit(level - 1);
            Contact other = directory == null || own == null ? null : other(directory, own, seed);
            if (other != null) {
                addOffer(offers, other.address(), announcement.entry);
            }
        }
    }

    /** Chooses a node of a sibling group, uniformly over groups and their nodes. */
    private @Nullable Contact other(Directory directory, Descriptor own, long seed) {
        int index = directory.indexOf(own.group());
        int node = own.numberOf(local.id());
        if (index < 0 || node < 0 || directory.size() < 2) {
            return null;
        }
        int shift = 1 + (int) (seed % (directory.size() - 1));
        Descriptor group = directory.at((index + shift) % directory.size());
        int nodes = group.nodes().size();
        return nodes == 0 ? null : group.node((int) ((node + (seed >>> Integer.SIZE)) % nodes));
    }

    /** Returns the member at an offset from this agent in the roster, or null if that slot has no live peer. */
    private @Nullable Member peer(Roster roster, long distance) {
        int places = roster.slots();
        int shift = 1 + (int) (distance % (places - 1));
        Member peer = roster.at((roster.slotOf(local.id()) + shift) % places);
        return peer != null && peer.status().live() && peer.id() != local.id() ? peer : null;
    }

    /** Sends offers while the budget lasts. Returns the number of recipients. */
    private int offer(Map<Address, List<Entry>> offers, BooleanSupplier hasBudget) {
        int contacts = 0;
        for (Map.Entry<Address, List<Entry>> each : offers.entrySet()) {
            if (hasBudget.getAsBoolean()) {
                offer(each.getKey(), each.getValue());
                contacts++;
            }
        }
        return contacts;
    }

    private void offer(Address to, List<Entry> entries) {
        DatagramWriter datagram = local.open(to);
        for (Entry entry : entries) {
            if (!offer(datagram, entry)) {
                local.send(to, datagram);
                datagram = local.open(to);
                offer(datagram, entry);
            }
        }
        local.send(to, datagram);
    }

    private static boolean offer(DatagramWriter datagram, Entry entry) {
        return datagram.offer(entry.key().prefix(), entry.version(), entry.owner());
    }
}
