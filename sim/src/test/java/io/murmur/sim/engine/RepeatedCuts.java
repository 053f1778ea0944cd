package io.murmur.sim.engine;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.random.SplitMix64;
import io.murmur.sim.network.Cut;
import io.murmur.sim.network.ZoneRange;
import java.util.Collections;
import java.util.List;
import java.util.Random;
import java.util.Set;

/**
 * One seeded run in which groups are cut off again and again, before the tree has recovered from the previous cut. No
 * leader of the swarm may stay without a lost group while an agent is cut off that its side does not list as a member.
 */
final class RepeatedCuts {
    private static final int AGENTS = 28;
    private static final int CUTS = 6;
    /** A new leader waits 5 s for a report, and the loss then has to reach the top. */
    private static final int UNNOTICED_SECONDS = 12;

    private final Random random;
    private final SmallTree tree;
    /** For how many rounds each agent has acted for the swarm without noticing the present cut. */
    private final int[] unnoticed = new int[AGENTS];

    RepeatedCuts(long seed, EventSink events) {
        random = new Random(SplitMix64.next(seed));
        tree = new SmallTree(seed, AGENTS, 4, 2, events);
    }

    void run() {
        try (tree) {
            for (int i = 0; i < AGENTS; i++) {
                tree.grow(1);
                tree.run(1);
            }
            tree.run(10);
            tree.refreshSeeds();
            for (int i = 0; i < CUTS; i++) {
                cutAndHeal();
                tree.run(random.nextInt(1, 9));
            }
            assertTrue(
                    tree.await(120, () -> tree.isOne() && tree.allKnowAsLost(Set.of())),
                    () -> "never whole again" + tree.describe());
        }
    }

    private void cutAndHeal() {
        List<List<Integer>> groups = List.copyOf(tree.groups().values());
        int first = random.nextInt(groups.size());
        int last = Math.min(groups.size() - 1, first + random.nextInt(3));
        List<Integer> agents =
                groups.subList(first, last + 1).stream().flatMap(List::stream).toList();
        Cut cut = new Cut.Off(new ZoneRange(Collections.min(agents), Collections.max(agents) + 1));
        tree.cut(cut);
        tree.afterEachRound(() -> check(cut));
        tree.run(random.nextInt(20, 40));
        tree.afterEachRound(() -> {});
        tree.heal();
    }

    private void check(Cut cut) {
        List<Integer> acting = tree.acting();
        for (int index = 0; index < AGENTS; index++) {
            int top = index;
            boolean unaware = acting.contains(top) && tree.lost(top).isEmpty() && lacksAnAgent(cut, top);
            unnoticed[top] = unaware ? unnoticed[top] + 1 : 0;
            assertTrue(
                    unnoticed[top] <= UNNOTICED_SECONDS * SmallTree.ROUNDS_PER_SECOND,
                    () -> top + " knows of no loss in round " + tree.swarm.rounds() + " of " + cut + tree.describe());
        }
    }

    private boolean lacksAnAgent(Cut cut, int top) {
        List<Integer> side =
                tree.running().stream().filter(index -> !cut.severs(top, index)).toList();
        return tree.running().stream()
                .filter(index -> cut.severs(top, index))
                .map(index -> tree.agent(index).id())
                .anyMatch(id -> side.stream()
                        .allMatch(index -> tree.agent(index).roster().find(id) == null));
    }
}
