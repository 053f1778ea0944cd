package io.murmur.protocol.gossip;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.TreeLinks;
import io.murmur.protocol.host.TreeLinks.Peer;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Kind;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.HandoverMessage;
import io.murmur.protocol.wire.Message;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Set;

/**
 * Counts the replicas of an entry; a newer entry for the same key also counts. A peer is counted only on evidence: a
 * matching root, or the tail of the entry's encoding, which is requested like any other fragment. For a large value the
 * peer must also return the tail of the value. Agents of other groups are queried if the group is too small.
 * Ephemeral peers do not count beside lasting members.
 */
public final class ReplicaCounter {
    /** The maximum number of entries tracked at once. The oldest is evicted. */
    private static final int OPEN_MAX = 256;
    /** The maximum number of peers queried per call. */
    private static final int QUERIES_MAX = 8;
    /**
     * The length of the tail that a peer must return. It includes part of the owner's signature, if any, and so
     * distinguishes two entries of the same version.
     */
    private static final int TAIL_BYTES = 32;

    private static final int DRAWS_MAX = 64;
    /** Beyond this number of queried agents of other groups, those that did not confirm are dropped. */
    private static final int OUTSIDERS_MAX = 512;

    private final AgentContext local;
    private final TreeLinks links;
    private final long eagerBytesMax;
    private final List<Tally> open = new ArrayList<>();

    /**
     * The confirmations for one entry.
     *
     * @param withEntry the peers that have confirmed the entry
     * @param withValue the peers that have confirmed its large value, if it has one
     * @param outsiders the agents of other groups that were queried; the roster does not say whether they live
     */
    private record Tally(Entry entry, Set<Long> withEntry, Set<Long> withValue, Set<Long> outsiders) {
        boolean hasLargeValue() {
            return entry.kind() == Kind.REFERENCE;
        }

        boolean isConfirmedBy(long peer) {
            return withEntry.contains(peer) && (!hasLargeValue() || withValue.contains(peer));
        }
    }

    ReplicaCounter(AgentContext local, TreeLinks links, long eagerBytesMax) {
        this.eagerBytesMax = eagerBytesMax;
        this.local = local;
        this.links = links;
    }

    /**
     * Returns the number of live agents confirmed to have a local write, including this one. Below {@code wanted},
     * queries more peers; their responses count in the next call.
     */
    public int count(Entry entry, int wanted) {
        Tally tally = track(entry);
        int known = 1;
        for (long peer : tally.withEntry) {
            Member member = local.roster().find(peer);
            boolean live = tally.outsiders.contains(peer) || (member != null && counts(member));
            known += live && tally.isConfirmedBy(peer) ? 1 : 0;
        }
        if (tally.hasLargeValue() && entry.referenceBytes() > eagerBytesMax) {
            requestCopies(tally, Math.min(wanted - known, QUERIES_MAX));
        }
        query(tally, Math.min(wanted - known, QUERIES_MAX));
        int members = local.roster().live()
                - (local.roster().ephemeral() > 0 && hasLasting()
                        ? local.roster().ephemeral()
                        : 0);
        if (known < wanted && wanted > members && entry.scope() == Scope.SWARM) {
            queryOutsiders(tally, wanted - members);
        }
        return known;
    }

    private boolean counts(Member peer) {
        return peer.status().live() && !(peer.ephemeral() && hasLasting());
    }

    private boolean hasLasting() {
        return local.roster().any(member -> !member.ephemeral());
    }

    /** Asks members to store a value that none would fetch by itself. */
    private void requestCopies(Tally tally, int peers) {
        Entry entry = tally.entry;
        Message request = new HandoverMessage.Request(0, List.of(HandoverMessage.Single.of(entry, true))).wrap();
        Member peer = null;
        for (int visited = 0, asked = 0; asked < peers && visited < local.peers(); visited++) {
            peer = Holders.next(local, entry.reference(), peer == null ? 0 : peer.id());
            if (peer != null && counts(peer) && !tally.isConfirmedBy(peer.id())) {
                asked++;
                local.send(peer.address(), request);
                query(tally, peer.id(), peer.address(), Scope.GROUP);
            }
        }
    }

    /** Queries random agents of other groups. Some may have failed, so the choice is wider than what is needed. */
    private void queryOutsiders(Tally tally, int needed) {
        tally.outsiders.removeIf(id -> tally.outsiders.size() > OUTSIDERS_MAX && !tally.isConfirmedBy(id));
        List<Peer> candidates = new ArrayList<>(links.remotePeers(2 * needed + QUERIES_MAX));
        candidates.removeIf(peer -> tally.outsiders.contains(peer.id()) && tally.isConfirmedBy(peer.id()));
        for (int i = 0; i < QUERIES_MAX && !candidates.isEmpty(); i++) {
            Peer peer = candidates.remove(local.random().nextInt(candidates.size()));
            tally.outsiders.add(peer.id());
            query(tally, peer.id(), peer.address(), Scope.SWARM);
        }
    }

    private Tally track(Entry entry) {
        for (Tally tally : open) {
            if (tally.entry.equals(entry)) {
                return tally;
            }
        }
        if (open.size() >= OPEN_MAX) {
            open.removeFirst();
        }
        Tally tally = new Tally(entry, new LinkedHashSet<>(), new LinkedHashSet<>(), new LinkedHashSet<>());
        open.add(tally);
        return tally;
    }

    private void query(Tally tally, int peers) {
        Set<Long> queried = new LinkedHashSet<>();
        for (int draw = 0; queried.size() < peers && draw < DRAWS_MAX; draw++) {
            Member peer = local.randomLastingPeer();
            if (peer != null && !tally.isConfirmedBy(peer.id()) && queried.add(peer.id())) {
                query(tally, peer.id(), peer.address(), Scope.GROUP);
            }
        }
    }

    private void query(Tally tally, long peer, Address at, Scope reach) {
        Entry entry = tally.entry;
        if (!tally.withEntry.contains(peer)) {
            local.send(at, new Message.Want(entry.key().prefix(), tailOffset(entry)), reach);
        }
        if (tally.hasLargeValue() && !tally.withValue.contains(peer)) {
            local.send(at, new Message.Fetch(entry.reference(), (int) entry.referenceBytes() - 1), reach);
        }
    }

    private static int tailOffset(Entry entry) {
        return Math.max(1, entry.encodedLength() - TAIL_BYTES);
    }

    /** Handles a fragment that may confirm an entry. */
    void confirm(Message.Fragment part, long peer) {
        for (Tally tally : open) {
            if (tally.entry.key().prefix() == part.key() && confirms(part, tally.entry)) {
                tally.withEntry.add(peer);
            }
        }
    }

    private static boolean confirms(Message.Fragment part, Entry entry) {
        if (part.version() != entry.version()) {
            return part.version() > entry.version();
        }
        byte[] bytes = entry.encode();
        int at = part.offset();
        return at == tailOffset(entry)
                && part.total() == bytes.length
                && part.part().equals(Bytes.copyOf(bytes, at, bytes.length - at));
    }

    /** Handles a chunk that may confirm a large value. */
    void confirm(Message.Chunk part, long peer) {
        for (Tally tally : open) {
            if (part.total() > 0
                    && tally.hasLargeValue()
                    && tally.entry.reference().equals(part.content())) {
                tally.withValue.add(peer);
            }
        }
    }

    /** Records a matching root, which confirms every entry in the shared scope. */
    void agreed(long peer, Scope reach) {
        for (Tally tally : open) {
            Hash key = tally.entry.key();
            Entry stored = local.state().get(key);
            if (tally.entry.scope().reaches(reach) && stored != null && !tally.entry.supersedes(stored)) {
                tally.withEntry.add(peer);
            }
        }
    }
}
