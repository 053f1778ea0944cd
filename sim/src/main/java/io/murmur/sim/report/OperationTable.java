package io.murmur.sim.report;

import io.murmur.sim.engine.TimingKind;
import io.murmur.sim.footprint.Footprint;
import io.murmur.sim.operation.OperationResult;
import io.murmur.sim.run.Result;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Prints the results of operations. A run without operations shows nothing. */
final class OperationTable {
    /** Beyond this, operations are summarised by kind. */
    private static final int LINES_MAX = 40;

    private final PrintWriter out;

    OperationTable(PrintWriter out) {
        this.out = out;
    }

    /** Prints each operation of one run. */
    void print(Result run) {
        List<OperationResult> results = run.operations().results();
        if (results.size() > LINES_MAX) {
            print(List.of(run));
        } else if (!results.isEmpty()) {
            line("%n  %5s  %-40s %11s %10s  %-10s %s", "round", "operation", "time", "datagrams", "verdict", "answer");
            results.forEach(this::print);
            noteLockstep(run);
        }
        run.operations().footprints().forEach(this::print);
    }

    private void print(OperationResult result) {
        line(
                "  %5d  %-40s %,8.1f ms %10s  %-10s %s",
                result.round(),
                name(result) + " at agent " + result.agent(),
                result.millis(),
                datagrams(List.of(result)),
                word(result.verdict()),
                result.answer());
    }

    /** Prints the worst figures of each operation over several runs, and how often it had each verdict. */
    void print(List<Result> runs) {
        Map<String, List<OperationResult>> byName = runs.stream()
                .flatMap(run -> run.operations().results().stream())
                .collect(Collectors.groupingBy(OperationTable::name, LinkedHashMap::new, Collectors.toList()));
        if (byName.isEmpty()) {
            return;
        }
        line("%n  %-30s %11s %15s  %s", "operation", "worst time", "most datagrams", "verdicts");
        byName.forEach((name, results) -> line(
                "  %-30s %,8.1f ms %15s  %s",
                name,
                results.stream().mapToDouble(OperationResult::millis).max().orElseThrow(),
                datagrams(results),
                verdicts(results)));
        noteLockstep(runs.getFirst());
    }

    /** Returns the most datagrams, marked as an estimate if operations ran at the same time. */
    private static String datagrams(List<OperationResult> results) {
        long most = results.stream().mapToLong(OperationResult::datagrams).max().orElseThrow();
        return String.format(Locale.ROOT, "%s%,d", results.stream().anyMatch(OperationResult::shared) ? "~" : "", most);
    }

    private static String verdicts(List<OperationResult> results) {
        return results.stream()
                .collect(Collectors.groupingBy(OperationResult::verdict, TreeMap::new, Collectors.counting()))
                .entrySet()
                .stream()
                .map(count -> count.getValue() + " " + word(count.getKey()))
                .collect(Collectors.joining(", "));
    }

    private void noteLockstep(Result run) {
        if (run.timing() == TimingKind.LOCKSTEP) {
            line("  In lockstep, only timers take time. Use --timing network to include latency.");
        }
    }

    private void print(Footprint footprint) {
        String rounds = "rounds " + footprint.from() + " to " + (footprint.to() - 1);
        line("%n  %-20s %10s %14s %22s", rounds, "entries", "heap bytes", "bytes sent per second");
        print("median agent", footprint.median());
        print("heaviest leader", footprint.heaviest());
    }

    private void print(String who, Footprint.Cost cost) {
        line("  %-20s %,10d %,14d %,22d", who, cost.entries(), cost.heapBytes(), cost.bytesPerSecond());
    }

    private static String name(OperationResult result) {
        return (result.kind() + " " + result.what()).strip();
    }

    private static String word(OperationResult.Verdict verdict) {
        return verdict.name().toLowerCase(Locale.ROOT);
    }

    @SuppressWarnings("AnnotateFormatMethod") // the annotation is not a dependency of this module
    private void line(String format, Object... values) {
        out.println(String.format(Locale.ROOT, format, values).stripTrailing());
    }
}
