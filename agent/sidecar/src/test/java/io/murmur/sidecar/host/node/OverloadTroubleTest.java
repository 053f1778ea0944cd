package io.murmur.sidecar.host.node;

import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.sidecar.os.health.Troubles;
import org.junit.jupiter.api.Test;

/** Only seconds in which the agent runs on time end the health problem {@code overload}. */
class OverloadTroubleTest {
    private final Troubles troubles = new Troubles();
    private final OverloadTrouble overload = new OverloadTrouble(troubles);

    @Test
    void lastsWhileTheAgentRunsNoInput() {
        assertFalse(isRaisedAfter(2, 600_000_000L));
        assertTrue(isRaisedAfter(1, 600_000_000L));
        assertTrue(isRaisedAfter(60, -1));
        assertTrue(isRaisedAfter(4, 0));
        assertFalse(isRaisedAfter(1, 0));
    }

    private boolean isRaisedAfter(int seconds, long stallNanos) {
        for (int second = 0; second < seconds; second++) {
            overload.tick(stallNanos);
        }
        return !troubles.active().isEmpty();
    }
}
