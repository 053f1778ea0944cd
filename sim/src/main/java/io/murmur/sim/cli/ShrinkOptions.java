package io.murmur.sim.cli;

import io.murmur.sim.check.Violation;
import io.murmur.sim.report.ReplayLine;
import io.murmur.sim.run.Options;
import io.murmur.sim.run.Progress;
import io.murmur.sim.run.Result;
import io.murmur.sim.run.Simulation;
import io.murmur.sim.scenario.Scenario;
import io.murmur.sim.scenario.ScenarioWriter;
import io.murmur.sim.scenario.Shrinker;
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

/** The options that make a failing scenario small. */
final class ShrinkOptions {
    private static final int SECONDS_USUAL = 60;
    private static final int SECONDS_MAX = 86_400;

    @Option(
            names = "--shrink",
            paramLabel = "FILE",
            description = "If a run fails, makes its scenario as small as it can while it fails in the same way, and"
                    + " writes it to this file.")
    @Nullable
    Path file;

    @Option(names = "--shrink-seconds", paramLabel = "N", description = "How long --shrink may take. Default 60.")
    @Nullable
    Integer seconds;

    /** Returns what is wrong with the options, or null. */
    @Nullable
    String mistake() {
        if (file == null) {
            return seconds == null ? null : "--shrink-seconds needs --shrink";
        }
        if (seconds != null && (seconds < 1 || seconds > SECONDS_MAX)) {
            return "--shrink-seconds " + seconds + " is not within 1 to " + SECONDS_MAX;
        }
        String obstacle = ResultPrinter.obstacle(file);
        return obstacle == null ? null : "--shrink " + file + " " + obstacle;
    }

    /** Shrinks the scenario of a failed run. The file always holds the smallest one so far, with its command. */
    void shrink(Scenario failed, Result result, PrintWriter out) {
        if (file == null) {
            return;
        }
        Options options = result.options();
        String invariant = result.violations().getFirst().invariant();
        String command = ReplayLine.sim() + " --scenario " + ReplayLine.quoted(String.valueOf(file))
                + (options.end() == Options.End.HELD ? " --until held" : "");
        String words =
                "# The smallest scenario found that breaks \"%s\". Run it with: %s%n".formatted(invariant, command);
        Scenario seeded = failed.withSeed(options.seed());
        write(file, words, seeded);
        long limit = seconds == null ? SECONDS_USUAL : seconds;
        long end = System.nanoTime() + TimeUnit.SECONDS.toNanos(limit);
        out.printf("%nMaking the scenario smaller, for %d s at most.%n", limit);
        out.flush();
        AtomicInteger runs = new AtomicInteger();
        Path target = file;
        Scenario small = Shrinker.shrink(
                seeded,
                scenario -> {
                    runs.incrementAndGet();
                    boolean fails = breaks(invariant, scenario, options);
                    if (fails) {
                        write(target, words, scenario);
                    }
                    return fails;
                },
                () -> System.nanoTime() - end > 0);
        print(failed, small, runs.get(), out);
        out.println("Run it with:  " + command);
        out.flush();
    }

    private static boolean breaks(String invariant, Scenario scenario, Options options) {
        return Simulation.play(scenario, options, Progress.UNSEEN).violations().stream()
                .map(Violation::invariant)
                .anyMatch(invariant::equals);
    }

    private static void write(Path file, String words, Scenario scenario) {
        try {
            Files.writeString(file, words + ScenarioWriter.text(scenario));
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write " + file + ": " + e.getMessage(), e);
        }
    }

    private static void print(Scenario failed, Scenario small, int runs, PrintWriter out) {
        out.printf(
                Locale.ROOT,
                "It still fails when it is smaller. Agents: %,d, were %,d. Faults: %,d, were %,d. Rounds: %,d, were %,d."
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
