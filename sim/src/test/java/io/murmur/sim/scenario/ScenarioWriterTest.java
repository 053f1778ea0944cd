package io.murmur.sim.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.stream.Stream;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;

/** Writing a scenario and reading it back yields an equal scenario. */
class ScenarioWriterTest {
    private static final String WORLD = """
            summary: "Quotes: \\"yes\\", # and colons."
            topology: hierarchical
            fanout: 0
            seed: -7
            settings: {groupMax: 16, newsMax: 9}
            network:
              loss: 0.015
              latency: {kind: log-normal, medianMillis: 0.7, p99Millis: 3.25}
              regions:
                names: [a, b, "3"]
                block: 4
                latency: {kind: constant, millis: 40}
                ways:
                  - {between: [a, b], loss: 0.02}
                  - {from: b, to: "3", latency: {kind: uniform, leastMillis: 1, mostMillis: 2}}
            workload: {from: 3, to: 9, perRound: 2, valueBytes: 0, keys: 7, deletes: 0.25}
            faults:
              - {kind: crash, from: 1, to: 4, share: 0.5, of: leaders}
              - {kind: leave, at: 2, count: 3, inTurn: true, every: 4, times: 3}
              - {kind: slow, from: 1, to: 4, share: 0.5, oneRoundIn: 9}
              - {kind: sleep, from: 1, to: 4, count: 5}
              - {kind: disk, from: 1, to: 4, count: 5}
              - {kind: clock, from: 1, to: 4, share: 0.1, seconds: 5}
              - {kind: cut, from: 1, to: 4}
              - {kind: loss, from: 1, to: 4, share: 1}
              - {kind: partition, from: 1, to: 4, region: b}
              - {kind: lie, from: 1, to: 4, count: 2}
              - {kind: disk, from: 1, to: 4, count: 2, region: [a, "3"]}
            expectations: {recoveredWithinRounds: 5, writesSurvive: true, heldByAllLive: false, nearbyMates: 0.5}
            """;

    static Stream<Scenario> scenarios() {
        return Stream.concat(
                ScenarioReader.READY.stream().map(ScenarioReader::read),
                Stream.of(
                        ScenarioReader.parse("world", "world.yaml", WORLD),
                        Chaos.addTo(ScenarioReader.read("calm"), 0.3, 5)));
    }

    @ParameterizedTest
    @MethodSource("scenarios")
    void aScenarioRoundTrips(Scenario scenario) {
        String text = ScenarioWriter.text(scenario);
        assertEquals(scenario, ScenarioReader.parse(scenario.name(), "written.yaml", text), text);
    }
}
