package io.murmur.sim.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.tree.spread.SpreadEvent;
import io.murmur.protocol.host.Event;
import io.murmur.sim.run.Costs;
import io.murmur.sim.run.Options;
import io.murmur.sim.run.Progress;
import io.murmur.sim.run.Result;
import io.murmur.sim.run.Simulation;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** Streams of writes in a tree. Every run also checks that no agent exceeds its bandwidth. */
@Tag("slow")
class ManyWritesScenarioTest {
    private int rejected;
    private int abandoned;

    private Result run(Scenario scenario) {
        Result result = Simulation.run(
                scenario, new Options(1, 1, 0), Progress.NONE, (first, count) -> (agent, nowNanos, event) -> {
                    rejected += event instanceof Event.WriteRejected ? 1 : 0;
                    abandoned += event instanceof SpreadEvent.Abandoned ? 1 : 0;
                });
        assertEquals(List.of(), result.violations(), "seed 1");
        return result;
    }

    private Result run(String yaml) {
        return run(ScenarioReader.parse("writes", "writes.yaml", """
                agents: 200
                topology: hierarchical
                bootstrap: elected
                fanout: 0
                timing: network
                roundsMax: 200
                """ + yaml));
    }

    @Test
    void theDefaultsCarry200WritesASecondInSharedDatagrams() {
        Costs costs = Objects.requireNonNull(
                run(ScenarioReader.read("tree-many-writes")).costs());
        assertEquals(0, rejected);
        assertEquals(0, costs.throttled());
        assertTrue(costs.datagramsPerAgentUntilQuiet() < 0.6 * 600, costs.toString());
        assertTrue(costs.payloadsPerAgentUntilQuiet() < 1.05 * 600, costs.toString());
    }

    @Test
    @Tag("thorough")
    void longLinksDuplicateNoEntryThatIsInFlight() {
        Result result = run(ScenarioReader.read("tree-calm").withAgents(12_000));
        assertTrue(result.payloadsPerAgent() < 1.02, result.payloadsPerAgent() + " copies");
    }

    @Test
    void announcementsRepairAStreamWithLoss() {
        run("""
                network: {loss: 0.05}
                workload: {from: 2, to: 11, perRound: 40, valueBytes: 120}
                expectations: {heldWithinRounds: 10, noLiveDeclaredDead: true}
                """);
        assertEquals(0, rejected);
    }

    /** No single writer is fast, so only the rate that all agents observe can slow them down. */
    @Test
    void writersAreSlowedToWhatTheRelaysCanCarry() {
        run("""
                settings: {bandwidth: 262144}
                workload: {from: 2, to: 31, perRound: 12, valueBytes: 120}
                expectations: {heldWithinRounds: 15, noWriteLost: true, noLiveDeclaredDead: true}
                """);
        assertTrue(rejected > 0, "no write was rejected");
        assertEquals(0, abandoned);
    }

    @Test
    void limitsOnDatagramsApplyWhenTheyAreSet() {
        Costs costs = Objects.requireNonNull(run("""
                settings: {payloadsMax: 20, datagramsMax: 32}
                workload: {from: 2, to: 6, perRound: 10}
                """).costs());
        assertEquals(20, costs.payloadsMost());
        assertTrue(costs.datagramsMost() <= 32, costs.toString());
    }
}
