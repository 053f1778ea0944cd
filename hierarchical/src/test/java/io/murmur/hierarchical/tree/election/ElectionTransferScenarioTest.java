package io.murmur.hierarchical.tree.election;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.testing.Group;
import io.murmur.hierarchical.testing.Links;
import io.murmur.hierarchical.testing.Node;
import io.murmur.hierarchical.tree.wire.ElectionMessage;
import io.murmur.hierarchical.tree.wire.Ids;
import io.murmur.protocol.testing.Quick;
import java.util.function.LongToIntFunction;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The next leader is the transfer's target, a deputy, or the member with the highest priority. */
class ElectionTransferScenarioTest {
    private static final int RUNS = 40;
    private static final long GAP_NANOS_MAX = 60 * Links.MILLI;

    private static Group settled(long seed, int size, LongToIntFunction priority) {
        Group group = new Group(seed, size, Group.Traits.of(priority, _ -> 1));
        assertTrue(group.runUntil(group::agrees, 4 * Group.SECOND));
        group.runFor(Group.SECOND);
        return group;
    }

    @Test
    void aLeaderThatLeavesIsSucceededWithoutAPause() {
        for (long seed = 0; seed < RUNS; seed++) {
            Group group = settled(seed, 10, _ -> 50);
            Node old = group.leader().orElseThrow();
            long successor = old.election().deputies().at(0);
            long before = group.nowNanos();
            old.leave();
            assertFalse(old.holdsLease());
            assertTrue(group.runUntil(() -> group.leader().isPresent(), GAP_NANOS_MAX), "seed " + seed);
            assertEquals(successor, group.leader().orElseThrow().id);
            assertTrue(group.nowNanos() - before <= GAP_NANOS_MAX);
            group.runFor(5 * Group.SECOND);
            assertEquals(successor, group.leader().orElseThrow().id);
        }
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 9, 10, 17, 47, 62, 77, 100, 127, 128})
    void leadershipTransfersPromptlyAtEveryGroupSize(int size) {
        for (long seed = 0; seed < Quick.runs(3); seed++) {
            Group group = settled(seed, size, _ -> 50);
            long successor = group.leader().orElseThrow().election().deputies().at(0);
            group.leader().orElseThrow().leave();
            assertTrue(group.runUntil(() -> group.leader().isPresent(), GAP_NANOS_MAX), "seed " + seed);
            assertEquals(successor, group.leader().orElseThrow().id);
        }
    }

    @Test
    void aDeputyTakesOverPromptlyIfTheSuccessorIsDead() {
        for (long seed = 0; seed < RUNS; seed++) {
            Group group = settled(seed, 10, _ -> 50);
            Node old = group.leader().orElseThrow();
            group.node(old.election().deputies().at(0)).crash();
            old.leave();
            assertTrue(group.runUntil(() -> group.leader().isPresent(), 500 * Links.MILLI), "seed " + seed);
        }
    }

    @Test
    void theFirstLiveDeputyTakesOver() {
        for (long seed = 0; seed < RUNS; seed++) {
            for (int gone = 0; gone < 3; gone++) {
                Group group = settled(seed, 10, _ -> 50);
                Node old = group.leader().orElseThrow();
                Ids deputies = old.election().deputies();
                assertEquals(ElectionMessage.DEPUTIES_MAX, deputies.size());
                for (int i = 0; i < gone; i++) {
                    group.node(deputies.at(i)).crash();
                }
                old.crash();
                assertTrue(group.runUntil(group::agrees, 2 * Group.SECOND));
                assertEquals(deputies.at(gone), group.leader().orElseThrow().id, "seed " + seed);
            }
        }
    }

    @Test
    void deputiesAreOrderedByPriority() {
        Group group = settled(1, 10, id -> (int) id * 5);
        Node leader = group.leader().orElseThrow();
        Ids deputies = leader.election().deputies();
        for (int i = 1; i < deputies.size(); i++) {
            assertTrue(deputies.at(i) < deputies.at(i - 1), deputies.toString());
        }
    }

    @Test
    void leadershipTransfersToAMuchHigherPriority() {
        for (long seed = 0; seed < RUNS; seed++) {
            Group group = settled(seed, 5, id -> id == 3 ? 50 : 20);
            group.node(3).crash();
            assertTrue(group.runUntil(() -> group.leader().filter(Node::up).isPresent(), 3 * Group.SECOND));
            group.node(3).restart();
            assertTrue(group.runUntil(() -> group.leader().isEmpty(), 10 * Group.SECOND), "no leadership transfer");
            assertTrue(group.runUntil(() -> group.leader().isPresent(), GAP_NANOS_MAX), "seed " + seed);
            assertEquals(3, group.leader().orElseThrow().id);
        }
    }

    @Test
    void aSlightlyHigherPriorityCausesNoTransfer() {
        Group group = settled(2, 5, id -> 50 + (int) id);
        Node leader = group.leader().orElseThrow();
        group.runFor(20 * Group.SECOND);
        assertTrue(leader.holdsLease());
    }

    @Test
    void aHigherPriorityCampaignsEarlier() {
        int won = 0;
        for (long seed = 0; seed < RUNS; seed++) {
            Group group = new Group(seed, 5, Group.Traits.of(id -> id == 2 ? 100 : 0, _ -> 1));
            assertTrue(group.runUntil(group::agrees, 4 * Group.SECOND));
            won += group.leader().orElseThrow().id == 2 ? 1 : 0;
        }
        assertEquals(RUNS, won);
    }

    @Test
    void aMemberThatLeftNeverLeadsAgain() {
        Group group = settled(8, 3, _ -> 50);
        Node leaving = group.leader().orElseThrow();
        leaving.leave();
        assertTrue(group.runUntil(() -> group.leader().isPresent(), Group.SECOND));
        group.leader().orElseThrow().crash();
        assertTrue(group.runUntil(() -> group.leader().isPresent(), 3 * Group.SECOND));
        assertFalse(leaving.holdsLease());
    }
}
