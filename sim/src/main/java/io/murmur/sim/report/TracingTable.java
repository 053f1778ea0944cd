package io.murmur.sim.report;

import io.murmur.sim.signal.SpanStatistics;
import io.murmur.sim.signal.TracingMode;
import io.murmur.sim.signal.TracingResult;
import java.io.PrintWriter;
import java.util.Locale;

/** Prints the tracing statistics of a run, if tracing was enabled. */
public final class TracingTable {
    private static final double NANOS_PER_MILLI = 1e6;

    private final PrintWriter out;

    public TracingTable(PrintWriter out) {
        this.out = out;
    }

    /** Prints how many operations became spans, then the rate, errors and duration of each kind of span. */
    public void print(TracingResult tracing, double swarmSeconds) {
        if (tracing.mode() == TracingMode.OFF) {
            return;
        }
        out.printf(Locale.ROOT, "%ntracing %s:%n", tracing.mode().name().toLowerCase(Locale.ROOT));
        row("operations", tracing.operations(), "");
        row("counted, without a span", tracing.operationsWithoutSpan(), "");
        row("spans started", tracing.spansCreated(), String.format(Locale.ROOT, "%,d ended", tracing.spansEnded()));
        row("spans exported", tracing.spansExported(), "");
        row("spans dropped", tracing.spansDropped(), "not accepted by the receiver");
        row("spans aggregated only", tracing.spansAggregated(), "not selected for export");
        if (!tracing.red().isEmpty()) {
            kinds(tracing, swarmSeconds);
        }
    }

    private void row(String name, long count, String note) {
        out.printf(
                "%s%n",
                String.format(Locale.ROOT, "  %-34s %16s   %s", name, String.format(Locale.ROOT, "%,d", count), note)
                        .stripTrailing());
    }

    private void kinds(TracingResult tracing, double swarmSeconds) {
        out.printf(
                Locale.ROOT,
                "%n  %-34s %16s %12s %14s %10s %10s %10s%n",
                "spans",
                "count",
                "errors",
                "per second",
                "median ms",
                "p99 ms",
                "max ms");
        for (SpanStatistics red : tracing.red()) {
            out.printf(
                    Locale.ROOT,
                    "  %-34s %,16d %,12d %,14.0f %10.3f %10.3f %10.3f%n",
                    red.name() + " (" + red.kind().name().toLowerCase(Locale.ROOT) + ")",
                    red.count(),
                    red.errors(),
                    red.count() / swarmSeconds,
                    red.p50Nanos() / NANOS_PER_MILLI,
                    red.p99Nanos() / NANOS_PER_MILLI,
                    red.maxNanos() / NANOS_PER_MILLI);
        }
    }
}
