package io.murmur.sidecar.cli.aggregate;

import io.murmur.sidecar.api.gather.CoverageDocuments.CoverageDocument;
import io.murmur.sidecar.cli.base.Display;
import io.murmur.sidecar.cli.base.Table;
import io.murmur.sidecar.feature.aggregate.AggregateDocuments.AggregateDocument;
import io.murmur.sidecar.feature.aggregate.AggregateDocuments.AggregateFiguresDocument;
import io.murmur.sidecar.feature.aggregate.AggregateProofCheck.Finding;
import java.io.PrintWriter;
import java.math.BigDecimal;
import java.math.MathContext;
import java.time.Instant;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Prints aggregates and their proofs for people. */
final class AggregateText {
    /** More digits would hide that a quantile is an estimate. */
    private static final MathContext ESTIMATE = new MathContext(4);

    private AggregateText() {}

    static void print(AggregateDocument aggregate, PrintWriter out) {
        printLines(lines(aggregate, false), out);
    }

    private static void printLines(List<Map.Entry<String, String>> lines, PrintWriter out) {
        lines.forEach(line -> out.println(String.format(Locale.ROOT, "%-9s %s", line.getKey(), line.getValue())));
    }

    static void printLine(AggregateDocument aggregate, PrintWriter out) {
        out.println(lines(aggregate, false).stream()
                .map(line -> line.getKey() + " " + line.getValue())
                .collect(Collectors.joining(", ")));
    }

    private static List<Map.Entry<String, String>> lines(AggregateDocument aggregate, boolean markUnsigned) {
        AggregateFiguresDocument figures = aggregate.figures();
        CoverageDocument coverage = aggregate.coverage();
        if (figures == null || coverage == null) {
            return List.of(Map.entry("deleted", aggregate.definition().name()));
        }
        List<Map.Entry<String, String>> lines = new ArrayList<>();
        lines.add(Map.entry("count", figures.count() + " of " + coverage.agents() + " agents"));
        add(lines, "sum", figures.sum());
        add(lines, "mean", figures.mean());
        add(lines, "min", figures.min());
        add(lines, "max", figures.max());
        if (figures.quantiles() != null) {
            figures.quantiles()
                    .forEach(each -> add(
                            lines, "p" + percent(each.quantile()), each.value().round(ESTIMATE)));
        }
        if (figures.top() != null) {
            figures.top()
                    .forEach(each -> lines.add(Map.entry(
                            "top",
                            each.value().toPlainString() + " at " + agent(each.id(), each.name(), markUnsigned))));
        }
        if (figures.distinct() != null) {
            lines.add(Map.entry("distinct", figures.distinct().toString()));
        }
        if (figures.error() > 0 && figures.count() > 0) {
            lines.add(Map.entry(
                    "error",
                    (figures.distinct() == null ? "at most " : "typically ") + percent(figures.error()) + " %"));
        }
        if (coverage.ageMillis() >= 1_000) {
            lines.add(Map.entry("age", coverage.ageMillis() / 1_000 + (markUnsigned ? " s (not verified)" : " s")));
        }
        return lines;
    }

    private static String agent(String id, @Nullable String name, boolean markUnsigned) {
        return name == null ? id : markUnsigned ? id + " (not verified: " + Display.line(name) + ")" : name;
    }

    private static void add(List<Map.Entry<String, String>> lines, String label, @Nullable BigDecimal number) {
        if (number != null) {
            lines.add(Map.entry(label, number.stripTrailingZeros().toPlainString()));
        }
    }

    private static String percent(double fraction) {
        return BigDecimal.valueOf(fraction)
                .movePointRight(2)
                .stripTrailingZeros()
                .toPlainString();
    }

    /** Prints verified figures and their proof. It marks their age and agents' names, which are not signed. */
    static void printVerified(AggregateDocument aggregate, Finding finding, PrintWriter out) {
        printLines(lines(aggregate, true), out);
        out.println("name      " + finding.name());
        String value =
                finding.value() == null ? "text" : "value " + finding.value().toPlainString();
        out.println(
                finding.agent() == null
                        ? "verified: the figures are signed, but no agent's value is proven"
                        : "verified: the " + value + " of agent " + finding.agent() + " is part of these figures");
        Table table = new Table("SIGNER", "TIME", "AGENTS", "COUNT", "SUM");
        finding.steps()
                .forEach(step -> table.row(
                        step.signer(),
                        Instant.ofEpochMilli(step.millis()).toString(),
                        step.agents() + (step.partial() ? " (partial)" : ""),
                        Integer.toString(step.count()),
                        step.sum().toPlainString()));
        table.print(out);
    }
}
