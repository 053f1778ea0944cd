package io.murmur.sim.search;

import static io.murmur.sim.search.Draws.keys;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.testing.Campaign;
import io.murmur.sim.engine.EventKind;
import io.murmur.sim.engine.EventSink;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.run.Options;
import io.murmur.sim.run.Progress;
import io.murmur.sim.run.Result;
import io.murmur.sim.run.RunObserver;
import io.murmur.sim.run.Simulation;
import io.murmur.sim.scenario.Scenario;
import io.murmur.sim.scenario.ScenarioReader;
import io.murmur.sim.signal.OperationTracer;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Checks that nothing piles up in a swarm in which somebody is always dead, with all kinds of writes. */
class LongChurnTest {
    private static final int FORGET_ROUNDS = 300;
    private static final int CRASH_ROUNDS = 100;

    /** The peak sizes at any agent in two windows: the one that ends after three times the forget time, and the last. */
    private static final class Peaks implements RunObserver {
        final int[] entries = new int[2];
        final int[] members = new int[2];
        final int end;
        long refused;

        Peaks(int end) {
            this.end = end;
        }

        @Override
        public EventSink open(int first, int count) {
            return EventSink.none();
        }

        @Override
        public void onRound(Swarm swarm) {
            int window = swarm.rounds() <= 3 * FORGET_ROUNDS
                    ? 0
                    : swarm.rounds() > end - FORGET_ROUNDS && swarm.rounds() <= end ? 1 : -1;
            for (int index = 0; window >= 0 && index < swarm.capacity(); index++) {
                Agent agent = swarm.running(index) ? swarm.agent(index) : null;
                if (agent != null) {
                    entries[window] = Math.max(entries[window], agent.state().size());
                    members[window] = Math.max(members[window], agent.roster().size());
                }
            }
            refused = swarm.counters().events(EventKind.WRITE_REJECTED);
        }
    }

    private static void staysBounded(String topology, int agents, int forgetTimes) {
        int end = forgetTimes * FORGET_ROUNDS;
        int times = end / CRASH_ROUNDS;
        Scenario scenario = ScenarioReader.of(
                "long-churn",
                keys(
                        "agents",
                        agents,
                        "topology",
                        topology,
                        "fanout",
                        0,
                        "bootstrap",
                        "resting",
                        "roundsMax",
                        end + 1_200,
                        "settings",
                        keys("tombstoneMillis", 31_000, "forgetMillis", FORGET_ROUNDS * 200),
                        "workload",
                        keys(
                                "to",
                                end,
                                "keys",
                                100,
                                "deletes",
                                0.4,
                                "ending",
                                0.3,
                                "ttlMillis",
                                20_000,
                                "merging",
                                keys("perRound", 1, "names", 2, "elements", 5, "exact", false)),
                        "faults",
                        List.of(
                                keys("kind", "crash", "at", 20, "count", 1, "every", CRASH_ROUNDS, "times", times),
                                keys("kind", "join", "from", 70, "every", CRASH_ROUNDS, "times", times)),
                        "expectations",
                        keys("healthyWithinRounds", 1_000)),
                Map.of());
        Peaks peaks = new Peaks(end);

        Result result = Simulation.run(
                scenario,
                new Options(1, 1, 0),
                Progress.NONE,
                OperationTracer.disabled((_, _) -> EventSink.none()),
                peaks);

        assertEquals(List.of(), result.violations());
        assertEquals(0, peaks.refused);
        assertTrue(
                peaks.entries[1] <= 1.2 * peaks.entries[0], peaks.entries[0] + " entries became " + peaks.entries[1]);
        assertTrue(
                peaks.members[1] <= 1.2 * peaks.members[0], peaks.members[0] + " members became " + peaks.members[1]);
    }

    @Test
    @Tag("slow")
    void aSmallSwarmStaysBounded() {
        staysBounded("flat", 12, 6);
        staysBounded("hierarchical", 12, 6);
    }

    @Test
    @Tag("campaign")
    void threeHundredAgentsStayBoundedForThirtyTimesTheForgetTime() {
        staysBounded("flat", 300, 4 + Campaign.runs(26));
        staysBounded("hierarchical", 300, 4 + Campaign.runs(26));
    }
}
