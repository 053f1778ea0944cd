package io.murmur.sim.report;

import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.murmur.sim.engine.TimingKind;
import io.murmur.sim.footprint.Footprint;
import io.murmur.sim.operation.OperationResult;
import io.murmur.sim.operation.OperationSummary;
import io.murmur.sim.run.Result;
import java.io.PrintWriter;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Collectors;

/** Prints the results of operations, and writes them as JSON. A run without operations shows nothing. */
final class OperationTable {
    /** Beyond this, operations are summarised by kind. */
    private static final int LINES_MAX = 40;

    private static final double NANOS_PER_MILLI = 1e6;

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
                result.nanos() / NANOS_PER_MILLI,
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
                results.stream().mapToLong(OperationResult::nanos).max().orElseThrow() / NANOS_PER_MILLI,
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

    /** Adds {@code operations} and {@code footprints} to a run's JSON result, if it has any. */
    static void put(OperationSummary summary, ObjectNode run) {
        if (!summary.results().isEmpty()) {
            ArrayNode operations = run.putArray("operations");
            summary.results().forEach(result -> put(result, operations.addObject()));
        }
        if (!summary.footprints().isEmpty()) {
            run.set("footprints", SettingsTree.of(summary.footprints()));
        }
    }

    private static void put(OperationResult result, ObjectNode node) {
        node.put("kind", result.kind());
        node.put("what", result.what());
        node.put("round", result.round());
        node.put("agent", result.agent());
        node.put("verdict", word(result.verdict()));
        node.put("millis", result.nanos() / NANOS_PER_MILLI);
        node.put("datagrams", result.datagrams());
        node.put("datagramsShared", result.shared());
        node.put("answer", result.answer());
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
