package io.murmur.sim.cli;

import io.murmur.sim.live.LivePage;
import io.murmur.sim.recording.AgentsFile;
import io.murmur.sim.recording.CurveFile;
import io.murmur.sim.recording.RecordingCollector;
import io.murmur.sim.recording.RunListener;
import io.murmur.sim.recording.RunRecorder;
import io.murmur.sim.recording.RunRecording;
import io.murmur.sim.report.HtmlReport;
import io.murmur.sim.report.RunRequest;
import io.murmur.sim.run.Result;
import io.murmur.sim.run.RunObserver;
import io.murmur.sim.scenario.Scenario;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayDeque;
import java.util.ArrayList;
import java.util.Deque;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Option;

/** The options that record a run in detail. */
final class RecordingOptions implements AutoCloseable {
    @Option(
            names = "--curve",
            paramLabel = "FILE",
            description = "Writes a CSV file with the number of agents that have each update over time.")
    @Nullable
    Path curve;

    @Option(
            names = "--agents-csv",
            paramLabel = "FILE",
            description = "Writes a CSV file with one row per agent: traffic, update delays and final state.")
    @Nullable
    Path agentsCsv;

    @Option(
            names = "--report",
            paramLabel = "FILE",
            description = "Writes a self-contained HTML report with charts and tables.")
    @Nullable
    Path report;

    @Option(
            names = "--live",
            arity = "0..1",
            fallbackValue = "0",
            paramLabel = "PORT",
            description =
                    "Serves a live view of the run on localhost, with its agents, groups and leaders. Without PORT, uses"
                            + " any free port.")
    @Nullable
    Integer live;

    private final List<RunListener> listeners = new ArrayList<>();
    private final Deque<RunRecording> recordings = new ArrayDeque<>();
    private @Nullable HtmlReport page;
    private @Nullable LivePage livePage;

    /** Returns the output files by option name. */
    Map<String, Path> files() {
        Map<String, Path> files = new LinkedHashMap<>();
        putIfSet(files, "--curve", curve);
        putIfSet(files, "--agents-csv", agentsCsv);
        putIfSet(files, "--report", report);
        return files;
    }

    private static void putIfSet(Map<String, Path> files, String option, @Nullable Path file) {
        if (file != null) {
            files.put(option, file);
        }
    }

    /** Returns the name of one option that was given, or null if none was. */
    @Nullable
    String any() {
        return live != null ? "--live" : files().keySet().stream().findFirst().orElse(null);
    }

    /**
     * Opens the files and the live page before the first run.
     *
     * @param err receives the page's URL
     * @throws IOException if the port is in use
     */
    void open(RunRequest request, PrintWriter err) throws IOException {
        if (live != null) {
            LivePage opened = new LivePage(live);
            livePage = opened;
            listeners.add(opened.listener());
            err.println("Live view: " + opened.address());
        }
        if (curve != null) {
            listeners.add(new CurveFile(curve));
        }
        if (agentsCsv != null) {
            listeners.add(
                    new AgentsFile(agentsCsv, request.scenario().workload().writes()));
        }
        if (report != null) {
            page = new HtmlReport(request);
            listeners.add(new RecordingCollector(request.scenario(), recordings::add));
        }
    }

    /** Returns the recorder for the next run. */
    RunObserver next(Scenario scenario) {
        return listeners.isEmpty() ? RunObserver.NONE : new RunRecorder(listeners, scenario);
    }

    /** Adds the result of the run that just finished. */
    void add(Result result) {
        if (page != null) {
            page.add(result, recordings.remove());
        }
    }

    /** Writes the HTML report of the finished runs. */
    void write() throws IOException {
        if (page != null && report != null) {
            page.write(report);
        }
    }

    @Override
    public void close() {
        listeners.forEach(RunListener::close);
        if (livePage != null) {
            livePage.close();
        }
    }
}
