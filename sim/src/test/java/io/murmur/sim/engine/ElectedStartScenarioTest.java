package io.murmur.sim.engine;

import static io.murmur.sim.engine.Rounds.advance;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.hierarchical.agent.TreeView;
import io.murmur.hierarchical.tree.election.ElectionEvent;
import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.hierarchical.tree.model.KnownTree;
import io.murmur.sim.facts.FactPlan;
import io.murmur.sim.scenario.Bootstrap;
import io.murmur.sim.scenario.Scenario;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.Queue;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A tree that starts elected has nothing to elect, fetch or repair. Only a unit of two still fills its third seat. */
@Tag("slow")
class ElectedStartScenarioTest {
    private static final long SEED = 3;

    private final Queue<TreeEvent> changes = new ConcurrentLinkedQueue<>();

    private Swarm elected(int agents, TimingKind timing) {
        Scenario scenario = Scenario.update(agents, 0, timing, 0).withBootstrap(Bootstrap.ELECTED);
        Plan plan = new Plan(
                agents,
                agents,
                scenario.settings(),
                scenario.hierarchy(),
                timing,
                SEED,
                1,
                Plan.shardSize(agents, timing),
                scenario.network().conditions(SEED),
                Plan.Start.AT_REST,
                FactPlan.NONE,
                0,
                MachinePlan.NONE,
                JobPlan.NONE,
                List.of(),
                null,
                null);
        return new Swarm(plan, (first, count) -> (agent, now, event) -> {
            if (event instanceof TreeEvent change) {
                changes.add(change);
            }
        });
    }

    private static Hierarchy hierarchy(Swarm swarm, int index) {
        return (Hierarchy) Objects.requireNonNull(swarm.agent(index)).extension();
    }

    private static List<KnownTree> trees(Swarm swarm) {
        return IntStream.range(0, swarm.capacity())
                .mapToObj(index -> hierarchy(swarm, index).tree())
                .toList();
    }

    private static void assertLedAndCounted(Swarm swarm) {
        for (int index = 0; index < swarm.capacity(); index++) {
            TreeView view = hierarchy(swarm, index).view();
            assertFalse(view.cutOff(), "agent " + index + " is cut off");
            assertTrue(view.memberships().stream().allMatch(TreeView.GroupView::led), "agent " + index + " is led");
            assertTrue(hierarchy(swarm, index).allGroupsReachable(), "agent " + index + " knows the swarm is whole");
        }
        TreeView.GroupView top = hierarchy(swarm, 0).view().memberships().getLast();
        assertTrue(top.holdsLease(swarm.nowNanos()));
        assertEquals(swarm.capacity(), top.summary().live());
        assertEquals(swarm.capacity(), top.summary().holders());
        assertEquals(0, top.summary().missing());
    }

    @ParameterizedTest
    @CsvSource({"40, LOCKSTEP", "2050, LOCKSTEP", "450, NETWORK", "20100, LOCKSTEP"})
    void nothingChangesAfterTheStart(int agents, TimingKind timing) {
        try (Swarm swarm = elected(agents, timing)) {
            List<KnownTree> initial = trees(swarm);
            for (int round = 0; round < 12; round++) {
                assertLedAndCounted(swarm);
                swarm.advance();
            }
            assertEquals(List.of(), changes.stream().limit(5).toList());
            assertTrue(initial.equals(trees(swarm)), "every agent still has its initial view");
        }
    }

    /** Timers that started together would make the first rounds silent, and later ones busy. */
    @Test
    void trafficIsSteadyFromTheFirstRound() {
        try (Swarm swarm = elected(10_000, TimingKind.NETWORK)) {
            long[] sent = new long[10];
            for (int round = 0; round < sent.length; round++) {
                long before = swarm.counters().sent();
                swarm.advance();
                sent[round] = swarm.counters().sent() - before;
            }
            double mean = LongStream.of(sent).average().orElseThrow();
            assertTrue(
                    LongStream.of(sent).allMatch(each -> Math.abs(each - mean) < 0.25 * mean), Arrays.toString(sent));
        }
    }

    @Test
    void aCrashedLeaderIsSucceededInTheNextTerm() {
        try (Swarm swarm = elected(400, TimingKind.NETWORK)) {
            swarm.crash(100);
            advance(swarm, 10);
            List<Long> terms = changes.stream()
                    .flatMap(change -> change instanceof TreeEvent.Elected(int level, long _, var event)
                                    && level == 0
                                    && event instanceof ElectionEvent.LeaseAcquired(long term, boolean _)
                            ? Stream.of(term)
                            : Stream.<Long>empty())
                    .toList();
            assertEquals(List.of(2L), terms);
        }
    }
}
