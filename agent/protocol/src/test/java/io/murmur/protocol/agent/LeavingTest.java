package io.murmur.protocol.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.host.Extension;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.testing.Rig;
import org.junit.jupiter.api.Test;

/** Checks how long an agent stays up after it announces that it is leaving. */
class LeavingTest {
    private static final Settings SETTINGS = Settings.lan();

    private boolean needed = true;
    private final Rig rig = new Rig(8, SETTINGS, _ -> new Extension() {
        @Override
        public boolean mayStop() {
            return !needed;
        }
    });

    LeavingTest() {
        rig.run(SETTINGS.leaveNanos());
        rig.agent().leave(rig.nowNanos(), 0);
    }

    private void isLeavingUntil(long nanos) {
        rig.run(nanos - 1);
        assertEquals(Lifecycle.LEAVING, rig.agent().lifecycle());
        rig.run(1);
    }

    @Test
    void stopsAfterOneLeavePeriodIfNotNeeded() {
        needed = false;
        isLeavingUntil(SETTINGS.leaveNanos());
        assertEquals(Lifecycle.LEFT, rig.agent().lifecycle());
    }

    @Test
    void staysUpWhileNeededAndThenStops() {
        isLeavingUntil(3 * SETTINGS.leaveNanos());
        needed = false;
        isLeavingUntil(SETTINGS.leaveNanos());
        assertEquals(Lifecycle.LEFT, rig.agent().lifecycle());
    }

    @Test
    void stopsAfterTheLastLeavePeriodEvenIfStillNeeded() {
        assertTrue(Agent.LEAVE_ATTEMPTS > 1);
        isLeavingUntil(Agent.LEAVE_ATTEMPTS * SETTINGS.leaveNanos());
        assertEquals(Lifecycle.LEFT, rig.agent().lifecycle());
    }
}
