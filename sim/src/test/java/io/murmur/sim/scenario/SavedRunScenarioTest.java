package io.murmur.sim.scenario;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.sim.engine.TimingKind;
import io.murmur.sim.run.Checkpointer;
import io.murmur.sim.run.Options;
import io.murmur.sim.run.Progress;
import io.murmur.sim.run.Result;
import io.murmur.sim.run.SavedRun;
import io.murmur.sim.run.Simulation;
import java.nio.file.Path;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.MethodSource;
import org.junit.jupiter.params.provider.ValueSource;

/** A run that is saved halfway and resumed has the same result as an uninterrupted one. */
class SavedRunScenarioTest {
    private static final String VERSION = "test";

    @TempDir
    Path directory;

    static List<String> ready() {
        return ScenarioReader.READY.stream()
                .filter(name -> !name.equals("tree-million")) // its only round cannot be interrupted
                .toList();
    }

    @Test
    void aResumedTreeHasTheSameResult() {
        aResumedRunHasTheSameResult("tree-leaders-crash");
    }

    /** Covers both topologies and both timings, saved during a fault. */
    @Tag("slow")
    @ParameterizedTest
    @ValueSource(
            strings = {
                "a-third-hides",
                "clock-skew",
                "delete-while-parted",
                "full-disks",
                "keys-end",
                "keys-fork",
                "lying-members",
                "opinions-split",
                "rolling-restart",
                "sleeping-machines",
                "values-merge"
            })
    void aRunResumedDuringAFaultHasTheSameResult(String name) {
        aResumedRunHasTheSameResult(name);
    }

    @Tag("campaign")
    @ParameterizedTest
    @MethodSource("ready")
    void aResumedRunHasTheSameResult(String name) {
        Scenario scenario = ReadyScenarios.read(name);
        Path file = directory.resolve(name);
        int middle = 1 + scenario.quiescentFrom() / 2;
        Result uninterrupted = Simulation.run(
                scenario, new Options(scenario.seed(), 1, 64), Progress.NONE, new Checkpointer(file, VERSION, middle));
        SavedRun saved = SavedRun.open(file, VERSION);
        assertEquals(middle, saved.head().round());
        int threads =
                scenario.timing() == TimingKind.LOCKSTEP ? 2 : 1; // network timing has thousands of barriers a second
        Result resumed = Simulation.resume(
                saved, null, new Options(scenario.seed(), threads, 64), Progress.NONE, Checkpointer.none());
        assertTrue(uninterrupted.elapsedRounds() > middle, "nothing was left to do");
        assertEquals(uninterrupted.runHash(), resumed.runHash());
        assertEquals(uninterrupted.updates(), resumed.updates());
        assertEquals(uninterrupted.nanos(), resumed.nanos());
        assertEquals(uninterrupted.aftermath(), resumed.aftermath());
        assertEquals(uninterrupted.violations(), resumed.violations());
    }
}
