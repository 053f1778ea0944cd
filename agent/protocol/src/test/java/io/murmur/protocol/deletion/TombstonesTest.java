package io.murmur.protocol.deletion;

import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.SeedList;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.testing.TestSettings;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks that a deleted key stays deleted after its tombstone is collected. */
class TombstonesTest {
    /** A retention of two minutes keeps the tests short. */
    static Settings forgetful() {
        return TestSettings.withRetention(Settings.lan(), 120 * SECOND);
    }

    private static boolean holds(Swarm swarm, int index, String key) {
        byte[] bytes = Swarm.bytes(key);
        var entry =
                swarm.agent(index).state().get(Scope.SWARM, bytes, swarm.tools().hasher());
        return entry != null && !entry.isTombstone();
    }

    private static Swarm withKeys(int size, long seed) {
        Swarm swarm = Swarm.of(size, forgetful(), seed);
        for (int i = 0; i < 50; i++) {
            swarm.put(i % size, "key" + i, "value");
        }
        assertTrue(swarm.until(swarm::agrees, 5 * SECOND));
        return swarm;
    }

    @Test
    void tombstonesAreEventuallyCollectedAndAllAgentsConverge() {
        Swarm swarm = withKeys(10, 71);
        for (int i = 0; i < 20; i++) {
            assertTrue(swarm.delete(i % 10, "key" + i) instanceof Outcome.Written);
        }
        assertTrue(swarm.until(swarm::agrees, 5 * SECOND));
        assertEquals(20, swarm.agent(3).state().tombstones());
        swarm.run(100 * SECOND);
        assertEquals(20, swarm.agent(3).state().tombstones(), "too young to go");
        assertTrue(swarm.until(
                () -> swarm.running().stream().allMatch(agent -> agent.state().tombstones() == 0), 120 * SECOND));
        assertTrue(swarm.until(swarm::agrees, 20 * SECOND));
        assertEquals(30, swarm.agent(0).state().size());
        assertTrue(swarm.history()
                .events(Event.TombstonesCollected.class)
                .findAny()
                .isPresent());
    }

    @Test
    void nothingIsCollectedWhileAMemberIsMissing() {
        Swarm swarm = withKeys(6, 72);
        swarm.crash(5);
        swarm.delete(0, "key1");
        swarm.run(600 * SECOND);
        assertEquals(1, swarm.agent(0).state().tombstones());
    }

    /** Neither the joining nor the restarting agent saw the failure. Entries from both sides survive. */
    @Test
    void nothingIsCollectedDuringAPartitionDespiteChurn() {
        Swarm swarm = withKeys(4, 77);
        swarm.network().only((from, to) -> from == 3 == (to == 3));
        swarm.run(30 * SECOND);
        swarm.put(3, "far", "value");
        swarm.put(0, "near", "value");
        swarm.delete(0, "key1");
        int newcomer = swarm.join(0);
        swarm.run(5 * SECOND);
        swarm.restart(1, 1, newcomer);
        swarm.act(0, agent -> agent.leave(swarm.nowNanos(), 0));
        swarm.run(5 * SECOND);
        swarm.crash(0);
        swarm.run(600 * SECOND);
        assertEquals(1, swarm.agent(newcomer).state().tombstones());
        swarm.network().heal();
        assertTrue(swarm.until(() -> swarm.agrees() && holds(swarm, 1, "far") && holds(swarm, 3, "near"), 60 * SECOND));
        assertTrue(!holds(swarm, 3, "key1"));
    }

    /** The agent starts inside a partition, and has no peers for a long time. */
    @Test
    void anIsolatedAgentWaitsAFullRetentionAfterJoining() {
        Swarm swarm = withKeys(3, 78);
        swarm.delete(0, "key1");
        swarm.crash(2);
        swarm.network().only((from, to) -> from < 3 == to < 3);
        int newcomer = swarm.join(0);
        swarm.run(300 * SECOND);
        swarm.network().heal();
        assertTrue(swarm.until(swarm::agrees, 30 * SECOND));
        swarm.run(60 * SECOND);
        assertEquals(1, swarm.agent(newcomer).state().tombstones());
    }

    /**
     * The agent left gracefully, so the others did not wait for it. It returns with the keys deleted in the meantime.
     */
    @Test
    void aReturningAgentResurrectsNoDeletedKey() {
        Swarm swarm = withKeys(8, 73);
        var held = swarm.agent(7).state();
        swarm.act(7, agent -> agent.leave(swarm.nowNanos(), 0));
        swarm.run(5 * SECOND);
        for (int i = 0; i < 25; i++) {
            swarm.delete(i % 7, "key" + i);
        }
        swarm.put(2, "young", "value");
        swarm.run(400 * SECOND);
        assertEquals(0, swarm.agent(0).state().tombstones());
        swarm.restart(7, 1, held, 0);
        assertTrue(swarm.until(() -> swarm.agrees() && holds(swarm, 7, "young"), 60 * SECOND));
        for (int agent = 0; agent < 8; agent++) {
            for (int i = 0; i < 50; i++) {
                assertEquals(i >= 25, holds(swarm, agent, "key" + i), "key" + i + " at " + agent);
            }
        }
    }

    /** These agents contact each other first, and have a tombstone that is old enough to be collected. */
    @Test
    void agentsThatReturnTogetherResurrectNoDeletedKey() {
        Swarm swarm = withKeys(8, 76);
        swarm.delete(0, "key49");
        assertTrue(swarm.until(swarm::agrees, 5 * SECOND));
        var held = swarm.agent(7).state();
        for (int away = 6; away < 8; away++) {
            swarm.act(away, agent -> agent.leave(swarm.nowNanos(), 0));
        }
        swarm.run(5 * SECOND);
        for (int i = 0; i < 25; i++) {
            swarm.delete(i % 6, "key" + i);
        }
        swarm.run(400 * SECOND);
        swarm.restart(6, 1, held, 7);
        swarm.restart(7, 1, held, 6);
        swarm.run(3 * SECOND);
        assertTrue(holds(swarm, 7, "key1"), "it has not seen the higher watermark yet");
        swarm.act(7, agent -> agent.seeds(swarm.nowNanos(), SeedList.of(List.of(Swarm.address(0)))));
        assertTrue(swarm.until(() -> swarm.agrees() && swarm.allSeeAlive(0, 1, 2, 3, 4, 5, 6, 7), 60 * SECOND));
        for (int agent = 0; agent < 8; agent++) {
            for (int i = 0; i < 49; i++) {
                assertEquals(i >= 25, holds(swarm, agent, "key" + i), "key" + i + " at " + agent);
            }
        }
    }

    /** Otherwise no agent would know what was collected once all have restarted. */
    @Test
    void theWatermarkSurvivesARestart() {
        Swarm swarm = withKeys(3, 79);
        swarm.delete(0, "key1");
        assertTrue(swarm.until(() -> swarm.agent(2).state().watermark() > 0, 400 * SECOND));
        assertTrue(swarm.until(swarm::agrees, 30 * SECOND));
        var held = swarm.agent(2).state();
        swarm.crash(2);
        swarm.restart(2, 1, held, 0);
        assertTrue(swarm.until(() -> swarm.allSeeAlive(0, 1, 2), 10 * SECOND));
        assertEquals(held.watermark(), swarm.agent(2).state().watermark());
    }

    /** Entries that the agent wrote while disconnected survive if they are above the watermark. */
    @Test
    void aReturningAgentKeepsItsRecentWrites() {
        Swarm swarm = withKeys(5, 74);
        var held = swarm.agent(4).state();
        swarm.act(4, agent -> agent.leave(swarm.nowNanos(), 0));
        swarm.delete(0, "key1");
        swarm.run(400 * SECOND);
        swarm.restart(4, 1, held);
        swarm.put(4, "late", "value");
        swarm.run(SECOND);
        swarm.reboot(4, true, 0);
        assertTrue(swarm.until(() -> swarm.agrees() && holds(swarm, 0, "late"), 60 * SECOND));
        assertTrue(!holds(swarm, 4, "key1"));
        assertEquals(50, swarm.agent(0).state().size());
    }

    @Test
    void aDeletedKeyMayBeWrittenAgain() {
        Swarm swarm = withKeys(4, 75);
        swarm.delete(0, "key1");
        swarm.run(SECOND);
        swarm.put(3, "key1", "again");
        assertTrue(swarm.until(() -> swarm.agrees() && holds(swarm, 1, "key1"), 5 * SECOND));
        swarm.run(400 * SECOND);
        assertTrue(swarm.agrees() && holds(swarm, 2, "key1"));
        assertNull(swarm.agent(0)
                .state()
                .get(Scope.SWARM, Swarm.bytes("none"), swarm.tools().hasher()));
    }
}
