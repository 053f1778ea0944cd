package io.murmur.protocol.gossip;

import io.murmur.protocol.roster.Address;
import io.murmur.protocol.state.Scope;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.List;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Keeps an agent from requesting more entries than it can reassemble. An offer does not give the entry's size, so while
 * entries arrive in fragments, every request takes a place in {@link Fragments} until it is answered. Other requests
 * wait in a queue for each peer, so that a peer that stalls delays only its own entries.
 */
final class RequestPacer {
    private static final int PEERS_MAX = 16;
    private static final int WAITING_MAX = 4_096;
    private static final int WAITING_PER_PEER_MAX = WAITING_MAX / 2;

    private final Fragments fragments = new Fragments();
    private final List<Sent> sent = new ArrayList<>();
    /** None is empty. The first is served next. */
    private final List<ArrayDeque<Request>> queues = new ArrayList<>();

    private int waiting;

    record Request(long key, long version, Address peer, Scope reach) {}

    private record Sent(Request request, long untilNanos) {}

    Fragments fragments() {
        return fragments;
    }

    boolean hasWaiting() {
        return waiting > 0;
    }

    boolean hasRoom(Address peer) {
        int toPeer = 0;
        for (Sent each : sent) {
            toPeer += each.request.peer.equals(peer) ? 1 : 0;
        }
        return fragments.hasRoom(peer, toPeer, sent.size());
    }

    boolean isSent(long key) {
        return sent.stream().anyMatch(each -> each.request.key == key);
    }

    void onSent(Request request, long untilNanos) {
        sent.add(new Sent(request, untilNanos));
    }

    /** Frees the places of the requests that have timed out, or whose entries are no longer missing. */
    void release(Predicate<Request> missing, long nowNanos) {
        sent.removeIf(each -> each.untilNanos <= nowNanos || !missing.test(each.request));
    }

    /** Queues a request. Returns false if the queues are full, which leaves the entry to a later repair. */
    boolean defer(Request request) {
        ArrayDeque<Request> queue = queueOf(request.peer);
        if (waiting == WAITING_MAX
                || (queue == null ? queues.size() == PEERS_MAX : queue.size() == WAITING_PER_PEER_MAX)) {
            return false;
        }
        if (queue == null) {
            queue = new ArrayDeque<>();
            queues.add(queue);
        }
        queue.add(request);
        waiting++;
        return true;
    }

    private @Nullable ArrayDeque<Request> queueOf(Address peer) {
        for (ArrayDeque<Request> queue : queues) {
            if (queue.element().peer.equals(peer)) {
                return queue;
            }
        }
        return null;
    }

    /** Removes a waiting request for which there is room, taking the peers in turn. Returns null if there is none. */
    @Nullable
    Request poll() {
        for (int i = 0; i < queues.size(); i++) {
            if (hasRoom(queues.get(i).element().peer)) {
                ArrayDeque<Request> queue = queues.remove(i);
                Request next = queue.remove();
                waiting--;
                if (!queue.isEmpty()) {
                    queues.add(queue);
                }
                return next;
            }
        }
        return null;
    }
}
