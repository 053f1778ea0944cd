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
 * Offers new entries to members of this group, and to nodes of other groups, in a few rounds. So an agent that the
 * multicast missed hears of an entry after a moment.
 *
 * <p>Targets are not random. All agents that announce an entry add the same distances to their own position in the
 * roster. So every member receives about as many offers as any other, and from other members in each round.
 */
final class Announcements {
    private final AgentContext local;
    private final SpreadSettings settings;
    private final Supplier<KnownTree> tree;
    private final int timer;
    private final Budget budget;
    private List<Announcement> open = List.of();
    private long turn;
    private boolean planned;

    private static final class Announcement {
        final Entry entry;
        /** The next round; below 0 the entry is still on its way. */
        int round;

        Announcement(Entry entry, int waits) {
            this.entry = entry;
            this.round = -waits;
        }
    }

    /**
     * Begins without announcements.
     *
     * @param tree what the agent knows of the tree
     * @param budget what it may send
     * @param timer the kind of the timers to ask for
     */
    Announcements(AgentContext local, SpreadSettings settings, Supplier<KnownTree> tree, Budget budget, int timer) {
        this.local = local;
        this.settings = settings;
        this.tree = tree;
        this.budget = budget;
        this.timer = timer;
    }

    /** Returns whether one more entry may be announced. */
    boolean ready() {
        return open.size() < settings.announcedMax();
    }

    boolean isEmpty() {
        return open.isEmpty();
    }

    /**
     * Announces an entry.
     *
     * @param waits the number of rounds to wait first, while the entry is still on its way
     */
    void add(Entry entry, int waits) {
        if (open.isEmpty()) {
            open = new ArrayList<>(1);
        }
        open.add(new Announcement(entry, waits));
        plan();
    }

    /** Takes a timer: does one round. */
    void fire(long firedTurn) {
        if (firedTurn != turn) {
            return;
        }
        planned = false;
        open.removeIf(each -> !isCurrent(each.entry));
        tell();
        open.forEach(each -> each.round++);
        open.removeIf(each -> each.round >= settings.announcements().size());
        if (open.isEmpty()) {
            open = List.of();
        } else {
            plan();
        }
    }

    private boolean isCurrent(Entry entry) {
        return entry.equals(local.state().get(entry.key()));
    }

    private void plan() {
        if (!planned) {
            planned = true;
            local.schedule(settings.announcementNanos(), Timer.token(timer, ++turn));
        }
    }

    /**
     * Sends the offers of one round. Nodes of other groups come first, since they may hear of an entry from nobody
     * else. Members for which there is no room are left to the others that announce the same.
     */
    private void tell() {
        Map<Address, List<Entry>> others = new LinkedHashMap<>();
        Map<Address, List<Entry>> mates = new LinkedHashMap<>();
        for (Announcement each : open) {
            if (each.round >= 0) {
                others(each, others);
                mates(each, mates);
            }
        }
        if (!others.isEmpty() || !mates.isEmpty()) {
            int contacts = offer(others, budget::speaks) + offer(mates, budget::offers);
            local.observe(new SpreadEvent.Announced(contacts, open.size()));
        }
    }

    /** Adds the members of this group that are told of an entry in this round. */
    private void mates(Announcement announcement, Map<Address, List<Entry>> offers) {
        Roster roster = local.roster();
        int others = roster.places() - 1;
        int contacts = Math.min(settings.announcements().get(announcement.round), others);
        int before = sum(settings.announcements().subList(0, announcement.round));
        long seed = seed(announcement.entry, 0);
        for (int i = 0; i < contacts; i++) {
            Member mate = mate(roster, seed % others + (long) (before + i) * stride(others));
            if (mate != null) {
                note(offers, mate.address(), announcement.entry);
            }
        }
    }

    private static long seed(Entry entry, int round) {
        return SplitMix64.next(TimeSlot.of(entry) + round) >>> 1;
    }

    /** Returns the distance between two targets, so that the targets of all rounds are different. */
    private int stride(int others) {
        return Math.max(1, others / Math.max(1, sum(settings.announcements())));
    }

    private static int sum(List<Integer> contacts) {
        return contacts.stream().mapToInt(Integer::intValue).sum();
    }

    private static void note(Map<Address, List<Entry>> offers, Address to, Entry entry) {
        offers.computeIfAbsent(to, nobody -> new ArrayList<>(1)).add(entry);
    }

    /**
     * Adds nodes of other groups. A node of a group also tells a node of another group, so that a group is found that
     * was missed as a whole.
     */
    private void others(Announcement announcement, Map<Address, List<Entry>> offers) {
        KnownTree known = tree.get();
        long seed = seed(announcement.entry, announcement.round);
        for (int level = 1; level <= known.directories().size(); level++) {
            Directory directory = known.directory(level);
            Descriptor own = known.unit(level - 1);
            Contact other = directory == null || own == null ? null : other(directory, own, seed);
            if (other != null) {
                note(offers, other.address(), announcement.entry);
            }
        }
    }

    /** Returns the node of another group to tell. All groups, and all nodes of each, are told equally often. */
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

    /** Returns the member at a distance behind this agent in the roster, or null if that place has no live member. */
    private @Nullable Member mate(Roster roster, long distance) {
        int places = roster.places();
        int shift = 1 + (int) (distance % (places - 1));
        Member mate = roster.at((roster.placeOf(local.id()) + shift) % places);
        return mate != null && mate.status().live() && mate.id() != local.id() ? mate : null;
    }

    /** Sends offers while there is room. Returns to how many agents. */
    private int offer(Map<Address, List<Entry>> offers, BooleanSupplier room) {
        int contacts = 0;
        for (Map.Entry<Address, List<Entry>> each : offers.entrySet()) {
            if (room.getAsBoolean()) {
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
