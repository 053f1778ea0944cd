package io.murmur.sim.sweep;

import static java.nio.charset.StandardCharsets.UTF_8;

import io.murmur.sim.program.ProgramHungException;
import io.murmur.telemetry.vocabulary.Build;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Queue;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.UUID;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ConcurrentLinkedQueue;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;

/** Runs every combination with several seeds, as many in parallel as cores and memory allow. */
public final class Sweep {
    /** The maximum number of runs, over all combinations and parts. */
    public static final int RUNS_MAX = 1_000_000;

    private static final double HEAP_SHARE = 0.7;
    private static final long WRITE_INTERVAL_NANOS = 1_000_000_000L;

    private final List<Combination> combinations = new ArrayList<>();
    private final List<Run> assigned = new ArrayList<>();
    private final long seed;
    private final int runs;
    private final Part part;
    private int finished;
    private long writtenNanos = System.nanoTime() - WRITE_INTERVAL_NANOS;

    /** A combination of values, with its finished runs by their offset from the first seed. */
    private record Combination(
            Map<String, String> values, Experiment experiment, String subject, SortedMap<Integer, FinishedRun> runs) {}

    /** One run of a combination. */
    private record Run(Combination of, int offset) {}

    /** Notified after each finished run. */
    @FunctionalInterface
    public interface Listener {
        void finished(int done, int all);
    }

    /**
     * Prepares a sweep. It creates the experiments of all parts, so each part rejects an invalid combination.
     *
     * @param seed the first seed of each combination
     * @param runs the number of runs per combination
     * @param part the part to run
     * @param experiments creates the experiment for a combination
     */
    public Sweep(
            List<Axis> axes, long seed, int runs, Part part, Function<Map<String, String>, Experiment> experiments) {
        this.seed = seed;
        this.runs = runs;
        this.part = part;
        for (Map<String, String> values : Axis.combinations(axes)) {
            Experiment experiment = experiments.apply(values);
            String description = Build.VERSION + " " + BuildFingerprint.CHECKSUM + " " + experiment.subject();
            String subject = UUID.nameUUIDFromBytes(description.getBytes(UTF_8)).toString();
            combinations.add(new Combination(values, experiment, subject, new TreeMap<>()));
        }
        assign();
    }

    /** Deals the runs to the parts in order of size, so that each part gets its share of large and small ones. */
    private void assign() {
        List<Combination> bySize = new ArrayList<>(combinations);
        bySize.sort(Comparator.comparingLong(each -> each.experiment.bytes()));
        long position = 0;
        for (Combination combination : bySize) {
            for (int offset = 0; offset < runs; offset++) {
                if (part.has(position++)) {
                    assigned.add(new Run(combination, offset));
                }
            }
        }
        // Seed by seed, so that an interrupted sweep covers every combination.
        assigned.sort(Comparator.comparingInt(Run::offset));
    }

    /** Returns a snapshot of all combinations and their finished runs. */
    public synchronized SweepResult result() {
        List<SweepPoint> points = combinations.stream()
                .map(each -> new SweepPoint(each.values, each.subject, List.copyOf(each.runs.values())))
                .toList();
        return new SweepResult(Build.VERSION, BuildFingerprint.CHECKSUM, seed, runs, part, points);
    }

    /** Restores finished runs from a file. Returns how many belong to this part of this sweep. */
    public synchronized int resume(SweepFile file) {
        for (Run run : assigned) {
            FinishedRun stored = file.find(run.of.subject, seed + run.offset);
            if (stored != null && run.of.runs.put(run.offset, stored) == null) {
                finished++;
            }
        }
        return finished;
    }

    /** Runs the missing simulations on {@code threads} threads in all. Rewrites the file at most once a second. */
    public void run(SweepFile file, int threads, Listener listener) {
        Queue<Run> pending = new ConcurrentLinkedQueue<>();
        assigned.stream().filter(run -> !run.of.runs.containsKey(run.offset)).forEach(pending::add);
        long largest = pending.stream()
                .mapToLong(run -> run.of.experiment.bytes())
                .max()
                .orElse(1);
        long capacity = (long) (HEAP_SHARE * Runtime.getRuntime().maxMemory() / largest);
        int parallelism = Math.clamp(capacity, 1, Math.min(threads, Math.max(1, pending.size())));
        try (ExecutorService workers = Executors.newFixedThreadPool(parallelism)) {
            List<CompletableFuture<Void>> all = new ArrayList<>();
            for (int i = 0; i < parallelism; i++) {
                all.add(CompletableFuture.runAsync(
                        () -> work(pending, threads / parallelism, file, listener), workers));
            }
            CompletableFuture.allOf(all.toArray(CompletableFuture[]::new)).join();
        } catch (CompletionException failed) {
            file.write(result());
            Throwable cause = Objects.requireNonNullElse(failed.getCause(), failed);
            boolean isExplained = cause instanceof ProgramHungException || cause instanceof UncheckedIOException;
            throw new IllegalStateException(isExplained ? cause.getMessage() : "a run failed: " + cause, cause);
        }
    }

    /** Takes runs until none is left. A failure cancels all pending runs. */
    private void work(Queue<Run> pending, int threads, SweepFile file, Listener listener) {
        try {
            for (Run next = pending.poll(); next != null; next = pending.poll()) {
                finish(next, next.of.experiment.run(seed + next.offset, threads), file, listener);
            }
        } finally {
            pending.clear();
        }
    }

    private synchronized void finish(Run run, Map<String, Double> figures, SweepFile file, Listener listener) {
        run.of.runs.put(run.offset, new FinishedRun(run.of.subject, seed + run.offset, figures));
        if (System.nanoTime() - writtenNanos > WRITE_INTERVAL_NANOS) {
            file.write(result());
            writtenNanos = System.nanoTime();
        }
        listener.finished(++finished, assigned.size());
    }
}
