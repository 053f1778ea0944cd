package io.murmur.sim.cli;

import io.murmur.disk.PipedFile;
import io.murmur.sim.report.ReplayLine;
import io.murmur.sim.run.Options;
import io.murmur.sim.run.Progress;
import io.murmur.sim.run.Result;
import io.murmur.sim.run.Simulation;
import io.murmur.sim.scenario.Scenario;
import io.murmur.sim.scenario.ScenarioWriter;
import io.murmur.sim.scenario.Shrinker;
import io.murmur.sim.search.Findings;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Locale;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that minimise a failing scenario. */
final class ShrinkOptions {
    private static final int SECONDS_DEFAULT = 60;
    private static final int SECONDS_MAX = 86_400;

    @Option(
            names = "--shrink",
            paramLabel = "FILE",
            description = "If a run fails, writes the smallest scenario found that fails in the same way to FILE.")
    @Nullable
    Path file;

    @Option(names = "--shrink-seconds", paramLabel = "N", description = "Time limit for --shrink. Default 60.")
    @Nullable
    Integer seconds;

    /** Returns a usage error, or null if the options are valid. */
    @Nullable
    String validate() {
        if (file == null) {
            return seconds == null ? null : "--shrink-seconds needs --shrink";
        }
        if (seconds != null && (seconds < 1 || seconds > SECONDS_MAX)) {
            return "--shrink-seconds " + seconds + " must be between 1 and " + SECONDS_MAX;
        }
        String obstacle = ResultPrinter.whyUnwritable(file);
        return obstacle == null ? null : "--shrink " + file + " " + obstacle;
    }

    /** Shrinks the scenario of a failed run. The file always contains the smallest one so far and its command. */
    void shrink(Scenario failed, Result result, PrintWriter out) {
        if (file == null) {
            return;
        }
        Options options = result.options();
        String invariant = result.violations().getFirst().invariant();
        String command = ReplayLine.sim() + " --scenario "
                + (PipedFile.isOne(file) ? "FILE" : ReplayLine.quoted(file.toString()))
                + (options.end() == Options.End.HELD ? " --until held" : "");
        String header =
                "# The smallest scenario found that violates \"%s\". Run it with: %s%n".formatted(invariant, command);
        Scenario seeded = failed.withSeed(options.seed());
        write(file, header, seeded);
        long limit = seconds == null ? SECONDS_DEFAULT : seconds;
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(limit);
        out.printf("%nShrinking the scenario for up to %d s.%n", limit);
        out.flush();
        AtomicInteger runs = new AtomicInteger();
        Path target = file;
        Scenario small = Shrinker.shrink(
                seeded,
                scenario -> {
                    runs.incrementAndGet();
                    boolean fails = Findings.of(Simulation.run(scenario, options, Progress.NONE))
                            .failsLike(Findings.of(result));
                    if (fails) {
                        write(target, header, scenario);
                    }
                    return fails;
                },
                () -> System.nanoTime() - end > 0);
        print(failed, small, runs.get(), out);
        out.println("Run it with:  " + command);
        out.flush();
    }

    private static void write(Path file, String header, Scenario scenario) {
        try {
            Files.writeString(file, header + ScenarioWriter.text(scenario));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file + ": " + e.getMessage(), e);
        }
    }

    private static void print(Scenario failed, Scenario small, int runs, PrintWriter out) {
        out.printf(
                Locale.ROOT,
                "Smallest failing scenario: agents %,d (was %,d), faults %,d (was %,d), rounds %,d (was %,d)."
                        + " Found in %,d runs.%n",
                small.agents(),
                failed.agents(),
                small.faults().size(),
                failed.faults().size(),
                small.roundsMax(),
                failed.roundsMax(),
                runs);
    }
}
