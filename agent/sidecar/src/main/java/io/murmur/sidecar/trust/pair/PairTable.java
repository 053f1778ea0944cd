package io.murmur.sidecar.trust.pair;

import io.murmur.protocol.roster.Address;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.trust.security.PairKey;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The pair keys: by address for sending, and by session for receiving, so that a peer's source address may differ from
 * the one that it listens at. The least recently used address is evicted first.
 */
final class PairTable {
    /** Two agents that greet each other at once establish two sessions, and each may send in a different one. */
    private static final int SESSIONS_PER_ADDRESS = 2;

    private static final int UNANSWERED_MIN = 3;
    private static final long UNANSWERED_NANOS = 500_000_000;

    private final int addressesMax;
    private final LinkedHashMap<Address, Pair> pairs = new LinkedHashMap<>(16, 0.75f, true);
    private final Map<Long, Session> sessions = new HashMap<>();
    private final Map<Long, Holder> holders = new HashMap<>();
    /** Cookies issued until then may belong to an evicted session. Its keys must not recur with a new counter. */
    private long evictedNanos = Long.MIN_VALUE;

    private record Session(Address address, PairKey key, Credentials peer) {}

    /** The public key that holds an id, and its number of sessions. */
    private record Holder(Bytes publicKey, int sessions) {}

    /** The sessions with one address, the newest first. It outlasts them, so that their greetings stay outdated. */
    static final class Pair {
        private final ArrayDeque<Session> sessions = new ArrayDeque<>(SESSIONS_PER_ADDRESS + 1);
        private long establishedNanos;
        private long confirmedCookieNanos = Long.MIN_VALUE;
        /** What the peer announced in the last handshake. */
        boolean current;

        private boolean suspended;
        private boolean idle;
        private int unanswered;
        private long unansweredSinceNanos;

        PairKey key() {
            return sessions.getFirst().key;
        }

        long establishedNanos() {
            return establishedNanos;
        }

        /** Counts a datagram to the peer. Returns whether several have had no response for a while. */
        boolean countUnanswered(long nowNanos) {
            if (unanswered == 0) {
                unansweredSinceNanos = nowNanos;
            }
            unanswered = Math.min(unanswered + 1, UNANSWERED_MIN);
            return unanswered == UNANSWERED_MIN && nowNanos - unansweredSinceNanos > UNANSWERED_NANOS;
        }

        private boolean canSend() {
            return !suspended && !sessions.isEmpty() && !key().isExhausted();
        }
    }

    PairTable(int addressesMax) {
        this.addressesMax = addressesMax;
    }

    /** Returns the pair in which to send to an address, or null if it needs a handshake. */
    @Nullable
    Pair at(Address to) {
        Pair pair = pairs.get(to);
        return pair != null && pair.canSend() ? pair : null;
    }

    /** Returns the key of an incoming session. */
    @Nullable
    PairKey find(long session) {
        Session found = sessions.get(session);
        return found == null ? null : found.key;
    }

    /** Records an authentic datagram of a session, and returns its sender. */
    long onReceived(long session) {
        Session found = Objects.requireNonNull(sessions.get(session));
        Pair pair = Objects.requireNonNull(pairs.get(found.address));
        pair.unanswered = 0;
        pair.idle = false;
        return found.key.peer();
    }

    /** Returns whether a handshake with this agent's cookie is a duplicate, or older than an established one. */
    boolean isOutdated(Cookies.Issued cookie, PairKey.Role role) {
        Pair pair = pairs.get(cookie.address());
        if (cookie.nanos() <= evictedNanos) {
            return true;
        }
        // an initiator that has confirmed sends at once, so its session is needed even beside a newer one
        return pair != null
                && cookie.nanos()
                        <= (role == PairKey.Role.INITIATOR ? pair.establishedNanos : pair.confirmedCookieNanos);
    }

    /** Returns whether another public key has the peer's id, or another session has the key's id. */
    boolean conflicts(PairKey key, Credentials peer) {
        Holder holder = holders.get(key.peer());
        return sessions.containsKey(key.incomingSession())
                || (holder != null && !holder.publicKey.equals(peer.publicKey()));
    }

    /** Makes a session the one for sending to the cookie's address. */
    void add(Cookies.Issued cookie, PairKey.Role role, PairKey key, Credentials peer, long nowNanos) {
        Pair pair = pairs.computeIfAbsent(cookie.address(), _ -> new Pair());
        Session session = new Session(cookie.address(), key, peer);
        pair.sessions.addFirst(session);
        pair.establishedNanos = nowNanos;
        pair.suspended = false;
        pair.idle = false;
        pair.unanswered = 0;
        if (role == PairKey.Role.RESPONDER) {
            pair.confirmedCookieNanos = cookie.nanos();
        }
        sessions.put(key.incomingSession(), session);
        holders.merge(
                key.peer(), new Holder(peer.publicKey(), 1), (old, _) -> new Holder(old.publicKey, old.sessions + 1));
        if (pair.sessions.size() > SESSIONS_PER_ADDRESS) {
            release(pair.sessions.removeLast());
        }
        if (pairs.size() > addressesMax) {
            drop(pairs.pollFirstEntry().getValue());
        }
    }

    /** Removes the addresses that have sent nothing since the last call and whose peers all match, and returns them. */
    List<Address> removeIdle(Predicate<Credentials> gone) {
        List<Address> removed = new ArrayList<>();
        pairs.forEach((address, pair) -> {
            if (pair.idle && pair.sessions.stream().allMatch(session -> gone.test(session.peer))) {
                removed.add(address);
            }
            pair.idle = true;
        });
        removed.forEach(address -> drop(Objects.requireNonNull(pairs.remove(address))));
        return removed;
    }

    private void drop(Pair pair) {
        pair.sessions.forEach(this::release);
        evictedNanos = Math.max(evictedNanos, pair.establishedNanos);
    }

    /** Stops sending under a pair key to an address, until the next handshake. */
    void suspend(Address address) {
        Pair pair = pairs.get(address);
        if (pair != null) {
            pair.suspended = true;
        }
    }

    void suspendAll() {
        pairs.values().forEach(pair -> pair.suspended = true);
    }

    /** Returns the address to which the agent currently sends in a session, or null. */
    @Nullable
    Address destination(long outgoingSession) {
        Session session = sessions.get(PairKey.reverse(outgoingSession));
        Pair pair = session == null ? null : at(session.address);
        return session != null && pair != null && pair.key().equals(session.key) ? session.address : null;
    }

    /** Returns whether the agent currently sends in a session, and has not reached a counter. */
    boolean hasYetToSend(long outgoingSession, long counter) {
        PairKey key = find(PairKey.reverse(outgoingSession));
        return key != null && destination(outgoingSession) != null && !key.hasSent(counter);
    }

    void evictIf(Predicate<Credentials> evicted) {
        for (Pair pair : pairs.values()) {
            if (pair.sessions.stream().anyMatch(session -> evicted.test(session.peer))) {
                pair.sessions.forEach(this::release);
                pair.sessions.clear();
            }
        }
    }

    /** Returns what the agent at each address presented last, without duplicates. */
    List<Credentials> peers() {
        return pairs.values().stream()
                .flatMap(pair -> pair.sessions.stream().limit(1))
                .map(Session::peer)
                .distinct()
                .toList();
    }

    private void release(Session session) {
        sessions.remove(session.key.incomingSession());
        holders.computeIfPresent(
                session.key.peer(), (_, old) -> old.sessions == 1 ? null : new Holder(old.publicKey, old.sessions - 1));
    }
}
