package io.murmur.sim.sweep;

import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.List;
import java.util.Map;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CompletionException;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Runs every combination with several seeds, as many in parallel as cores and memory allow. */
public final class Sweep {
    private static final double HEAP_SHARE = 0.7;

    private final List<SweepPoint> points = new ArrayList<>();
    private final long seed;
    private final int runs;
    private final int threads;

    /**
     * Prepares a sweep.
     *
     * @param seed the first seed of each combination
     * @param runs the number of runs per combination
     * @param threads the total number of worker threads
     * @param experiments creates the experiment for a combination
     */
    public Sweep(
            List<Axis> axes, long seed, int runs, int threads, Function<Map<String, String>, Experiment> experiments) {
        this.seed = seed;
        this.runs = runs;
        this.threads = threads;
        for (Map<String, String> values : Axis.combinations(axes)) {
            points.add(new SweepPoint(values, experiments.apply(values), new ArrayList<>()));
        }
    }

    /** A run that has not started yet. */
    private record Pending(SweepPoint point, long seed) {}

    /** Notified after each finished run. */
    @FunctionalInterface
    public interface Listener {
        void finished(int done, int all);
    }

    /** Returns a snapshot of all combinations and their finished runs. */
    public synchronized List<SweepPoint> points() {
        return points.stream()
                .map(point -> new SweepPoint(point.values(), point.experiment(), List.copyOf(point.runs())))
                .toList();
    }

    /** Writes the file under this sweep's lock, because finishing runs also write it. */
    public synchronized void write(SweepFile file) {
        file.write();
    }

    /** Returns the total number of runs. */
    public int size() {
        return points.size() * runs;
    }

    /** Restores finished runs from a file. Returns how many belong to this sweep. */
    public int resume(SweepFile file) {
        int restored = 0;
        for (SweepPoint point : points) {
            for (long each = seed; each < seed + runs; each++) {
                FinishedRun run = file.find(point.subject(), each);
                if (run != null) {
                    point.runs().add(run);
                    restored++;
                }
            }
        }
        return restored;
    }

    /** Runs the missing simulations, adding each to the file as it finishes. */
    public void run(SweepFile file, Listener listener) {
        Deque<Pending> pending = pending();
        long largest = pending.stream()
                .mapToLong(each -> each.point.experiment().bytes())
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
            throw new IllegalStateException("a run failed: " + failed.getCause(), failed.getCause());
        }
    }

    /** Returns the missing runs, ordered by seed so that partial results cover every combination. */
    private Deque<Pending> pending() {
        Deque<Pending> pending = new ArrayDeque<>();
        for (long each = seed; each < seed + runs; each++) {
            for (SweepPoint point : points) {
                long wanted = each;
                if (point.runs().stream().noneMatch(run -> run.seed() == wanted)) {
                    pending.add(new Pending(point, each));
                }
            }
        }
        return pending;
    }

    private void work(Deque<Pending> pending, int threadsOfRun, SweepFile file, Listener listener) {
        for (Pending next = next(pending); next != null; next = next(pending)) {
            Map<String, Double> figures = figures(pending, next, threadsOfRun);
            synchronized (this) {
                FinishedRun run = new FinishedRun(next.point.subject(), next.seed, figures);
                next.point.runs().add(run);
                file.add(run);
                listener.finished(
                        points.stream().mapToInt(point -> point.runs().size()).sum(), size());
            }
        }
    }

    /** Runs one simulation. A failure cancels all pending runs. */
    private static Map<String, Double> figures(Deque<Pending> pending, Pending run, int threads) {
        try {
            return run.point.experiment().run(run.seed, threads);
        } catch (RuntimeException | Error failure) {
            synchronized (pending) {
                pending.clear();
            }
            throw failure;
        }
    }

    private static @Nullable Pending next(Deque<Pending> pending) {
        synchronized (pending) {
            return pending.poll();
        }
    }
}
