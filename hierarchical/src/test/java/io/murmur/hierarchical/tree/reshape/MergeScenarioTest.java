package io.murmur.hierarchical.tree.reshape;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.testing.GrownTree;
import io.murmur.hierarchical.testing.TreeSettings;
import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.testing.Swarm;
import org.junit.jupiter.api.Test;

/** A group is merged when it stays too small, and not when its members are briefly away. */
class MergeScenarioTest {
    private static final int GROUP_MAX = 8;
    private static final int GROUP_MIN = 4;

    private final GrownTree tree =
            new GrownTree(GROUP_MAX + 1, Settings.lan(), TreeSettings.withGroups(GROUP_MAX, GROUP_MIN), 1).settle();

    private int size(int agent) {
        return tree.swarm.agent(agent).roster().live();
    }

    private long merges() {
        return tree.swarm.history().events(TreeEvent.Merged.class).count();
    }

    /** Cuts off a follower of the smaller group until its leader has declared it dead. */
    private void shrinkSmallerGroup() {
        int follower = tree.leading(0).stream()
                .filter(agent -> size(agent) == GROUP_MIN)
                .findFirst()
                .orElseThrow();
        int leader = tree.leader(follower, 0);
        tree.swarm.network().only((from, to) -> from != follower && to != follower);
        assertTrue(tree.swarm.until(() -> size(leader) < GROUP_MIN, 20 * Swarm.SECOND));
    }

    @Test
    void aGroupSurvivesWhileAMemberIsBrieflyAway() {
        shrinkSmallerGroup();
        tree.swarm.run(3 * Swarm.SECOND);
        assertEquals(0, merges());
    }

    @Test
    void aGroupThatStaysTooSmallIsMerged() {
        shrinkSmallerGroup();
        assertTrue(tree.swarm.until(() -> merges() == 1, 10 * Swarm.SECOND));
    }
}
