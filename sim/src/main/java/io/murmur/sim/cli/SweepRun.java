package io.murmur.sim.cli;

import io.murmur.sim.run.Options;
import io.murmur.sim.sweep.Axis;
import io.murmur.sim.sweep.Experiment;
import io.murmur.sim.sweep.Sweep;
import io.murmur.sim.sweep.SweepFile;
import io.murmur.sim.sweep.SweepPoint;
import io.murmur.sim.sweep.SweepTable;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Runs a sweep and prints its table once: after the last run, or on an interrupt. */
final class SweepRun {
    private static final List<String> SCENARIO_OPTIONS =
            List.of("agents", "fanout", "topology", "timing", "loss", "liars", "behaviour", "pair-keys");

    private final SwarmOptions swarm;
    private final PrintWriter out;
    private final PrintWriter err;
    private final @Nullable Path csv;
    private final SweepFile file;
    private final Sweep sweep;
    private boolean printed;

    /**
     * Prepares the sweep.
     *
     * @param real builds the swarms of {@code --like}; null to sweep a scenario
     * @param json the file that stores finished runs, or null
     */
    SweepRun(
            SwarmOptions swarm,
            WhatIfOptions whatIf,
            @Nullable SwarmSpecFactory real,
            @Nullable Integer agents,
            int runs,
            @Nullable Path json,
            PrintWriter out,
            PrintWriter err)
            throws IOException {
        this.swarm = swarm;
        this.out = out;
        this.err = err;
        this.csv = whatIf.csv;
        List<Axis> axes = axes(whatIf.sweep, real != null);
        Function<Map<String, String>, Experiment> experiments =
                real == null ? point -> scenario(point, agents) : point -> new ForecastExperiment(real.create(point));
        long seed = real == null ? swarm.seed(swarm.scenario(agents)) : swarm.seed == null ? 1 : swarm.seed;
        sweep = new Sweep(axes, seed, runs, swarm.threads(), experiments);
        try {
            file = SweepFile.open(json);
        } catch (IllegalArgumentException other) {
            throw swarm.usageError("--json " + json + " " + other.getMessage() + "; choose another file", other);
        }
    }

    private List<Axis> axes(String[] texts, boolean real) {
        List<Axis> axes;
        try {
            axes = Axis.parse(texts);
        } catch (IllegalArgumentException e) {
            throw swarm.usageError("--sweep " + String.join(" --sweep ", texts) + ": " + e.getMessage(), e);
        }
        Set<String> settings = new HashSet<>();
        for (Axis axis : axes) {
            List<String> known = real ? SwarmSpecFactory.OPTIONS : SCENARIO_OPTIONS;
            if (real ? !SwarmSpecFactory.isSweepable(axis.name()) : !known.contains(axis.name())) {
                String more = real ? ", or a protocol setting such as gossip.interval" : "; --like supports more";
                throw swarm.usageError(
                        "--sweep " + axis.name() + ": expected one of " + String.join(", ", known) + more);
            }
            for (String option : known) {
                boolean same = option.equals(axis.name())
                        || (real && SwarmSpecFactory.setting(option).equals(SwarmSpecFactory.setting(axis.name())));
                if (same && swarm.isGiven("--" + option)) {
                    throw swarm.usageError("--" + option + " and --sweep " + axis.name() + " are mutually exclusive");
                }
            }
            if (real && !settings.add(SwarmSpecFactory.setting(axis.name()))) {
                throw swarm.usageError("--sweep " + axis.name() + " is given twice under different names");
            }
        }
        return axes;
    }

    private Experiment scenario(Map<String, String> point, @Nullable Integer agents) {
        Map<String, String> options = new LinkedHashMap<>(swarm.given(agents));
        options.putAll(point);
        SwarmOptions changed = new SwarmOptions();
        changed.spec = swarm.spec;
        try {
            changed.adopt(options);
            String number = options.get("agents");
            Integer size = number == null ? null : Integer.valueOf(number);
            changed.check("--agents", size);
            return new ScenarioExperiment(
                    changed.scenario(size), changed.end == null ? Options.End.QUIET : changed.end);
        } catch (IllegalArgumentException e) {
            throw swarm.usageError("--sweep: " + point + " is invalid: " + e.getMessage(), e);
        }
    }

    /** Runs the missing simulations. Returns whether every run passed. */
    boolean run() {
        int before = sweep.resume(file);
        if (before > 0) {
            err.printf("murmur sim: %d of %d runs are already finished%n", before, sweep.size());
        }
        file.summarise(sweep::points);
        Thread interrupted = new Thread(this::interrupted);
        Runtime.getRuntime().addShutdownHook(interrupted);
        try {
            boolean shown = swarm.showsProgress();
            sweep.run(file, (done, all) -> {
                if (shown) {
                    err.printf("\r%d of %d runs", done, all);
                    err.flush();
                }
            });
            if (shown) {
                err.println();
            }
            printTable();
        } finally {
            SimCommand.unhook(interrupted);
        }
        return sweep.points().stream()
                .flatMap(point -> point.estimates().entrySet().stream())
                .noneMatch(figure -> figure.getKey().equals(SweepPoint.HELD)
                        && figure.getValue().mean() < 1);
    }

    private synchronized void interrupted() {
        if (!printed) {
            out.printf("%nInterrupted. With --json FILE, repeat the command to resume.%n");
            printTable();
        }
    }

    private synchronized void printTable() {
        printed = true;
        sweep.write(file);
        SweepTable table = new SweepTable(sweep.points());
        out.print(table.text());
        out.println("Values are means over the runs; ± or brackets give the 95 % confidence interval.");
        out.flush();
        if (csv != null) {
            try {
                table.write(csv);
            } catch (IOException failure) {
                throw new UncheckedIOException("cannot write " + csv + ": " + failure.getMessage(), failure);
            }
        }
    }
}
