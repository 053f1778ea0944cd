package io.murmur.protocol.deletion;

import static io.murmur.protocol.testing.Swarm.MILLI;
import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.testing.Swarm;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that agents catch up and follow a watermark although writes never pause, so that roots never match. */
class BusySwarmTest {
    private final Swarm swarm = Swarm.of(5, RejoinTest.BRIEF, 1);
    private int writes;
    private long watermark;

    /** Agent 4 stops with a write that no other has, and misses a deletion that the others collect. */
    @BeforeEach
    void collectWithoutOneAgent() {
        swarm.put(0, "gone", "x");
        swarm.run(40 * SECOND);
        swarm.network().only((from, to) -> from != 4 && to != 4);
        swarm.run(10 * SECOND);
        swarm.put(4, "unseen", "x");
        swarm.crash(4);
        swarm.network().heal();
        fill("key", 1_000);
        swarm.delete(0, "gone");
        swarm.run(120 * SECOND);
        watermark = swarm.agent(0).state().watermark();
        assertEquals(0, swarm.agent(0).state().tombstones());
        swarm.network().latency(20 * MILLI, 40 * MILLI);
    }

    /** The first thousand writes replace entries below the watermark. */
    private void writeFor(int seconds) {
        for (int end = writes + 100 * seconds; writes < end; writes++) {
            swarm.put(writes % 3, "key" + writes % 1_000, "new");
            swarm.run(10 * MILLI);
        }
    }

    private void fill(String prefix, int keys) {
        for (int key = 0; key < keys; key++) {
            swarm.put(key % 3, prefix + key, "x");
            swarm.run(MILLI);
        }
        swarm.run(10 * SECOND);
    }

    @Test
    @Tag("thorough")
    void anAgentGetsWhatItMissedInAPartitionWithinSeconds() {
        fill("more", 12_000);
        swarm.network().only((from, to) -> from != 3 && to != 3);
        fill("missed", 1_000);
        writeFor(1);
        swarm.network().heal();
        writeFor(8);
        assertEquals(swarm.agent(0).state().size(), swarm.agent(3).state().size());
    }

    @Test
    @Tag("thorough")
    void aNewAgentCopiesALargeStateDespiteLossAndFollows() {
        fill("more", 12_000);
        swarm.network().loss(0.02);
        int index = swarm.join(0);
        writeFor(15);
        assertEquals(watermark, swarm.agent(index).state().watermark());
        assertTrue(swarm.agent(index).sync().isInSync());
    }

    @Test
    @Tag("thorough")
    void aReturningAgentFollowsWithoutLosingAWriteOrUndoingADeletion() {
        swarm.reboot(4, true, 0);
        writeFor(30);
        assertEquals(watermark, swarm.agent(4).state().watermark());
        assertTrue(swarm.until(swarm::agrees, 30 * SECOND));
        assertNull(RejoinTest.read(swarm, 0, "gone"));
        assertEquals("x", RejoinTest.read(swarm, 0, "unseen"));
    }
}
