package io.murmur.telemetry.recent;

import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.sdk.trace.ReadableSpan;
import io.opentelemetry.sdk.trace.data.LinkData;
import io.opentelemetry.sdk.trace.data.SpanData;
import java.util.HashMap;
import java.util.HexFormat;
import java.util.Map;

/** Copies the SDK's spans as an exporter gets them. It is a class of its own, because it loads the SDK. */
public final class SdkSpans {

    private SdkSpans() {}

    /** Adds a span that has ended to a buffer, unless a sampler has dropped it. */
    public static void copy(Span span, SpanBuffer to) {
        if (!(span instanceof ReadableSpan recorded && span.getSpanContext().isSampled())) {
            return;
        }
        SpanData data = recorded.toSpanData();
        if (to.resource().isEmpty()) {
            to.resource(plain(data.getResource().getAttributes()));
        }
        to.add(data.getTraceId(), of(data));
    }

    public static BufferedSpan of(SpanData span) {
        return new BufferedSpan(
                id(span.getSpanContext()),
                id(span.getParentSpanContext()),
                span.getName(),
                span.getKind(),
                span.getStartEpochNanos(),
                span.getEndEpochNanos(),
                span.getStatus().getStatusCode() == StatusCode.ERROR,
                plain(span.getAttributes()),
                span.getLinks().stream()
                        .map(LinkData::getSpanContext)
                        .map(link -> new BufferedSpan.Link(link.getTraceId(), id(link)))
                        .toList());
    }

    private static long id(SpanContext span) {
        return HexFormat.fromHexDigitsToLong(span.getSpanId());
    }

    private static Map<String, Object> plain(Attributes attributes) {
        Map<String, Object> plain = new HashMap<>();
        attributes.forEach((key, value) -> plain.put(key.getKey(), value));
        return plain;
    }
}
