package io.murmur.telemetry;

import io.murmur.schema.MurmurAttributes;
import io.murmur.schema.MurmurMetrics;
import io.murmur.schema.MurmurSpans;
import io.murmur.telemetry.export.Pipeline;
import io.murmur.telemetry.metric.EmptyHistograms.Placeholder;
import io.murmur.telemetry.metric.MetricSet;
import io.murmur.telemetry.trace.Caller;
import io.murmur.telemetry.trace.DerivedIds;
import io.murmur.telemetry.trace.SpanPolicy;
import io.murmur.telemetry.trace.TraceAdmission;
import io.murmur.telemetry.vocabulary.Instrumentation;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import io.opentelemetry.api.metrics.DoubleHistogram;
import io.opentelemetry.api.metrics.Meter;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.api.trace.propagation.W3CTraceContextPropagator;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.propagation.TextMapGetter;
import java.util.List;
import java.util.Locale;
import java.util.Set;
import java.util.concurrent.ThreadLocalRandom;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Instruments an agent's API according to OpenTelemetry's HTTP server conventions. Every request is measured. A request
 * without a trace context gets a span if the policy samples it. One with a sampled context gets a span within the
 * limits of {@link TraceAdmission}. All requests must start on one thread, but may end on any.
 */
public final class RequestSignals {
    private static final String OTHER = "_OTHER";
    private static final String PARENT = "traceparent";
    private static final double NANOS_PER_SECOND = 1e9;
    private static final Set<String> METHODS =
            Set.of("CONNECT", "DELETE", "GET", "HEAD", "OPTIONS", "PATCH", "POST", "PUT", "TRACE");
    /** The bucket boundaries that the conventions recommend. */
    private static final List<Double> SECONDS =
            List.of(.005, .01, .025, .05, .075, .1, .25, .5, .75, 1., 2.5, 5., 7.5, 10.);

    /** The basic set has one series for all successful requests of a scheme. */
    private static final Attributes BASIC_HTTP = attributes(false, OTHER, null);

    private static final Attributes BASIC_HTTPS = attributes(true, OTHER, null);

    private final DoubleHistogram durations;
    private final Tracer tracer;
    private final TraceAdmission admission;
    private final MetricSet set;
    /**
     * The empty series exported until the first successful request. Null with the full metric set, whose series are not
     * known in advance.
     */
    private final @Nullable Placeholder placeholder;

    private final SpanPolicy policy;

    /**
     * Creates the instrumentation.
     *
     * @param set the basic set has no buckets, and distinguishes requests only by error type
     * @param telemetry the agent's telemetry, which admits the traces of requests
     * @param policy samples the requests that arrive without a trace context
     */
    public RequestSignals(Pipeline pipeline, MetricSet set, Telemetry telemetry, SpanPolicy policy) {
        OpenTelemetry openTelemetry = pipeline.openTelemetry();
        this.set = set;
        this.placeholder = set == MetricSet.ALL
                ? null
                : pipeline.emptyHistograms()
                        .register(MurmurMetrics.HTTP_SERVER_REQUEST_DURATION, BASIC_HTTP, List.of());
        Meter meter = Instrumentation.meter(openTelemetry);
        this.durations = MurmurMetrics.httpServerRequestDuration(meter)
                .setExplicitBucketBoundariesAdvice(set == MetricSet.ALL ? SECONDS : List.of())
                .build();
        this.tracer = Instrumentation.tracer(openTelemetry);
        this.admission = telemetry.admission();
        this.policy = policy;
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
        if (application.isValid()) {
            return application.isSampled() && admission.admits(application, writing, nowNanos())
                    ? new Request(
                            tls,
                            method,
                            route,
                            span(tls, method, path, query, route, extracted).startSpan(),
                            true)
                    : new Request(tls, method, route, null, false);
        }
        long trace = ThreadLocalRandom.current().nextLong();
        boolean followed = admission.picks(trace);
        if (!policy.samples(trace) || (followed && writing && !admission.hasRoom(nowNanos()))) {
            return new Request(tls, method, route, null, false);
        }
        SpanBuilder span = span(tls, method, path, query, route, Context.root());
        return new Request(tls, method, route, DerivedIds.start(span, DerivedIds.root(trace)), followed);
    }

    private static String scheme(boolean tls) {
        return tls ? "https" : "http";
    }

    private static String known(String method) {
        return METHODS.contains(method) ? method : OTHER;
    }

    private static Attributes attributes(boolean tls, String method, @Nullable String route) {
        AttributesBuilder attributes = Attributes.builder()
                .put(MurmurAttributes.HTTP_REQUEST_METHOD, method)
                .put(MurmurAttributes.URL_SCHEME, scheme(tls));
        if (route != null) {
            attributes.put(MurmurAttributes.HTTP_ROUTE, route);
        }
        return attributes.build();
    }

    private Attributes metricAttributes(Attributes complete) {
        if (set == MetricSet.ALL) {
            return complete;
        }
        AttributesBuilder kept = complete.toBuilder();
        kept.put(MurmurAttributes.HTTP_REQUEST_METHOD, OTHER);
        kept.remove(MurmurAttributes.HTTP_ROUTE);
        kept.remove(MurmurAttributes.HTTP_RESPONSE_STATUS_CODE);
        return kept.build();
    }

    /** Returns the time by the clock of the agent's events. */
    static long nowNanos() {
        return TimeUnit.MILLISECONDS.toNanos(System.currentTimeMillis());
    }

    private SpanBuilder span(
            boolean tls, String method, String path, @Nullable String query, @Nullable String route, Context parent) {
        String known = known(method);
        String verb = known.equals(OTHER) ? "HTTP" : known;
        String title = route == null ? verb : verb + " " + route;
        SpanBuilder builder =
                MurmurSpans.httpServer(tracer, title, known, path, scheme(tls)).setParent(parent);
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

    /** A request in progress. */
    public final class Request {
        private final boolean tls;
        private final String method;
        private final @Nullable String route;
        private final Context context;
        private final @Nullable Span span;
        private final long startNanos = System.nanoTime();

        private Request(boolean tls, String method, @Nullable String route, @Nullable Span span, boolean followed) {
            this.tls = tls;
            this.method = method;
            this.route = route;
            this.context = span == null ? Context.root() : Caller.of(span, followed);
            this.span = span;
        }

        public boolean isSampled() {
            return span != null;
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
            double seconds = (System.nanoTime() - startNanos) / NANOS_PER_SECOND;
            if (placeholder != null && !failed) {
                placeholder.retire();
                if (span == null) { // nearly every request, so it builds no attributes
                    durations.record(seconds, tls ? BASIC_HTTPS : BASIC_HTTP, context);
                    return;
                }
            }
            AttributesBuilder outcome =
                    Attributes.builder().put(MurmurAttributes.HTTP_RESPONSE_STATUS_CODE, (long) status);
            if (failed) {
                outcome.put(MurmurAttributes.ERROR_TYPE, String.format(Locale.ROOT, "%d", status));
            }
            Attributes more = outcome.build();
            Attributes complete = attributes(tls, known(method), route).toBuilder()
                    .putAll(more)
                    .build();
            durations.record(seconds, metricAttributes(complete), context());
            if (span != null) {
                span.setAllAttributes(more); // the SDK counts an attribute that is set twice as dropped
                if (failed) {
                    span.setStatus(StatusCode.ERROR);
                }
                span.end();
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
