package io.murmur.sim.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Agents that leave in order stop promptly, and leave no group on record as lost. */
@Tag("slow")
class OrderlyLeaveScenarioTest {
    private static final int AGENTS = 20;
    /** The leave limit. A few agents reach it here, because every datagram takes a whole round. */
    private static final int LIMIT_ROUNDS = 5 * SmallTree.ROUNDS_PER_SECOND;

    private static SmallTree threeLevels(long seed) {
        SmallTree tree = new SmallTree(seed, AGENTS, 4, 2, EventSink.none());
        for (int i = 0; i < AGENTS; i++) {
            tree.grow(1);
            tree.run(2);
        }
        tree.run(15);
        assertTrue(tree.isOne() && tree.view(0).tree().top() >= 2, tree::describe);
        tree.refreshSeeds();
        return tree;
    }

    /** Returns the rounds that an agent takes to stop. */
    private static int stop(SmallTree tree, int index) {
        tree.leave(index);
        int rounds = 0;
        for (; tree.swarm.running(index); rounds++) {
            tree.advance();
        }
        return rounds;
    }

    private static boolean isWhole(SmallTree tree) {
        return tree.isOne()
                && tree.allKnowAsLost(Set.of())
                && tree.running().stream()
                        .allMatch(index -> tree.hierarchy(index).allGroupsReachable());
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3, 4, 5, 6, 7, 8})
    void aRollingRestartEndsWholeAndFewAgentsWaitForTheLeaveLimit(long seed) {
        try (SmallTree tree = threeLevels(seed)) {
            List<Integer> rounds = new ArrayList<>();
            for (int index : tree.running()) {
                rounds.add(stop(tree, index));
                tree.run(seed % 2 == 0 ? 6 : 1);
                tree.restart(index);
                // An agent whose group has merged meanwhile waits 10 s, and its return may split another.
                assertTrue(tree.await(20, tree::isOne), tree::describe);
                tree.run(2);
            }
            assertTrue(rounds.stream().filter(each -> each >= LIMIT_ROUNDS).count() <= 3, rounds.toString());
            assertTrue(tree.await(60, () -> isWhole(tree)), tree::describe);
            assertEquals(AGENTS, tree.running().size());
        }
    }
}
