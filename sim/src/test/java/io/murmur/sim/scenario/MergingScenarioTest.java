package io.murmur.sim.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.protocol.testing.Campaign;
import io.murmur.sim.check.Violation;
import io.murmur.sim.run.Options;
import io.murmur.sim.run.Progress;
import io.murmur.sim.run.Result;
import io.murmur.sim.run.Simulation;
import java.util.List;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

/** The checks of values that merge find what they should, and the ready scenario passes them for many seeds. */
class MergingScenarioTest {
    private static List<String> broken(String merging, String faults) {
        String text = """
                agents: 10
                roundsMax: 100
                workload: {to: 30, perRound: 0, merging: %s}
                faults: %s
                expectations: {heldByAllLive: false}
                """.formatted(merging, faults);
        Result result =
                Simulation.run(ScenarioReader.parse("test", "test.yaml", text), new Options(1, 1, 0), Progress.NONE);
        return result.violations().stream().map(Violation::invariant).toList();
    }

    @Test
    void aPartitionThatNeverHealsLeavesUnequalValues() {
        assertEquals(
                List.of("values are equal"),
                broken("{perRound: 5, exact: false}", "[{kind: partition, from: 0, to: 1000, share: 0.5}]"));
    }

    @Test
    void changesThatAreLostWithTheirWritersMakeTheValuesInexact() {
        String faults = "[{kind: loss, from: 0, to: 32, share: 1}, {kind: crash, at: 31, count: 5}]";
        assertEquals(List.of("values are exact"), broken("{perRound: 5}", faults));
        assertEquals(List.of(), broken("{perRound: 5, exact: false}", faults));
    }

    @Test
    void aRunThatEndsBeforeAnyFoldIsNotCompact() {
        assertEquals(List.of("values are compact"), broken("{perRound: 5, compact: true}", "[]"));
    }

    @Test
    @Tag("campaign")
    void valuesAreEqualExactAndCompactForAThousandSeeds() {
        Scenario scenario = ScenarioReader.read("values-merge");
        List<String> failed = LongStream.rangeClosed(1, Campaign.runs(1_000))
                .parallel()
                .mapToObj(seed -> Simulation.run(scenario, new Options(seed, 1, 0), Progress.NONE))
                .filter(result -> !result.passed())
                .map(result -> "seed " + result.options().seed() + ": " + result.violations())
                .toList();
        assertEquals(List.of(), failed, "replay: ./murmur sim --scenario values-merge --seed ...");
    }
}
