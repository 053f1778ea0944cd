package io.murmur.sidecar.feature.trace;

import io.murmur.sidecar.feature.trace.TraceDocuments.RecentTraceDocument;
import io.murmur.telemetry.recent.BufferedSpan;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The words that describe a span. They may come from another agent, so their length is limited. */
final class SpanLabels {

    private static final int CHARS_MAX = 128;

    private SpanLabels() {}

    /** A request is named by its path, which says more than its route. */
    static String name(BufferedSpan span) {
        String path = span.text(SpanReader.PATH);
        return shorten(path == null ? span.name() : span.text(SpanReader.METHOD) + " " + path);
    }

    /** Returns the key, service or DNS name of a span, or null. */
    static @Nullable String subject(BufferedSpan span) {
        return Stream.of(SpanReader.KEY, "murmur.service.label", "murmur.dns.name")
                .flatMap(key -> Stream.ofNullable(span.text(key)))
                .map(SpanLabels::shorten)
                .findFirst()
                .orElse(null);
    }

    /** A response of 4xx is no error of its span, but the reader's request has failed. */
    static @Nullable String error(BufferedSpan span) {
        if (span.attributes().get("http.response.status_code") instanceof Long status && status >= 400) {
            return "status " + status;
        }
        return span.failed() ? shorten(Objects.requireNonNullElse(span.text("error.type"), "failed")) : null;
    }

    private static String shorten(String text) {
        return text.codePointCount(0, text.length()) <= CHARS_MAX
                ? text
                : text.substring(0, text.offsetByCodePoints(0, CHARS_MAX - 1)) + "…";
    }

    static double millis(long nanos) {
        return Math.round(nanos / 1e3) / 1e3;
    }

    /** Describes a trace by the first of one agent's spans. */
    static RecentTraceDocument describe(String trace, List<BufferedSpan> spans) {
        BufferedSpan first = Collections.min(spans, Comparator.comparingLong(BufferedSpan::startNanos));
        long endNanos = spans.stream().mapToLong(BufferedSpan::endNanos).max().orElseThrow();
        return new RecentTraceDocument(
                trace,
                name(first),
                subject(first),
                first.startNanos() / 1_000_000,
                millis(endNanos - first.startNanos()),
                spans.size(),
                error(first));
    }
}
