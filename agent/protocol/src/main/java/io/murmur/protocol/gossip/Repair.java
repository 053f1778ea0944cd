package io.murmur.protocol.gossip;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Dissemination;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Trie;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.wire.Children;
import io.murmur.protocol.wire.DatagramLayout;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.Message;
import io.murmur.protocol.wire.Stamps;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds and repairs the difference between two states if neither side remembers the steps. Both sides walk down their
 * Merkle tries, sixteen children at a time, and skip every subtree with equal hashes. When a subtree is small enough,
 * one side lists its entries. The other side then sends what is missing there, and asks for what it lacks itself.
 * Agents of different groups compare only the half of the trie that the whole swarm shares.
 *
 * <p>Every answer depends on the question alone. So an agent remembers nothing between datagrams, and a lost one costs
 * only a later round. An agent whose collection watermark is behind its peer's drops here what the peer has collected.
 * It takes over the watermark once nothing else differs.
 */
public final class Repair {
    /** The most entries that one answer sends. */
    private static final int PUSHES_MAX = 512;
    /** From this many differences on, the states differ by writes that go on, and not by a loss. */
    private static final int STREAM_MIN = 16;

    /**
     * In a group many members offer the same entry at the same time. This many of them are asked for it, so that a lost
     * answer costs no round.
     */
    private static final int ASKED_IN_GROUP = 3;

    /** Up to this many bytes are sent without an offer, since the offer would cost about as much. */
    private static final int UNASKED_BYTES_MAX = 400;

    /** An agent waits one part of this many of an interval for fragments before it asks another peer that offers them. */
    private static final int PATIENCE_DIVISOR = 4;

    private static final long NANOS_PER_MILLI = 1_000_000L;

    private final AgentContext local;
    private final GossipSettings settings;
    private final Rumours rumours;
    private final EntryMerger merger;
    private final Watermarks watermarks;
    private final Dissemination dissemination;
    private @Nullable Wants wants;
    private @Nullable Fragments fragments;
    private long intervalNanos = Long.MIN_VALUE;
    private int begun;

    Repair(
            AgentContext local,
            GossipSettings settings,
            Rumours rumours,
            EntryMerger merger,
            Watermarks watermarks,
            Dissemination dissemination) {
        this.local = local;
        this.settings = settings;
        this.rumours = rumours;
        this.merger = merger;
        this.watermarks = watermarks;
        this.dissemination = dissemination;
    }

    /** Begins a comparison of tries with a peer, unless too many have begun in this interval. */
    void begin(Reply reply, long peer) {
        if (merger.full()) {
            return;
        }
        if (intervalNanos == Long.MIN_VALUE || local.nowNanos() - intervalNanos >= settings.intervalNanos()) {
            intervalNanos = local.nowNanos();
            begun = 0;
        }
        if (begun++ < (merger.streaming() ? 1 : settings.repairsPerInterval())) {
            local.observe(new Event.RepairBegan(peer));
            reply.say(nodes(0, 0, reply.reach()));
        }
    }

    /**
     * Compares sixteen subtrees of a peer with this agent's. It answers with the children or the entries of those that
     * differ.
     */
    public void nodes(Message.Nodes message, Reply reply, DatagramReader header) {
        Scope reach = reply.reach();
        if (!reach.covers(message.path())) {
            return;
        }
        watermarks.adopt(header, reach);
        if (merger.full()) {
            return; // every answer would invite entries
        }
        Trie<Entry> trie = local.state().trie();
        int depth = message.depth() + Children.BITS;
        if (depth > DatagramLayout.DEPTH_MAX) {
            reply.say(leaves(message.depth(), message.path()));
            return;
        }
        int budget = PUSHES_MAX;
        int first = local.random().nextInt(Children.COUNT);
        for (int i = 0; i < Children.COUNT && !reply.exhausted(); i++) {
            int child = (first + i) % Children.COUNT;
            long path = childPath(message.depth(), message.path(), child);
            long theirs = message.children().at(child);
            if (!reach.covers(path) || hashAt(depth, path) == theirs) {
                continue;
            }
            if (theirs == 0 && watermarks.follow(header, reach) <= local.state().watermark()) {
                budget -= pushBelow(reply, depth, path, budget);
            } else if (trie.sizeAt(depth, path) <= Stamps.MAX) {
                reply.say(leaves(depth, path));
            } else {
                reply.say(nodes(depth, path, reach));
                if (reach == Scope.GROUP && merger.streaming()) {
                    return; // all subtrees differ by what is on its way; the next comparison begins elsewhere
                }
            }
        }
    }

    /**
     * Compares a peer's list of a subtree with this agent's entries. It sends what the peer lacks, and asks for what
     * this agent lacks.
     */
    public void leaves(Message.Leaves message, Reply reply, DatagramReader header) {
        Stamps theirs = message.stamps();
        Scope reach = reply.reach();
        long watermark = watermarks.follow(header, reach);
        boolean behind = watermark > local.state().watermark();
        List<Entry> missing = new ArrayList<>();
        List<Entry> collected = new ArrayList<>();
        local.state().trie().forEachAt(message.depth(), message.path(), entry -> {
            int index = theirs.indexOf(entry.key().prefix());
            boolean told = entry.scope().reaches(reach) && !underWay(entry.version(), reach);
            if (told && (index < 0 || precedes(theirs, index, entry))) {
                boolean gone =
                        behind && entry.version() <= watermark; // the peer has collected it, and would not take it
                (gone ? collected : missing).add(entry);
            }
        });
        if (!collected.isEmpty()) {
            List<Hash> keys = collected.stream().map(Entry::key).toList();
            local.state(local.state().discard(keys, watermark));
        }
        pushAll(reply, missing, PUSHES_MAX);
        for (int i = 0; i < theirs.size(); i++) {
            if (reach.covers(theirs.key(i))
                    && lacks(theirs.key(i), theirs.version(i), theirs.hash(i))
                    && !underWay(theirs.version(i), reach)) {
                ask(reply, theirs.key(i), theirs.version(i), 1);
            }
        }
        watermarks.adopt(header, reach);
    }

    /** Takes the offer of an entry, and asks for it if it is new. */
    public void offer(Message.Offer message, Reply reply) {
        if (!reply.reach().covers(message.key())) {
            return;
        }
        Entry mine = find(message.key());
        if (mine == null && merger.full()) {
            return;
        }
        boolean newer = mine == null
                || Long.compareUnsigned(mine.version(), message.version()) < 0
                || (mine.version() == message.version() && Long.compareUnsigned(mine.owner(), message.owner()) < 0);
        if (!newer) {
            return;
        }
        if (fragments != null
                && fragments.offered(message, reply, local.nowNanos(), settings.intervalNanos() / PATIENCE_DIVISOR)) {
            return;
        }
        boolean asked = ask(reply, message.key(), message.version(), local.group() == 0 ? 1 : ASKED_IN_GROUP);
        if (reply.reach() == Scope.GROUP) {
            dissemination.offered(message, reply.to(), asked);
        }
    }

    /** Sends an entry that a peer asks for. */
    public void want(Message.Want message, Reply reply, DatagramReader header) {
        Entry entry = reply.reach().covers(message.key()) ? find(message.key()) : null;
        if (entry == null) {
            return;
        }
        boolean begins = message.offset() == 0; // who waits for the rest asks again
        if (begins && dissemination.defersEntry(entry, header.sender(), reply.to())) {
            return;
        }
        if (message.offset() > 0 || !reply.push(hopsTo(entry), entry)) {
            Fragments.send(entry, message.offset(), local.context(entry), reply);
        }
    }

    /** Takes a part of an entry that is longer than a datagram. */
    public void fragment(Message.Fragment message, Reply reply, DatagramReader header) {
        if (!reply.reach().covers(message.key())) {
            return;
        }
        Entry mine = find(message.key());
        if (mine != null && Long.compareUnsigned(mine.version(), message.version()) > 0) {
            return;
        }
        Fragments open = fragments;
        if (open == null) {
            open = new Fragments();
            fragments = open;
        }
        Fragments.Whole whole = open.take(message, reply, local.nowNanos());
        if (whole != null) {
            byte[] bytes = whole.bytes().toArray();
            Entry entry = local.tools().entries().decode(bytes, 0, bytes.length);
            if (entry != null) {
                merger.take(new Message.Push(Gossip.HOPS_UNKNOWN, entry, whole.context()), header, reply.reach());
            }
        }
    }

    /** Asks again for fragments that did not come. Called once a round. */
    void refresh() {
        if (wants != null && wants.areOver(local.nowNanos())) {
            wants = null;
        }
        if (fragments != null) {
            fragments.refresh(local, settings.intervalNanos());
        }
    }

    /**
     * Sends a peer entries that it lacks. Short ones go at once. Long ones are only offered, since other peers may be
     * about to send them as well.
     *
     * @param offeredHot whether the peer has just been offered this agent's rumours
     */
    void give(Reply reply, List<Entry> entries, boolean offeredHot) {
        boolean streaming = entries.size() >= STREAM_MIN;
        List<Entry> lacking = new ArrayList<>(entries.size());
        int bytes = 0;
        for (Entry entry : entries) {
            boolean offered = offeredHot && rumours.hopsOf(entry, -1) >= 0;
            boolean told = travels(entry.version()) || (streaming && underWay(entry.version(), reply.reach()));
            if (!offered && !told) {
                lacking.add(entry);
                bytes += entry.heldLength();
            }
        }
        if (bytes <= UNASKED_BYTES_MAX) {
            pushAll(reply, lacking, lacking.size());
        } else {
            lacking.forEach(entry -> reply.say(offer(entry)));
        }
    }

    /**
     * Returns whether an entry is probably on its way to everyone along the tree. A repair would only send it twice.
     */
    private boolean travels(long version) {
        long wayNanos = dissemination.travelNanos();
        return wayNanos > 0 && local.wallNanos() - Version.millis(version) * NANOS_PER_MILLI < wayNanos;
    }

    private int pushBelow(Reply reply, int depth, long path, int max) {
        List<Entry> entries = new ArrayList<>();
        local.state().trie().forEachAt(depth, path, entry -> {
            if (entries.size() < max && !underWay(entry.version(), reply.reach())) {
                entries.add(entry);
            }
        });
        pushAll(reply, entries, max);
        return entries.size();
    }

    private void pushAll(Reply reply, List<Entry> entries, int max) {
        for (int i = 0; i < Math.min(entries.size(), max) && !reply.exhausted(); i++) {
            Entry entry = entries.get(i);
            if (!reply.push(hopsTo(entry), entry)) {
                reply.say(offer(entry));
            }
        }
    }

    /**
     * Returns whether an entry is probably on its way, along the tree or straight from its writer, and needs no repair.
     */
    private boolean underWay(long version, Scope reach) {
        return travels(version)
                || (reach == Scope.GROUP && merger.deliveryDelay().underWay(version));
    }

    private int hopsTo(Entry entry) {
        int hops = rumours.hopsOf(entry, Gossip.HOPS_UNKNOWN);
        return hops == Gossip.HOPS_UNKNOWN ? hops : hops + 1;
    }

    /**
     * Asks for an entry. Returns false if enough peers are asked already, or if there is no room to ask in this
     * interval.
     */
    private boolean ask(Reply reply, long key, long version, int peersMax) {
        Wants open = wants;
        if (open == null) {
            open = new Wants();
            wants = open;
        }
        boolean asks = local.limiter().hasRoom()
                && open.open(key, version, peersMax, local.nowNanos(), settings.intervalNanos() / 2);
        if (asks) {
            reply.say(new Message.Want(key, 0));
        }
        return asks;
    }

    private boolean lacks(long key, long version, long hash) {
        Entry mine = find(key);
        if (mine == null) {
            return !merger.full();
        }
        if (mine.version() != version) {
            return Long.compareUnsigned(mine.version(), version) < 0;
        }
        return mine.hash().prefix() != hash;
    }

    private static boolean precedes(Stamps theirs, int index, Entry mine) {
        int order = Long.compareUnsigned(theirs.version(index), mine.version());
        return order < 0 || (order == 0 && theirs.hash(index) != mine.hash().prefix());
    }

    private @Nullable Entry find(long keyPrefix) {
        Entry[] found = new Entry[1];
        local.state().trie().forEachAt(DatagramLayout.DEPTH_MAX, keyPrefix, entry -> {
            if (entry.key().prefix() == keyPrefix) {
                found[0] = entry;
            }
        });
        return found[0];
    }

    private Message.Offer offer(Entry entry) {
        return new Message.Offer(entry.key().prefix(), entry.version(), entry.owner());
    }

    private Message.Nodes nodes(int depth, long path, Scope reach) {
        long[] prefixes = new long[Children.COUNT];
        for (int child = 0; child < prefixes.length; child++) {
            long place = childPath(depth, path, child);
            prefixes[child] = reach.covers(place) ? hashAt(depth + Children.BITS, place) : 0;
        }
        return new Message.Nodes(depth, path, Children.of(prefixes));
    }

    private long hashAt(int depth, long path) {
        return local.state().trie().hashAt(depth, path, local.tools().hasher()).prefix();
    }

    private Message.Leaves leaves(int depth, long path) {
        List<Entry> entries = new ArrayList<>();
        local.state().trie().forEachAt(depth, path, entry -> {
            if (entries.size() < Stamps.MAX) {
                entries.add(entry);
            }
        });
        return new Message.Leaves(depth, path, Stamps.of(entries));
    }

    private static long childPath(int depth, long path, int child) {
        return path | ((long) child << (64 - depth - Children.BITS));
    }
}
