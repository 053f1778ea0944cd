package io.murmur.hierarchical.tree.bridge;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.protocol.host.Timer;
import io.murmur.protocol.host.TimerKinds;
import org.junit.jupiter.api.Test;

class FlatTimerTest {
    /** A probe's turn is its sequence number, which may be negative and then has all high bits set. */
    @Test
    void aNegativeTurnLeavesTheKindAndTheGenerationIntact() {
        for (int generation : new int[] {0, 1, FlatTimer.GENERATIONS - 1}) {
            long token = new FlatTimer(Timer.PROBE_TIMEOUT, generation, Timer.turn(-2)).token();
            FlatTimer fired = FlatTimer.of(Timer.turn(token));
            assertEquals(TimerKinds.BRIDGE, Timer.kind(token));
            assertEquals(Timer.PROBE_TIMEOUT, fired.kind());
            assertEquals(generation, fired.generation());
            assertEquals(-2, (int) fired.turn());
        }
    }
}
