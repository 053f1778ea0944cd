package io.murmur.sim.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.testing.Quick;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.Arguments;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.MethodSource;

/** A member whose disk is full costs its group no more than one that has died, and keeps following the leader. */
class FullDiskScenarioTest {
    private static final int SEEDS = Integer.getInteger("campaign.seeds", Quick.runs(2));

    static Stream<Arguments> swarms() {
        return Stream.of(2, 3, 4, 14)
                .flatMap(size -> IntStream.range(0, 2 * SEEDS).mapToObj(seed -> Arguments.of(size, seed)));
    }

    private static SmallTree grown(int size, int seed) {
        return SmallTree.grown(seed, size, 1, 128, seed % 2 == 1, EventSink.none());
    }

    @ParameterizedTest
    @MethodSource("swarms")
    void aFollowerIsNoVoterUntilItsDiskRecovers(int size, int seed) {
        try (SmallTree tree = grown(size, seed)) {
            List<Integer> leader = tree.acting();
            int full = (leader.getFirst() + 1) % size;
            tree.afterEachRound(() -> assertEquals(leader, tree.acting()));

            tree.swarm.setDiskFull(full, true);
            tree.run(30);
            assertFalse(votes(tree, full));
            assertTrue(tree.isHealthy(), tree::describe);

            tree.swarm.setDiskFull(full, false);
            assertTrue(tree.await(5, () -> votes(tree, full)));
        }
    }

    @ParameterizedTest
    @MethodSource("swarms")
    void theOthersElectALeaderWithoutIt(int size, int seed) {
        try (SmallTree tree = grown(size, seed)) {
            int leader = tree.acting().getFirst();
            Set<Long> groups = tree.groups().keySet();
            tree.swarm.setDiskFull((leader + 1) % size, true);
            tree.run(2);

            tree.swarm.crash(leader);
            if (size <= 3) { // the others would be no quorum with sound disks either
                tree.restart(leader);
            }

            assertLeaderlessAtMost(tree, size <= 3 ? 8 : 3);
            assertTrue(size == 2 || groups.equals(tree.groups().keySet()), "the group was founded again");
        }
    }

    @ParameterizedTest
    @MethodSource("swarms")
    void aLeaderHandsOverIfTheOthersCanElectASuccessor(int size, int seed) {
        try (SmallTree tree = grown(size, seed)) {
            int full = tree.acting().getFirst();
            tree.swarm.setDiskFull(full, true);
            tree.run(8);
            assertLeaderlessAtMost(tree, 0);
            assertEquals(size == 2, tree.acting().contains(full));

            tree.swarm.crash(full);
            tree.restart(full);
            assertLeaderlessAtMost(tree, size == 2 ? 16 : 0);
        }
    }

    @ParameterizedTest
    @MethodSource("swarms")
    void theLeaderStaysIfAllDisksFillUp(int size, int seed) {
        try (SmallTree tree = grown(size, seed)) {
            List<Integer> leader = tree.acting();
            tree.afterEachRound(() -> assertEquals(leader, tree.acting()));
            tree.running().forEach(index -> tree.swarm.setDiskFull(index, true));
            tree.run(20);
        }
    }

    @ParameterizedTest
    @CsvSource({"1, 2", "2, 8", "3, 8", "4, 20", "5, 100"})
    void aMemberThatLeftAFailingLeaderAloneCanReturn(int seed, int awaySeconds) {
        try (SmallTree tree = grown(2, seed)) {
            int full = tree.acting().getFirst();
            tree.swarm.setDiskFull(full, true);
            tree.run(13);
            tree.leave(1 - full);
            tree.run(5 + awaySeconds);

            tree.restart(1 - full);

            assertLeaderlessAtMost(tree, 16);
        }
    }

    private static void assertLeaderlessAtMost(SmallTree tree, int seconds) {
        int leaderless = 0;
        for (int round = 0; round < 60 * SmallTree.ROUNDS_PER_SECOND; round++) {
            tree.advance();
            leaderless += tree.acting().isEmpty() ? 1 : 0;
        }
        assertTrue(leaderless <= seconds * SmallTree.ROUNDS_PER_SECOND, leaderless + " rounds without a leader");
        assertTrue(tree.isOne(), tree::describe);
    }

    private static boolean votes(SmallTree tree, int member) {
        var leader = tree.hierarchy(tree.acting().getFirst());
        return Objects.requireNonNull(leader.hardStates().get(leader.persistedGroup()))
                .configuration()
                .contains(tree.agent(member).id());
    }
}
