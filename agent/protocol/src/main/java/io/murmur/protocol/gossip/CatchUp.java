package io.murmur.protocol.gossip;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.wire.Children;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.LeafSummaries;
import io.murmur.protocol.wire.Message;
import java.util.ArrayDeque;
import java.util.List;

/**
 * Copies a large state from one peer to a new agent, subtree by subtree. Concurrent repairs would transfer most entries
 * several times, and faster than the agent can verify them.
 *
 * <p>A request is an empty listing of a subtree, and a digest whose response marks the end of the entries. Nothing is
 * retried: {@link Repair} finds whatever the copy has missed.
 */
final class CatchUp {
    /** The number of requests in flight. Their responses fit in the default receive buffer. */
    private static final int WINDOW = 4;

    /** Subtrees at this depth fit in one response, even in the largest state. */
    private static final int DEPTH_MAX = 16;

    /** The copy ends unless it gains this many entries in each period, so that a slow or lying peer cannot prolong it. */
    private static final int PROGRESS_MIN = 2_048;

    private static final int PERIOD_INTERVALS = 10;

    private final AgentContext local;
    private final long intervalNanos;
    private final long peer;
    private final Address address;

    /** A stack, so it has at most 16 subtrees for each level and request in flight. */
    private final ArrayDeque<Subtree> waiting = new ArrayDeque<>();

    /** Oldest first. Their exchange numbers are consecutive, and end before {@link #nextExchange}. */
    private final ArrayDeque<Subtree> requested = new ArrayDeque<>();

    private int nextExchange;
    private long peerWatermark;
    private long activeNanos;
    private int activeSize;
    private long periodNanos;
    private int periodSize;

    private record Subtree(int depth, long path) {
        Subtree child(int index) {
            return new Subtree(depth + Children.BITS, Repair.childPath(depth, path, index));
        }
    }

    /** @param header of a datagram from the peer */
    CatchUp(AgentContext local, long intervalNanos, Address address, DatagramReader header) {
        this.local = local;
        this.intervalNanos = intervalNanos;
        this.address = address;
        this.peer = header.sender();
        this.peerWatermark = header.watermark();
        this.nextExchange = (int) local.random().nextLong();
        startPeriod();
        enqueueChildren(new Subtree(0, 0), 0);
    }

    /** Handles the response to a digest. Returns whether it belongs to this copy. */
    boolean onResponse(int exchange, DatagramReader header) {
        int later = nextExchange - 1 - exchange;
        if (header.sender() != peer || later < 0 || later >= requested.size()) {
            return false;
        }
        peerWatermark = header.watermark();
        closeAllBut(later); // the responses to earlier requests are lost
        return true;
    }

    /** Handles timeouts, and fills the window. Returns false once the copy has ended. */
    boolean advance() {
        // the old entries of a peer with a lower watermark would be refused
        if (peerWatermark < local.replica().watermark() || isSlow()) {
            return false;
        }
        if (local.replica().size() != activeSize) { // a response is late, not lost, while entries arrive
            activeSize = local.replica().size();
            activeNanos = local.nowNanos();
        } else if (local.nowNanos() - activeNanos >= local.timeoutNanos(2 * intervalNanos)) {
            closeAllBut(0);
        }
        while (requested.size() < WINDOW && !waiting.isEmpty()) {
            Subtree next = waiting.pop();
            if (size(next) >= Repair.PUSHES_MAX && next.depth < DEPTH_MAX) {
                enqueueChildren(next, 0); // the response would repeat what the first repair has brought
            } else {
                request(next);
            }
        }
        return !requested.isEmpty();
    }

    private boolean isSlow() {
        if (local.replica().size() - periodSize >= PROGRESS_MIN) {
            startPeriod();
        }
        return local.nowNanos() - periodNanos >= local.timeoutNanos(PERIOD_INTERVALS * intervalNanos);
    }

    private void startPeriod() {
        periodNanos = local.nowNanos();
        periodSize = local.replica().size();
    }

    private void request(Subtree subtree) {
        DatagramWriter datagram = local.open(address);
        datagram.write(new Message.Leaves(subtree.depth, subtree.path, LeafSummaries.of(List.of())));
        datagram.digest(nextExchange++);
        local.send(address, datagram);
        requested.add(subtree);
        activeNanos = local.nowNanos();
    }

    private void closeAllBut(int remaining) {
        activeNanos = local.nowNanos();
        while (requested.size() > remaining) {
            enqueueRest(requested.remove());
        }
    }

    /**
     * Continues where a response was cut off. It has the subtree's first entries in key order. One that is half full
     * may have been full, and have lost datagrams.
     */
    private void enqueueRest(Subtree subtree) {
        int received = Math.min(size(subtree), Repair.PUSHES_MAX);
        if (received < Repair.PUSHES_MAX / 2 || subtree.depth == DEPTH_MAX) {
            return;
        }
        int last = 0;
        for (int seen = size(subtree.child(0)); seen < received; seen += size(subtree.child(last))) {
            last++;
        }
        if (received == Repair.PUSHES_MAX || last < Children.COUNT - 1) {
            enqueueChildren(subtree, last);
        }
    }

    private void enqueueChildren(Subtree parent, int first) {
        for (int child = Children.COUNT - 1; child >= first; child--) {
            waiting.push(parent.child(child));
        }
    }

    private int size(Subtree subtree) {
        return local.replica().trie().sizeAt(subtree.depth, subtree.path);
    }
}
