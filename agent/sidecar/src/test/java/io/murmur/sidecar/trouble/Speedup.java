package io.murmur.sidecar.trouble;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import java.io.File;
import java.io.IOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.regex.Matcher;
import java.util.regex.Pattern;

/** The factor by which a test shortens scrape and export intervals, rule windows and pending periods. */
record Speedup(int factor) {
    /** The shipped intervals. */
    static final Speedup NONE = new Speedup(1);

    private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());
    /** Matches a duration in an expression, but not inside a name. */
    private static final Pattern DURATION = Pattern.compile("(?<![\\w.])(?:\\d+(?:ms|[smhdw]))+(?!\\w)");

    private static final Pattern PART = Pattern.compile("(\\d+)(ms|[smhdw])");

    /** An agent reports an overload for this long after its last stall, which alone must not fill a pending period. */
    private static final Duration OVERLOAD_LINGERS = Duration.ofSeconds(5);

    Duration of(Duration shipped) {
        return shipped.dividedBy(factor);
    }

    /** Returns the text with every duration shortened. */
    String of(String text) {
        return DURATION.matcher(text)
                .replaceAll(found -> of(parsed(found.group())).toMillis() + "ms");
    }

    private static Duration parsed(String text) {
        Duration sum = Duration.ZERO;
        for (Matcher part = PART.matcher(text); part.find(); ) {
            long count = Long.parseLong(part.group(1));
            sum = sum.plus(
                    switch (part.group(2)) {
                        case "ms" -> Duration.ofMillis(count);
                        case "s" -> Duration.ofSeconds(count);
                        case "m" -> Duration.ofMinutes(count);
                        case "h" -> Duration.ofHours(count);
                        case "d" -> Duration.ofDays(count);
                        default -> Duration.ofDays(7 * count);
                    });
        }
        return sum;
    }

    /** Writes a copy of the shipped rules with shortened durations. */
    Path rules(Path shipped, Path directory) throws IOException {
        JsonNode all = YAML.readTree(shipped.toFile());
        for (JsonNode group : all.get("groups")) {
            divide((ObjectNode) group, "interval");
            for (JsonNode rule : group.get("rules")) {
                divide((ObjectNode) rule, "expr");
                divide((ObjectNode) rule, "for");
                divide((ObjectNode) rule, "keep_firing_for");
                if (factor > 1 && rule.path("alert").asText().equals("MurmurAgentOverloaded")) {
                    Duration pending = parsed(rule.get("for").asText()).plus(OVERLOAD_LINGERS);
                    ((ObjectNode) rule).put("for", pending.toMillis() + "ms");
                }
            }
        }
        File file = directory.resolve("rules.yaml").toFile();
        YAML.writeValue(file, all);
        return file.toPath();
    }

    private void divide(ObjectNode node, String field) {
        if (node.has(field)) {
            node.put(field, of(node.get(field).asText()));
        }
    }
}
