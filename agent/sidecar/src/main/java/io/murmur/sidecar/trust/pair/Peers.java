package io.murmur.sidecar.trust.pair;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import io.murmur.protocol.roster.Address;
import io.murmur.sidecar.os.transport.Addresses;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Caches per-peer state: the socket address, which is costly to build, and the envelope versions and key that the peer
 * uses. Only authenticated datagrams update the latter. Confined to the event loop.
 */
final class Peers {
    /** Unanswered version 2 datagrams to a new seed before version 1 is tried as well. */
    static final int UNANSWERED_MAX = 3;
    /** The same threshold for a seed that has used version 2, which a release 0.1 agent may since have replaced. */
    static final int UNANSWERED_LONG_MAX = 64;
    /** Consecutive version 1 datagrams after which a peer is assumed to support only version 1. */
    static final int DOWNGRADE_STREAK = 16;
    /** Consecutive version 1 datagrams after which a peer that has used version 2 is sent both versions. */
    static final int FALLBACK_STREAK = 4;
    /**
     * One in this many datagrams to a version 1 peer is also sent in version 2, in case both sides fell back by
     * mistake.
     */
    static final int UPGRADE_PROBE_INTERVAL = 32;

    /** The maximum number of consecutive undecryptable copies from a known peer: one per key and version. */
    static final int COPIES_MAX = 6;

    /** How long a peer may ignore greetings before it counts as an agent of an earlier release. */
    static final long GREETING_TIMEOUT_NANOS = 5_000_000_000L;

    private static final long NEVER = Long.MIN_VALUE;

    private final LoadingCache<Address, Peer> peers;
    private final boolean versionTwoOnly;
    private Map<Address, Peer> seeds = Map.of();

    /** The envelope versions in which a datagram is sent. */
    enum Versions {
        ONE,
        /** Both, version 1 first. The second copy shows a peer that supports both that version 2 suffices. */
        BOTH,
        TWO
    }

    /** The state of one peer address. */
    static final class Peer {
        private final InetSocketAddress socket;
        private int keyId = -1;
        private int rejected;
        private boolean usedVersionTwo;
        private int versionOneStreak;
        private int unanswered;
        private int sent;
        private long outdatedSinceNanos = NEVER;

        Peer(Address address) {
            socket = Addresses.socket(address);
        }

        InetSocketAddress socket() {
            return socket;
        }

        /** Records the id of the swarm key that the peer last used. */
        void recordKey(int id) {
            keyId = id;
            rejected = 0;
        }

        /**
         * Counts an undecryptable datagram. Returns whether it may be one of the copies that a peer sends under each of
         * its keys.
         */
        boolean mayBeCopy() {
            return ++rejected <= COPIES_MAX;
        }

        /** Records a datagram without a pair key. Returns whether the peer has ignored greetings for too long. */
        boolean ignoresGreetings(long nowNanos) {
            if (outdatedSinceNanos == NEVER) {
                outdatedSinceNanos = nowNanos;
            }
            return nowNanos - outdatedSinceNanos > GREETING_TIMEOUT_NANOS;
        }

        /**
         * Returns whether the peer is known to encrypt with this key. If not, it may have only an older key during a
         * rotation.
         */
        boolean usesKey(int id) {
            return keyId == id;
        }
    }

    /** Creates an empty cache. Version 1 is never used if {@code versionMin} is 2 or more. */
    Peers(int peersMax, int versionMin) {
        versionTwoOnly = versionMin > 1;
        peers = Caffeine.newBuilder()
                .maximumSize(peersMax)
                .executor(Runnable::run)
                .build(this::load);
    }

    private Peer load(Address address) {
        Peer seed = seeds.get(address);
        return seed == null ? new Peer(address) : seed;
    }

    Peer at(Address address) {
        return peers.get(address);
    }

    /**
     * Returns whether an undecryptable datagram indicates a non-member. During key rotation, members send copies under
     * keys that this agent may lack.
     */
    boolean isNonMember(Address from) {
        Peer known = peers.getIfPresent(from);
        return known == null || known.keyId < 0 || !known.mayBeCopy();
    }

    /** Records a host message, which shows that the peer understands greetings. */
    void onHostMessage(Address from) {
        Peer known = peers.getIfPresent(from);
        if (known != null) {
            known.outdatedSinceNanos = NEVER;
        }
    }

    Set<Address> seeds() {
        return seeds.keySet();
    }

    /** Sets the seed addresses, whose state survives cache eviction. */
    void seeds(List<Address> addresses) {
        Map<Address, Peer> next = new LinkedHashMap<>();
        addresses.forEach(address -> next.put(address, peers.get(address)));
        seeds = next;
    }

    /**
     * Records an authenticated datagram and its envelope version. Returns whether the peer sends version 1 alone, and
     * not as a copy of version 2.
     */
    boolean onReceived(Address from, int version) {
        if (versionTwoOnly) {
            return false;
        }
        Peer peer = peers.get(from);
        peer.unanswered = 0;
        if (version == 1) {
            peer.versionOneStreak++;
        } else {
            peer.usedVersionTwo = true;
            peer.versionOneStreak = 0;
        }
        return peer.versionOneStreak > 1;
    }

    /**
     * Returns the versions for the next datagram to a peer.
     *
     * @param versionOneInUse whether any agent in the swarm uses version 1
     */
    Versions versions(Address to, Peer peer, boolean versionOneInUse) {
        if (versionTwoOnly) {
            return Versions.TWO;
        }
        int unanswered = peer.unanswered++;
        if (peer.versionOneStreak >= DOWNGRADE_STREAK) {
            return ++peer.sent % UPGRADE_PROBE_INTERVAL == 0 ? Versions.BOTH : Versions.ONE;
        }
        boolean mayBeOld = peer.versionOneStreak >= (peer.usedVersionTwo ? FALLBACK_STREAK : 1);
        boolean silent =
                unanswered >= (peer.usedVersionTwo ? UNANSWERED_LONG_MAX : UNANSWERED_MAX) && seeds.containsKey(to);
        boolean unknown = versionOneInUse && !peer.usedVersionTwo;
        return mayBeOld || silent || unknown ? Versions.BOTH : Versions.TWO;
    }
}
