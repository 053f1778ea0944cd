package io.murmur.sim.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.testing.Cases;
import io.murmur.protocol.testing.Quick;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;

/** An only voter cannot tell its disk from an old copy. Its ordinary restarts lose nothing by that. */
class OnlyVoterScenarioTest {
    private static final byte[] KEY = {7};

    @Test
    void aSingleAgentLeadsAgainWithTheNextTokenAndItsKeys() {
        try (SmallTree tree = SmallTree.grown(1, 1, 0, 8, false, EventSink.none())) {
            tree.swarm.command(0, agent -> agent.put(tree.swarm.nowNanos(), KEY, KEY, Scope.GROUP));
            tree.afterEachRound(() -> assertEquals(Set.of(), tree.lost(0)));
            for (int restart = 0; restart < 50; restart++) {
                long token = tree.view(0).leader().term().value();
                for (int crash = 0; crash <= restart % 2; crash++) {
                    tree.swarm.crash(0);
                    tree.restart(0);
                }
                tree.run(2);
                assertEquals(List.of(0), tree.acting());
                assertEquals(token + 1, tree.view(0).leader().term().value());
            }
            tree.run(20);
            assertTrue(tree.isHealthy(), tree::describe);
            assertNotNull(tree.agent(0).state().get(Scope.GROUP.position(KEY, new Hasher())));
        }
    }

    @ParameterizedTest
    @Cases(
            quick = {"2,0,false", "3,5,false", "8,1,false", "20,0,true"},
            more = {"3,0,true", "2,5,true", "20,2,false"})
    void aSwarmThatWasShutDownInOrderRestartsAsOneTree(int agents, int gapSeconds, boolean pairKeys) {
        for (int seed = 1; seed <= 2 * Quick.runs(2); seed++) {
            try (SmallTree tree = SmallTree.grown(seed, agents, 0, 8, pairKeys, EventSink.none())) {
                Set<Long> groups = tree.groups().keySet();
                long generation = tree.view(0).leader().term().generation();
                List<Integer> all = tree.running();
                for (int index : all) {
                    tree.leave(index);
                    assertTrue(tree.await(10, () -> !tree.swarm.running(index)));
                }
                for (int index : seed % 2 == 0 ? all.reversed() : all) {
                    tree.restart(index);
                    tree.run(gapSeconds);
                }
                assertTrue(tree.await(groups.size() == 1 ? 6 : 60, tree::isHealthy), tree::describe);
                if (groups.size() == 1) {
                    assertEquals(generation, tree.view(0).leader().term().generation());
                    assertTrue(gapSeconds > 0 || groups.equals(tree.groups().keySet()), "the group keeps its id");
                }
            }
        }
    }
}
