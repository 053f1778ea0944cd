package io.murmur.sim.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.sim.run.Options;
import io.murmur.sim.run.Progress;
import io.murmur.sim.run.Result;
import io.murmur.sim.run.Simulation;
import java.util.List;
import java.util.function.ToDoubleFunction;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** A flat swarm that starts at rest spreads an update as one does that has really waited. */
@Tag("slow")
class RestingStartScenarioTest {
    /** The rounds in which gossip backs off fully, and the agents' timers drift apart. */
    private static final int WAIT = 150;

    private static final int SEEDS = 16;

    private static List<Result> runs(String timing, String bootstrap, int writeRound) {
        String text = "{agents: 400, timing: %s, bootstrap: %s, roundsMax: 200, workload: {from: %d}}"
                .formatted(timing, bootstrap, writeRound);
        Scenario scenario = ScenarioReader.parse("test", "test.yaml", text);
        List<Result> runs = LongStream.rangeClosed(1, SEEDS)
                .mapToObj(seed -> Simulation.run(scenario, new Options(seed, 1, 0), Progress.NONE))
                .toList();
        runs.forEach(run -> assertEquals(List.of(), run.violations()));
        return runs;
    }

    private static void assertRestingIsLikeWaiting(String timing, double tolerance, ToDoubleFunction<Result> figure) {
        double waited = mean(runs(timing, "known", WAIT), figure);
        double resting = mean(runs(timing, "resting", 0), figure);
        double awake = mean(runs(timing, "known", 0), figure);
        assertEquals(waited, resting, tolerance * waited);
        assertTrue(awake < (1 - tolerance) * waited, "awake " + awake + ", after waiting " + waited);
    }

    private static double mean(List<Result> runs, ToDoubleFunction<Result> figure) {
        return runs.stream().mapToDouble(figure).average().orElseThrow();
    }

    @Test
    void anUpdateTakesAsManyRounds() {
        assertRestingIsLikeWaiting("lockstep", 0.12, run -> run.rounds().p100());
    }

    @Test
    void anAgentReceivesItAsOftenOnANetwork() {
        assertRestingIsLikeWaiting("network", 0.12, Result::payloadsPerAgent);
    }
}
