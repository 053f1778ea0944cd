package io.murmur.protocol.deletion;

import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Extension;
import io.murmur.protocol.host.SeededRandom;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.testing.Swarm;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Checks that groups share a watermark, and that a deleted swarm-scoped key stays deleted. */
class GroupTombstonesTest {
    private static final int SIZE = 3;
    private final SeededRandom random = new SeededRandom(5);

    private static @Nullable Entry stored(Swarm swarm, int index, Scope scope, String key) {
        return swarm.agent(index)
                .state()
                .get(scope, Swarm.bytes(key), swarm.tools().hasher());
    }

    /** Returns two groups with the same swarm-scoped keys, each with its own group-scoped keys. */
    private Swarm twoGroups(long seed) {
        Swarm swarm = Swarm.ofGroups(TombstonesTest.forgetful(), seed, SIZE, SIZE);
        for (int i = 0; i < 20; i++) {
            swarm.put(i % (2 * SIZE), "key" + i, "value");
            swarm.put(0, "own" + i, new byte[9], Scope.GROUP);
            swarm.put(SIZE, "own" + i, new byte[9], Scope.GROUP);
        }
        swarm.run(2 * SECOND);
        link(swarm, 10);
        assertTrue(agree(swarm));
        return swarm;
    }

    private void link(Swarm swarm, int times) {
        for (int i = 0; i < times; i++) {
            int one = random.nextInt(SIZE);
            int other = SIZE + random.nextInt(SIZE);
            boolean there = random.nextInt(2) == 0;
            swarm.link(there ? one : other, there ? other : one);
            swarm.run(2 * SECOND);
        }
    }

    private static boolean agree(Swarm swarm) {
        return swarm.running().stream()
                .allMatch(agent -> agent.state()
                        .root(Scope.SWARM, swarm.tools().hasher())
                        .equals(swarm.agent(0)
                                .state()
                                .root(Scope.SWARM, swarm.tools().hasher())));
    }

    /** The other group is stopped until the first has collected the deletion. It keeps its own keys. */
    @Test
    void aDeletionCollectedInOneGroupIsNotResurrectedByAnother() {
        Swarm swarm = twoGroups(61);
        IntStream.range(SIZE, 2 * SIZE).forEach(swarm::crash);
        for (int i = 0; i < 10; i++) {
            swarm.delete(i % SIZE, "key" + i);
        }
        swarm.run(400 * SECOND);
        assertNull(stored(swarm, 0, Scope.SWARM, "key1"));
        swarm.history().clear();
        swarm.extending(local -> {
            local.changeGroup(2, local.roster());
            return Extension.NONE;
        });
        IntStream.range(SIZE, 2 * SIZE).forEach(agent -> swarm.reboot(agent, true, SIZE));
        link(swarm, 20);
        assertTrue(agree(swarm));
        for (int agent = 0; agent < 2 * SIZE; agent++) {
            for (int i = 0; i < 20; i++) {
                assertEquals(i < 10, stored(swarm, agent, Scope.SWARM, "key" + i) == null, "key" + i + " at " + agent);
                assertTrue(stored(swarm, agent, Scope.GROUP, "own" + i) != null, "own" + i + " at " + agent);
            }
        }
        assertEquals(
                0,
                swarm.history().observations().stream()
                        .filter(seen -> seen.agent() < SIZE && seen.event() instanceof Event.EntryApplied)
                        .count());
    }

    /** A group's own deletions raise its watermark, which gives another group nothing to repair or discard. */
    @Test
    void groupsWithDifferentWatermarksStillConverge() {
        Swarm swarm = twoGroups(62);
        swarm.delete(0, "own1", Scope.GROUP);
        swarm.run(400 * SECOND);
        long raised = swarm.agent(1).state().watermark();
        assertTrue(raised > Version.NEVER);
        swarm.history().clear();
        link(swarm, 10);
        assertEquals(0, swarm.history().count(Event.RepairStarted.class, _ -> true));
        assertTrue(IntStream.range(SIZE, 2 * SIZE)
                .allMatch(agent -> swarm.agent(agent).state().watermark() == raised));
        swarm.put(SIZE, "key1", "again");
        swarm.put(0, "key2", "again");
        swarm.run(SECOND);
        link(swarm, 10);
        assertTrue(agree(swarm));
        assertEquals(20, swarm.agent(SIZE).state().size(Scope.GROUP));
    }

    /** Matching an agent of another group proves nothing about the agent's own group. */
    @Test
    void matchingAnotherGroupDoesNotAllowCollection() {
        Swarm swarm = Swarm.ofGroups(TombstonesTest.forgetful(), 64, 1, 1);
        swarm.put(0, "own", new byte[9], Scope.GROUP);
        swarm.delete(0, "own", Scope.GROUP);
        for (int i = 0; i < 100; i++) {
            swarm.link(0, 1);
            swarm.run(4 * SECOND);
        }
        assertEquals(1, swarm.agent(0).state().tombstones());
        assertEquals(Version.NEVER, swarm.agent(0).state().watermark());
    }
}
