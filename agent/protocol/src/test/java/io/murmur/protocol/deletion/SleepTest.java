package io.murmur.protocol.deletion;

import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.testing.Swarm;
import org.junit.jupiter.api.Test;

/** Checks tombstone collection after a system suspend. */
class SleepTest {
    @Test
    void collectsNothingBeforeItWasAwakeForARetention() {
        Swarm swarm = Swarm.of(2, TombstonesTest.forgetful(), 3);
        long retention = TombstonesTest.forgetful().gossip().tombstoneNanos();
        swarm.put(0, "key", "value");
        swarm.delete(0, "key");
        swarm.run(retention - SECOND);
        for (int i = 0; i < swarm.size(); i++) {
            swarm.act(i, agent -> agent.clock(swarm.nowNanos(), 3_600 * SECOND, 0));
        }
        swarm.run(retention - SECOND);
        assertEquals(1, swarm.agent(0).state().tombstones(), "failures went unobserved during the suspend");
        assertTrue(swarm.until(() -> swarm.agent(0).state().tombstones() == 0, retention));
    }
}
