package io.murmur.embedded;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.example.pushsum.PushSum;
import io.murmur.program.Settings;
import io.murmur.protocol.testing.Eventually;
import io.murmur.sim.program.ProgramSummary;
import io.murmur.sim.run.Options;
import io.murmur.sim.run.Progress;
import io.murmur.sim.run.Result;
import io.murmur.sim.run.Simulation;
import io.murmur.sim.scenario.Scenario;
import io.murmur.sim.scenario.ScenarioReader;
import java.util.DoubleSummaryStatistics;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;

/** The example of the guide, simulated and embedded. */
@Timeout(900)
class PushSumIT {
    private static ProgramSummary simulate(int agents, int threads, int shardSize) {
        Map<String, Object> program = Map.of(
                "class",
                PushSum.class.getName(),
                "duration",
                "12s",
                "settings",
                Map.of("mean", "" + (agents - 1) / 2.0));
        Scenario scenario = ScenarioReader.of(
                "push-sum",
                Map.of("agents", agents, "topology", "hierarchical", "bootstrap", "elected", "program", program),
                Map.of());
        Result result = Simulation.run(scenario, new Options(1, threads, shardSize), Progress.NONE);
        assertEquals(List.of(), result.violations());

        ProgramSummary summary = Objects.requireNonNull(result.program());
        ProgramSummary.Point last =
                Objects.requireNonNull(summary.series().get("error in %")).getLast();
        assertEquals(agents, last.count());
        assertTrue(last.round() <= 60 && last.max() < 0.1, last::toString);
        return summary;
    }

    @Test
    void aSimulatedTreeFindsItsMeanInSixtyRoundsOnAnyNumberOfThreads() {
        assertEquals(simulate(500, 1, 0), simulate(500, 2, 37));
    }

    @Test
    @Tag("campaign")
    void aHundredThousandFindTheirMeanInSixtyRounds() {
        var _ = simulate(100_000, 2, 0);
    }

    @Test
    @Tag("slow")
    void embeddedAgentsInSeveralGroupsAgreeOnOneEstimate() throws Exception {
        try (Agents agents = new Agents()) {
            Map<EmbeddedAgent, PushSum> swarm = new LinkedHashMap<>();
            for (int i = 1; i <= 6; i++) {
                PushSum program = new PushSum(Settings.of(Map.of("period", "50ms")));
                EmbeddedAgent.Builder builder = agents.builder("agent-" + i)
                        .topology(Topology.HIERARCHICAL)
                        .set("tree.groupMax", "4")
                        .set("tree.groupMin", "2");
                swarm.put(agents.start(builder.program(program)), program);
            }
            // a datagram may be lost, and with it the exact mean
            Eventually.read(() -> estimates(swarm), all -> all.getMax() - all.getMin() < 1e-6);
        }
    }

    private static DoubleSummaryStatistics estimates(Map<EmbeddedAgent, PushSum> swarm) throws InterruptedException {
        DoubleSummaryStatistics all = new DoubleSummaryStatistics();
        for (Map.Entry<EmbeddedAgent, PushSum> each : swarm.entrySet()) {
            all.accept(each.getKey().call(_ -> each.getValue().estimate()));
        }
        return all;
    }
}
