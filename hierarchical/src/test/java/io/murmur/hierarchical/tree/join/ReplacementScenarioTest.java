package io.murmur.hierarchical.tree.join;

import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.murmur.hierarchical.testing.MixedSwarm;
import io.murmur.hierarchical.testing.MixedSwarm.Kind;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.testing.Swarm;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** New agents take the names and addresses of agents that crashed and lost their disks. */
class ReplacementScenarioTest {
    private static MixedSwarm tree(long seed) {
        MixedSwarm tree = new MixedSwarm(Settings.lan(), 8, seed);
        tree.join(Kind.TREE);
        for (int i = 1; i < 14; i++) {
            tree.join(Kind.TREE, i - 1);
            tree.swarm.run(Swarm.SECOND);
        }
        tree.await("one tree", 20, tree::isOneTree);
        tree.swarm.run(3 * Swarm.SECOND);
        return tree;
    }

    private static List<Integer> lastGroup(MixedSwarm tree) {
        return tree.running()
                .filter(index -> tree.swarm.group(index) == tree.swarm.group(13))
                .boxed()
                .toList();
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aReplacementInAnotherGroupEndsItsPredecessorsDeath(long seed) {
        MixedSwarm tree = tree(seed);
        tree.swarm.crash(13);
        tree.await("it is dead", 20, () -> tree.swarm.agent(12).roster().dead() == 1);

        tree.replace(13, 0);

        assertNotEquals(tree.swarm.group(12), tree.swarm.group(14));
        tree.awaitAll("nobody is dead", 10, at -> tree.swarm.agent(at).roster().dead() == 0);
    }

    @ParameterizedTest
    @ValueSource(longs = {1, 2, 3})
    void aGroupIsLostUntilAllItsAgentsAreReplaced(long seed) {
        MixedSwarm tree = tree(seed);
        List<Integer> crashed = lastGroup(tree);
        crashed.forEach(tree.swarm::crash);
        tree.awaitAll("it is lost", 25, at -> !tree.hierarchy(at).view().lost().isEmpty());

        crashed.stream().skip(2).forEach(index -> tree.replace(index, 0));
        tree.swarm.run(5 * Swarm.SECOND);
        tree.holds("it stays lost", 15, at -> !tree.hierarchy(at).view().lost().isEmpty());
        crashed.stream().limit(2).forEach(index -> tree.replace(index, 0));

        // after a failed round, probes start at random and rarely
        tree.awaitAll("it is found", 40, at -> tree.hierarchy(at).view().lost().isEmpty());
    }
}
