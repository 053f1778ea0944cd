package io.murmur.sim.sweep;

import io.murmur.config.text.ControlCharacters;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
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
    /** Explains the cells. */
    public static final String LEGEND =
            "Values are means over the runs; ± or brackets give the 95 % confidence interval.";

    private static final int DECIMALS_MAX = 12;
    private static final int WIDTH_MAX = 160;
    private static final String GAP = "  ";

    private final List<SweepPoint> points;
    private final List<String> options;
    private final Set<String> figures = new LinkedHashSet<>();

    /** Creates the table of at least one combination. */
    public SweepTable(List<SweepPoint> points) {
        this.points = points;
        this.options = List.copyOf(points.getFirst().values().keySet());
        points.forEach(point -> figures.addAll(point.estimates().keySet()));
    }

    /** Returns the table with a mean and its confidence interval in each cell. A wide one continues below. */
    public String text() {
        List<List<String>> rows = rows();
        int[] widths = IntStream.range(0, rows.getFirst().size())
                .map(column -> rows.stream()
                        .mapToInt(row -> row.get(column).length())
                        .max()
                        .orElse(0))
                .toArray();
        int keys = options.size() + 1;
        List<String> blocks = new ArrayList<>();
        int from = keys;
        do {
            int to = Math.min(from + 1, widths.length);
            while (to < widths.length
                    && columns(keys, from, to + 1)
                                    .map(column -> widths[column] + GAP.length())
                                    .sum()
                            <= WIDTH_MAX) {
                to++;
            }
            blocks.add(block(rows, widths, columns(keys, from, to).toArray()));
            from = to;
        } while (from < widths.length);
        return String.join(System.lineSeparator(), blocks);
    }

    /** Returns the columns that identify a row, followed by a range of figures. */
    private static IntStream columns(int keys, int from, int to) {
        return IntStream.concat(IntStream.range(0, keys), IntStream.range(from, to));
    }

    private static String block(List<List<String>> rows, int[] widths, int[] columns) {
        return rows.stream()
                .map(row -> IntStream.of(columns)
                        .mapToObj(column ->
                                " ".repeat(widths[column] - row.get(column).length()) + row.get(column))
                        .collect(Collectors.joining(GAP)))
                .collect(Collectors.joining(System.lineSeparator(), "", System.lineSeparator()));
    }

    /** Returns the cells, after a row of headings. Control characters are escaped. */
    List<List<String>> rows() {
        List<List<String>> rows = new ArrayList<>();
        List<String> head = new ArrayList<>(options);
        head.add("runs");
        head.addAll(figures);
        rows.add(head);
        for (SweepPoint point : points) {
            List<String> row = new ArrayList<>(point.values().values());
            row.add(Integer.toString(point.runs().size()));
            Map<String, Estimate> estimates = point.estimates();
            figures.forEach(figure ->
                    row.add(cell(figure, estimates.get(figure), point.runs().size())));
            rows.add(row);
        }
        return rows.stream()
                .map(row -> row.stream().map(ControlCharacters::escape).toList())
                .toList();
    }

    /** Returns the names of all figures, in the order of their columns. */
    Set<String> figures() {
        return figures;
    }

    static String cell(String figure, @Nullable Estimate estimate, int runs) {
        if (estimate == null) {
            return runs == 0 ? "" : SweepPoint.isTotal(figure) ? "0" : "never";
        }
        String mean = number(estimate.mean(), estimate);
        String bounds = !estimate.isBounded()
                ? ""
                : estimate.isSymmetric()
                        ? " ± " + number(estimate.high() - estimate.mean(), estimate)
                        : " (" + number(estimate.low(), estimate) + " to " + number(estimate.high(), estimate) + ")";
        return mean + bounds + (estimate.runs() < runs ? " (" + estimate.runs() + " runs)" : "");
    }

    /** Formats one number of an estimate, with enough decimals that a small mean does not appear as zero. */
    private static String number(double value, Estimate estimate) {
        double mean = Math.abs(estimate.mean());
        int decimals = mean > 0 && mean < 0.01 ? Math.min(DECIMALS_MAX, 2 + (int) -Math.log10(mean)) : 2;
        return String.format(Locale.ROOT, Math.abs(value) < 1_000 ? "%." + decimals + "f" : "%,.0f", value);
    }

    /** Writes the table as CSV. Each figure has four columns: runs, mean, and lower and upper bound. */
    public void write(Path file) throws IOException {
        StringBuilder text = new StringBuilder(fields(options)).append(",runs");
        figures.forEach(figure -> {
            String name = figure.replace(' ', '_');
            text.append(',').append(fields(List.of(name + "_runs", name + "_mean", name + "_low", name + "_high")));
        });
        text.append('\n');
        for (SweepPoint point : points) {
            text.append(fields(point.values().values()))
                    .append(',')
                    .append(point.runs().size());
            Map<String, Estimate> estimates = point.estimates();
            figures.forEach(figure -> text.append(fields(estimates.get(figure))));
            text.append('\n');
        }
        Files.writeString(file, text);
    }

    /** Joins fields, quoting them as RFC 4180 requires. */
    private static String fields(Collection<String> texts) {
        return texts.stream()
                // A spreadsheet would run it as a formula.
                .map(text -> text.matches("(?s)[-+=@\\t\\r].*") && !text.matches("[-+][\\d.]+") ? "'" + text : text)
                .map(text -> text.matches("[^\",\r\n]*") ? text : '"' + text.replace("\"", "\"\"") + '"')
                .collect(Collectors.joining(","));
    }

    private static String fields(@Nullable Estimate estimate) {
        if (estimate == null) {
            return ",0,,,";
        }
        String bounds = estimate.isBounded() ? estimate.low() + "," + estimate.high() : ",";
        return "," + estimate.runs() + "," + estimate.mean() + "," + bounds;
    }
}
