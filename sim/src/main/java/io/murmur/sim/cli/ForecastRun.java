package io.murmur.sim.cli;

import io.murmur.sim.forecast.ForecastPlan;
import io.murmur.sim.forecast.ForecastResult;
import io.murmur.sim.forecast.Forecaster;
import io.murmur.sim.forecast.SwarmSpec;
import io.murmur.sim.report.ForecastReport;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Simulates some swarms, and tells once how they did: after the last run, or when the user interrupts. */
final class ForecastRun {
    private final Map<String, SwarmSpec> swarms;
    private final ForecastReport report;
    private final int runs;
    private final @Nullable Path json;
    private final PrintWriter out;
    private final Map<String, List<ForecastResult>> found = new LinkedHashMap<>();
    private boolean told;

    /**
     * Makes the runs of some swarms.
     *
     * @param report without swarms
     * @param runs of each swarm
     * @param json where to write the report, too; null for nowhere
     */
    ForecastRun(Map<String, SwarmSpec> swarms, ForecastReport report, int runs, @Nullable Path json, PrintWriter out) {
        this.swarms = swarms;
        this.report = report;
        this.runs = runs;
        this.json = json;
        this.out = out;
    }

    /** Does all runs, each swarm with the same seeds. */
    void play(long seed, int threads) throws IOException {
        Thread interrupted = new Thread(this::interrupted);
        Runtime.getRuntime().addShutdownHook(interrupted);
        try {
            for (Map.Entry<String, SwarmSpec> each : swarms.entrySet()) {
                for (int run = 0; run < runs; run++) {
                    add(each.getKey(), Forecaster.of(each.getValue(), ForecastPlan.USUAL, seed + run, threads));
                }
            }
            tell();
        } catch (UncheckedIOException failure) {
            throw failure.getCause();
        } finally {
            SimCommand.unhook(interrupted);
        }
    }

    synchronized void add(String name, ForecastResult outlook) {
        found.computeIfAbsent(name, first -> new ArrayList<>()).add(outlook);
    }

    /** Tells what is finished, unless everything is told. */
    synchronized void interrupted() {
        int finished = found.values().stream().mapToInt(List::size).sum();
        if (!told) {
            out.printf("%nInterrupted after %d of %d runs.%n", finished, runs * swarms.size());
            out.flush();
            report.interrupted(finished);
            if (finished > 0) {
                tell();
            }
        }
    }

    private synchronized void tell() {
        if (told) {
            return;
        }
        told = true;
        swarms.forEach((name, prospect) -> {
            List<ForecastResult> outlooks = found.get(name);
            if (outlooks != null) {
                report.add(name, prospect, ForecastResult.of(outlooks));
            }
        });
        report.print(out);
        if (json != null) {
            try {
                report.write(json);
            } catch (IOException failure) {
                throw new UncheckedIOException(failure);
            }
        }
    }
}
