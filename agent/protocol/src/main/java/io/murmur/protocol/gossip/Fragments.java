package io.murmur.protocol.gossip;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.transfer.Reassembly;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.CreationContext;
import io.murmur.protocol.wire.ExpiryMark;
import io.murmur.protocol.wire.Message;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Fragments and reassembles entries that do not fit in a datagram. Concurrent reassemblies are bounded. */
public final class Fragments {
    /** The number of fragments or chunks that respond to one request. */
    static final int WINDOW = 8;
    /** Their length in bytes, which fits in any datagram. */
    static final int PART_BYTES = 1_000;

    private static final int ATTEMPTS_MAX = 8;
    private static final int OPEN_MAX = 64;
    private static final int OPEN_PER_PEER_MAX = 16;
    private static final int COMPLETED_MAX = 2 * OPEN_MAX;

    /** How long a completed entry is remembered. Its first fragment may have been requested from several peers. */
    private static final long COMPLETED_NANOS = 2_000_000_000L;

    /** The number of peers that retries rotate through. */
    private static final int PEERS_MAX = 3;

    private final List<Open> open = new ArrayList<>(1);
    private final ArrayDeque<Completed> completed = new ArrayDeque<>(1);

    private record Completed(long key, long version, long untilNanos) {}

    /** An entry being reassembled. It is too short for a window that grows, and may come from several peers. */
    private static final class Open {
        final long key;
        final long version;
        final @Nullable CreationContext context;
        final Reassembly assembly;
        final Scope reach;
        /** The peer that sent the first fragment. */
        final Address source;
        /** The peers known to have it. The last one is tried next. */
        final ArrayDeque<Address> peers;

        int windowEnd = PART_BYTES;
        int attempts;
        long progressNanos;

        Open(Message.Fragment first, Reply reply) {
            key = first.key();
            version = first.version();
            context = first.context();
            assembly = new Reassembly(first.total(), PART_BYTES);
            reach = reply.reach();
            source = reply.to();
            peers = new ArrayDeque<>(List.of(source));
        }

        /** Returns the request for a window from the first missing fragment, and restarts the timeout. */
        Message.Want request(long nowNanos) {
            progressNanos = nowNanos;
            windowEnd = assembly.received() + WINDOW * PART_BYTES;
            return new Message.Want(key, assembly.received());
        }

        /** Adds a peer that has the entry. It is tried next, because the others may be busy serving it. */
        void add(Address peer) {
            if (!peers.contains(peer)) {
                peers.add(peer);
                if (peers.size() > PEERS_MAX) {
                    peers.remove();
                }
            }
        }

        /** Two owners can write a key with the same version. Fragments name no owner, but their lengths may differ. */
        boolean mayBeSupersededBy(Message.Fragment fragment) {
            return Long.compareUnsigned(version, fragment.version()) < 0
                    || (version == fragment.version() && assembly.total() != fragment.total());
        }

        /** Returns the peer for the next retry. */
        Address next() {
            Address next = peers.removeLast();
            peers.addFirst(next);
            return next;
        }
    }

    /**
     * A reassembled entry.
     *
     * @param bytes its encoding
     * @param context the creation context from the first fragment, or null
     */
    record Assembled(Bytes bytes, @Nullable CreationContext context) {}

    /**
     * Sends one window of fragments, or as many as the send budget allows; the peer requests the rest. A request for
     * offset 0 gets only the first fragment, because it may have gone to several peers.
     */
    static void send(Entry entry, boolean expires, int offset, @Nullable CreationContext context, Reply reply) {
        byte[] bytes = entry.encode();
        int end = Math.min(bytes.length, offset == 0 ? 1 : offset + WINDOW * PART_BYTES);
        for (int at = offset; at < end && reply.acceptsEntries(); at += PART_BYTES) {
            Message fragment = fragment(entry, bytes, at, at == 0 ? context : null);
            reply.addTogether(expires ? List.of(ExpiryMark.of(entry), fragment) : List.of(fragment));
        }
    }

    /** Returns the first fragment of an entry. The receiver requests the others. */
    public static Message.Fragment first(Entry entry, @Nullable CreationContext context) {
        return fragment(entry, entry.encode(), 0, context);
    }

    private static Message.Fragment fragment(Entry entry, byte[] bytes, int offset, @Nullable CreationContext context) {
        Bytes part = Bytes.copyOf(bytes, offset, Math.min(PART_BYTES, bytes.length - offset));
        return new Message.Fragment(entry.key().prefix(), entry.version(), bytes.length, offset, part, context);
    }

    /** Handles a fragment, and requests the next window when one is complete. Returns the entry once reassembled. */
    @Nullable
    Assembled accept(Message.Fragment fragment, Reply reply, long nowNanos) {
        Open entry = find(fragment, reply, nowNanos);
        if (entry == null) {
            return null;
        }
        int received = entry.assembly.received();
        if (fragment.offset() < entry.windowEnd && entry.assembly.accept(fragment.offset(), fragment.part())) {
            entry.progressNanos = nowNanos;
            entry.attempts = fragment.offset() == received ? 0 : entry.attempts;
        }
        if (!entry.assembly.isComplete()) {
            if (entry.assembly.received() >= entry.windowEnd) {
                reply.add(entry.request(nowNanos));
            }
            return null;
        }
        open.remove(entry);
        completed.add(new Completed(entry.key, entry.version, nowNanos + COMPLETED_NANOS));
        return new Assembled(entry.assembly.bytes(), entry.context);
    }

    private @Nullable Open find(Message.Fragment fragment, Reply reply, long nowNanos) {
        Open known = open.stream()
                .filter(entry -> entry.key == fragment.key())
                .findFirst()
                .orElse(null);
        if (known != null && known.mayBeSupersededBy(fragment)) {
            open.remove(known); // superseded, so peers will not send the rest
            if (fragment.offset() > 0) {
                reply.add(new Message.Want(fragment.key(), 0));
            }
        } else if (known != null) {
            boolean same = known.version == fragment.version();
            if (same && fragment.offset() == 0) {
                known.add(reply.to());
            }
            return same ? known : null;
        }
        if (fragment.offset() != 0
                || fragment.total() > Entry.BYTES_MAX
                || !hasRoom(reply.to(), 0, 0)
                || isCompleted(fragment, nowNanos)) {
            return null;
        }
        Open started = new Open(fragment, reply);
        started.progressNanos = nowNanos;
        open.add(started);
        return started;
    }

    /** Returns whether a peer may start another reassembly, beside those that are reserved for it and for all. */
    boolean hasRoom(Address peer, int reservedForPeer, int reserved) {
        int ofPeer = reservedForPeer;
        for (Open entry : open) {
            ofPeer += entry.source.equals(peer) ? 1 : 0;
        }
        return ofPeer < OPEN_PER_PEER_MAX && open.size() + reserved < OPEN_MAX;
    }

    boolean isOpen(long key) {
        for (Open entry : open) {
            if (entry.key == key) {
                return true;
            }
        }
        return false;
    }

    /** Returns whether no entry is being reassembled, or has been recently. */
    boolean isIdle(long nowNanos) {
        expireCompleted(nowNanos);
        return open.isEmpty() && completed.isEmpty();
    }

    private boolean isCompleted(Message.Fragment fragment, long nowNanos) {
        expireCompleted(nowNanos);
        return completed.stream().anyMatch(each -> each.key == fragment.key() && each.version == fragment.version());
    }

    private void expireCompleted(long nowNanos) {
        while (!completed.isEmpty()
                && (completed.size() > COMPLETED_MAX || completed.getFirst().untilNanos <= nowNanos)) {
            completed.remove();
        }
    }

    /** Handles an offer. Returns true if the entry is already being reassembled, so that only the rest is needed. */
    boolean offered(Message.Offer offer, Reply reply, long nowNanos, long timeoutNanos) {
        for (Open entry : open) {
            if (entry.key == offer.key() && entry.version == offer.version()) {
                entry.add(reply.to());
                if (nowNanos - entry.progressNanos >= timeoutNanos) {
                    reply.add(entry.request(nowNanos));
                }
                return true;
            }
        }
        return false;
    }

    /** Retries reassemblies that made no progress in {@code timeoutNanos}, and abandons those out of retries. */
    void retryStalled(AgentContext local, long timeoutNanos) {
        open.removeIf(entry -> entry.attempts > ATTEMPTS_MAX);
        for (Open entry : open) {
            if (local.nowNanos() - entry.progressNanos >= timeoutNanos) {
                entry.attempts++;
                local.send(entry.next(), entry.request(local.nowNanos()), entry.reach);
            }
        }
    }
}
