package io.murmur.sim.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.List;
import java.util.Objects;
import java.util.Set;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Only an agent that knew a lost group can account for it. */
class LostGroupTest {
    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aNewcomerThatPassesThroughALeaderlessGroupDoesNotClearItsLoss(long seed) {
        try (SmallTree tree = SmallTree.ofGroups(seed, 2)) {
            int top = tree.acting().getFirst();
            int last = tree.running().stream()
                    .filter(index -> group(tree, index) != group(tree, top)
                            && tree.hierarchy(index).led(tree.swarm.nowNanos()).isEmpty())
                    .findFirst()
                    .orElseThrow();
            long lost = group(tree, last);
            Objects.requireNonNull(tree.groups().get(lost)).stream()
                    .filter(index -> index != last)
                    .forEach(tree.swarm::crash);
            int newcomer = tree.swarm.capacity() - 1;
            tree.swarm.start(newcomer, List.of(last));
            assertTrue(tree.await(5, () -> group(tree, newcomer) == lost), tree::describe);

            tree.swarm.crash(last);
            tree.swarm.setSeeds(newcomer, List.of(top));
            tree.run(40);

            assertEquals(
                    tree.view(top).leader().term(), tree.view(newcomer).leader().term());
            assertEquals(Set.of(lost), tree.lost(top));
        }
    }

    private static long group(SmallTree tree, int index) {
        return tree.hierarchy(index).persistedGroup();
    }
}
