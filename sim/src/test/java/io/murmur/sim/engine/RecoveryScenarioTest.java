package io.murmur.sim.engine;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.sim.network.Cut;
import io.murmur.sim.network.ZoneRange;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.EnumSource;

/** A group whose agents are all back is not lost, and one that is cut off is. */
class RecoveryScenarioTest {
    private static final int RECOVERY_SECONDS = 20;

    @ParameterizedTest
    @EnumSource
    void theTreeIsHealthySoonAfterATrouble(TreeTrouble trouble) {
        for (long seed = 1; seed <= 2; seed++) {
            try (SmallTree tree = SmallTree.grown(seed, 48, 0, 24, seed == 2, EventSink.none())) {
                trouble.apply(tree, seed);
                tree.run(RECOVERY_SECONDS);
                assertTrue(tree.isHealthy(), "seed " + seed + tree.describe());
            }
        }
    }

    @Test
    void aGroupThatRunsOnBehindAPartitionStaysLostWhenOneMemberMoves() {
        try (SmallTree tree = SmallTree.formed(1, 3)) {
            int mover = 299;
            long group = tree.hierarchy(mover).persistedGroup();
            tree.cut(new Cut.Off(new ZoneRange(200, mover)));

            tree.run(30);

            assertTrue(tree.hierarchy(mover).persistedGroup() != group, tree::describe);
            assertTrue(tree.lost(mover).contains(group) && tree.lost(0).contains(group), tree::describe);
            tree.heal();
            assertTrue(tree.await(RECOVERY_SECONDS, () -> tree.isOne() && tree.allKnowAsLost(Set.of())));
        }
    }
}
