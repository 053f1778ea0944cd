package io.murmur.sim.sweep;

import static java.nio.charset.StandardCharsets.UTF_8;
import static java.util.stream.Collectors.joining;

import io.murmur.config.text.ControlCharacters;
import io.murmur.sim.report.ReplayLine;
import java.io.IOException;
import java.io.InputStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collection;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.stream.DoubleStream;
import java.util.stream.Stream;

/** Writes a sweep as a self-contained HTML page: its table, and a plot of each figure's confidence intervals. */
public final class SweepReport {
    private static final String HEAD = """
            <!doctype html>
            <html lang="en">
            <head>
            <meta charset="utf-8">
            <meta name="viewport" content="width=device-width, initial-scale=1">
            <meta name="color-scheme" content="light dark">
            <meta http-equiv="Content-Security-Policy" content="default-src 'none'; style-src 'unsafe-inline'">
            <title>Murmur sweep</title>
            """;

    private final SweepResult result;
    private final StringBuilder body = new StringBuilder();

    private SweepReport(SweepResult result) {
        this.result = result;
    }

    /** Writes the page. */
    public static void write(SweepResult result, Path file) throws IOException {
        SweepReport report = new SweepReport(result);
        SweepTable table = new SweepTable(result.points());
        report.heading();
        report.table(table.rows().stream()
                .map(row -> row.stream().map(SweepReport::escape).toList())
                .toList());
        List<Map<String, Estimate>> estimates =
                result.points().stream().map(SweepPoint::estimates).toList();
        table.figures().forEach(figure -> report.plot(figure, estimates));
        try (InputStream style = Objects.requireNonNull(SweepReport.class.getResourceAsStream("/report/report.css"))) {
            String head = HEAD + "<style>" + new String(style.readAllBytes(), UTF_8) + "</style>\n</head>\n";
            Files.writeString(file, head + "<body>\n<main>\n" + report.body + "</main>\n</body>\n</html>\n");
        }
    }

    private void heading() {
        String part = result.part().equals(Part.WHOLE) ? "" : " of part " + result.part();
        body.append("<h1>Sweep of " + escape(String.join(", ", axes())) + "</h1>\n")
                .append("<p class=\"verdict" + (result.failed() > 0 ? " bad" : "") + "\">")
                .append(result.finished() + " of " + result.size() + " runs" + part + " have finished")
                .append(result.failed() > 0 ? "; " + result.failed() + " violated an invariant or expectation" : "")
                .append(".</p>\n<p class=\"faint\">Murmur " + escape(result.version()) + ", with ")
                .append(ReplayLine.seeds(result.runs(), result.seed()) + " for each combination. ")
                .append(SweepTable.LEGEND + "</p>\n");
    }

    private List<String> axes() {
        return List.copyOf(result.points().getFirst().values().keySet());
    }

    /** Appends a table whose cells are HTML. The first row has the headings. */
    private void table(List<List<String>> rows) {
        body.append("<div class=\"scroll\" tabindex=\"0\"><table class=\"data\">\n");
        for (int i = 0; i < rows.size(); i++) {
            String tag = i == 0 ? "th" : "td";
            body.append(rows.get(i).stream()
                    .map(cell -> "<" + tag + ">" + cell + "</" + tag + ">")
                    .collect(joining("", "<tr>", "</tr>\n")));
        }
        body.append("</table></div>\n");
    }

    /** Appends a row for each combination, with the figure's interval on a scale that all rows share. */
    private void plot(String figure, List<Map<String, Estimate>> estimates) {
        DoubleSummaryStatistics scale = estimates.stream()
                .map(each -> each.get(figure))
                .filter(Objects::nonNull)
                .flatMapToDouble(estimate -> DoubleStream.of(estimate.low(), estimate.mean(), estimate.high()))
                .filter(Double::isFinite)
                .summaryStatistics();
        List<List<String>> rows = new ArrayList<>();
        rows.add(row(axes(), "mean", ""));
        for (int i = 0; i < estimates.size(); i++) {
            SweepPoint point = result.points().get(i);
            Estimate estimate = estimates.get(i).get(figure);
            String cell = SweepTable.cell(figure, estimate, point.runs().size());
            rows.add(row(point.values().values(), cell, estimate == null ? "" : interval(estimate, scale)));
        }
        body.append("<h2>" + escape(figure) + "</h2>\n");
        table(rows);
    }

    private static List<String> row(Collection<String> values, String cell, String plot) {
        return Stream.concat(values.stream().map(SweepReport::escape), Stream.of(cell, plot))
                .toList();
    }

    private static String interval(Estimate estimate, DoubleSummaryStatistics scale) {
        double mean = estimate.mean();
        return String.format(
                Locale.ROOT,
                "<svg class=\"interval\" aria-hidden=\"true\"><line x1=\"%.1f%%\" x2=\"%.1f%%\" y1=\"50%%\" y2=\"50%%\"/>"
                        + "<circle cx=\"%.1f%%\" cy=\"50%%\" r=\"4\"/></svg>",
                percent(estimate.isBounded() ? estimate.low() : mean, scale),
                percent(estimate.isBounded() ? estimate.high() : mean, scale),
                percent(mean, scale));
    }

    private static double percent(double value, DoubleSummaryStatistics scale) {
        double width = scale.getMax() - scale.getMin();
        return width > 0 ? 100 * (value - scale.getMin()) / width : 50;
    }

    private static String escape(String text) {
        return ControlCharacters.escape(text).replace("&", "&amp;").replace("<", "&lt;");
    }
}
