package io.murmur.telemetry;

import io.murmur.schema.MurmurAttributes;
import io.murmur.schema.MurmurAttributes.TraceContextOutcome;
import io.murmur.schema.MurmurSpans;
import io.murmur.telemetry.export.Pipeline;
import io.murmur.telemetry.metric.MetricSet;
import io.murmur.telemetry.trace.Caller;
import io.murmur.telemetry.trace.DerivedIds;
import io.murmur.telemetry.trace.SpanPolicy;
import io.murmur.telemetry.trace.SpanSink;
import io.murmur.telemetry.trace.Spans;
import io.murmur.telemetry.trace.TraceAdmission;
import io.murmur.telemetry.trace.TraceIds;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import java.util.List;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/**
 * Instruments an agent's API according to OpenTelemetry's HTTP server conventions. Every request is measured. A request
 * without a trace context gets a span if the policy samples it. One with a sampled context gets a span within the
 * limits of {@link TraceAdmission}. All requests must start on one thread, but may end on any.
 */
public final class RequestSignals {
    static final String OTHER = "_OTHER";
    public static final String PARENT = "traceparent";
    private static final double NANOS_PER_SECOND = 1e9;
    private static final Set<String> METHODS =
            Set.of("CONNECT", "DELETE", "GET", "HEAD", "OPTIONS", "PATCH", "POST", "PUT", "TRACE");
    /** Null without metrics. */
    private final @Nullable RequestDurations durations;

    private final SpanSink sink;
    private final TraceAdmission admission;
    private final SpanPolicy policy;

    /**
     * Creates the instrumentation.
     *
     * @param set the basic set has no buckets, and distinguishes requests only by error type
     * @param telemetry the agent's telemetry, which admits the traces of requests
     * @param policy samples the requests that arrive without a trace context
     */
    public RequestSignals(Pipeline pipeline, MetricSet set, Telemetry telemetry, SpanPolicy policy) {
        this(new RequestDurations(pipeline, set), telemetry.spans(), policy);
    }

    /** Creates an instrumentation without metrics, which only continues traces. */
    public RequestSignals(Spans spans) {
        this(null, spans, SpanPolicy.off());
    }

    private RequestSignals(@Nullable RequestDurations durations, Spans spans, SpanPolicy policy) {
        this.durations = durations;
        this.sink = spans.sink();
        this.admission = spans.admission();
        this.policy = policy;
    }

    /** Returns whether requests without a trace context have signals too. */
    public boolean coversAll() {
        return durations != null;
    }

    /**
     * Starts measuring a request.
     *
     * @param tls whether the connection uses TLS
     * @param method the method as received
     * @param path the path as received; recorded only on the span
     * @param query the query string as received, or null; recorded only on the span
     * @param route the matching path template, or null if no route matches
     */
    public Request start(
            boolean tls, String method, String path, @Nullable String query, @Nullable String route, Headers headers) {
        Context extracted = headers.values(PARENT).isEmpty()
                ? Context.root()
                : W3CTraceContextPropagator.getInstance().extract(Context.root(), headers, GETTER);
        SpanContext application = Span.fromContext(extracted).getSpanContext();
        boolean writing = !method.equals("GET") && !method.equals("HEAD");
        Request request = new Request(tls, method, route);
        if (application.isValid()) {
            if (application.isSampled() && admission.admits(application, writing, nowNanos())) {
                request.trace(path, query, extracted, TraceIds.child(application), true);
            } else if (application.isSampled()) {
                request.refusal = admission.refusal(application);
            }
            return request;
        }
        long trace = ThreadLocalRandom.current().nextLong();
        boolean followed = admission.picks(trace);
        if (policy.samples(trace) && !(followed && writing && !admission.hasRoom(nowNanos()))) {
            request.trace(path, query, Context.root(), TraceIds.root(trace), followed);
        }
        return request;
    }

    static String scheme(boolean tls) {
        return tls ? "https" : "http";
    }

    private static String known(String method) {
        return METHODS.contains(method) ? method : OTHER;
    }

    /** Returns the time by the clock of the agent's events. */
    static long nowNanos() {
        return TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
    }

    static Attributes outcome(int status, boolean failed) {
        AttributesBuilder outcome = Attributes.builder().put(MurmurAttributes.HTTP_RESPONSE_STATUS_CODE, (long) status);
        if (failed) {
            outcome.put(MurmurAttributes.ERROR_TYPE, Integer.toString(status));
        }
        return outcome.build();
    }

    /** A request in progress. */
    public final class Request {

        private final boolean tls;
        private final String method;
        private final @Nullable String route;
        private final long startNanos = System.nanoTime();
        private Context context = Context.root();
        private @Nullable TraceContextOutcome refusal;
        private @Nullable String job;
        /** Returns the started span. Null unless the request is sampled. */
        private @Nullable Function<Tracer, Span> span;
        /** What makes a time of {@link System#nanoTime} that of a span. */
        private long epochNanos;

        private Request(boolean tls, String method, @Nullable String route) {
            this.tls = tls;
            this.method = method;
            this.route = route;
        }

        private void trace(String path, @Nullable String query, Context parent, SpanContext ids, boolean followed) {
            epochNanos = SpanSink.nowNanos() - System.nanoTime();
            Function<Tracer, Span> start =
                    tracer -> DerivedIds.start(builder(tracer, path, query).setParent(parent), ids);
            Span started = sink.startUnlessDeferred(start);
            span = started == null ? start : _ -> started;
            context = Caller.of(started == null ? Span.wrap(ids) : started, followed);
        }

        private SpanBuilder builder(Tracer tracer, String path, @Nullable String query) {
            String known = known(method);
            String verb = known.equals(OTHER) ? "HTTP" : known;
            String title = route == null ? verb : verb + " " + route;
            SpanBuilder builder = MurmurSpans.httpServer(tracer, title, known, path, scheme(tls))
                    .setStartTimestamp(epochNanos + startNanos, TimeUnit.NANOSECONDS);
            if (route != null) {
                builder.setAttribute(MurmurAttributes.HTTP_ROUTE, route);
            }
            if (known.equals(OTHER)) {
                builder.setAttribute(MurmurAttributes.HTTP_REQUEST_METHOD_ORIGINAL, method);
            }
            if (query != null) {
                builder.setAttribute(MurmurAttributes.URL_QUERY, query);
            }
            return builder;
        }

        /** Names the team's job that sent the request, as {@code TEAM/JOB}. */
        public void setJob(String name) {
            job = name;
        }

        public boolean isSampled() {
            return span != null;
        }

        /** Returns why the request has no span although its caller has sampled it, or null. */
        public @Nullable String refusal() {
            return refusal == null ? null : refusal.value();
        }

        /** Returns the context in which to handle the request. It contains the request's span, if that is sampled. */
        public Context context() {
            return context;
        }

        /**
         * Records the response.
         *
         * @param failed whether the agent failed to serve the request. The status is not enough: 503 is the correct
         *     response to a readiness probe of an agent that is not ready
         */
        public void end(int status, boolean failed) {
            long endNanos = System.nanoTime();
            if (durations != null) {
                durations.record(
                        tls, known(method), route, status, failed, (endNanos - startNanos) / NANOS_PER_SECOND, context);
            }
            Function<Tracer, Span> started = span;
            if (started != null) {
                var _ = sink.record(Span.fromContext(context).getSpanContext(), tracer -> {
                    Span ended = started.apply(tracer).setAllAttributes(outcome(status, failed));
                    if (job != null) {
                        ended.setAttribute(MurmurAttributes.ENDUSER_ID, job);
                    }
                    if (failed) {
                        ended.setStatus(StatusCode.ERROR);
                    }
                    ended.end(epochNanos + endNanos, TimeUnit.NANOSECONDS);
                    return ended;
                });
            }
        }
    }

    /** The headers of a request. */
    @FunctionalInterface
    public interface Headers {
        /** Returns a header's values, one per header line. */
        List<String> values(String name);
    }

    /**
     * Treats a repeated {@code traceparent} as absent, because it is ambiguous. Joins other repeated headers into one
     * list.
     */
    private static final TextMapGetter<Headers> GETTER = new TextMapGetter<>() {
        @Override
        public @Nullable String get(@Nullable Headers headers, String name) {
            List<String> lines = headers == null ? List.of() : headers.values(name);
            return lines.isEmpty() || (lines.size() > 1 && name.equals(PARENT)) ? null : String.join(",", lines);
        }
    };
}
