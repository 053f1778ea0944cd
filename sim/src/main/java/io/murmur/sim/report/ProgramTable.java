package io.murmur.sim.report;

import com.fasterxml.jackson.databind.node.ObjectNode;
import io.murmur.config.text.ControlCharacters;
import io.murmur.sim.program.Figure;
import io.murmur.sim.program.ProgramSummary;
import io.murmur.sim.run.Result;
import java.io.PrintWriter;
import java.math.BigDecimal;
import java.math.MathContext;
import java.util.DoubleSummaryStatistics;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** Shows a program's own figures, as a table and as JSON. */
final class ProgramTable {
    private static final MathContext DIGITS = new MathContext(4);

    private final PrintWriter out;

    ProgramTable(PrintWriter out) {
        this.out = out;
    }

    /** Prints the figures of one run. */
    void print(@Nullable ProgramSummary program) {
        if (program == null) {
            return;
        }
        heading(program, " ran for " + number(program.seconds()) + " s" + ending(program.end()));
        List<Figure> figures = program.figures();
        figures.stream()
                .filter(Figure::isCounter)
                .forEach(counter -> row(counter.name(), String.format(Locale.ROOT, "%,.0f", counter.sum())));
        if (!figures.stream().allMatch(Figure::isCounter)) {
            row("", "samples", "mean", "min", "median", "99 %", "max");
        }
        figures.stream()
                .filter(figure -> !figure.isCounter())
                .forEach(figure -> row(
                        figure.name(),
                        String.format(Locale.ROOT, "%,d", figure.count()),
                        number(figure.mean()),
                        number(figure.min()),
                        number(figure.p50()),
                        number(figure.p99()),
                        number(figure.max())));
        notes(List.of(program));
    }

    /** Prints how each counter, and the mean of each distribution, varies between runs. */
    void print(List<Result> results) {
        List<ProgramSummary> programs =
                results.stream().map(Result::program).filter(Objects::nonNull).toList();
        if (programs.isEmpty()) {
            return;
        }
        Map<String, DoubleSummaryStatistics> byName = new TreeMap<>();
        programs.stream()
                .flatMap(program -> program.figures().stream())
                .forEach(figure -> byName.computeIfAbsent(
                                figure.name() + (figure.isCounter() ? "" : ", mean"),
                                _ -> new DoubleSummaryStatistics())
                        .accept(figure.isCounter() ? figure.sum().doubleValue() : figure.mean()));
        heading(programs.getFirst(), "");
        row("", "runs with it", "mean", "min", "max");
        byName.entrySet().stream().limit(ProgramSummary.FIGURES_MAX).forEach(each -> {
            DoubleSummaryStatistics runs = each.getValue();
            row(
                    each.getKey(),
                    Long.toString(runs.getCount()),
                    number(runs.getAverage()),
                    number(runs.getMin()),
                    number(runs.getMax()));
        });
        notes(programs);
    }

    private void heading(ProgramSummary program, String suffix) {
        String voters = program.voters() == 0 ? "" : " (" + FaultDescriptions.plural(program.voters(), "voter") + ")";
        out.println();
        out.println(ControlCharacters.escape(program.type()) + voters + suffix + ":");
    }

    private static String ending(ProgramSummary.End end) {
        return switch (end) {
            case IDLE -> ", until it was idle";
            case DURATION -> "";
            case LIMIT -> " and was still active; --duration sets the time";
            case FAILED -> ", until it failed";
        };
    }

    private void notes(List<ProgramSummary> programs) {
        if (programs.stream().allMatch(program -> program.figures().isEmpty())) {
            out.println("  It recorded no figures.");
        }
        if (programs.stream().anyMatch(ProgramSummary::truncated)) {
            out.println("  Only the first " + ProgramSummary.FIGURES_MAX + " names of figures are kept.");
        }
        long overflows = programs.stream().mapToLong(ProgramSummary::overflows).sum();
        if (overflows > 0) {
            out.printf(Locale.ROOT, "  %,d events and results were dropped from full queues.%n", overflows);
        }
    }

    private void row(String name, String first, String... rest) {
        StringBuilder line =
                new StringBuilder(String.format(Locale.ROOT, "  %-34s %16s", ControlCharacters.escape(name), first));
        for (String cell : rest) {
            line.append(String.format(Locale.ROOT, " %10s", cell));
        }
        out.println(line);
    }

    /** Formats a number with at least four significant digits. */
    private static String number(double value) {
        double magnitude = Math.abs(value);
        if (value != 0 && !(magnitude >= 1e-4 && magnitude < 1e12)) {
            return String.format(Locale.ROOT, "%.3e", value);
        }
        return magnitude >= 1_000
                ? String.format(Locale.ROOT, "%,.0f", value)
                : new BigDecimal(value, DIGITS).stripTrailingZeros().toPlainString();
    }

    /** Adds a program's figures to a JSON object, by name. */
    static void put(ProgramSummary program, ObjectNode figures) {
        for (Figure figure : program.figures()) {
            ObjectNode fields = figures.putObject(figure.name());
            if (figure.isCounter()) {
                fields.put("sum", figure.sum().toBigInteger());
            } else {
                fields.put("count", figure.count()).put("sum", figure.sum().doubleValue());
                fields.put("mean", figure.mean()).put("min", figure.min()).put("p50", figure.p50());
                fields.put("p99", figure.p99()).put("max", figure.max());
            }
        }
    }
}
