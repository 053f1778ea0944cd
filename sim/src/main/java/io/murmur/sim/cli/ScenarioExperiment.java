package io.murmur.sim.cli;

import io.murmur.sim.report.RunRequest;
import io.murmur.sim.run.Options;
import io.murmur.sim.run.Progress;
import io.murmur.sim.run.Result;
import io.murmur.sim.run.Simulation;
import io.murmur.sim.scenario.ScenarioWriter;
import io.murmur.sim.sweep.Experiment;
import io.murmur.sim.sweep.SweepPoint;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Runs a scenario as one point of a sweep.
 *
 * @param failures receives the first violation of each run that fails, and the command that replays it
 */
record ScenarioExperiment(RunRequest request, Options.End end, Consumer<String> failures) implements Experiment {
    private static final long AGENT_BYTES = 4 << 10;

    private static final long BASE_BYTES = 64 << 20;

    @Override
    public long bytes() {
        return BASE_BYTES + request.scenario().places() * AGENT_BYTES;
    }

    @Override
    public String subject() {
        // The text lacks the file's name, which may differ between the machines that run the parts.
        return ScenarioWriter.text(request.scenario()) + " until " + end;
    }

    @Override
    public Map<String, Double> run(long seed, int threads) {
        Result result = Simulation.run(request.scenario(), new Options(seed, threads, 0, end), Progress.NONE);
        if (!result.passed()) {
            failures.accept(
                    "a run failed: " + result.violations().getFirst() + "\nReplay it with:  " + request.command(seed));
        }
        Map<String, Double> figures = new LinkedHashMap<>();
        if (result.rounds().p100() >= 0) {
            figures.put("rounds", (double) result.rounds().p100());
        }
        figures.put("datagrams", result.datagramsPerAgent());
        figures.put("entries", result.payloadsPerAgent());
        figures.put("bytes", result.bytesPerAgent());
        figures.put(SweepPoint.HELD, result.passed() ? 1.0 : 0);
        return figures;
    }
}
