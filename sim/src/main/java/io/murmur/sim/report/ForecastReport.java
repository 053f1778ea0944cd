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

/** Tells what some swarms would do, side by side. */
public final class ForecastReport {
    private static final ObjectMapper MAPPER = new ObjectMapper().enable(SerializationFeature.INDENT_OUTPUT);
    /** Figures that differ by less are called alike. */
    private static final double ALIKE = 0.1;

    private static final int SECOND_MILLIS = 1_000;

    private final String source;
    private final long seed;
    private final int runs;
    private final List<String> leftOut;
    private final List<Column> columns = new ArrayList<>();
    /** Negative unless the user interrupted. */
    private int finishedRuns = -1;

    /** One swarm. */
    private record Column(String name, SwarmSpec prospect, ForecastResult outlook) {}

    /**
     * Makes a report without swarms.
     *
     * @param source where the agents' settings are from
     * @param seed of the first run of each swarm
     * @param leftOut settings that were given and have no effect
     */
    public ForecastReport(String source, long seed, int runs, List<String> leftOut) {
        this.source = source;
        this.seed = seed;
        this.runs = runs;
        this.leftOut = leftOut;
    }

    /** Notes that the user interrupted the runs after so many. */
    public void interrupted(int finished) {
        finishedRuns = finished;
    }

    /** Adds a swarm. */
    public void add(String name, SwarmSpec prospect, ForecastResult outlook) {
        columns.add(new Column(name, prospect, outlook));
    }

    /** Prints the report for a person. */
    public void print(PrintWriter out) {
        out.printf("Agents with the settings of %s, simulated with %s%n", source, ReplayLine.seeds(runs, seed));
        if (!leftOut.isEmpty()) {
            out.println("Left out, because they change nothing here: " + String.join(", ", leftOut));
        }
        out.println();
        row(out, "", Column::name);
        row(out, "agents", column -> whole(column.prospect().agents()));
        row(out, "zones", column -> whole(column.prospect().zones()));
        if (columns.stream().anyMatch(column -> column.prospect().writesPerSecond() > 0)) {
            row(
                    out,
                    "writes a second",
                    column -> number(List.of(column.prospect().writesPerSecond())));
        }
        row(out, "a write is on all after", column -> time(column.outlook().updateMillis()));
        row(
                out,
                columns.stream().anyMatch(column -> column.prospect().settings().hierarchy() != null)
                        ? "a death is known to its group"
                        : "a death is known to all after",
                column -> time(column.outlook().deathMillis()));
        if (columns.stream().anyMatch(column -> !column.outlook().leaderMillis().isEmpty())) {
            row(
                    out,
                    "another leader acts after",
                    column -> time(column.outlook().leaderMillis()));
        }
        row(
                out,
                "datagrams a second of an agent",
                column -> number(column.outlook().datagramsPerSecond()));
        row(
                out,
                "bytes a second of an agent",
                column -> whole(ForecastResult.median(column.outlook().bytesPerSecond())));
        out.println();
        out.println("Times are medians.");
        columns.stream().skip(1).forEach(column -> out.println(words(column, columns.getFirst())));
        out.flush();
    }

    /** Says in words how a swarm differs from the first one. */
    private static String words(Column column, Column first) {
        return String.format(
                "With %s, a write takes %s, a death is known after %s, and an agent sends %s.",
                column.prospect().agents() == first.prospect().agents()
                        ? String.format(
                                Locale.ROOT,
                                "%.1f writes a second",
                                column.prospect().writesPerSecond())
                        : String.format(
                                Locale.ROOT, "%,d agents", column.prospect().agents()),
                times(column, first, ForecastResult::updateMillis, "as long"),
                times(column, first, ForecastResult::deathMillis, "the time"),
                times(column, first, ForecastResult::datagramsPerSecond, "as much"));
    }

    private static String times(
            Column column, Column first, Function<ForecastResult, List<Double>> figure, String what) {
        double ratio = ForecastResult.median(figure.apply(column.outlook()))
                / ForecastResult.median(figure.apply(first.outlook()));
        if (Double.isNaN(ratio)) {
            return "a time that was not measured";
        }
        if (!Double.isFinite(ratio)) {
            return "forever";
        }
        return Math.abs(ratio - 1) < ALIKE
                ? "about " + (what.equals("the time") ? "the same time" : what)
                : String.format(Locale.ROOT, "%.1f times %s", ratio, what);
    }

    private void row(PrintWriter out, String name, Function<Column, String> figure) {
        StringBuilder line = new StringBuilder(String.format(Locale.ROOT, "  %-32s", name));
        columns.forEach(column -> line.append(String.format(Locale.ROOT, " %16s", figure.apply(column))));
        out.println(line.toString().stripTrailing());
    }

    private static String whole(double value) {
        return String.format(Locale.ROOT, "%,.0f", value);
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

    /** Writes the report for a program. */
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
            swarm.put("agents", column.prospect().agents());
            swarm.put("zones", column.prospect().zones());
            swarm.put("loss", column.prospect().loss());
            swarm.put("writesPerSecond", column.prospect().writesPerSecond());
            put(swarm, "updateMillis", column.outlook().updateMillis());
            put(swarm, "deathMillis", column.outlook().deathMillis());
            put(swarm, "leaderMillis", column.outlook().leaderMillis());
            put(swarm, "datagramsPerSecond", column.outlook().datagramsPerSecond());
            put(swarm, "bytesPerSecond", column.outlook().bytesPerSecond());
        }
        MAPPER.writeValue(file.toFile(), node);
    }

    /** Writes all values in the order in which they were measured. What never happened is null. */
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
