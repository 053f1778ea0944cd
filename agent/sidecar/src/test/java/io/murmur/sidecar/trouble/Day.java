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
 * Hours made of a recording of minutes, and what the rules say to them. Every agent goes through the recorded minutes in an
 * order of its own, again and again, so that what happens to agents at times coincides in every way.
 */
record Day(Recording recording, Path rules) {
    /** Longer than anything must last before an alert fires. */
    private static final int LEAD_MINUTES = 20;

    private static final ObjectMapper YAML = new ObjectMapper(new YAMLFactory());

    /** Fires always: where it is not seen, others would not be either. */
    private static final String CONTROL = """
            groups: [{name: control, rules: [{alert: Control, expr: vector(1)}]}]
            """;

    /** What promtool has against an hour without alerts; empty if nothing. */
    String hour(int hour, Path folder) throws Exception {
        int minutes = LEAD_MINUTES + 60;
        Files.writeString(folder.resolve("control.yaml"), CONTROL);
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
        ObjectNode question = test.putArray("promql_expr_test").addObject();
        question.put("expr", "count by (alertname) (count_over_time(ALERTS{alertstate=\"firing\"}[1h]))");
        question.put("eval_time", minutes + "m");
        question.putArray("exp_samples")
                .addObject()
                .put("labels", "{alertname=\"Control\"}")
                .put("value", 1);
        Path written = folder.resolve("hour.yaml");
        YAML.writeValue(written.toFile(), file);
        return judge(written, folder);
    }

    private static String judge(Path file, Path folder) throws IOException, InterruptedException {
        List<String> command = List.of(Program.onThePath("promtool"), "test", "rules", file.toString());
        Path log = folder.resolve("promtool.log");
        int code = new ProcessBuilder(command)
                .directory(folder.toFile())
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

    /** Counters go on from where they are; others have the value that they had. */
    private String values(Series series, Random order, int minutes) {
        StringBuilder text = new StringBuilder();
        List<Double> recorded = series.values();
        double sum = 0;
        for (int minute = 0; minute < minutes; minute++) {
            int from = order.nextInt(recording.minutes()) * Recording.STEPS;
            for (int i = from + 1; i <= from + Recording.STEPS; i++) {
                double value = recorded.get(i);
                double grown = value - recorded.get(i - 1);
                sum += grown > 0 ? grown : 0;
                text.append(Double.isNaN(value) ? "stale" : series.counts() ? sum : value)
                        .append(' ');
            }
        }
        return text.toString().strip();
    }
}
