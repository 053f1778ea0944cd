package io.murmur.sim.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.sim.run.Options;
import io.murmur.sim.run.Progress;
import io.murmur.sim.run.Simulation;
import java.util.List;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/**
 * Two of six agents survive. Few of their probes are acknowledged, so Lifeguard slows them down: detecting the last
 * crash takes up to 110 rounds instead of 60.
 */
class MostCrashScenarioTest {
    private static final Scenario SCENARIO = ScenarioReader.parse("most-crash", "most-crash.yaml", """
            agents: 6
            fanout: 0
            timing: lockstep
            roundsMax: 400
            workload: {from: 0, to: 5, perRound: 1, valueBytes: 0}
            faults:
              - {kind: crash, from: 2, to: 3, count: 1}
              - {kind: crash, from: 4, to: 5, count: 3}
            expectations: {deadKnownWithinRounds: 300}
            """);

    @ParameterizedTest
    @ValueSource(longs = {0, 1, 2, 3, 4, 5, 6})
    void theSurvivorsDetectAllCrashesInTime(long seed) {
        assertEquals(
                List.of(),
                Simulation.run(SCENARIO, new Options(seed, 1, 0), Progress.NONE).violations());
    }
}
