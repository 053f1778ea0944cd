package io.murmur.sim.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.sim.check.Violation;
import io.murmur.sim.search.Search;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.CsvSource;

/** A noisy application slows only itself. */
class FloodScenarioTest {
    private static Scenario flooded(String topology, String flood) {
        return ScenarioReader.parse("test", "test.yaml", """
                agents: 4
                topology: %s
                fanout: 0
                timing: network
                roundsMax: 150
                network: {latency: {kind: uniform, leastMillis: 1, mostMillis: 3}}
                machines: {agents: 4, cores: 1}
                workload: {perRound: 0}
                flood: {%s}
                """.formatted(topology, flood));
    }

    @ParameterizedTest
    @CsvSource({"flat", "hierarchical"})
    @Tag("thorough")
    void writesArriveInTimeAndNoQuietOneIsRefused(String topology) {
        assertEquals(
                List.of(),
                Search.findings(flooded(topology, "agents: 3, from: 10, to: 60"))
                        .violations());
    }

    @Test
    void theCheckCatchesLag() {
        assertEquals(
                List.of("a flood delays no write"),
                Search.findings(flooded("flat", "agents: 2, from: 5, lagRoundsMax: 1")).violations().stream()
                        .map(Violation::invariant)
                        .toList());
    }

    @ParameterizedTest
    @CsvSource(
            delimiter = '|',
            value = {"to: 5 | give it agents", "agents: 1, to: 140 | checked until round 155"})
    void aFloodThatCannotRunOrBeCheckedIsRefused(String flood, String reason) {
        String message = String.valueOf(assertThrows(ScenarioException.class, () -> flooded("flat", flood))
                .getMessage());
        assertTrue(message.contains(reason), message);
    }
}
