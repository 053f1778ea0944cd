package io.murmur.schema.live;

import com.fasterxml.jackson.core.JsonGenerator;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.murmur.schema.check.Coverage;
import io.murmur.schema.check.Finding;
import io.murmur.schema.check.Level;
import io.murmur.schema.check.SampleVerdict;
import io.murmur.schema.check.Statistics;
import java.io.IOException;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.Map;

/**
 * The result of a live-check.
 *
 * @param verdicts those of the retained samples
 * @param leftOut the number of samples that were counted but not retained
 * @param violations the number of occurrences of each violation
 */
public record Report(
        Statistics statistics,
        Coverage coverage,
        List<SampleVerdict> verdicts,
        long leftOut,
        Map<Finding, Long> violations) {
    private static final ObjectMapper JSON = new ObjectMapper();

    /** Prints a human-readable report: the violations, the declarations never seen, and a summary line. */
    public void print(PrintWriter out) {
        violations.forEach((finding, count) -> out.println(finding + (count > 1 ? " (" + count + " times)" : "")));
        if (!violations.isEmpty()) {
            out.println();
        }
        List<String> missing = coverage.missing();
        if (!missing.isEmpty()) {
            out.println("never seen:");
            missing.forEach(item -> out.println("  " + item));
            out.println();
        }
        out.printf(
                Locale.ROOT,
                "%,d samples: %,d violations, %,d improvements, %,d informations; %.1f %% of the registry seen%n",
                statistics.total(),
                statistics.findings(Level.VIOLATION),
                statistics.findings(Level.IMPROVEMENT),
                statistics.findings(Level.INFORMATION),
                100 * coverage.share());
    }

    /** Writes the report in the format of Weaver's live-check, with additional fields of our own. */
    public void writeJson(PrintWriter out) throws IOException {
        // The caller owns the writer, so leave it open.
        JsonGenerator json = JSON.createGenerator(out).disable(JsonGenerator.Feature.AUTO_CLOSE_TARGET);
        json.useDefaultPrettyPrinter();
        json.writeStartObject();
        json.writeArrayFieldStart("samples");
        for (SampleVerdict verdict : verdicts) {
            json.writePOJO(SampleJson.of(verdict));
        }
        json.writeEndArray();
        json.writePOJOField("statistics", statistics.named());
        json.writeNumberField("samples_left_out", leftOut);
        json.writePOJOField("coverage", Map.of("share", coverage.share(), "missing", coverage.missing()));
        json.writeEndObject();
        json.close();
        out.println();
    }
}
