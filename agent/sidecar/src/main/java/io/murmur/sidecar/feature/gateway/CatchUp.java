package io.murmur.sidecar.feature.gateway;

import java.util.ArrayList;
import java.util.List;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.TimeUnit;

/**
 * Delays tasks until a gateway has been running and in touch with the others for a while. One that was paused or cut
 * off would otherwise delete keys that their job has written again at its next gateway.
 */
final class CatchUp {
    /** Several rounds of gossip. */
    static final long NANOS = TimeUnit.SECONDS.toNanos(10);

    private final Queue<Runnable> added = new ConcurrentLinkedQueue<>();
    private final List<Runnable> waiting = new ArrayList<>();
    private long sinceNanos;
    private long tickNanos;

    /** Thread-safe. */
    void after(Runnable task) {
        added.add(task);
    }

    /** Runs the tasks that are due. Call it every second, from one thread at a time. */
    void tick(boolean inTouch, long nowNanos) {
        if (!inTouch || nowNanos - tickNanos > ConnectedJob.LEASE_NANOS) {
            sinceNanos = nowNanos;
        }
        tickNanos = nowNanos;
        if (nowNanos - sinceNanos >= NANOS) {
            waiting.forEach(Runnable::run);
            waiting.clear();
        }
        while (!added.isEmpty() && (waiting.isEmpty() || sinceNanos == nowNanos)) {
            waiting.add(added.remove());
            sinceNanos = nowNanos;
        }
    }
}
