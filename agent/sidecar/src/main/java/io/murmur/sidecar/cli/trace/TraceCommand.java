package io.murmur.sidecar.cli.trace;

import io.murmur.config.text.Formats;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.cli.base.ApiCommand;
import io.murmur.sidecar.cli.base.CommandTrace;
import io.murmur.sidecar.cli.base.Failure;
import io.murmur.sidecar.cli.base.Table;
import io.murmur.sidecar.cli.base.WaterfallText;
import io.murmur.sidecar.feature.trace.TraceDocuments.GapDocument;
import io.murmur.sidecar.feature.trace.TraceDocuments.RecentTraceDocument;
import io.murmur.sidecar.feature.trace.TraceDocuments.RecentTracesDocument;
import io.murmur.sidecar.feature.trace.TraceDocuments.WaterfallDocument;
import io.murmur.sidecar.feature.trace.TraceRoutes;
import java.io.PrintWriter;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import org.jspecify.annotations.Nullable;
import picocli.CommandLine.Command;
import picocli.CommandLine.Option;
import picocli.CommandLine.Parameters;

/** Shows or lists recent traces. */
@Command(
        name = "trace",
        description = {
            "Show a recent trace, or list this agent's.",
            "Agents keep the spans of commands with --trace, and of requests with a traceparent header. With --json, a trace is printed as OTLP JSON."
        })
public final class TraceCommand extends ApiCommand {

    @Parameters(paramLabel = "ID", arity = "0..1", description = "A trace id, or a whole traceparent.")
    private @Nullable String id;

    @Option(names = "--all", description = "Show every span of a large trace, or list up to 200 traces.")
    private boolean all;

    private record Partial(@Nullable List<GapDocument> gaps) {}

    @Override
    public Integer call() {
        if (id == null) {
            show(CommandTrace.get(client(), all ? "?limit=200" : ""), RecentTracesDocument.class, this::print);
            return 0;
        }
        String trace = id.strip().replaceFirst("^\\p{XDigit}{2}-(\\p{XDigit}{32})-.*", "$1");
        if (!trace.matches("\\p{XDigit}{32}")) {
            throw Failure.misuse("a trace id has 32 hexadecimal digits; `murmur trace` lists recent ones");
        }
        if (json()) {
            printOtlp(CommandTrace.get(client(), "/" + trace));
        } else {
            String path = "/" + trace + "/waterfall" + (all ? "?rows=" + TraceRoutes.ROWS_MAX : "");
            show(CommandTrace.get(client(), path), WaterfallDocument.class, WaterfallText::print);
        }
        return 0;
    }

    /** Strict readers of OTLP refuse the last field, {@code gaps}, so that goes to standard error. */
    private void printOtlp(String response) {
        List<GapDocument> gaps = Json.read(response, Partial.class).gaps();
        out().println(gaps == null ? response : response.substring(0, response.lastIndexOf(",\"gaps\":[")) + "}");
        Objects.requireNonNullElse(gaps, List.<GapDocument>of()).forEach(gap -> warn(gap.text()));
    }

    private void print(RecentTracesDocument recent, PrintWriter out) {
        if (recent.traces().isEmpty()) {
            warn(
                    "this agent has no recent traces; add --trace to a command, such as `murmur put greeting hello --trace`");
            return;
        }
        Table table = new Table("TRACE", "STARTED", "HERE ms", "SPANS", "MAIN SPAN HERE");
        for (RecentTraceDocument trace : recent.traces()) {
            table.row(
                    trace.id(),
                    Formats.time(trace.startMillis()),
                    String.format(Locale.ROOT, "%7.1f", trace.millis()),
                    String.format(Locale.ROOT, "%5d", trace.spans()),
                    trace.name()
                            + (trace.subject() == null ? "" : " " + trace.subject())
                            + (trace.error() == null ? "" : ", error: " + trace.error()));
        }
        table.print(out);
    }
}
