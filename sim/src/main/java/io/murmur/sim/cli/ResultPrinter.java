package io.murmur.sim.cli;

import io.murmur.sim.report.JsonResults;
import io.murmur.sim.report.ResultTable;
import io.murmur.sim.report.RunRequest;
import io.murmur.sim.run.Result;
import java.io.IOException;
import java.io.PrintWriter;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import org.jspecify.annotations.Nullable;

/** Collects results and prints them once: after the last run, or on an interrupt. */
final class ResultPrinter {
    private final PrintWriter out;
    private final RunRequest request;
    private final @Nullable Path json;
    private final RecordingOptions records;
    private final List<Result> results = new ArrayList<>();
    private boolean printed;

    /**
     * Creates a printer without results.
     *
     * @param json the file for the JSON results, or null
     * @param records receives the results for the HTML report
     */
    ResultPrinter(PrintWriter out, RunRequest request, @Nullable Path json, RecordingOptions records) {
        this.out = out;
        this.request = request;
        this.json = json;
        this.records = records;
    }

    /** Returns an error if one of the files, keyed by option, is not writable or is given twice. */
    static Optional<String> check(Map<String, Path> files) {
        Map<Path, String> options = new HashMap<>();
        for (Map.Entry<String, Path> file : files.entrySet()) {
            String obstacle = whyUnwritable(file.getValue());
            String other = options.put(file.getValue().toAbsolutePath().normalize(), file.getKey());
            if (obstacle != null || other != null) {
                String why = obstacle == null ? "is also used by " + other : obstacle;
                return Optional.of(file.getKey() + " " + file.getValue() + " " + why);
            }
        }
        return Optional.empty();
    }

    /** Returns why a file is not writable, or null if it is. Checked up front because a run may take hours. */
    static @Nullable String whyUnwritable(Path file) {
        Path directory = file.toAbsolutePath().getParent();
        if (Files.isDirectory(file)) {
            return "is a directory";
        }
        if (Files.exists(file)) {
            return Files.isWritable(file) ? null : "is not writable";
        }
        return directory != null && Files.isDirectory(directory)
                ? Files.isWritable(directory) ? null : "cannot be created: its directory is not writable"
                : "cannot be created: no such directory";
    }

    synchronized void add(Result result) {
        results.add(result);
        records.add(result);
    }

    /** Prints and writes the results. Returns whether all runs passed. */
    synchronized boolean finish() {
        if (!printed && !results.isEmpty()) {
            printed = true;
            print();
        }
        return results.stream().allMatch(Result::passed);
    }

    /** Returns the first run that failed, or null. */
    synchronized @Nullable Result failed() {
        return results.stream().filter(result -> !result.passed()).findFirst().orElse(null);
    }

    /** Prints and writes the results of the finished runs, unless that has already happened. */
    synchronized void interrupted() {
        if (!printed) {
            out.printf("%nInterrupted after %d of %d runs.%n", results.size(), request.runs());
            out.flush();
            finish();
        }
    }

    private void print() {
        boolean isResumed = request.given().containsKey("from");
        ResultTable table =
                new ResultTable(out, isResumed ? null : request.scenario().bootstrap());
        if (request.runs() == 1) {
            table.print(results.getFirst());
        } else {
            table.print(results);
        }
        Result worst = failed();
        if (worst != null || (request.runs() == 1 && request.given().containsKey("chaos"))) {
            printReplayCommand(worst == null ? results.getFirst() : worst);
        }
        try {
            if (json != null) {
                JsonResults.write(results, request, json);
            }
            records.write();
        } catch (IOException e) {
            throw new UncheckedIOException("cannot write the result: " + e.getMessage(), e);
        }
    }

    /** Prints the command that repeats a run. */
    private void printReplayCommand(Result run) {
        out.println("Replay it with:  " + request.command(run.options().seed()));
        out.flush();
    }
}
