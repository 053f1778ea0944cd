package io.murmur.sidecar.feature.trace;

import io.murmur.schema.MurmurAttributes;
import io.murmur.sidecar.feature.trace.TraceDocuments.RecentTraceDocument;
import io.murmur.telemetry.recent.BufferedSpan;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.function.Function;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The words that describe a span. They may come from another agent, so their length is limited. */
final class SpanLabels {

    private static final int CHARS_MAX = 128;

    private SpanLabels() {}

    /** A request is named by its path, which says more than its route. */
    static String name(BufferedSpan span) {
        String path = span.text(MurmurAttributes.URL_PATH);
        return shorten(path == null ? span.name() : span.text(MurmurAttributes.HTTP_REQUEST_METHOD) + " " + path);
    }

    /** Returns the key, service or DNS name of a span, or null. */
    static @Nullable String subject(BufferedSpan span) {
        return Stream.of(MurmurAttributes.ENTRY_KEY, MurmurAttributes.SERVICE_LABEL, MurmurAttributes.DNS_NAME)
                .flatMap(key -> Stream.ofNullable(span.text(key)))
                .map(SpanLabels::shorten)
                .findFirst()
                .orElse(null);
    }

    /** Returns the team's job that caused a span, or null. */
    static @Nullable String job(BufferedSpan span) {
        String job = span.text(MurmurAttributes.ENDUSER_ID);
        return job == null ? null : "by " + shorten(job);
    }

    static @Nullable String error(BufferedSpan span) {
        return span.failed()
                ? shorten(Objects.requireNonNullElse(span.text(MurmurAttributes.ERROR_TYPE), "failed"))
                : null;
    }

    /** Returns the status of a request that was refused, or null. That is no error: a command may expect it. */
    static @Nullable String refusal(BufferedSpan span) {
        return !span.failed()
                        && span.attributes().get(MurmurAttributes.HTTP_RESPONSE_STATUS_CODE.getKey())
                                instanceof Long status
                        && status >= 400
                ? "status " + status
                : null;
    }

    private static String shorten(String text) {
        return text.codePointCount(0, text.length()) <= CHARS_MAX
                ? text
                : text.substring(0, text.offsetByCodePoints(0, CHARS_MAX - 1)) + "…";
    }

    static double millis(long nanos) {
        return Math.round(nanos / 1e3) / 1e3;
    }

    /**
     * Describes a trace by the longest of one agent's outermost spans.
     *
     * @param names returns the name of an agent with an id
     */
    static RecentTraceDocument describe(String trace, List<BufferedSpan> all, UnaryOperator<String> names) {
        List<BufferedSpan> main =
                all.stream().filter(span -> !SpanNode.isRoutine(span)).toList();
        List<BufferedSpan> spans = main.isEmpty() ? all : main;
        Set<Long> ids = spans.stream().map(BufferedSpan::id).collect(Collectors.toSet());
        BufferedSpan longest = Collections.max(
                spans,
                Comparator.comparing((BufferedSpan span) -> !ids.contains(span.parent()))
                        .thenComparingLong(span -> span.endNanos() - span.startNanos()));
        long startNanos =
                spans.stream().mapToLong(BufferedSpan::startNanos).min().orElseThrow();
        long endNanos = spans.stream().mapToLong(BufferedSpan::endNanos).max().orElseThrow();
        String writer = longest.name().equals("process") ? longest.text(MurmurAttributes.ENTRY_OWNER_ID) : null;
        return new RecentTraceDocument(
                trace,
                name(longest),
                writer == null ? first(SpanLabels::subject, longest, spans) : "a write of " + names.apply(writer),
                startNanos / 1_000_000,
                millis(endNanos - startNanos),
                spans.size(),
                first(SpanLabels::error, longest, spans));
    }

    /** A request's own span knows neither the service of its call nor that the call failed. */
    private static @Nullable String first(
            Function<BufferedSpan, @Nullable String> label, BufferedSpan outer, List<BufferedSpan> spans) {
        return Stream.concat(Stream.of(outer), spans.stream().filter(span -> span.parent() == outer.id()))
                .flatMap(span -> Stream.ofNullable(label.apply(span)))
                .findFirst()
                .orElse(null);
    }
}
