package io.murmur.hierarchical.tree.spread;

import io.murmur.hierarchical.tree.spread.OutgoingBatch.Load;
import java.util.ArrayList;
import java.util.List;

/**
 * The local writes that wait for the multicast. An entry's size depends on its seal, which is signed as soon as it is
 * needed. Writes in quick succession therefore wait for each other, and share a signature. A lone one does not wait.
 */
final class OwnWrites {
    private static final long WAIT_NANOS = 50_000_000L;

    /** The entries of a full seal. */
    private static final int SEALED_TOGETHER = 16;

    private List<Load> waiting = new ArrayList<>(1);
    private long bytes;
    private long dueNanos = Long.MAX_VALUE;
    private long lastNanos = Long.MIN_VALUE / 2;

    /** @param streaming whether the swarm's updates are streaming */
    void add(Load load, boolean streaming, long nowNanos) {
        waiting.add(load);
        bytes += load.entry().knownLength();
        boolean waits = streaming && nowNanos - lastNanos < 2 * WAIT_NANOS && waiting.size() < SEALED_TOGETHER;
        dueNanos = Math.min(dueNanos, waits ? nowNanos + WAIT_NANOS : nowNanos);
        lastNanos = nowNanos;
    }

    /** Returns when the writes are due, or {@link Long#MAX_VALUE} if there are none. */
    long dueNanos() {
        return dueNanos;
    }

    long bytes() {
        return bytes;
    }

    List<Load> removeAll() {
        List<Load> all = waiting;
        waiting = new ArrayList<>(1);
        bytes = 0;
        dueNanos = Long.MAX_VALUE;
        return all;
    }
}
