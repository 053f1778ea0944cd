package io.murmur.sim.report;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.sim.engine.TimingKind;
import io.murmur.sim.run.Options;
import io.murmur.sim.run.Phase;
import io.murmur.sim.run.Progress;
import io.murmur.sim.run.Progress.Schedule;
import io.murmur.sim.run.RunTimes;
import io.murmur.sim.run.Simulation;
import io.murmur.sim.scenario.Scenario;
import io.murmur.sim.scenario.ScenarioReader;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.StringWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.function.DoubleSupplier;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

final class ProgressTest {
    private double seconds;
    private double rounds;
    private final ProgressText text = new ProgressText(() -> seconds);

    @Test
    void anUnknownEndIsGivenAsARange() {
        text.entered(Phase.SETUP);
        seconds = 65;
        assertEquals("1:05 setting up the swarm", text.line());

        start(new Schedule(10, 100, 0, 1_000, 0, 0, 0), 1_000);
        assertEquals("1:05 spreading, round 1", text.line());

        run(4, 3, 1_000, 0);
        assertEquals("1:17 spreading, round 5, 18 s to 5 min left", text.line());

        run(76, 3, 1_000, 999);
        assertEquals("5:05 [#########.] 99.9 % have the update, round 81, up to 60 s left", text.line());
    }

    @Test
    void anEstimateThatHasRunOutIsWithdrawn() {
        start(new Schedule(1, 3, 0, 10, 0, 0, 0), 10);
        run(1, 10, 10, 0);

        seconds += 15;
        assertEquals("0:25 spreading, round 2, up to 5 s left", text.line());
        seconds += 15;
        assertEquals("0:40 spreading, round 2", text.line());
    }

    @Test
    void continuousTimeAdvancesWithinARound() {
        start(new Schedule(1, 5, 0, 1_000, 0.2, 0, 0), 1_000);
        seconds = 10;
        rounds = 0.25;

        assertEquals("0:10 spreading, at 0.050 s, 30 s to 3 min left", text.line());
    }

    @Test
    void theEstimateAllowsForGrowth() {
        start(new Schedule(100, 100, 100, 1 << 20, 0, 0, 0), 1 << 10);
        List<String> lines = new ArrayList<>();
        List<Double> times = new ArrayList<>();
        for (int round = 1; round <= 100; round++) {
            long live = Math.round(Math.pow(2, 10 + round / 10.0));
            run(1, live * 1e-4, live, 0);
            lines.add(text.line());
            times.add(seconds);
        }

        assertEquals("0:22 [..........] 1.5 % have joined, round 41", lines.get(39));
        assertEquals("1:36 [..........] 6.2 % have joined, round 61, about 24 min left", lines.get(59));
        assertEquals(24, (seconds - times.get(59)) / 60, 1);
    }

    @Test
    void aResumedSeriesIsTimedByItsOwnRuns() {
        text.runs(50, 100);
        assertEquals("0:00 [#####.....] 50 of 100 runs", text.line());

        seconds = 20;
        text.runs(60, 100);
        assertEquals("0:20 [######....] 60 of 100 runs, about 80 s left at this rate", text.line());
    }

    @Test
    void aRunEndsWithinItsSchedule() {
        Scenario continuous = Scenario.update(50, 3, TimingKind.NETWORK, 0);
        Scenario growing = ScenarioReader.read("tree-grows-large").withAgents(20);
        for (Scenario scenario : List.of(continuous, growing)) {
            Recorded progress = new Recorded();

            long elapsed =
                    Simulation.run(scenario, new Options(1, 1, 0), progress).elapsedRounds();

            Schedule schedule = progress.schedules.getFirst();
            assertTrue(schedule.roundsMin() <= elapsed && elapsed <= schedule.roundsMax(), elapsed + " " + schedule);
            assertEquals(elapsed + 1, progress.live.size());
            assertEquals((double) elapsed, progress.lastRounds);
            assertEquals(scenario.agents(), progress.live.getFirst());
            assertEquals(schedule.places(), progress.live.get((int) schedule.growsUntil()));
        }
    }

    @Test
    void aBarShowsOnlyWhatTheRunStillWaitsFor() {
        start(new Schedule(41, 100, 0, 1_003, 0, 40, 1), 1_000);
        run(10, 1, 1_000, 1_000);

        text.entered(Phase.FAULTS);
        assertEquals("0:10 [##........] 25.0 % of the faults, round 11, 31 s to 90 s left", text.line());
        run(40, 1, 1_000, 1_000);
        text.entered(Phase.RECOVERY);
        assertEquals("0:50 waiting for recovery, round 51, up to 50 s left", text.line());
        text.entered(Phase.CHECKS);
        assertEquals("0:50 final checks", text.line());
    }

    @Test
    void churnIsNeitherGrowthNorSetup(@TempDir Path directory) throws IOException {
        Path file = Files.writeString(directory.resolve("churn.yaml"), """
            agents: 10
            roundsMax: 150
            workload: {from: 12}
            faults:
              - {kind: crash, from: 0, to: 10, count: 2}
              - {kind: join, from: 0, to: 10, perRound: 1}
            """);
        Scenario churn = ScenarioReader.read(file.toString());

        RunTimes total = Simulation.run(churn, new Options(1, 1, 0), text).total();

        assertEquals(
                List.of(Phase.SETUP, Phase.FAULTS, Phase.WORKLOAD, Phase.SPREADING, Phase.RECOVERY, Phase.CHECKS),
                List.copyOf(total.phaseSeconds().keySet()));
        assertEquals("0:00 finishing", text.line());
    }

    @Test
    void onlyATerminalGetsControlCharacters() {
        assertTrue(shown(ProgressLine.Style.LOG).matches("(murmur sim: [\\d:]+ running\\R)+"));
        assertTrue(shown(ProgressLine.Style.TERMINAL).matches("(\r\\e\\[K[\\d:]+ running)+\r\\e\\[K"));
    }

    private static String shown(ProgressLine.Style style) {
        StringWriter err = new StringWriter();
        try (ProgressLine line = ProgressLine.start(new PrintWriter(err), style)) {
            line.show();
        }
        return err.toString();
    }

    private void start(Schedule schedule, long live) {
        text.started(schedule, () -> rounds);
        text.passed(live, 0);
        text.entered(schedule.growsUntil() > 0 ? Phase.GROWTH : Phase.SPREADING);
    }

    private void run(int count, double secondsEach, long live, long holders) {
        for (int i = 0; i < count; i++) {
            rounds++;
            seconds += secondsEach;
            text.passed(live, holders);
        }
    }

    private static final class Recorded implements Progress {
        private final List<Schedule> schedules = new ArrayList<>();
        private final List<Long> live = new ArrayList<>();
        private DoubleSupplier clock = () -> -1;
        private double lastRounds;

        @Override
        public void started(Schedule schedule, DoubleSupplier rounds) {
            schedules.add(schedule);
            clock = rounds;
        }

        @Override
        public void passed(long liveAgents, long holders) {
            live.add(liveAgents);
            lastRounds = clock.getAsDouble();
        }
    }
}
