package io.murmur.sim.report;

import com.fasterxml.jackson.databind.ObjectMapper;
import com.fasterxml.jackson.databind.SerializationFeature;
import com.fasterxml.jackson.databind.node.ArrayNode;
import com.fasterxml.jackson.databind.node.ObjectNode;
import io.murmur.sim.forecast.ForecastResult;
import io.murmur.sim.forecast.SwarmSpec;
import io.murmur.telemetry.vocabulary.Build;
import java.io.IOException;
import java.io.PrintWriter;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.function.Function;

/** Reports the forecasts of several swarms side by side. */
public final class ForecastReport {
    private static final ObjectMapper MAPPER = new ObjectMapper().enable(SerializationFeature.INDENT_OUTPUT);
    /** Values whose relative difference is below this are reported as about the same. */
    private static final double TOLERANCE = 0.1;

    private static final int SECOND_MILLIS = 1_000;

    private final String source;
    private final long seed;
    private final int runs;
    private final List<String> leftOut;
    private final List<Column> columns = new ArrayList<>();
    /** Negative unless the user interrupted. */
    private int finishedRuns = -1;

    /** One swarm and its forecast. */
    private record Column(String name, SwarmSpec spec, ForecastResult result) {}

    /**
     * Creates an empty report.
     *
     * @param source the file or URL that the settings came from
     * @param seed the first seed of each swarm
     * @param leftOut the configured settings that have no effect
     */
    public ForecastReport(String source, long seed, int runs, List<String> leftOut) {
        this.source = source;
        this.seed = seed;
        this.runs = runs;
        this.leftOut = leftOut;
    }

    /** Records that the user interrupted the forecast after {@code finished} runs. */
    public void interrupted(int finished) {
        finishedRuns = finished;
    }

    /** Adds a swarm. */
    public void add(String name, SwarmSpec spec, ForecastResult result) {
        columns.add(new Column(name, spec, result));
    }

    /** Prints the human-readable report. */
    public void print(PrintWriter out) {
        out.printf("Agents with the settings of %s, simulated with %s%n", source, ReplayLine.seeds(runs, seed));
        if (!leftOut.isEmpty()) {
            out.println("Ignored settings (no effect on the simulation): " + String.join(", ", leftOut));
        }
        out.println();
        row(out, "", Column::name);
        row(out, "agents", column -> ResultTable.whole(column.spec().agents()));
        row(out, "zones", column -> ResultTable.whole(column.spec().zones()));
        if (columns.stream().anyMatch(column -> column.spec().writesPerSecond() > 0)) {
            row(out, "writes per second", column -> number(List.of(column.spec().writesPerSecond())));
        }
        row(out, "write reaches all agents", column -> time(column.result().updateMillis()));
        row(
                out,
                columns.stream().anyMatch(column -> column.spec().settings().hierarchy() != null)
                        ? "failure detected by its group"
                        : "failure detected by all agents",
                column -> time(column.result().deathMillis()));
        if (columns.stream().anyMatch(column -> !column.result().leaderMillis().isEmpty())) {
            row(out, "leader failover", column -> time(column.result().leaderMillis()));
        }
        row(out, "datagrams/s per agent", column -> number(column.result().datagramsPerSecond()));
        row(
                out,
                "bytes/s per agent",
                column ->
                        ResultTable.whole(ForecastResult.median(column.result().bytesPerSecond())));
        out.println();
        out.println("Times are medians.");
        columns.stream().skip(1).forEach(column -> out.println(comparison(column, columns.getFirst())));
        out.flush();
    }

    /** Compares a swarm with the first one in a sentence. */
    private static String comparison(Column column, Column first) {
        return String.format(
                "With %s, a write takes %s, failure detection takes %s, and an agent sends %s.",
                column.spec().agents() == first.spec().agents()
                        ? String.format(
                                Locale.ROOT,
                                "%.1f writes per second",
                                column.spec().writesPerSecond())
                        : String.format(Locale.ROOT, "%,d agents", column.spec().agents()),
                times(column, first, ForecastResult::updateMillis, "as long"),
                times(column, first, ForecastResult::deathMillis, "as long"),
                times(column, first, ForecastResult::datagramsPerSecond, "as much"));
    }

    private static String times(
            Column column, Column first, Function<ForecastResult, List<Double>> figure, String what) {
        double ratio = ForecastResult.median(figure.apply(column.result()))
                / ForecastResult.median(figure.apply(first.result()));
        if (Double.isNaN(ratio)) {
            return "an unknown time";
        }
        if (!Double.isFinite(ratio)) {
            return "forever";
        }
        return Math.abs(ratio - 1) < TOLERANCE
                ? "about " + what
                : String.format(Locale.ROOT, "%.1f times %s", ratio, what);
    }

    private void row(PrintWriter out, String name, Function<Column, String> figure) {
        StringBuilder line = new StringBuilder(String.format(Locale.ROOT, "  %-32s", name));
        columns.forEach(column -> line.append(String.format(Locale.ROOT, " %16s", figure.apply(column))));
        out.println(line.toString().stripTrailing());
    }

    private static String number(List<Double> values) {
        return String.format(Locale.ROOT, "%.2f", ForecastResult.median(values));
    }

    private static String time(List<Double> millis) {
        if (millis.isEmpty()) {
            return "";
        }
        double median = ForecastResult.median(millis);
        return Double.isInfinite(median)
                ? "never"
                : median < SECOND_MILLIS
                        ? String.format(Locale.ROOT, "%.1f ms", median)
                        : String.format(Locale.ROOT, "%.2f s", median / SECOND_MILLIS);
    }

    /** Writes the report as JSON. */
    public void write(Path file) throws IOException {
        ObjectNode node = MAPPER.createObjectNode();
        node.put("like", source);
        node.put("version", Build.VERSION);
        node.put("seed", seed);
        node.put("runs", runs);
        if (finishedRuns >= 0) {
            node.put("interruptedAfterRuns", finishedRuns);
        }
        node.set("leftOut", MAPPER.valueToTree(leftOut));
        ArrayNode swarms = node.putArray("swarms");
        for (Column column : columns) {
            ObjectNode swarm = swarms.addObject();
            swarm.put("name", column.name());
            swarm.put("agents", column.spec().agents());
            swarm.put("zones", column.spec().zones());
            swarm.put("loss", column.spec().loss());
            swarm.put("writesPerSecond", column.spec().writesPerSecond());
            put(swarm, "updateMillis", column.result().updateMillis());
            put(swarm, "deathMillis", column.result().deathMillis());
            put(swarm, "leaderMillis", column.result().leaderMillis());
            put(swarm, "datagramsPerSecond", column.result().datagramsPerSecond());
            put(swarm, "bytesPerSecond", column.result().bytesPerSecond());
        }
        MAPPER.writeValue(file.toFile(), node);
    }

    /** Writes the values in the order of measurement, with null for a timeout. */
    private static void put(ObjectNode swarm, String name, List<Double> values) {
        ArrayNode array = swarm.putArray(name);
        values.forEach(value -> {
            if (Double.isInfinite(value)) {
                array.addNull();
            } else {
                array.add(value);
            }
        });
    }
}
