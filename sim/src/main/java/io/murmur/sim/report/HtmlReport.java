package io.murmur.sim.report;

import static java.nio.charset.StandardCharsets.UTF_8;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.murmur.sim.chronicle.Curve;
import io.murmur.sim.chronicle.RunStory;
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

/** Writes runs as one page for people. It holds all that it needs, so it opens anywhere. */
public final class HtmlReport {
    private static final ObjectMapper MAPPER = new ObjectMapper();
    /** The charting library, as its WebJar has it. */
    private static final String UPLOT = "/META-INF/resources/webjars/uplot/1.6.30/";

    private static final Pattern PLACE = Pattern.compile("\\{\\{(\\w+)}}");

    private final RunRequest asked;
    private final List<Result> results = new ArrayList<>();
    private final List<Curve> curves = new ArrayList<>();
    private int chosen = -1;
    private RunStory.Details details = RunStory.Details.NONE;

    /** Makes a report without runs. */
    public HtmlReport(RunRequest asked) {
        this.asked = asked;
    }

    /** Adds a run. The report tells the details of one run: the slowest of those that failed, or of all. */
    public void add(Result result, RunStory story) {
        results.add(result);
        curves.addAll(story.curves());
        if (chosen < 0 || isWorse(result, results.get(chosen))) {
            chosen = results.size() - 1;
            details = story.details();
        }
    }

    private static boolean isWorse(Result one, Result other) {
        if (one.passed() != other.passed()) {
            return other.passed();
        }
        long rounds = one.rounds().p100();
        long least = other.rounds().p100();
        return least >= 0 && (rounds < 0 || rounds > least);
    }

    /** Writes the page. */
    public void write(Path file) throws IOException {
        Map<String, String> parts = Map.of(
                "style", text(UPLOT + "dist/uPlot.min.css") + text("/report/report.css"),
                "license", text(UPLOT + "LICENSE"),
                "charts", text(UPLOT + "dist/uPlot.iife.min.js"),
                "data", data().replace("<", "\\u003c"),
                "script", text("/report/report.js"));
        String page = PLACE.matcher(text("/report/report.html"))
                .replaceAll(place -> Matcher.quoteReplacement(parts.getOrDefault(place.group(1), "")));
        Files.writeString(file, page);
    }

    private String data() throws IOException {
        ObjectNode data = MAPPER.createObjectNode();
        data.put("version", Build.VERSION);
        data.put("asked", asked.runs());
        data.put("command", asked.command(results.get(chosen).options().seed()));
        data.put("scenarioText", asked.text());
        data.set("settings", SettingsTree.of(asked.scenario()));
        ArrayNode runs = data.putArray("runs");
        results.forEach(result -> runs.add(JsonResults.object(result).without("tracing")));
        data.set("spread", MAPPER.valueToTree(SpreadPicture.of(asked.scenario(), curves)));
        data.put("chosen", chosen);
        data.set("details", MAPPER.valueToTree(details));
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
