package io.murmur.sim.cli;

import io.murmur.config.Copy;
import io.murmur.sim.program.Figure;
import io.murmur.sim.program.ProgramHungException;
import io.murmur.sim.program.ProgramPlan;
import io.murmur.sim.program.ProgramSummary;
import io.murmur.sim.report.RunRequest;
import io.murmur.sim.run.Options;
import io.murmur.sim.run.Progress;
import io.murmur.sim.run.Result;
import io.murmur.sim.run.Simulation;
import io.murmur.sim.scenario.ScenarioWriter;
import io.murmur.sim.sweep.Experiment;
import io.murmur.sim.sweep.SweepPoint;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.Map;
import java.util.function.Consumer;

/**
 * Runs a scenario as one point of a sweep.
 *
 * @param code the fingerprint of its program's code
 * @param failures receives the first violation of each run that fails, and the command that replays it
 */
record ScenarioExperiment(RunRequest request, Options.End end, String code, Consumer<String> failures)
        implements Experiment {
    private static final long AGENT_BYTES = 4 << 10;

    private static final long BASE_BYTES = 64 << 20;

    @Override
    public long bytes() {
        return BASE_BYTES + request.scenario().peak() * AGENT_BYTES;
    }

    /** Has no path of a file, because those may differ between the machines that run the parts. */
    @Override
    public String subject() {
        ProgramPlan plan = request.scenario().program();
        String type = String.valueOf(Path.of(plan.type()).getFileName());
        ProgramPlan portable = Copy.of(plan)
                .set(ProgramPlan::type, type)
                .set(ProgramPlan::path, code)
                .build();
        return ScenarioWriter.text(request.scenario().withProgram(portable)) + " until " + end;
    }

    @Override
    public Map<String, Double> run(long seed, int threads) {
        Result result;
        try {
            result = Simulation.run(request.scenario(), new Options(seed, threads, 0, end), Progress.NONE);
        } catch (ProgramHungException hung) {
            throw hung.withReplay(request.command(seed));
        }
        if (!result.passed()) {
            failures.accept(
                    "a run failed: " + result.violations().getFirst() + "\nReplay it with:  " + request.command(seed));
        }
        Map<String, Double> figures = new LinkedHashMap<>();
        if (result.rounds().p100() >= 0) {
            figures.put("rounds", (double) result.rounds().p100());
        }
        if (result.nanos().p100() >= 0) {
            figures.put("millis", result.nanos().p100() / 1e6);
        }
        figures.put("datagrams", result.datagramsPerAgent());
        figures.put("entries", result.payloadsPerAgent());
        figures.put("bytes", result.bytesPerAgent());
        figures.put(SweepPoint.HELD, result.passed() ? 1.0 : 0);
        ProgramSummary program = result.program();
        if (program != null) {
            program.figures().forEach(figure -> put(figures, figure));
        }
        return figures;
    }

    /** Adds a program's figure. The suffixes keep its names apart from the simulator's. */
    private static void put(Map<String, Double> figures, Figure figure) {
        String name = figure.name();
        if (figure.isCounter()) {
            figures.put(name + SweepPoint.SUM, figure.sum().doubleValue());
        } else {
            figures.put(name + SweepPoint.COUNT, (double) figure.count());
            figures.put(name + ".mean", figure.mean());
            figures.put(name + ".min", figure.min());
            figures.put(name + ".p50", figure.p50());
            figures.put(name + ".p99", figure.p99());
            figures.put(name + ".max", figure.max());
        }
    }
}
