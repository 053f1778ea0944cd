package io.murmur.telemetry;

import io.murmur.protocol.wire.CreationContext;
import io.murmur.schema.MurmurAttributes;
import io.murmur.schema.MurmurMetrics;
import io.murmur.schema.MurmurSchema;
import io.murmur.schema.MurmurSpans;
import io.murmur.telemetry.export.Pipeline;
import io.murmur.telemetry.metric.EmptyHistograms;
import io.murmur.telemetry.metric.EmptyHistograms.Blank;
import io.murmur.telemetry.metric.MetricSet;
import io.murmur.telemetry.trace.FollowSettings;
import io.murmur.telemetry.trace.SpanPolicy;
import io.murmur.telemetry.trace.TokenBucket;
import io.murmur.telemetry.trace.TraceAdmission;
import io.murmur.telemetry.vocabulary.Build;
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
import org.jspecify.annotations.Nullable;

/**
 * Watches the requests that an agent's API answers, by OpenTelemetry's conventions for HTTP servers: measures each, and
 * records as a span those of the policy and those whose trace an application records, within the settings for following.
 * Requests begin on one thread and may end on any.
 */
public final class RequestSignals {
    private static final String SCHEME = "http";
    private static final String OTHER = "_OTHER";
    private static final String PARENT = "traceparent";
    private static final double NANOS_PER_SECOND = 1e9;
    private static final Set<String> METHODS =
            Set.of("CONNECT", "DELETE", "GET", "HEAD", "OPTIONS", "PATCH", "POST", "PUT", "TRACE");
    /** As the conventions advise. */
    private static final List<Double> SECONDS =
            List.of(.005, .01, .025, .05, .075, .1, .25, .5, .75, 1., 2.5, 5., 7.5, 10.);

    private final DoubleHistogram durations;
    private final Tracer tracer;
    private final Telemetry telemetry;
    private final MetricSet set;
    /** Tells that no request was answered yet; null where it is not known what requests there will be. */
    private final @Nullable Blank none;

    private final long agent;
    private final SpanPolicy own;
    private final SpanPolicy followed;
    private final TokenBucket bucket;

    /** The signals of the API of one agent that tells all metrics. */
    public RequestSignals(
            OpenTelemetry openTelemetry, Telemetry telemetry, long agent, SpanPolicy own, FollowSettings following) {
        this(openTelemetry, new EmptyHistograms(), MetricSet.ALL, telemetry, agent, own, following);
    }

    /**
     * The signals of the API of one agent.
     *
     * @param set in the basic one, requests are only counted, and told apart only by how they failed
     * @param telemetry the agent's, for the writes that requests ask for
     * @param own which requests that come without a trace become spans
     */
    public RequestSignals(
            Pipeline pipeline,
            MetricSet set,
            Telemetry telemetry,
            long agent,
            SpanPolicy own,
            FollowSettings following) {
        this(pipeline.openTelemetry(), pipeline.blanks(), set, telemetry, agent, own, following);
    }

    private RequestSignals(
            OpenTelemetry openTelemetry,
            EmptyHistograms blanks,
            MetricSet set,
            Telemetry telemetry,
            long agent,
            SpanPolicy own,
            FollowSettings following) {
        this.set = set;
        this.none = set == MetricSet.ALL
                ? null
                : blanks.expect(
                        MurmurMetrics.HTTP_SERVER_REQUEST_DURATION, measured(attributes(OTHER, null)), List.of());
        Meter meter = openTelemetry
                .getMeterProvider()
                .meterBuilder(Build.SCOPE)
                .setSchemaUrl(MurmurSchema.URL)
                .build();
        this.durations = MurmurMetrics.httpServerRequestDuration(meter)
                .setExplicitBucketBoundariesAdvice(set == MetricSet.ALL ? SECONDS : List.of())
                .build();
        this.tracer = openTelemetry
                .getTracerProvider()
                .tracerBuilder(Build.SCOPE)
                .setSchemaUrl(MurmurSchema.URL)
                .build();
        this.telemetry = telemetry;
        this.agent = agent;
        this.own = own;
        this.followed = SpanPolicy.share(following.share());
        this.bucket = new TokenBucket(following.perSecond());
    }

    /**
     * A request came.
     *
     * @param method as it was sent
     * @param path as it was sent; on the span alone
     * @param query the same; null where there is none
     * @param route the path as the API declares it, with names for what differs; null where it declares none
     */
    public Request begin(String method, String path, @Nullable String query, @Nullable String route, Headers headers) {
        Context asked = W3CTraceContextPropagator.getInstance().extract(Context.root(), headers, GETTER);
        SpanContext application = Span.fromContext(asked).getSpanContext();
        Attributes attributes = attributes(known(method), route);
        Span span = records(application) ? start(method, path, query, route, asked) : null;
        return new Request(attributes, application, span);
    }

    private static String known(String method) {
        return METHODS.contains(method) ? method : OTHER;
    }

    private static Attributes attributes(String method, @Nullable String route) {
        AttributesBuilder attributes = Attributes.builder()
                .put(MurmurAttributes.HTTP_REQUEST_METHOD, method)
                .put(MurmurAttributes.URL_SCHEME, SCHEME);
        if (route != null) {
            attributes.put(MurmurAttributes.HTTP_ROUTE, route);
        }
        return attributes.build();
    }

    private Attributes measured(Attributes answered) {
        if (set == MetricSet.ALL) {
            return answered;
        }
        AttributesBuilder kept = answered.toBuilder();
        kept.put(MurmurAttributes.HTTP_REQUEST_METHOD, OTHER);
        kept.remove(MurmurAttributes.HTTP_ROUTE);
        kept.remove(MurmurAttributes.HTTP_RESPONSE_STATUS_CODE);
        return kept.build();
    }

    private boolean records(SpanContext application) {
        if (!application.isValid()) {
            return own.picks(ThreadLocalRandom.current().nextLong());
        }
        return application.isSampled()
                && followed.picks(TraceAdmission.traceLow(application))
                && bucket.take(System.nanoTime());
    }

    private Span start(String method, String path, @Nullable String query, @Nullable String route, Context parent) {
        String known = known(method);
        String verb = known.equals(OTHER) ? "HTTP" : known;
        String title = route == null ? verb : verb + " " + route;
        SpanBuilder builder =
                MurmurSpans.httpServer(tracer, title, known, path, SCHEME).setParent(parent);
        if (route != null) {
            builder.setAttribute(MurmurAttributes.HTTP_ROUTE, route);
        }
        if (known.equals(OTHER)) {
            builder.setAttribute(MurmurAttributes.HTTP_REQUEST_METHOD_ORIGINAL, method);
        }
        if (query != null) {
            builder.setAttribute(MurmurAttributes.URL_QUERY, query);
        }
        return builder.startSpan();
    }

    /** A request that is being answered. */
    public final class Request {
        private final Attributes attributes;
        private final SpanContext application;
        private final @Nullable Span span;
        private final long beganNanos = System.nanoTime();

        private Request(Attributes attributes, SpanContext application, @Nullable Span span) {
            this.attributes = attributes;
            this.application = application;
            this.span = span;
        }

        /** What is done for the request is done within this context: with its span, if that is recorded. */
        public Context context() {
            return span == null ? Context.root() : Context.root().with(span);
        }

        /**
         * The context for the write that the request asks for; null where its application records no trace, or the settings
         * bound it. To be called right before the write, on the agent's thread.
         */
        public @Nullable CreationContext creation(long nowNanos) {
            if (!application.isValid()) {
                return null; // the ids of what the agent picks itself are derived
            }
            return telemetry.begin(span == null ? application : span.getSpanContext(), agent, nowNanos);
        }

        /**
         * It was answered.
         *
         * @param failed whether the agent failed to answer. The status does not tell: a probe of an agent that is not ready gets
         *     503, and that is its answer
         */
        public void end(int status, boolean failed) {
            AttributesBuilder outcome =
                    Attributes.builder().put(MurmurAttributes.HTTP_RESPONSE_STATUS_CODE, (long) status);
            if (failed) {
                outcome.put(MurmurAttributes.ERROR_TYPE, String.format(Locale.ROOT, "%d", status));
            }
            Attributes more = outcome.build();
            Attributes answered = attributes.toBuilder().putAll(more).build();
            if (none != null && !failed) {
                none.fill();
            }
            durations.record((System.nanoTime() - beganNanos) / NANOS_PER_SECOND, measured(answered), context());
            if (span != null) {
                span.setAllAttributes(more); // the SDK counts those that a span has twice as dropped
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
        /** The values of one, a line each. */
        List<String> values(String name);
    }

    /** A request has one parent or none: which of two would be meant, nobody knows. Other headers are lists, in any number of lines. */
    private static final TextMapGetter<Headers> GETTER = new TextMapGetter<>() {
        @Override
        public Iterable<String> keys(Headers headers) {
            return W3CTraceContextPropagator.getInstance().fields();
        }

        @Override
        public @Nullable String get(@Nullable Headers headers, String name) {
            List<String> lines = headers == null ? List.of() : headers.values(name);
            return lines.isEmpty() || (lines.size() > 1 && name.equals(PARENT)) ? null : String.join(",", lines);
        }
    };
}
