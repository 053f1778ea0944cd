package io.murmur.sim.engine;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;
import org.junit.jupiter.params.provider.ValueSource;

/** All leaders crash at once, and no seed is left. Their successors find each other through the groups' nodes. */
@Tag("slow")
class LeadersCrashScenarioTest {
    private static final int REUNITE_SECONDS = 45;

    @ParameterizedTest
    @CsvSource({"1, 6", "2, 6", "3, 20"})
    void aTreeThatStartedElectedReunites(long seed, int groups) {
        try (SmallTree tree = SmallTree.formed(seed, groups)) {
            assertReunites(tree);
        }
    }

    /** Members that join after a group's nodes were chosen can become its deputies. */
    @ParameterizedTest
    @ValueSource(longs = {4, 7, 12})
    void aGrownTreeWhoseSeedWasALeaderReunites(long seed) {
        try (SmallTree tree = new SmallTree(seed, 100, 40, 10, EventSink.none())) {
            tree.grow(100);
            tree.run(10);
            assertTrue(tree.isOne(), tree::describe);
            List<Integer> seeds = tree.acting();
            tree.running().forEach(index -> tree.swarm.setSeeds(index, seeds));

            assertReunites(tree);
        }
    }

    private static void assertReunites(SmallTree tree) {
        long now = tree.swarm.nowNanos();
        tree.running().stream()
                .filter(index -> !tree.hierarchy(index).led(now).isEmpty())
                .forEach(tree.swarm::crash);

        assertTrue(tree.await(REUNITE_SECONDS, tree::isOne), () -> tree.acting() + " act for the swarm");
        assertTrue(tree.await(REUNITE_SECONDS, () -> tree.allKnowAsLost(Set.of())), "a group is still lost");
    }
}
