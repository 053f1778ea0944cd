package io.murmur.protocol.gossip;

import static io.murmur.protocol.testing.Swarm.MILLI;
import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.testing.Swarm;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Checks that a writer counts the replicas of its entry, and never overcounts. */
class ReplicaCounterTest {
    private static final int WRITER = 0;

    private final Swarm swarm = Swarm.of(5, Settings.lan(), 41);

    @Test
    void countsAllReplicasQuicklyAndNoneTooEarly() {
        swarm.run(SECOND);
        for (int length : new int[] {0, 100, 5_000}) {
            Entry entry = write("key" + length, length);
            assertEquals(1, holders(entry, 5));
            assertTrue(isCounted(entry, 5, SECOND), length + " bytes");
        }
    }

    @Test
    void countsReplicasWhileOtherAgentsWrite() {
        for (int i = 0; i < 50; i++) {
            swarm.put(1 + i % 4, "other" + i, "value");
            Entry entry = write("key" + i, 50);
            assertTrue(isCounted(entry, 3, SECOND), "write " + i);
        }
    }

    @Test
    void anUnreachableAgentIsNotCounted() {
        swarm.run(SECOND);
        swarm.network().only((from, to) -> from < 3 && to < 3);
        Entry entry = write("key", 100);
        assertTrue(isCounted(entry, 3, SECOND));
        swarm.run(SECOND);
        assertEquals(3, holders(entry, 5));
        swarm.network().heal();
        assertTrue(isCounted(entry, 5, 20 * SECOND));
    }

    @Test
    void aNewerEntryForTheSameKeyCounts() {
        swarm.run(SECOND);
        Entry entry = write("key", 100);
        swarm.run(MILLI);
        swarm.delete(2, "key");
        assertTrue(isCounted(entry, 5, 5 * SECOND));
    }

    private Entry write(String key, int length) {
        Outcome outcome = swarm.put(WRITER, key, new byte[length]);
        return assertInstanceOf(Outcome.Written.class, outcome).entry();
    }

    private int holders(Entry entry, int wanted) {
        int[] known = new int[1];
        swarm.act(WRITER, agent -> known[0] = agent.replicas(swarm.nowNanos(), entry, wanted));
        int holding = (int) swarm.running().stream()
                .filter(agent -> holds(agent.state().get(entry.key()), entry))
                .count();
        assertTrue(known[0] <= holding, known[0] + " counted of " + holding);
        return known[0];
    }

    private static boolean holds(@Nullable Entry held, Entry entry) {
        return held != null && !entry.supersedes(held);
    }

    private boolean isCounted(Entry entry, int wanted, long nanosMax) {
        long end = swarm.nowNanos() + nanosMax;
        while (holders(entry, wanted) < wanted && swarm.nowNanos() < end) {
            swarm.run(10 * MILLI);
        }
        return holders(entry, wanted) >= wanted;
    }
}
