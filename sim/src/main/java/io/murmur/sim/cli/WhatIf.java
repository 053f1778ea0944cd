package io.murmur.sim.cli;

import io.murmur.sim.forecast.SwarmSpec;
import io.murmur.sim.report.ForecastReport;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/**
 * Answers what a swarm would do.
 *
 * @param agents as the command has them
 * @param runs of each swarm
 * @param json where to write the answer, too; null for nowhere
 */
record WhatIf(
        SwarmOptions swarm,
        WhatIfOptions asked,
        @Nullable Integer agents,
        int runs,
        @Nullable Path json) {
    private static final int TIMES = 10;
    /** A larger swarm takes minutes, and is simulated only if the user asks for its size. */
    private static final int AGENTS_QUICK = 10_000;

    private static final int EXCHANGES_FEW = 200;

    /** Returns whether everything held that was checked. */
    boolean answer(PrintWriter out, PrintWriter err) throws IOException {
        String source = asked.like;
        SeenSwarm seen = source != null && SeenSwarm.isNamed(source) ? ask(source) : null;
        if (seen != null && seen.exchanges() < EXCHANGES_FEW) {
            err.printf(
                    "murmur sim: the agent has seen only %d exchanges, so its latencies and its loss are rough%n",
                    seen.exchanges());
        }
        LikeReal real = source == null
                ? null
                : new LikeReal(swarm, asked, seen == null ? source : null, seen, agents, System.getenv());
        if (asked.sweep.length > 0) {
            return new SweepRun(swarm, asked, real, agents, runs, json, out, err).play();
        }
        if (real != null && source != null) {
            SwarmSpec now = real.prospect(Map.of());
            if (seen != null && agents == null && now.agents() > AGENTS_QUICK) {
                throw swarm.wrong("--like " + source + ": a swarm of " + now.agents()
                        + " agents takes long to simulate; say --agents " + now.agents() + " if you want that");
            }
            forecast(source, seen == null ? Map.of("as asked", now) : questions(now), out);
        }
        return true;
    }

    private SeenSwarm ask(String api) {
        try {
            return SeenSwarm.ask(api, System.getenv().getOrDefault("MURMUR_TOKEN", ""));
        } catch (IOException | IllegalArgumentException failure) {
            String why = failure.getMessage() == null ? "no answer" : failure.getMessage();
            throw swarm.wrong("--like " + api + ": " + why, failure);
        }
    }

    /** Returns the swarm of a running agent, and what may become of it. */
    private static Map<String, SwarmSpec> questions(SwarmSpec now) {
        Map<String, SwarmSpec> questions = new LinkedHashMap<>();
        questions.put("today", now);
        if (now.agents() * TIMES <= AGENTS_QUICK) {
            questions.put("10 x agents", now.withAgents(TIMES * now.agents()));
        }
        if (now.zones() > 1 && now.withoutZone().agents() > 1) {
            questions.put("a zone less", now.withoutZone());
        }
        if (now.writesPerSecond() > 0) {
            questions.put("2 x writes", now.withWrites(2 * now.writesPerSecond()));
        }
        return questions;
    }

    private void forecast(String source, Map<String, SwarmSpec> swarms, PrintWriter out) throws IOException {
        long seed = swarm.seed == null ? 1 : swarm.seed;
        List<String> leftOut = swarms.values().iterator().next().settings().leftOut();
        ForecastReport report = new ForecastReport(source, seed, runs, leftOut);
        new ForecastRun(swarms, report, runs, json, out).play(seed, swarm.threads());
    }
}
