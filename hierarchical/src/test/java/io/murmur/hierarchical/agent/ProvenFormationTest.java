package io.murmur.hierarchical.agent;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.testing.TreeSettings;
import io.murmur.hierarchical.tree.group.ElectionStore;
import io.murmur.hierarchical.tree.group.HierarchySettings;
import io.murmur.hierarchical.tree.model.KnownTree;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.host.ValueInterner;
import io.murmur.protocol.testing.Quick;
import io.murmur.protocol.testing.Swarm;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The checks against liars must not slow honest agents that start together. */
class ProvenFormationTest {
    private static final int AGENTS = 10;

    @ParameterizedTest
    @ValueSource(ints = {1, 20, 50, 100, 200})
    void aGroupSplitsBeforeItsNewestMembersKnowTheLeader(int gapMillis) {
        HierarchySettings settings = TreeSettings.withGroups(4, 2);
        for (int seed = 1; seed <= Quick.runs(4); seed++) {
            Swarm swarm = new Swarm(Settings.lan(), seed)
                    .proveSenders()
                    .extending(local -> new Hierarchy(
                            local, settings, KnownTree.NONE, ElectionStore.FORGETFUL, ValueInterner.NONE, null));
            swarm.join();
            for (int i = 1; i < AGENTS; i++) {
                swarm.run(gapMillis * Swarm.MILLI);
                swarm.join(0);
            }
            swarm.run(12 * Swarm.SECOND);
            for (Agent agent : swarm.running()) {
                TreeView view = ((Hierarchy) agent.extension()).view();
                assertTrue(
                        view.tree().top() > 0 && !view.cutOff() && view.lost().isEmpty(), "seed " + seed + ": " + view);
            }
        }
    }
}
