package io.murmur.sim.cli;

import io.murmur.sim.forecast.ForecastPlan;
import io.murmur.sim.forecast.ForecastResult;
import io.murmur.sim.forecast.Forecaster;
import io.murmur.sim.forecast.SwarmSpec;
import io.murmur.sim.report.ForecastReport;
import io.murmur.sim.report.ProgressLine;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Simulates several swarms and prints the report once: after the last run, or on an interrupt. */
final class ForecastRun {
    private final Map<String, SwarmSpec> swarms;
    private final ForecastReport report;
    private final int runs;
    private final @Nullable Path json;
    private final PrintWriter out;
    private final Map<String, List<ForecastResult>> results = new LinkedHashMap<>();
    private boolean printed;

    /**
     * Prepares the runs.
     *
     * @param report an empty report
     * @param runs the number of runs per swarm
     * @param json the file for the JSON report, or null
     */
    ForecastRun(Map<String, SwarmSpec> swarms, ForecastReport report, int runs, @Nullable Path json, PrintWriter out) {
        this.swarms = swarms;
        this.report = report;
        this.runs = runs;
        this.json = json;
        this.out = out;
    }

    /** Runs all simulations, using the same seeds for each swarm. */
    void run(long seed, int threads, ProgressLine progress) throws IOException {
        Thread interrupted = new Thread(this::interrupted);
        Runtime.getRuntime().addShutdownHook(interrupted);
        try {
            int done = 0;
            for (Map.Entry<String, SwarmSpec> each : swarms.entrySet()) {
                for (int run = 0; run < runs; run++) {
                    progress.text().runs(done++, runs * swarms.size());
                    add(each.getKey(), Forecaster.of(each.getValue(), ForecastPlan.DEFAULT, seed + run, threads));
                }
            }
            progress.close();
            printOnce();
        } catch (UncheckedIOException failure) {
            throw failure.getCause();
        } finally {
            SimCommand.unhook(interrupted);
        }
    }

    synchronized void add(String name, ForecastResult result) {
        results.computeIfAbsent(name, first -> new ArrayList<>()).add(result);
    }

    /** Reports the finished runs, unless the report has already been printed. */
    synchronized void interrupted() {
        int finished = results.values().stream().mapToInt(List::size).sum();
        if (!printed) {
            out.printf("%nInterrupted after %d of %d runs.%n", finished, runs * swarms.size());
            out.flush();
            report.interrupted(finished);
            if (finished > 0) {
                printOnce();
            }
        }
    }

    private synchronized void printOnce() {
        if (printed) {
            return;
        }
        printed = true;
        swarms.forEach((name, spec) -> {
            List<ForecastResult> finished = results.get(name);
            if (finished != null) {
                report.add(name, spec, ForecastResult.of(finished));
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
