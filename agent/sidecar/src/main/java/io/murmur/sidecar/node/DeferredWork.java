package io.murmur.sidecar.node;

import io.murmur.hierarchical.wire.Family;
import io.murmur.protocol.wire.DatagramPeek;
import java.util.ArrayDeque;
import java.util.Queue;
import java.util.function.LongSupplier;

/** A FIFO queue of work that is deferred so that probes and elections are handled first. Confined to the event loop. */
final class DeferredWork {
    /** About 5 MB of datagrams. Delayed responses slow the senders down long before this is reached. */
    private static final int CAPACITY = 4_096;
    /** How long deferred work may run before the event loop polls for probes. */
    private static final long SLICE_NANOS = 1_000_000;

    private final Queue<Runnable> queue = new ArrayDeque<>();
    private final LongSupplier nanos;

    /** Whether the last time slice left work undone. */
    private boolean behind;

    DeferredWork(LongSupplier nanos) {
        this.nanos = nanos;
    }

    boolean isEmpty() {
        return queue.isEmpty();
    }

    boolean isFull() {
        return queue.size() >= CAPACITY;
    }

    /**
     * Returns whether a datagram must be handled at once. A probe always is. The tree's messages keep their place
     * unless there is a backlog, which can last for seconds while a new agent verifies the swarm's entries.
     */
    boolean isBypassedBy(byte[] bytes, int offset, int length) {
        return DatagramPeek.isProbe(bytes, offset, length)
                || (behind && DatagramPeek.hasExtension(bytes, offset, length, Family::isUrgent));
    }

    void add(Runnable work) {
        queue.add(work);
    }

    /** Runs queued work for one time slice. Returns whether any is left. */
    boolean runSlice() {
        long end = nanos.getAsLong() + SLICE_NANOS;
        while (!queue.isEmpty() && nanos.getAsLong() - end < 0) {
            queue.remove().run();
        }
        behind = !queue.isEmpty();
        return behind;
    }

    void clear() {
        queue.clear();
        behind = false;
    }
}
