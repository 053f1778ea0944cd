package io.murmur.protocol.gossip;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.host.TreeLinks.Peer;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.Message;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.Predicate;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Collects what one set of {@link Witnesses} shows: each one's watermark, whether it has this agent's entries, and
 * which of them it lacks. It uses digests, repairs and {@link Checksums}. Nothing carries over to the next
 * poll, so liars cannot accumulate a quorum over several samples.
 */
final class WatermarkPoll {
    /** The number of digests per step. */
    private static final int DIGESTS_MAX = 32;

    /** The number of repairs that each step starts, unless the state is small. */
    private static final int REPAIRS_MAX = 8;

    private final AgentContext local;
    private final Witnesses selected;
    private final long group;
    private final long base;
    private final long startMillis;
    private final List<Witness> witnesses = new ArrayList<>();

    /** The witnesses that lack an entry, by the entry's hash. At most one element for each local entry. */
    private final Map<Hash, BitSet> lacking = new HashMap<>();

    /** The root that {@link #compared} has under each watermark. Computing one may scan the state. */
    private final Map<Long, Hash> roots = new HashMap<>();

    private State compared;
    private long confirmed = Version.NEVER;

    /** This agent's checksums in the current step. Null unless the step has requested those of witnesses. */
    private @Nullable Checksums checksums;

    private int nextDigest;
    private int nextRepair;

    private static final class Witness {
        final int index;
        final Peer peer;
        final int exchange;

        /** Whether a digest is outstanding. Each one admits one response. */
        boolean awaited;

        /** The source of its response, which a NAT may have changed; null without one. */
        @Nullable
        Address source;

        long watermark = Version.NEVER;

        /** Whether it had the same entries as this agent, apart from the tombstones that it has collected. */
        boolean matches;

        /** The ranges in which it has had this agent's entries up to {@link #watermark}. */
        long equalRanges;

        /** Null until it has responded. The poll requests it only from witnesses that lack entries. */
        @Nullable
        History history;

        Witness(int index, Peer peer, int exchange) {
            this.index = index;
            this.peer = peer;
            this.exchange = exchange;
        }

        boolean agrees() {
            return matches || equalRanges == Checksums.ALL_RANGES;
        }
    }

    WatermarkPoll(AgentContext local, Witnesses selected) {
        this.local = local;
        this.selected = selected;
        this.group = local.group();
        this.base = local.state().watermark();
        this.startMillis = local.nowMillis();
        this.compared = local.state();
        selected.peers().forEach(peer -> witnesses.add(new Witness(witnesses.size(), peer, (int) local.nonce())));
        this.nextDigest = local.random().nextInt(Math.max(1, witnesses.size()));
    }

    /** Returns whether the agent's watermark or group has changed, or its group has outgrown the quorum. */
    boolean isObsolete() {
        return base != local.state().watermark()
                || group != local.group()
                || (selected.recounted() && Witnesses.quorumOf(local.roster()) > selected.quorum());
    }

    /** Returns the highest watermark that a quorum has reached, or {@link Version#NEVER} unless it is a higher one. */
    long confirmed() {
        return confirmed;
    }

    /** Sends the next digests. Once a watermark is confirmed, also starts repairs to learn what the witnesses lack. */
    void step(Repair repair) {
        checksums = null;
        if (!compared.equals(local.state())) {
            compared = local.state();
            roots.clear();
            checksums = confirmed == Version.NEVER ? null : new Checksums(compared, confirmed);
        }
        nextDigest = visit(nextDigest, DIGESTS_MAX, witness -> !witness.matches, this::sendDigest);
        if (confirmed != Version.NEVER) {
            nextRepair = visit(
                    nextRepair,
                    compared.size() < Repair.PUSHES_MAX ? DIGESTS_MAX : REPAIRS_MAX,
                    witness -> !witness.matches && witness.watermark > base,
                    witness -> repair.start(witness.peer, selected.reach()));
        }
    }

    private void sendDigest(Witness witness) {
        DatagramWriter datagram = local.open(witness.peer.address(), selected.reach());
        if (checksums != null && witness.watermark == confirmed && !witness.agrees()) {
            datagram.write(new Message.Fetch(Checksums.CONTENT, 0));
        }
        datagram.write(new Message.Digest(witness.exchange));
        witness.awaited = true;
        local.send(witness.peer.address(), datagram);
    }

    /** Visits up to {@code max} witnesses round-robin. Returns the index at which to continue. */
    private int visit(int first, int max, Predicate<Witness> filter, Consumer<Witness> action) {
        int next = first;
        for (int i = 0, visited = 0; i < witnesses.size() && visited < max; i++) {
            Witness witness = witnesses.get(next);
            next = (next + 1) % witnesses.size();
            if (filter.test(witness)) {
                action.accept(witness);
                visited++;
            }
        }
        return next;
    }

    /** Voids all matches, because the agent has received an entry that a higher watermark may cover. */
    void voidMatches() {
        checksums = null;
        witnesses.forEach(witness -> {
            witness.matches = false;
            witness.equalRanges = 0;
            witness.awaited = false;
        });
    }

    /**
     * Records the response to a digest. Returns false if it is not part of this poll.
     *
     * @param watermark the sender's watermark, validated
     */
    boolean onResponse(int exchange, long watermark, DatagramReader header, Reply reply) {
        Witness witness = find(header.sender(), reply);
        if (witness == null || witness.exchange != exchange || !witness.awaited) {
            return false;
        }
        witness.awaited = false;
        witness.source = reply.to();
        witness.equalRanges = watermark == witness.watermark ? witness.equalRanges : 0;
        witness.watermark = watermark <= selected.ceiling() ? watermark : Version.NEVER;
        witness.matches = header.rootIs(rootUnder(watermark));
        confirmed = reachedByQuorum(_ -> true);
        return true;
    }

    private @Nullable Witness find(long sender, Reply reply) {
        for (Witness witness : witnesses) {
            if (witness.peer.id() == sender && reply.reach() == selected.reach()) {
                return witness;
            }
        }
        return null;
    }

    private Hash rootUnder(long watermark) {
        if (roots.size() > DIGESTS_MAX) {
            roots.clear();
        }
        Hasher hasher = local.tools().hasher();
        return roots.computeIfAbsent(watermark, _ -> {
            State collected = compared.collect(watermark);
            return selected.reach() == Scope.SWARM
                    ? collected.root(Scope.SWARM, hasher)
                    : hasher.root(collected.trie().hash(hasher), watermark);
        });
    }

    /** Returns the watermarks above the local one that these witnesses show, in ascending order. */
    private long[] shownBy(Predicate<Witness> filter) {
        return witnesses.stream()
                .filter(witness -> witness.watermark > base && filter.test(witness))
                .mapToLong(witness -> witness.watermark)
                .sorted()
                .toArray();
    }

    private long reachedByQuorum(Predicate<Witness> filter) {
        long[] shown = shownBy(filter);
        return shown.length < selected.quorum() ? Version.NEVER : shown[shown.length - selected.quorum()];
    }

    /** Returns the highest watermark that a quorum with this agent's entries has reached, or {@link Version#NEVER}. */
    long matchedByQuorum() {
        return reachedByQuorum(Witness::agrees);
    }

    /** Returns whether a witness has the confirmed watermark and this agent's entries. */
    boolean isMatchedByOne() {
        return shownBy(witness -> witness.watermark == confirmed && witness.agrees()).length > 0;
    }

    /** Returns the higher watermarks in the group if every witness has this agent's entries, and otherwise none. */
    LongStream matchedByAll() {
        boolean unanimous =
                selected.reach() == Scope.GROUP && witnesses.stream().allMatch(witness -> witness.matches);
        return LongStream.of(shownBy(_ -> unanimous));
    }

    /** Returns whether a datagram is from a witness whose listings count. */
    boolean awaitsListing(DatagramReader header, Reply reply) {
        return lister(header, reply) != null;
    }

    private @Nullable Witness lister(DatagramReader header, Reply reply) {
        Witness witness = confirmed == Version.NEVER ? null : find(header.sender(), reply);
        return witness != null && reply.to().equals(witness.source) ? witness : null;
    }

    /**
     * Records that a peer lacks entries. Returns whether anything was new.
     *
     * @param entries at or below the peer's watermark
     * @param lacked receives those that a quorum lacks
     */
    boolean onLacking(List<Entry> entries, DatagramReader header, Reply reply, Consumer<Entry> lacked) {
        Witness witness = lister(header, reply);
        if (witness == null) {
            return false;
        }
        boolean progress = false;
        if (witness.history == null) {
            reply.add(new Message.Fetch(History.CONTENT, 0));
        }
        for (Entry entry : entries) {
            BitSet votes = entry.version() <= confirmed ? votesOn(entry) : null;
            if (votes != null && !votes.get(witness.index)) {
                progress = true;
                votes.set(witness.index);
                if (votes.cardinality() >= selected.quorum()) {
                    lacking.remove(entry.hash());
                    lacked.accept(entry);
                }
            }
        }
        return progress;
    }

    /** Records a witness's checksums. The response to the digest follows, and may end the poll. */
    void onChecksums(Bytes encoded, DatagramReader header, Reply reply) {
        Witness witness = lister(header, reply);
        if (witness != null && checksums != null && checksums.watermark == witness.watermark) {
            witness.equalRanges |= checksums.equalRanges(encoded, selected.reach());
        }
    }

    void onHistory(History history, long sender, Reply reply) {
        Witness witness = find(sender, reply);
        if (witness != null && reply.to().equals(witness.source)) {
            witness.history = history;
        }
    }

    /**
     * Returns until when a quorum's history continues that of this agent.
     *
     * @param sharedMillis when this agent last shared its state with any agent
     */
    long continuedMillis(long sharedMillis) {
        List<History> all = witnesses.stream()
                .flatMap(witness -> Stream.ofNullable(witness.history))
                .toList();
        // a witness that is returning too has yet to learn the swarm's history
        List<History> current = all.stream()
                .filter(history ->
                        history.endMillis() >= startMillis - local.clock().driftMillisMax())
                .toList();
        long[] seen = (current.isEmpty() ? all : current)
                .stream()
                        .mapToLong(history -> history.endOfPeriodAt(sharedMillis))
                        .sorted()
                        .toArray();
        return seen.length == 0 ? Long.MAX_VALUE : seen[Math.max(0, seen.length - selected.quorum())];
    }

    private @Nullable BitSet votesOn(Entry entry) {
        return lacking.size() < local.state().size()
                ? lacking.computeIfAbsent(entry.hash(), _ -> new BitSet())
                : lacking.get(entry.hash());
    }
}
