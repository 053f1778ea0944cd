package io.murmur.sim.engine;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.sim.run.Checkpointer;
import io.murmur.sim.run.Options;
import io.murmur.sim.run.Progress;
import io.murmur.sim.run.Result;
import io.murmur.sim.run.SavedRun;
import io.murmur.sim.run.Simulation;
import io.murmur.sim.scenario.Scenario;
import io.murmur.sim.scenario.ScenarioReader;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The optional models in combination. None makes a run depend on threads or shards, and a checkpoint keeps each. */
final class ModelsScenarioTest {
    private static final String SWARM = """
            agents: 24
            roundsMax: 60
            workload: {to: 40}
            """;

    private static final int SAVE_AT = 17;

    @Tag("slow")
    @ParameterizedTest
    @ValueSource(strings = {"""
            faults:
              - {kind: clock, from: 5, to: 30, share: 0.3}
              - {kind: pause, from: 10, to: 20, count: 4}
              - {kind: sleep, from: 12, to: 25, count: 4}
              - {kind: lie, from: 3, to: 30, count: 2}
              - {kind: skip, at: 28, seconds: 5}
            """, """
            timing: network
            settings: {pairKeys: true}
            network: {loss: 0.05, duplication: 0.05, bandwidth: 100000}
            flood: {agents: 2, from: 10, to: 20, valueBytes: 200}
            faults:
              - {kind: crash, at: 4, count: 4}
              - {kind: restart, at: 15, moved: true}
              - {kind: pause, from: 10, to: 20, count: 4}
              - {kind: lie, from: 3, to: 30, count: 2, behaviour: impersonating}
            """, """
            topology: hierarchical
            timing: network
            settings: {pairKeys: true}
            network: {bandwidth: 100000}
            machines: {agents: 6, cores: 1, slowdown: 10, receiveBuffer: 8000}
            faults:
              - {kind: join, from: 14, to: 18}
              - {kind: sleep, from: 10, to: 20, count: 3}
              - {kind: load, from: 6, to: 22, share: 0.8}
              - {kind: crash, at: 8, count: 3}
              - {kind: restart, at: 16, kept: true}
            """, """
            topology: hierarchical
            settings: {pairKeys: true}
            network: {obstacles: {nat: 0.4, symmetric: 0.3, missingLinks: 0.05}}
            faults:
              - {kind: clock, from: 5, to: 50, share: 0.3}
              - {kind: sleep, from: 10, to: 20, count: 3, moved: true}
              - {kind: lie, from: 3, to: 55, count: 4, behaviour: misrouting}
            """, """
            topology: hierarchical
            operations: [{kind: rotate, at: 14}]
            faults: [{kind: sleep, from: 2, to: 50, count: 2}]
            """})
    void aRunResumedOnOtherThreadsEndsAsOneOnASingleShard(String models, @TempDir Path directory) throws IOException {
        Path yaml = Files.writeString(directory.resolve("models.yaml"), SWARM + models);
        Scenario scenario = ScenarioReader.read(yaml.toString());
        Path file = directory.resolve("swarm");

        Result single = Simulation.run(scenario, new Options(1, 1, 0), Progress.NONE);
        Result sharded =
                Simulation.run(scenario, new Options(1, 2, 7), Progress.NONE, new Checkpointer(file, "test", SAVE_AT));
        Result resumed = Simulation.resume(
                SavedRun.open(file, "test"), null, new Options(1, 1, 7), Progress.NONE, Checkpointer.none());

        assertEquals(single.runHash(), sharded.runHash());
        assertEquals(single.runHash(), resumed.runHash());
    }
}
