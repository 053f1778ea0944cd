package io.murmur.hierarchical.agent;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;

import io.murmur.hierarchical.testing.GrownTree;
import io.murmur.protocol.pattern.Pattern;
import io.murmur.protocol.pattern.SwarmPatterns;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.testing.Swarm;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** What the alerts read stays calm in a rollout, and a partition is no cascade. */
@Tag("slow")
class FalseAlarmScenarioTest implements SwarmPatterns.Listener {
    private static final int SIZE = 20;

    private final GrownTree tree = new GrownTree(SIZE, 64, 1).settle();
    private final Swarm swarm = tree.swarm.proveSenders();
    private final Map<Integer, SwarmPatterns> detectors = new HashMap<>();
    private final List<Pattern> found = new ArrayList<>();

    @Override
    public void started(Pattern pattern) {
        found.add(pattern);
    }

    @Override
    public void ended(Pattern pattern) {}

    private void run(int seconds) {
        for (int step = 0; step < 10 * seconds; step++) {
            swarm.run(Swarm.SECOND / 10);
            for (var seen : swarm.history().observations()) {
                detectors
                        .computeIfAbsent(
                                seen.agent(),
                                agent -> new SwarmPatterns(
                                        () -> swarm.agent(agent).roster().live(), this))
                        .observe(seen.atNanos() / Swarm.MILLI, seen.event());
            }
            swarm.history().clear();
        }
    }

    /** Starts agents with new identities while the oldest ones leave. */
    private void replace(int leaving, int joining) {
        List<Integer> running = tree.agents(_ -> true);
        for (int i = 0; i < joining; i++) {
            swarm.join(running.getFirst(), running.getLast());
        }
        running.subList(0, leaving).forEach(old -> swarm.act(old, agent -> agent.leave(swarm.nowNanos(), 0)));
        run(2);
        running.subList(0, leaving).forEach(swarm::crash);
        run(3);
    }

    /** Waits for less time than any of these alerts does. */
    private void assertCalm(int size) {
        run(20);
        assertEquals(List.of(), found);
        assertEquals(1, tree.leading(1).size());
        for (int agent : tree.agents(_ -> true)) {
            assertEquals(size, swarm.agent(agent).roster().live());
            assertFalse(swarm.agent(agent).roster().any(member -> member.status() == Status.DEAD));
            assertEquals(List.of(), tree.hierarchy(agent).view().lost());
        }
    }

    @Test
    void rollingUpdatesAndScalingLeaveNobodyDeadOrLeaderless() {
        for (int step = 0; step < 3 * 4; step++) {
            replace(SIZE / 4, SIZE / 4);
        }
        assertCalm(SIZE);
        replace(SIZE - 2, 0);
        assertCalm(2);
        replace(0, SIZE - 2);
        assertCalm(SIZE);
    }

    @ParameterizedTest
    @ValueSource(ints = {2, 8})
    void aPartitionIsOneFailure(int minority) {

        swarm.network().only((from, to) -> (from < minority) == (to < minority));
        run(60);

        swarm.network().heal();
        run(20);
        assertEquals(List.of(), found);
    }
}
