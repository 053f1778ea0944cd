package io.murmur.sidecar.cli.base;

import io.murmur.sidecar.feature.trace.TraceDocuments.SpanRowDocument;
import io.murmur.sidecar.feature.trace.TraceDocuments.WaterfallDocument;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Prints a trace for a terminal: a tree of its spans with bars, and what it lacks. */
public final class WaterfallText {

    private static final int BAR_COLUMNS = 20;
    private static final int AGENT_CHARS_MAX = 20;
    private static final int NAME_CHARS_MAX = 36;

    private WaterfallText() {}

    public static void print(WaterfallDocument trace, PrintWriter out) {
        Table table = new Table("AGENT", "SPAN", "START ms", "TOOK ms", "", "");
        List<SpanRowDocument> rows = trace.rows();
        for (int i = 0; i < rows.size(); i++) {
            SpanRowDocument row = rows.get(i);
            table.row(
                    branches(rows, i) + shorten(row.agent(), AGENT_CHARS_MAX),
                    shorten(row.subject() == null ? row.name() : row.name() + " " + row.subject(), NAME_CHARS_MAX),
                    String.format(Locale.ROOT, "%8.1f", row.startMillis()),
                    String.format(Locale.ROOT, "%7.1f", row.millis()),
                    bar(row, trace.millis()),
                    Stream.of(row.error() == null ? null : "error: " + row.error(), row.note())
                            .filter(Objects::nonNull)
                            .collect(Collectors.joining(", ")));
        }
        table.print(out);
        out.println(trace.slowest() == null ? trace.summary() : trace.summary() + " " + trace.slowest());
        trace.gaps().forEach(gap -> out.println(gap.text()));
        boolean folded = rows.stream().anyMatch(row -> row.folded() > 0);
        out.println(folded ? "For all spans: murmur trace " + trace.id() + " --all" : "Trace " + trace.id());
    }

    private static String branches(List<SpanRowDocument> rows, int index) {
        StringBuilder branches = new StringBuilder();
        int depth = rows.get(index).depth();
        for (int level = 1; level <= depth; level++) {
            int next = index + 1;
            while (next < rows.size() && rows.get(next).depth() > level) {
                next++;
            }
            boolean continues = next < rows.size() && rows.get(next).depth() == level;
            branches.append(level < depth ? (continues ? "│  " : "   ") : (continues ? "├─ " : "└─ "));
        }
        return branches.toString();
    }

    /** The slowest path has full bars, and other spans light ones. */
    private static String bar(SpanRowDocument row, double total) {
        double scale = BAR_COLUMNS / Math.max(total, .001);
        int from = Math.clamp((long) (row.startMillis() * scale), 0, BAR_COLUMNS - 1);
        int to = Math.clamp(Math.round((row.startMillis() + row.millis()) * scale), from + 1, BAR_COLUMNS);
        return " ".repeat(from) + (row.slowest() ? "█" : "░").repeat(to - from);
    }

    private static String shorten(String text, int charsMax) {
        return text.codePointCount(0, text.length()) <= charsMax
                ? text
                : text.substring(0, text.offsetByCodePoints(0, charsMax - 1)) + "…";
    }
}
