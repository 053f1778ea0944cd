package io.murmur.protocol.gossip;

import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Extension;
import io.murmur.protocol.host.SeededRandom;
import io.murmur.protocol.host.TreeLinks;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.testing.Swarm;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;
import org.junit.jupiter.api.Test;

/** Checks that groups collect tombstones independently, and that a deleted swarm-scoped key stays deleted. */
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
        Swarm swarm = linked(seed, SIZE);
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

    /** Returns two groups of this size, whose agents know those of the other. */
    static Swarm linked(long seed, int size) {
        Swarm swarm = new Swarm(TombstonesTest.forgetful(), seed);
        for (int group = 0; group < 2; group++) {
            long id = group + 1L;
            Roster own = Roster.of(members(group, size));
            OtherGroup other = new OtherGroup(members(1 - group, size));
            swarm.extending(local -> {
                local.changeGroup(id, own);
                return other;
            });
            IntStream.range(0, size).forEach(_ -> swarm.add(own, swarm.emptyState(), id));
        }
        return swarm;
    }

    private static List<Member> members(int group, int size) {
        return IntStream.range(group * size, (group + 1) * size)
                .mapToObj(Swarm::member)
                .toList();
    }

    private record OtherGroup(List<Member> members) implements Extension, TreeLinks {
        @Override
        public TreeLinks links() {
            return this;
        }

        @Override
        public List<Peer> remotePeers(int wanted) {
            return members.stream()
                    .map(member -> new Peer(member.id(), member.address()))
                    .toList();
        }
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

    /** The other group learns of the deletion only after the first has collected it. */
    @Test
    void aDeletionCollectedInOneGroupIsNotResurrectedByAnother() {
        Swarm swarm = twoGroups(61);
        for (int i = 0; i < 10; i++) {
            swarm.delete(i % SIZE, "key" + i);
        }
        swarm.run(400 * SECOND);
        assertNull(stored(swarm, 0, Scope.SWARM, "key1"));
        swarm.history().clear();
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
                .allMatch(agent -> swarm.agent(agent).state().watermark() == Version.NEVER));
        swarm.put(SIZE, "key1", "again");
        swarm.put(0, "key2", "again");
        swarm.run(SECOND);
        link(swarm, 10);
        assertTrue(agree(swarm));
        assertEquals(20, swarm.agent(SIZE).state().size(Scope.GROUP));
    }

    /** While a group member is dead, an agent neither raises its watermark nor follows another group's. */
    @Test
    void aGroupWithADeadMemberFollowsNoOtherWatermark() {
        Swarm swarm = twoGroups(63);
        swarm.delete(0, "key1");
        swarm.run(SECOND);
        swarm.crash(2 * SIZE - 1);
        swarm.run(400 * SECOND);
        assertNull(stored(swarm, 0, Scope.SWARM, "key1"));
        link(swarm, 5);
        for (int agent = SIZE; agent < 2 * SIZE - 1; agent++) {
            assertTrue(stored(swarm, agent, Scope.SWARM, "key1") != null);
            assertEquals(Version.NEVER, swarm.agent(agent).state().watermark());
        }
        assertNull(stored(swarm, 0, Scope.SWARM, "key1"));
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
