package io.murmur.sidecar.feature.trace;

import io.murmur.protocol.roster.Member;
import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiRequest;
import io.murmur.sidecar.api.http.ApiResponse;
import io.murmur.sidecar.api.http.Parameter;
import io.murmur.sidecar.api.http.Problem;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.api.http.Route;
import io.murmur.sidecar.feature.call.OpenCalls;
import io.murmur.sidecar.feature.call.Workers;
import io.murmur.sidecar.feature.trace.TraceCollector.Trace;
import io.murmur.sidecar.feature.trace.TraceDocuments.GapDocument;
import io.murmur.sidecar.feature.trace.TraceDocuments.RecentTracesDocument;
import io.murmur.sidecar.feature.trace.TraceDocuments.WaterfallDocument;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.trust.access.AccessRole;
import io.murmur.telemetry.recent.SpanBuffer;
import java.time.Duration;
import java.util.HexFormat;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;

/** The routes of recent traces. */
public final class TraceRoutes implements Feature {

    public static final int ROWS_MAX = 5_000;

    /** Each holds the spans of up to 512 agents. */
    private static final int FETCHES_MAX = 4;

    private static final int TURN_SECONDS = 7;

    private static final Parameter LIMIT =
            new Parameter("limit", false, "How many traces to list.", new Parameter.Range(1, 200), "20");
    private static final Parameter ROWS = new Parameter(
            "rows",
            false,
            "Folds the trace to this many rows, or to its slowest path if that has more.",
            new Parameter.Range(1, ROWS_MAX),
            "24");
    private static final Parameter SETTLE =
            Parameter.flag("settle", "Whether to wait, for up to `within`, until the trace's writes have spread.");
    private static final Parameter WITHIN = Parameter.duration(
            "within",
            "How long to wait for each agent. At most `10s`.",
            Duration.ofMillis(100),
            Duration.ofSeconds(10),
            "3s");

    private final Node node;
    private final OpenCalls calls;
    private final RecentSpans recent;
    private final SpanService service;
    private final SpanHandover handover;
    private final Semaphore fetches = new Semaphore(FETCHES_MAX, true);

    /**
     * Starts to serve spans to other agents.
     *
     * @param api supplies all routes of the agent
     */
    public TraceRoutes(Node node, OpenCalls calls, Workers workers, RecentSpans recent, Supplier<List<Route>> api) {
        this.node = node;
        this.calls = calls;
        this.recent = recent;
        this.service = new SpanService(node, recent, api);
        workers.serve(SpanService.NAME, service);
        this.handover = new SpanHandover(node, calls, recent, service);
        workers.serve(OpenCalls.SPAN_HANDOVER, handover);
    }

    @Override
    public void leave() {
        if (node.self().ephemeral()) {
            handover.give();
        }
    }

    @Override
    public List<Route> routes() {
        ProblemKind[] problems = {
            ProblemKind.NO_TRACES, ProblemKind.NOT_FOUND, ProblemKind.TRACES, ProblemKind.NOT_RUNNING
        };
        return List.of(
                Route.get("/v1/traces", this::list)
                        .summary("Lists the latest traces of which this agent keeps spans.")
                        .parameters(LIMIT)
                        .responds(RecentTracesDocument.class)
                        .problems(ProblemKind.NO_TRACES),
                Route.get("/v1/traces/{trace}", request -> ApiResponse.ok(Otlp.of(collect(request))))
                        .summary(
                                "Collects a recent trace from the swarm, as OTLP JSON. A field `gaps` says what it lacks.")
                        .parameters(SETTLE, WITHIN)
                        .responds(200, "application/json", null)
                        .problems(problems),
                Route.get("/v1/traces/{trace}/waterfall", this::waterfall)
                        .summary("Collects a recent trace from the swarm, and lays it out for reading.")
                        .parameters(ROWS, SETTLE, WITHIN)
                        .responds(WaterfallDocument.class)
                        .problems(problems));
    }

    private ApiResponse list(ApiRequest request) throws ApiException {
        int limit = request.number(LIMIT);
        requireBuffer();
        SpanBuffer buffer = Objects.requireNonNull(recent.current());
        SpanReader reader = new SpanReader(request.caller().generalRole(), true, true);
        return ApiResponse.ok(new RecentTracesDocument(buffer.traces(_ -> true).reversed().entrySet().stream()
                .limit(limit)
                .map(trace -> SpanLabels.describe(trace.getKey(), service.redact(trace.getValue(), reader), this::name))
                .toList()));
    }

    private String name(String agent) {
        Member member = node.view().roster().find(HexFormat.fromHexDigitsToLong(agent));
        return member == null ? agent : member.name();
    }

    private void requireBuffer() throws ApiException {
        if (!recent.isOn()) {
            throw new ApiException(ProblemKind.NO_TRACES, "telemetry.traceBuffer is 0");
        }
    }

    private ApiResponse waterfall(ApiRequest request) throws ApiException {
        int rows = request.number(ROWS);
        return ApiResponse.ok(Waterfall.of(collect(request), rows));
    }

    private Trace collect(ApiRequest request) throws ApiException {
        String id = request.keyText().toLowerCase(Locale.ROOT);
        if (!id.matches("[0-9a-f]{32}")) {
            throw ApiException.badRequest("a trace id has 32 hexadecimal digits");
        }
        boolean settle = request.choice(SETTLE).equals("true");
        TraceCollector collector = collector(id, request.caller().generalRole(), request.duration(WITHIN));
        requireBuffer();
        awaitTurn();
        try {
            Trace trace = collector.collect(settle, TraceCollector.SMALL_TREE);
            if (trace.agents().isEmpty()) {
                String gaps = trace.gaps().stream()
                        .map(GapDocument::text)
                        .map(" "::concat)
                        .collect(Collectors.joining());
                throw new ApiException(Problem.notFound(
                        "no agent has a span of trace " + id + ": it was not sampled, or has been evicted." + gaps));
            }
            return trace;
        } finally {
            fetches.release();
        }
    }

    private void awaitTurn() throws ApiException {
        try {
            if (!fetches.tryAcquire(TURN_SECONDS, TimeUnit.SECONDS)) {
                throw new ApiException(ProblemKind.TRACES, FETCHES_MAX + " are being fetched; retry shortly");
            }
        } catch (InterruptedException e) {
            throw ApiException.interrupted();
        }
    }

    TraceCollector collector(String trace, AccessRole role, Duration within) {
        return new TraceCollector(node, calls, service, trace, role, within);
    }
}
