package io.murmur.sidecar.trust.pair;

import com.github.benmanes.caffeine.cache.Caffeine;
import com.github.benmanes.caffeine.cache.LoadingCache;
import io.murmur.protocol.roster.Address;
import io.murmur.sidecar.os.transport.Addresses;
import io.murmur.sidecar.trust.security.Envelope;
import java.net.InetSocketAddress;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;

/**
 * Caches per-peer state: the socket address, which is costly to build, and the swarm key that the peer
 * uses. Only authenticated datagrams update the latter. Confined to the event loop.
 */
final class Peers {
    /** The maximum number of consecutive undecryptable copies from a known peer, which sends one for each of its keys. */
    static final int COPIES_MAX = 6;

    /** How long a peer may ignore greetings before that is reported. */
    static final long GREETING_TIMEOUT_NANOS = 5_000_000_000L;

    /** After so many datagrams without any in return, the peer may have been replaced by an agent of 0.8. */
    static final int UNANSWERED_MAX = 3;

    private static final long RETRY_NANOS = 1_000_000_000L;
    private static final long NEVER = Long.MIN_VALUE;

    private final LoadingCache<Address, Peer> peers;
    private Map<Address, Peer> seeds = Map.of();

    /** The state of one peer address. */
    static final class Peer {
        private final InetSocketAddress socket;
        private int keyId = -1;
        private int rejected;
        private long unanswered;
        private long retryNanos = NEVER;
        /** {@link Envelope#isFromCurrentRelease} of its last datagram. */
        boolean current;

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
            unanswered = 0;
        }

        /** Counts a datagram without a pair key, and returns its envelope. Every release opens a single one. */
        int nextVersion(long nowNanos) {
            if (!current) {
                return keyId < 0 ? Envelope.SINGLE : 2;
            }
            if (++unanswered <= UNANSWERED_MAX || nowNanos < retryNanos) {
                return Envelope.PREFIXED;
            }
            retryNanos = nowNanos + RETRY_NANOS;
            return Envelope.SINGLE;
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

    Peers(int peersMax) {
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

    void remove(Address address) {
        peers.invalidate(address);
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
}
