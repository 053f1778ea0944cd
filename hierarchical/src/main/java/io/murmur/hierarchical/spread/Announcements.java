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
 *
 * <p>While updates stream, a round lasts an interval, so that its offers fill their datagrams. A stream also measures
 * the network: as long as it loses nothing, fewer offers are enough.
 */
final class Announcements {
    /** The offers of an entry in a stream without loss. */
    private static final int LOSSLESS_OFFERS = 2;
    /** A stream counts as lossless after this many rounds in which neither this agent nor a peer missed an entry. */
    private static final int LOSSLESS_ROUNDS = 5;
    /** The most rounds for which an entry of a stream waits for the multicast. It waits for at least one. */
    private static final int STREAM_DELAY_ROUNDS_MAX = 2;

    /** The further offers of an entry that the multicast did not deliver to this agent. */
    private static final int MISSED_OFFERS = 8;

    private final AgentContext local;
    private final SpreadSettings settings;
    private final Supplier<KnownTree> tree;
    private final int timer;
    private final Budget budget;
    private final UpdateRate rate;
    private List<Announcement> open = List.of();
    private int losslessRounds;
    private long turn;
    private boolean scheduled;

    private static final class Announcement {
        final Entry entry;
        /** The next round; negative while the multicast is still in flight. */
        int round;

        final boolean missed;

        Announcement(Entry entry, int delayRounds, boolean missed) {
            this.missed = missed;
            this.entry = entry;
            this.round = -delayRounds;
        }
    }

    /** The entries of one time slot in one round, which all have the same recipients. */
    private record Route(long slot, int round) {
        long seed(int salt) {
            return SplitMix64.next(slot + salt) >>> 1;
        }
    }

    /**
     * Starts empty.
     *
     * @param tree the agent's current view of the tree
     * @param timer the timer kind to schedule
     */
    Announcements(
            AgentContext local,
            SpreadSettings settings,
            Supplier<KnownTree> tree,
            Budget budget,
            UpdateRate rate,
            int timer) {
        this.local = local;
        this.settings = settings;
        this.tree = tree;
        this.budget = budget;
        this.rate = rate;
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
     * Announces an entry, unless far too many are open. Other members then offer it.
     *
     * @param delayRounds the number of rounds to wait for the multicast first
     */
    void add(Entry entry, int delayRounds) {
        add(entry, delayRounds, false);
    }

    /**
     * Announces an entry that the multicast did not deliver. Its relays may be withholding it, and so may all members
     * that should offer it to some peer. It is therefore also offered to random members and nodes.
     */
    void addMissed(Entry entry) {
        add(entry, 0, !rate.isStreaming());
    }

    private void add(Entry entry, int delayRounds, boolean missed) {
        if (open.isEmpty()) {
            open = new ArrayList<>(1);
        } else if (open.size() >= 2L * settings.announcedMax()) {
            return;
        }
        int delay = rate.isStreaming() ? Math.clamp(delayRounds, 1, STREAM_DELAY_ROUNDS_MAX) : delayRounds;
        open.add(new Announcement(entry, delay, missed));
        schedule();
    }

    /** Records that the multicast missed this agent or a peer. */
    void onLoss() {
        losslessRounds = 0;
    }

    /** Runs one round. */
    void fire(long firedTurn) {
        if (firedTurn != turn) {
            return;
        }
        scheduled = false;
        open.removeIf(each -> each.round >= 0 && !isCurrent(each.entry));
        sendRound();
        int rounds = isLossless() ? 1 : settings.announcements().size();
        open.removeIf(each -> ++each.round >= rounds);
        losslessRounds = rate.isStreaming() || isLossless() ? Math.min(losslessRounds + 1, LOSSLESS_ROUNDS) : 0;
        if (open.isEmpty()) {
            open = List.of();
        } else {
            schedule();
        }
    }

    private boolean isLossless() {
        return losslessRounds == LOSSLESS_ROUNDS;
    }

    private boolean isCurrent(Entry entry) {
        return entry.equals(local.state().get(entry.key()));
    }

    private void schedule() {
        if (!scheduled) {
            scheduled = true;
            long delayNanos =
                    rate.isStreaming() ? local.limiter().budget().intervalNanos() : settings.announcementNanos();
            local.schedule(delayNanos, Timer.token(timer, ++turn));
        }
    }

    /**
     * Sends one round of offers. Other groups' nodes come first, because they may have no other source. Members beyond
     * the budget are left to the other announcers.
     */
    private void sendRound() {
        Map<Address, List<Entry>> others = new LinkedHashMap<>();
        Map<Address, List<Entry>> peers = new LinkedHashMap<>();
        Map<Route, List<Entry>> due = new LinkedHashMap<>();
        for (Announcement each : open) {
            if (each.round >= 0) {
                due.computeIfAbsent(new Route(TimeSlot.of(each.entry), each.round), _ -> new ArrayList<>())
                        .add(each.entry);
            }
        }
        due.forEach((route, entries) -> {
            addOtherGroups(route, entries, others);
            addPeers(route, entries, peers);
        });
        List<Entry> missed = open.stream()
                .filter(each -> each.missed && each.round == 0)
                .map(each -> each.entry)
                .toList();
        if (!missed.isEmpty()) {
            addRandomNodes(missed, others);
            addRandomPeers(missed, peers);
        }
        boolean needed = rate.isStreaming() || open.stream().anyMatch(each -> each.missed);
        if (!others.isEmpty() || !peers.isEmpty()) {
            int contacts = offer(others, budget::maySend) + offer(peers, () -> budget.mayOffer(needed));
            local.observe(new SpreadEvent.Announced(contacts, open.size()));
        }
    }

    /** Adds the group members that are offered the entries of a route. */
    private void addPeers(Route route, List<Entry> entries, Map<Address, List<Entry>> offers) {
        Roster roster = local.roster();
        int others = roster.slots() - 1;
        int fanout = settings.announcements().get(route.round);
        int contacts = Math.min(isLossless() ? Math.min(fanout, LOSSLESS_OFFERS) : fanout, others);
        int before = sum(settings.announcements().subList(0, route.round));
        long seed = route.seed(0);
        for (int i = 0; i < contacts; i++) {
            Member peer = peer(roster, seed % others + (long) (before + i) * stride(others));
            if (peer != null) {
                addOffers(offers, peer.address(), entries);
            }
        }
    }

    /** Adds random members for some missed entries, unless the regular offers reach all of them. */
    private void addRandomPeers(List<Entry> missed, Map<Address, List<Entry>> offers) {
        int count = Math.min(MISSED_OFFERS, local.peers() - sum(settings.announcements()));
        for (int i = 0; i < count; i++) {
            Member peer = local.randomPeer();
            if (peer != null) {
                offers.computeIfAbsent(peer.address(), _ -> new ArrayList<>(missed));
            }
        }
    }

    /** If this agent is a node, adds random nodes of sibling groups at each level for some missed entries. */
    private void addRandomNodes(List<Entry> missed, Map<Address, List<Entry>> offers) {
        KnownTree known = tree.get();
        for (Directory directory : known.directories()) {
            Descriptor own = known.unit(directory.level() - 1);
            for (int i = 0; own != null && i < Math.min(MISSED_OFFERS, directory.size() - 1); i++) {
                Contact other = other(directory, own, local.random().nextLong() >>> 1);
                if (other != null) {
                    offers.computeIfAbsent(other.address(), _ -> new ArrayList<>(missed));
                }
            }
        }
    }

    /** Returns the offset between targets, chosen so that no target repeats across rounds. */
    private int stride(int others) {
        return Math.max(1, others / Math.max(1, sum(settings.announcements())));
    }

    private static int sum(List<Integer> contacts) {
        return contacts.stream().mapToInt(Integer::intValue).sum();
    }

    private static void addOffers(Map<Address, List<Entry>> offers, Address to, List<Entry> entries) {
        offers.computeIfAbsent(to, _ -> new ArrayList<>()).addAll(entries);
    }

    /**
     * If this agent is a node, adds a node of a sibling group at each level. This repairs groups that the multicast
     * missed entirely.
     */
    private void addOtherGroups(Route route, List<Entry> entries, Map<Address, List<Entry>> offers) {
        KnownTree known = tree.get();
        long seed = route.seed(route.round);
        for (int level = 1; level <= known.directories().size(); level++) {
            Directory directory = known.directory(level);
            Descriptor own = known.unit(level - 1);
            Contact other = directory == null || own == null ? null : other(directory, own, seed);
            if (other != null) {
                addOffers(offers, other.address(), entries);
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
                offer(each.getKey(), each.getValue(), hasBudget);
                contacts++;
            }
        }
        return contacts;
    }

    private void offer(Address to, List<Entry> entries, BooleanSupplier hasBudget) {
        DatagramWriter datagram = local.open(to);
        for (Entry entry : entries) {
            if (!offer(datagram, entry)) {
                local.send(to, datagram);
                if (!hasBudget.getAsBoolean()) {
                    return;
                }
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
