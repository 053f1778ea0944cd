package io.murmur.sim.sweep;

import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Formats a sweep as text or CSV, with one row per combination. */
public final class SweepTable {
    private final List<SweepPoint> points;
    private final List<String> options;
    private final Set<String> figures = new LinkedHashSet<>();

    /** Creates the table of at least one combination. */
    public SweepTable(List<SweepPoint> points) {
        this.points = points;
        this.options = List.copyOf(points.getFirst().values().keySet());
        points.forEach(point -> figures.addAll(point.estimates().keySet()));
    }

    /** Returns the human-readable table, with a mean and its confidence interval in each cell. */
    public String text() {
        List<List<String>> rows = new ArrayList<>();
        List<String> head = new ArrayList<>(options);
        head.add("runs");
        head.addAll(figures);
        rows.add(head);
        for (SweepPoint point : points) {
            List<String> row = new ArrayList<>(point.values().values());
            row.add(Integer.toString(point.runs().size()));
            Map<String, Estimate> estimates = point.estimates();
            figures.forEach(
                    figure -> row.add(cell(estimates.get(figure), point.runs().size())));
            rows.add(row);
        }
        int[] widths = IntStream.range(0, head.size())
                .map(column -> rows.stream()
                        .mapToInt(row -> row.get(column).length())
                        .max()
                        .orElse(0))
                .toArray();
        return rows.stream()
                .map(row -> IntStream.range(0, widths.length)
                        .mapToObj(column ->
                                " ".repeat(widths[column] - row.get(column).length()) + row.get(column))
                        .collect(Collectors.joining("  ")))
                .collect(Collectors.joining(System.lineSeparator(), "", System.lineSeparator()));
    }

    private static String cell(@Nullable Estimate estimate, int runs) {
        if (estimate == null) {
            return runs == 0 ? "" : "never";
        }
        String mean = number(estimate.mean());
        String bounds = !estimate.isBounded()
                ? ""
                : estimate.isSymmetric()
                        ? " ± " + number(estimate.high() - estimate.mean())
                        : " (" + number(estimate.low()) + " to " + number(estimate.high()) + ")";
        return mean + bounds + (estimate.runs() < runs ? " (" + estimate.runs() + " runs)" : "");
    }

    private static String number(double value) {
        return String.format(Locale.ROOT, value < 1_000 ? "%.2f" : "%,.0f", value);
    }

    /** Writes the table as CSV. Each figure has four columns: runs, mean, and lower and upper bound. */
    public void write(Path file) throws IOException {
        StringBuilder text = new StringBuilder(String.join(",", options)).append(",runs");
        figures.forEach(figure -> {
            String name = figure.replace(' ', '_');
            text.append(String.format(",%s_runs,%s_mean,%s_low,%s_high", name, name, name, name));
        });
        text.append('\n');
        for (SweepPoint point : points) {
            text.append(String.join(",", point.values().values()))
                    .append(',')
                    .append(point.runs().size());
            Map<String, Estimate> estimates = point.estimates();
            figures.forEach(figure -> text.append(columns(estimates.get(figure))));
            text.append('\n');
        }
        Files.writeString(file, text);
    }

    private static String columns(@Nullable Estimate estimate) {
        if (estimate == null) {
            return ",0,,,";
        }
        String bounds = estimate.isBounded() ? estimate.low() + "," + estimate.high() : ",";
        return "," + estimate.runs() + "," + estimate.mean() + "," + bounds;
    }
}
