package io.murmur.telemetry.trace;

import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanId;
import io.opentelemetry.api.trace.TraceId;
import io.opentelemetry.sdk.trace.IdGenerator;
import java.util.HexFormat;

/**
 * Gives a span the ids derived from its {@link Operation}. The caller sets them on the same thread just before it
 * starts the span. Other spans get random ids.
 */
public final class DerivedIds implements IdGenerator {
    private static final ThreadLocal<Pending> PENDING = ThreadLocal.withInitial(Pending::new);

    /** The ids for a thread's next span. Zero means unset. */
    private static final class Pending {
        private long traceLow;
        private long span;
    }

    /** Sets the ids of the next span that this thread starts. */
    private static void next(long traceLow, long span) {
        Pending pending = PENDING.get();
        pending.traceLow = traceLow;
        pending.span = span;
    }

    /** Starts a span with ids from {@link TraceIds}. */
    public static Span start(SpanBuilder span, SpanContext ids) {
        return start(span, TraceAdmission.traceLow(ids), HexFormat.fromHexDigitsToLong(ids.getSpanId()));
    }

    /** Starts a span with an id. The trace id is used only if the span has no parent. */
    static Span start(SpanBuilder span, long traceLow, long id) {
        next(traceLow, id);
        try {
            return span.startSpan();
        } finally {
            clear();
        }
    }

    /** The SDK calls this first, and asks for a trace id only if the span has no parent. */
    @Override
    public String generateSpanId() {
        Pending pending = PENDING.get();
        if (pending.span == 0) {
            return IdGenerator.random().generateSpanId();
        }
        String id = SpanId.fromLong(pending.span);
        pending.span = 0;
        return id;
    }

    @Override
    public String generateTraceId() {
        Pending pending = PENDING.get();
        if (pending.traceLow == 0) {
            return IdGenerator.random().generateTraceId();
        }
        String id = TraceId.fromLongs(Operation.traceHigh(pending.traceLow), pending.traceLow);
        pending.traceLow = 0;
        return id;
    }

    /** Discards unused ids. */
    private static void clear() {
        next(0, 0);
    }

    @Override
    public String toString() {
        return "DerivedIds";
    }
}
