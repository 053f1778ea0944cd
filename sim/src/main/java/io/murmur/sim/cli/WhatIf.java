package io.murmur.sim.cli;

import io.murmur.sim.forecast.SwarmSpec;
import io.murmur.sim.report.ForecastReport;
import io.murmur.sim.report.ProgressLine;
import io.murmur.sim.sweep.Part;
import io.murmur.sim.sweep.Sweep;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Runs a forecast ({@code --like}) or a sweep ({@code --sweep}).
 *
 * @param agents the value of {@code --agents}, or null
 * @param runs the number of runs per swarm
 * @param files the files for the results
 * @param part the part of a sweep to run, or null for all of it
 */
record WhatIf(
        SwarmOptions swarm,
        WhatIfOptions options,
        @Nullable Integer agents,
        int runs,
        SweepOutput files,
        @Nullable Part part) {
    private static final int TIMES = 10;
    /** Larger swarms take minutes to simulate, so their size must be given explicitly. */
    private static final int AGENTS_QUICK = 10_000;

    private static final int EXCHANGES_FEW = 200;

    /** Returns whether all checks passed. */
    boolean run(PrintWriter out, PrintWriter err) throws IOException {
        String source = options.like;
        ObservedSwarm seen = source != null && ObservedSwarm.isUrl(source) ? fetch(source) : null;
        if (seen != null && seen.exchanges() < EXCHANGES_FEW) {
            err.printf(
                    "murmur sim: the agent has seen only %d exchanges, so latency and loss are rough estimates%n",
                    seen.exchanges());
        }
        SwarmSpecFactory real = source == null
                ? null
                : new SwarmSpecFactory(swarm, options, seen == null ? source : null, seen, agents, System.getenv());
        if (options.sweep.length > 0) {
            return new SweepRun(sweep(real, err), files, part, swarm, out, err).run();
        }
        if (real != null && source != null) {
            SwarmSpec current = real.create(Map.of());
            if (seen != null && agents == null && current.agents() > AGENTS_QUICK) {
                throw swarm.usageError("--like " + source + ": a swarm of " + current.agents()
                        + " agents is slow to simulate; pass --agents " + current.agents() + " to confirm");
            }
            forecast(source, seen == null ? Map.of("as asked", current) : variants(current), out);
        }
        return true;
    }

    private Sweep sweep(@Nullable SwarmSpecFactory real, PrintWriter err) {
        SweepPlanner planner = new SweepPlanner(swarm, agents, runs, part == null ? Part.WHOLE : part);
        return real == null ? planner.ofScenario(options.sweep, err) : planner.ofForecast(options.sweep, real);
    }

    private ObservedSwarm fetch(String api) {
        try {
            return ObservedSwarm.fetch(api, System.getenv().getOrDefault("MURMUR_TOKEN", ""));
        } catch (IOException | IllegalArgumentException failure) {
            String why = failure.getMessage() == null ? "no response" : failure.getMessage();
            throw swarm.usageError("--like " + api + ": " + why, failure);
        }
    }

    /** Returns a running agent's swarm and its variants. The names appear in the JSON result. */
    private static Map<String, SwarmSpec> variants(SwarmSpec current) {
        Map<String, SwarmSpec> variants = new LinkedHashMap<>();
        variants.put("today", current);
        if (current.agents() * TIMES <= AGENTS_QUICK) {
            variants.put("10 x agents", current.withAgents(TIMES * current.agents()));
        }
        if (current.zones() > 1 && current.withoutZone().agents() > 1) {
            variants.put("a zone less", current.withoutZone());
        }
        if (current.writesPerSecond() > 0) {
            variants.put("2 x writes", current.withWrites(2 * current.writesPerSecond()));
        }
        return variants;
    }

    private void forecast(String source, Map<String, SwarmSpec> swarms, PrintWriter out) throws IOException {
        long seed = swarm.seed == null ? 1 : swarm.seed;
        List<String> leftOut = swarms.values().iterator().next().settings().leftOut();
        ForecastReport report = new ForecastReport(source, seed, runs, leftOut);
        try (ProgressLine progress = swarm.showProgress()) {
            new ForecastRun(swarms, report, runs, files.json(), out).run(seed, swarm.threads(), progress);
        }
    }
}
