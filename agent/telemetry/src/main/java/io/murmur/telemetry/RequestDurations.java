package io.murmur.telemetry;

import io.murmur.schema.MurmurAttributes;
import io.murmur.schema.MurmurMetrics;
import io.murmur.telemetry.export.Pipeline;
import io.murmur.telemetry.metric.EmptyHistograms.Placeholder;
import io.murmur.telemetry.metric.MetricSet;
import io.murmur.telemetry.vocabulary.Instrumentation;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import io.opentelemetry.api.metrics.DoubleHistogram;
import io.opentelemetry.context.Context;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** The histogram of the API's requests. Thread-safe. */
final class RequestDurations {

    /** The bucket boundaries that the conventions recommend. */
    private static final List<Double> SECONDS =
            List.of(.005, .01, .025, .05, .075, .1, .25, .5, .75, 1., 2.5, 5., 7.5, 10.);

    /** The basic set has one series for all successful requests of a scheme. */
    private static final Attributes BASIC_HTTP =
            series(false, RequestSignals.OTHER).build();

    private static final Attributes BASIC_HTTPS =
            series(true, RequestSignals.OTHER).build();

    private final DoubleHistogram durations;
    /**
     * The empty series exported until the first successful request. Null with the full metric set, whose series are not
     * known in advance.
     */
    private final @Nullable Placeholder placeholder;

    RequestDurations(Pipeline pipeline, MetricSet set) {
        placeholder = set == MetricSet.ALL
                ? null
                : pipeline.emptyHistograms()
                        .register(MurmurMetrics.HTTP_SERVER_REQUEST_DURATION, BASIC_HTTP, List.of());
        durations = MurmurMetrics.httpServerRequestDuration(Instrumentation.meter(pipeline.openTelemetry()))
                .setExplicitBucketBoundariesAdvice(set == MetricSet.ALL ? SECONDS : List.of())
                .build();
    }

    private static AttributesBuilder series(boolean tls, String method) {
        return Attributes.builder()
                .put(MurmurAttributes.HTTP_REQUEST_METHOD, method)
                .put(MurmurAttributes.URL_SCHEME, RequestSignals.scheme(tls));
    }

    void record(
            boolean tls,
            String method,
            @Nullable String route,
            int status,
            boolean failed,
            double seconds,
            Context span) {
        if (placeholder != null && !failed) { // nearly every request, so it builds no attributes
            placeholder.retire();
            durations.record(seconds, tls ? BASIC_HTTPS : BASIC_HTTP, span);
            return;
        }
        AttributesBuilder series = series(tls, placeholder == null ? method : RequestSignals.OTHER)
                .putAll(RequestSignals.outcome(status, failed));
        if (placeholder != null) {
            series.remove(MurmurAttributes.HTTP_RESPONSE_STATUS_CODE);
        } else if (route != null) {
            series.put(MurmurAttributes.HTTP_ROUTE, route);
        }
        durations.record(seconds, series.build(), span);
    }
}
