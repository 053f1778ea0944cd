package io.murmur.sidecar.trouble;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import com.fasterxml.jackson.dataformat.yaml.YAMLFactory;
import io.murmur.sidecar.testing.Program;
import io.murmur.sidecar.trouble.Recording.Series;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.stream.Collectors;

/**
 * Builds hours of data from a recording of a few minutes, and evaluates the rules on them. Each agent replays the
 * recorded minutes in its own random order, so that occasional events coincide in many combinations.
 */
record SyntheticDay(Recording recording, Path rules) {
    /** Longer than any alert's pending period. */
    private static final int LEAD_MINUTES = 20;

    private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());

    /** Always fires, which proves that the test can see alerts. */
    private static final String CONTROL = """
            groups: [{name: control, rules: [{alert: Control, expr: vector(1)}]}]
            """;

    /** Returns promtool's output if an alert fires in this hour, or an empty string. */
    String hour(int hour, Path directory) throws Exception {
        int minutes = LEAD_MINUTES + 60;
        Files.writeString(directory.resolve("control.yaml"), CONTROL);
        ObjectNode file = YAML.createObjectNode();
        file.putArray("rule_files").add(rules.toString()).add("control.yaml");
        file.put("evaluation_interval", Recording.STEP.toSeconds() + "s");
        ObjectNode test = file.putArray("tests").addObject().put("interval", Recording.STEP.toSeconds() + "s");
        ArrayNode input = test.putArray("input_series");
        for (Series series : recording.series()) {
            Random order = new Random(31L * hour + series.agent().hashCode());
            input.addObject()
                    .put("series", series.name() + text(series.labels()))
                    .put("values", values(series, order, minutes));
        }
        ObjectNode query = test.putArray("promql_expr_test").addObject();
        query.put("expr", "count by (alertname) (count_over_time(ALERTS{alertstate=\"firing\"}[1h]))");
        query.put("eval_time", minutes + "m");
        query.putArray("exp_samples")
                .addObject()
                .put("labels", "{alertname=\"Control\"}")
                .put("value", 1);
        Path written = directory.resolve("hour.yaml");
        YAML.writeValue(written.toFile(), file);
        return runPromtool(written, directory);
    }

    private static String runPromtool(Path file, Path directory) throws IOException, InterruptedException {
        List<String> command = List.of(Program.onThePath("promtool"), "test", "rules", file.toString());
        Path log = directory.resolve("promtool.log");
        int code = new ProcessBuilder(command)
                .directory(directory.toFile())
                .redirectErrorStream(true)
                .redirectOutput(log.toFile())
                .start()
                .waitFor();
        return code == 0 ? "" : Files.readString(log);
    }

    private static String text(Map<String, String> labels) {
        return labels.entrySet().stream()
                .map(label -> label.getKey() + "=\"" + label.getValue() + "\"")
                .collect(Collectors.joining(", ", "{", "}"));
    }

    /** Counters accumulate the recorded increments. Other series repeat the recorded values. */
    private String values(Series series, Random order, int minutes) {
        StringBuilder text = new StringBuilder();
        List<Double> recorded = series.values();
        double sum = 0;
        for (int minute = 0; minute < minutes; minute++) {
            int from = order.nextInt(recording.minutes()) * Recording.STEPS;
            for (int i = from + 1; i <= from + Recording.STEPS; i++) {
                double value = recorded.get(i);
                double increment = value - recorded.get(i - 1);
                sum += increment > 0 ? increment : 0;
                text.append(Double.isNaN(value) ? "stale" : series.counts() ? sum : value)
                        .append(' ');
            }
        }
        return text.toString().strip();
    }
}
