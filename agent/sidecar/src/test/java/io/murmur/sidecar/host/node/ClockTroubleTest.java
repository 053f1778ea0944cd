package io.murmur.sidecar.host.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.host.Event.ClockChange;
import io.murmur.protocol.host.Event.ClockChanged;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import org.junit.jupiter.api.Test;

class ClockTroubleTest {
    @Test
    void aJobWithAWrongClockStaysReady() {
        Troubles troubles = new Troubles();
        new ClockTrouble(troubles, true).event(new ClockChanged(ClockChange.DIFFERS, 600_000_000_000L));
        assertTrue(troubles.ready());
    }

    @Test
    void aClockThatAppearsAheadMayBeNetworkDelay() {
        Troubles troubles = new Troubles();
        new ClockTrouble(troubles, false).event(new ClockChanged(ClockChange.DIFFERS, 8_000_000_000L));

        String reason = troubles.reason(Trouble.CLOCK);
        assertTrue(reason.contains("8.0 s ahead of") && reason.contains("network"), reason);
    }

    @Test
    void anAgentWithASkewedClockIsNotReadyAndReportsTheSkew() {
        Troubles troubles = new Troubles();
        ClockTrouble clock = new ClockTrouble(troubles, false);
        clock.event(new ClockChanged(ClockChange.SET, -120_000_000_000L));
        assertTrue(troubles.ready());
        clock.event(new ClockChanged(ClockChange.DIFFERS, -120_000_000_000L));
        assertFalse(troubles.ready());
        assertEquals(
                "this machine's clock is 120.0 s behind those of the other members: synchronise the clocks with NTP",
                troubles.reason(Trouble.CLOCK));
        clock.event(new ClockChanged(ClockChange.AGREES, 0));
        assertTrue(troubles.ready());
    }
}
