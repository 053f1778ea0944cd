package io.murmur.sidecar.node;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.Scope;
import org.junit.jupiter.api.Test;

class CatchUpTest {
    private static final long SECOND = 1_000_000_000L;
    private static final Entry ENTRY = Entry.put(new Origin(1, 1, Scope.SWARM), new byte[1], new byte[1], new Hasher());

    private long nowNanos;
    private final CatchUp catchUp = new CatchUp(() -> nowNanos);

    CatchUpTest() {
        catchUp.event(new Event.LifecycleChanged(Lifecycle.JOINING));
        nowNanos += 60 * SECOND;
        catchUp.event(new Event.LifecycleChanged(Lifecycle.READY));
    }

    private Lifecycle afterEntries(int seconds, long ageNanos) {
        for (int i = 0; i < seconds; i++) {
            nowNanos += SECOND;
            catchUp.event(new Event.EntryApplied(ENTRY, 2, 1, ageNanos, null));
        }
        return catchUp.stage(Lifecycle.READY, 3);
    }

    @Test
    void anAgentIsJoiningUntilItsStateEqualsAPeers() {
        catchUp.event(new Event.ExchangeCompleted(1, 2, Event.Agreement.DIFFERENT, 1));
        assertEquals(Lifecycle.JOINING, afterEntries(20, 3_600 * SECOND));
        catchUp.event(new Event.ExchangeCompleted(2, 2, Event.Agreement.SAME, 1));
        assertEquals(Lifecycle.READY, afterEntries(1, 3_600 * SECOND));
    }

    @Test
    void newWritesDoNotKeepAnAgentFromBecomingReady() {
        assertEquals(Lifecycle.JOINING, afterEntries(2, 1));
        assertEquals(Lifecycle.READY, afterEntries(1, 1));
    }

    @Test
    void anAgentAloneIsReadyAtOnce() {
        assertEquals(Lifecycle.READY, catchUp.stage(Lifecycle.READY, 1));
    }
}
