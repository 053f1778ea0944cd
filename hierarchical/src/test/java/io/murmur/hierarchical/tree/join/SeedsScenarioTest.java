package io.murmur.hierarchical.tree.join;

import static io.murmur.protocol.testing.Swarm.MILLI;
import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.hierarchical.tree.group.ElectionStore;
import io.murmur.hierarchical.tree.group.HierarchySettings;
import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.hierarchical.tree.model.KnownTree;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.host.ValueInterner;
import io.murmur.protocol.testing.Quick;
import io.murmur.protocol.testing.Swarm;
import java.util.Random;
import java.util.stream.IntStream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Agents that start with the same seeds found one group. */
class SeedsScenarioTest {
    private static final int SEEDS = 3;

    @ParameterizedTest
    @ValueSource(ints = {1, 1_000, 4_000})
    void seedsThatStartWithinSomeMillisecondsFoundOneGroup(int millis) {
        for (long seed = 1; seed <= Quick.runs(30); seed++) {
            Swarm swarm = new Swarm(Settings.lan(), seed)
                    .extending(local -> new Hierarchy(
                            local,
                            HierarchySettings.lan(),
                            KnownTree.NONE,
                            ElectionStore.FORGETFUL,
                            ValueInterner.NONE,
                            null));
            Random random = new Random(seed);
            for (int agent = 0; agent < SEEDS + 2; agent++) {
                swarm.join(IntStream.range(0, SEEDS).toArray());
                swarm.run(random.nextInt(millis) * MILLI);
            }
            swarm.run(8 * SECOND);

            long groups = swarm.history()
                    .events(TreeEvent.Regrouped.class)
                    .map(TreeEvent.Regrouped::group)
                    .distinct()
                    .count();
            assertEquals(1, groups, "seed " + seed);
            assertEquals(SEEDS + 2, swarm.agent(0).roster().live(), "seed " + seed);
        }
    }
}
