package io.murmur.sidecar.node;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Lifecycle;
import java.util.function.LongSupplier;

/**
 * Tracks whether an agent that has joined has the swarm's entries. A rolling restart that waited only for membership
 * could replace every copy of an entry. Thread-safe.
 */
final class CatchUp implements Observer {
    /** Under a stream of writes states never match, so it also suffices that no older entry has arrived for this long. */
    private static final long QUIET_NANOS = 3_000_000_000L;

    private final LongSupplier clock;
    private volatile boolean behind;
    private volatile long progressNanos;
    private long joinedNanos;

    CatchUp(LongSupplier clock) {
        this.clock = clock;
    }

    @Override
    public void event(Event event) {
        switch (event) {
            case Event.LifecycleChanged(Lifecycle lifecycle) -> {
                joinedNanos = clock.getAsLong();
                progressNanos = joinedNanos;
                behind |= lifecycle == Lifecycle.JOINING;
            }
            case Event.ExchangeCompleted exchange when exchange.agreement() == Event.Agreement.SAME -> behind = false;
            case Event.EntryApplied applied when behind -> onEntry(applied.delayNanos());
            default -> {}
        }
    }

    private void onEntry(long ageNanos) {
        long now = clock.getAsLong();
        if (ageNanos > now - joinedNanos) {
            progressNanos = now;
        }
    }

    /** Returns the stage for a health report: an agent is still joining until it has caught up once. */
    Lifecycle stage(Lifecycle lifecycle, int liveMembers) {
        if (lifecycle == Lifecycle.READY && (liveMembers == 1 || clock.getAsLong() - progressNanos >= QUIET_NANOS)) {
            behind = false;
        }
        return lifecycle == Lifecycle.READY && behind ? Lifecycle.JOINING : lifecycle;
    }
}
