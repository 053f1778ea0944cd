package io.murmur.hierarchical.tree.reshape;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.hierarchical.testing.TreeSettings;
import io.murmur.hierarchical.tree.group.ElectionStore;
import io.murmur.hierarchical.tree.group.HierarchySettings;
import io.murmur.hierarchical.tree.model.KnownTree;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.host.ValueInterner;
import io.murmur.protocol.testing.Quick;
import io.murmur.protocol.testing.Swarm;
import org.junit.jupiter.api.Test;

/** The sides of a partition unite, although only one side's leader finds that they fit into one group. */
class UnlikeLeadersScenarioTest {
    private static final int SIDE = 3;

    private static long tops(Swarm swarm) {
        return swarm.running().stream()
                .map(agent -> ((Hierarchy) agent.extension()).tree().chain())
                .map(chain -> chain.isEmpty() ? 0 : chain.getLast().group())
                .distinct()
                .count();
    }

    /** Returns the seconds from the end of the partition until there is one tree, or -1. */
    private static long secondsToUnite(long seed) {
        Swarm swarm = new Swarm(Settings.lan(), seed);
        for (int i = 0; i < 2 * SIDE; i++) {
            HierarchySettings settings = TreeSettings.withGroups(8, i < SIDE ? 4 : 2);
            swarm.extending(local ->
                    new Hierarchy(local, settings, KnownTree.NONE, ElectionStore.FORGETFUL, ValueInterner.NONE, null));
            swarm.join(i == 0 ? new int[0] : new int[] {0});
            swarm.run(2 * Swarm.SECOND);
        }
        swarm.network().only((from, to) -> (from < SIDE) == (to < SIDE));
        swarm.run(40 * Swarm.SECOND);
        assertEquals(2, tops(swarm));
        swarm.network().only((from, to) -> true);
        for (int second = 1; second <= 120; second++) {
            swarm.run(Swarm.SECOND);
            if (tops(swarm) == 1) {
                swarm.run(30 * Swarm.SECOND);
                return tops(swarm) == 1 ? second : -1;
            }
        }
        return -1;
    }

    @Test
    void treesUniteWhateverTheirGroupSizes() {
        for (int seed = 1; seed <= Quick.runs(8); seed++) {
            long seconds = secondsToUnite(seed);
            assertTrue(seconds > 0 && seconds <= 20, "seed " + seed + ": " + seconds);
        }
    }
}
