package io.murmur.sim.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.sim.run.Availability;
import io.murmur.sim.run.Options;
import io.murmur.sim.run.Progress;
import io.murmur.sim.run.Result;
import io.murmur.sim.run.Simulation;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Agents that lack CPU are late, and are not taken for dead. */
class LatenessScenarioTest {
    @Test
    @Tag("thorough")
    void aSecureFleetFormsOnAnOverloadedMachine() {
        Result result = run(ScenarioReader.read("tree-busy-growth"));
        Availability availability = availability(result);

        assertTrue(result.load().stream().filter(second -> second.busy() > 0.99).count() > 10, "no overload");
        assertEquals(0, availability.falseDeaths());
        assertTrue(availability.leaderlessSeconds() <= 5, availability::toString);
        assertTrue(availability.electionsWon() <= 12, availability::toString);
    }

    @Test
    @Tag("slow")
    void aSaturatedFleetRecoversFromALongPauseWhileTheLoadLasts() {
        Availability availability = availability(run(ScenarioReader.parse("pause", "pause.yaml", """
                agents: 3
                places: 301
                bootstrap: seeds
                topology: hierarchical
                fanout: 0
                timing: network
                roundsMax: 1000
                settings: {pairKeys: true}
                network:
                  latency: {kind: uniform, leastMillis: 0.1, mostMillis: 0.2}
                machines: {agents: 301, cores: 2, sharedLoops: true, slowdown: 2.4}
                workload: {from: 1, to: 150, perRound: 1, keys: 20, valueBytes: 500}
                faults:
                  - {kind: join, from: 1, to: 150, perRound: 2, first: true}
                  - {kind: load, from: 270, to: 900, share: 0.5}
                  - {kind: pause, from: 300, to: 400, share: 0.5}
                expectations: {healthyWithinRounds: 60}
                """)));
        assertTrue(availability.leaderlessSeconds() <= 90, availability::toString);
    }

    @Test
    void aGroupKeepsItsLeaderWhileNewcomersOverloadIt() {
        Availability availability = availability(run(ScenarioReader.parse("group", "group.yaml", """
                agents: 3
                bootstrap: seeds
                topology: hierarchical
                fanout: 0
                timing: network
                roundsMax: 400
                settings: {pairKeys: true}
                network:
                  latency: {kind: uniform, leastMillis: 0.1, mostMillis: 0.2}
                machines: {agents: 61, cores: 1, sharedLoops: true, slowdown: 8}
                workload: {from: 1, to: 75, perRound: 1, keys: 20, valueBytes: 500}
                faults: [{kind: join, from: 1, to: 30, perRound: 2, first: true}]
                expectations: {noLiveDeclaredDead: true, healthyWithinRounds: 300}
                """)));

        assertEquals(1, availability.electionsWon());
        assertTrue(availability.leaderlessSeconds() <= 5, availability::toString);
    }

    @Test
    void throttledAgentsThatStallAfterTheirRestartsStayAlive() {
        assertEquals(0, rollWithStalls(16).falseDeaths());
    }

    @Test
    void aLongStallCountsAsAFalseDeath() {
        assertEquals(5, rollWithStalls(80).falseDeaths());
    }

    /** Five slow agents restart in turn. Each stalls 2 s later, as a new JVM does under a CPU limit. */
    private static Availability rollWithStalls(int rounds) {
        StringBuilder text = new StringBuilder("""
                agents: 5
                topology: hierarchical
                fanout: 0
                timing: network
                roundsMax: 900
                settings: {pairKeys: true}
                network:
                  latency: {kind: constant, millis: 1}
                  regions: {names: [a0, a1, a2, a3, a4]}
                machines: {agents: 1, cores: 1, slowdown: 100}
                expectations: {healthyWithinRounds: 150}
                faults:
                """);
        for (int agent = 0; agent < 5; agent++) {
            int at = 10 + 140 * agent;
            text.append("""
                    - {kind: leave, at: %d, region: a%d, kept: true}
                    - {kind: restart, at: %d, kept: true}
                    - {kind: pause, from: %d, to: %d, region: a%d}
                    """.formatted(at, agent, at + 20, at + 30, at + 30 + rounds, agent));
        }
        return availability(run(ScenarioReader.parse("roll", "roll.yaml", text.toString())));
    }

    private static Result run(Scenario scenario) {
        Result result = Simulation.run(scenario, new Options(1, 1, 0, Options.End.HELD), Progress.NONE);
        assertEquals(List.of(), result.violations());
        return result;
    }

    private static Availability availability(Result result) {
        return Objects.requireNonNull(result.availability());
    }
}
