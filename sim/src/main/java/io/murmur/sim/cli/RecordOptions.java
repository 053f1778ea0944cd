package io.murmur.sim.cli;

import io.murmur.sim.chronicle.AgentsFile;
import io.murmur.sim.chronicle.CurveFile;
import io.murmur.sim.chronicle.RunListener;
import io.murmur.sim.chronicle.RunRecorder;
import io.murmur.sim.chronicle.RunStory;
import io.murmur.sim.chronicle.StoryScribe;
import io.murmur.sim.live.LivePage;
import io.murmur.sim.report.HtmlReport;
import io.murmur.sim.report.RunRequest;
import io.murmur.sim.run.Chronicler;
import io.murmur.sim.run.Result;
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

/** The options that write down more of a run than its result. */
final class RecordOptions implements AutoCloseable {
    @Option(
            names = "--curve",
            paramLabel = "FILE",
            description = "Writes as CSV how many agents held each update at which time.")
    @Nullable
    Path curve;

    @Option(
            names = "--agents-csv",
            paramLabel = "FILE",
            description = "Writes a row for each agent as CSV: its traffic, when updates reached it, and its end.")
    @Nullable
    Path agentsCsv;

    @Option(
            names = "--report",
            paramLabel = "FILE",
            description = "Writes a page with pictures and tables of the runs. It opens without a network.")
    @Nullable
    Path report;

    @Option(
            names = "--live",
            arity = "0..1",
            fallbackValue = "0",
            paramLabel = "PORT",
            description =
                    "Shows each agent as a pixel while the run goes on, on a page of this machine. Without PORT, on"
                            + " any free one.")
    @Nullable
    Integer live;

    private final List<RunListener> scribes = new ArrayList<>();
    private final Deque<RunStory> stories = new ArrayDeque<>();
    private @Nullable HtmlReport page;
    private @Nullable LivePage livePage;

    /** Returns the options that are given with a file. */
    Map<String, Path> files() {
        Map<String, Path> files = new LinkedHashMap<>();
        note(files, "--curve", curve);
        note(files, "--agents-csv", agentsCsv);
        note(files, "--report", report);
        return files;
    }

    private static void note(Map<String, Path> files, String option, @Nullable Path file) {
        if (file != null) {
            files.put(option, file);
        }
    }

    /** Returns an option that is given, or null. */
    @Nullable
    String any() {
        return live != null ? "--live" : files().keySet().stream().findFirst().orElse(null);
    }

    /**
     * Opens files and pages, before the first run.
     *
     * @param err takes the address of the page
     * @throws IOException if the port is not free
     */
    void open(RunRequest asked, PrintWriter err) throws IOException {
        if (live != null) {
            LivePage opened = new LivePage(live);
            livePage = opened;
            scribes.add(opened.scribe());
            err.println("Watch it on " + opened.address());
        }
        if (curve != null) {
            scribes.add(new CurveFile(curve));
        }
        if (agentsCsv != null) {
            scribes.add(new AgentsFile(agentsCsv, asked.scenario().workload().writes()));
        }
        if (report != null) {
            page = new HtmlReport(asked);
            scribes.add(new StoryScribe(asked.scenario(), stories::add));
        }
    }

    /** Returns what follows the next run. */
    Chronicler next(Scenario scenario) {
        return scribes.isEmpty() ? Chronicler.NONE : new RunRecorder(scribes, scenario);
    }

    /** Takes the result of the run that has just ended. */
    void add(Result result) {
        if (page != null) {
            page.add(result, stories.remove());
        }
    }

    /** Writes the report of the runs that have ended. */
    void write() throws IOException {
        if (page != null && report != null) {
            page.write(report);
        }
    }

    @Override
    public void close() {
        scribes.forEach(RunListener::close);
        if (livePage != null) {
            livePage.close();
        }
    }
}
