package io.murmur.sim.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.murmur.sim.program.ProgramSummary;
import io.murmur.sim.recording.Curve;
import io.murmur.sim.recording.RunRecording;
import io.murmur.sim.run.Result;
import io.murmur.telemetry.vocabulary.Build;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** Writes the results as a self-contained HTML page. */
public final class HtmlReport {
    private static final ObjectMapper MAPPER = new ObjectMapper();
    /** The path of the charting library in its WebJar. */
    private static final String UPLOT = "/META-INF/resources/webjars/uplot/1.6.30/";

    private static final Pattern PLACEHOLDER = Pattern.compile("\\{\\{(\\w+)}}");

    private final RunRequest request;
    private final List<Result> results = new ArrayList<>();
    private final List<Curve> curves = new ArrayList<>();
    private int chosen = -1;
    private RunRecording.Details details = RunRecording.Details.NONE;

    public HtmlReport(RunRequest request) {
        this.request = request;
    }

    /** Adds a run. Details are kept for one run only: the slowest failed run, or else the slowest run. */
    public void add(Result result, RunRecording recording) {
        results.add(result);
        curves.addAll(recording.curves());
        if (chosen < 0 || isWorse(result, results.get(chosen))) {
            chosen = results.size() - 1;
            details = recording.details();
        }
    }

    private static boolean isWorse(Result one, Result other) {
        if (one.passed() != other.passed()) {
            return other.passed();
        }
        long rounds = one.rounds().p100();
        long otherRounds = other.rounds().p100();
        return otherRounds >= 0 && (rounds < 0 || rounds > otherRounds);
    }

    /** Writes the page. */
    public void write(Path file) throws IOException {
        Map<String, String> parts = Map.of(
                "style", text(UPLOT + "dist/uPlot.min.css") + text("/report/report.css"),
                "license", text(UPLOT + "LICENSE"),
                "charts", text(UPLOT + "dist/uPlot.iife.min.js"),
                "data", data().replace("<", "\\u003c"),
                "script", text("/report/report.js"));
        String page = PLACEHOLDER
                .matcher(text("/report/report.html"))
                .replaceAll(placeholder -> Matcher.quoteReplacement(parts.getOrDefault(placeholder.group(1), "")));
        Files.writeString(file, page);
    }

    private String data() throws IOException {
        ObjectNode data = MAPPER.createObjectNode();
        data.put("version", Build.VERSION);
        data.put("asked", request.runs());
        data.put("command", request.command(results.get(chosen).options().seed()));
        data.put("scenarioText", request.text());
        data.set("settings", SettingsTree.of(request.scenario()));
        ArrayNode runs = data.putArray("runs");
        results.forEach(result -> runs.add(JsonResults.object(result).without("tracing")));
        data.set("spread", MAPPER.valueToTree(SpreadChart.of(request.scenario(), curves)));
        data.put("chosen", chosen);
        data.put("coverage", CoverageText.of(results.get(chosen)));
        data.set("details", MAPPER.valueToTree(details));
        ProgramSummary program = results.get(chosen).program();
        data.set("series", MAPPER.valueToTree(program == null ? Map.of() : program.series()));
        return MAPPER.writeValueAsString(data);
    }

    private static String text(String resource) throws IOException {
        try (InputStream in = HtmlReport.class.getResourceAsStream(resource)) {
            if (in == null) {
                throw new IOException("missing in this build: " + resource);
            }
            return new String(in.readAllBytes(), UTF_8);
        }
    }
}
