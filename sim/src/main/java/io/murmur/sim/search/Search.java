package io.murmur.sim.search;

import io.murmur.sim.check.Violation;
import io.murmur.sim.run.Options;
import io.murmur.sim.run.Progress;
import io.murmur.sim.run.Simulation;
import io.murmur.sim.scenario.Scenario;
import java.util.List;
import java.util.Objects;
import java.util.PrimitiveIterator;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.function.BiConsumer;
import java.util.function.BooleanSupplier;
import java.util.function.LongFunction;
import java.util.stream.IntStream;
import java.util.stream.LongStream;
import org.jspecify.annotations.Nullable;

/** Runs the scenarios of many seeds, each on one thread. */
public final class Search {
    /** The invariant that an exception or a failed assertion violates. */
    public static final String NO_EXCEPTION = "nothing throws";

    private final PrimitiveIterator.OfLong seeds;
    private final BooleanSupplier timedOut;

    /** @param timedOut returns whether to start no further run */
    public Search(LongStream seeds, BooleanSupplier timedOut) {
        this.seeds = seeds.iterator();
        this.timedOut = timedOut;
    }

    /** Runs a scenario with its own seed. An exception counts as a violation. */
    public static Findings findings(Scenario scenario) {
        try {
            return Findings.of(Simulation.run(scenario, new Options(scenario.seed(), 1, 0), Progress.NONE));
        } catch (RuntimeException | AssertionError e) {
            Throwable cause = Objects.requireNonNullElse(e.getCause(), e);
            StackTraceElement[] trace = cause.getStackTrace();
            return new Findings(
                    List.of(new Violation(NO_EXCEPTION, 0, cause + (trace.length == 0 ? "" : " at " + trace[0]))),
                    List.of());
        }
    }

    /** Runs all seeds, and passes each outcome to {@code report} on the thread that ran it. */
    public void run(int threads, LongFunction<Scenario> draw, BiConsumer<Scenario, Findings> report)
            throws InterruptedException {
        Runnable worker = () -> {
            for (Long seed = next(); seed != null; seed = next()) {
                Scenario scenario = draw.apply(seed);
                report.accept(scenario, findings(scenario));
            }
        };
        try (ExecutorService pool = Executors.newFixedThreadPool(threads)) {
            for (Future<?> each : IntStream.range(0, threads)
                    .mapToObj(_ -> pool.submit(worker))
                    .toList()) {
                each.get();
            }
        } catch (ExecutionException e) {
            throw new IllegalStateException(
                    String.valueOf(e.getCause() == null ? e : e.getCause().getMessage()), e);
        }
    }

    private synchronized @Nullable Long next() {
        return seeds.hasNext() && !timedOut.getAsBoolean() ? Long.valueOf(seeds.nextLong()) : null;
    }
}
