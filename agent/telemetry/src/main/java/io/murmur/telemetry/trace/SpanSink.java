package io.murmur.telemetry.trace;

import io.murmur.telemetry.recent.SdkSpans;
import io.murmur.telemetry.recent.SpanBuffer;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.Tracer;
import java.time.Instant;
import java.util.Queue;
import java.util.concurrent.LinkedBlockingQueue;
import java.util.function.Function;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Where an agent's spans go: to its exporters, its buffer, or both. Thread-safe.
 *
 * <p>Without an exporter the SDK is not loaded yet, and loading it would stall the operation that is being timed. Such
 * a sink is <i>deferred</i>: it queues the ids and times of a span, and builds it in {@link #flush}.
 */
public final class SpanSink {

    /** Eight spans for each context that an agent follows in a second, by default. */
    private static final int PENDING_MAX = 4_096;

    private final Supplier<Tracer> source;
    private final @Nullable SpanBuffer buffer;
    /** Null unless the sink is deferred. */
    private final @Nullable Queue<Pending> pending;

    private @Nullable Tracer loaded;

    private record Pending(String trace, Function<Tracer, Span> span) {}

    private SpanSink(Supplier<Tracer> source, @Nullable SpanBuffer buffer, @Nullable Queue<Pending> pending) {
        this.source = source;
        this.buffer = buffer;
        this.pending = pending;
    }

    /**
     * Returns a sink that records at once.
     *
     * @param tracer of an SDK that uses {@link DerivedIds}
     */
    public static SpanSink exporting(Tracer tracer, @Nullable SpanBuffer buffer) {
        return new SpanSink(() -> tracer, buffer, null);
    }

    /**
     * Returns a sink that only fills a buffer.
     *
     * @param tracer called once, by the first {@link #flush} that has a span
     */
    public static SpanSink deferred(Supplier<Tracer> tracer, SpanBuffer buffer) {
        return new SpanSink(tracer, buffer, new LinkedBlockingQueue<>(PENDING_MAX));
    }

    /** Returns the time by the clock of spans. */
    public static long nowNanos() {
        Instant now = Instant.now();
        return now.getEpochSecond() * 1_000_000_000L + now.getNano();
    }

    /**
     * Records a span, and returns its context. That is not sampled if a configured sampler has dropped the span.
     *
     * @param span builds and ends the span with these ids. It may run later, so it must not read a clock
     */
    public SpanContext record(SpanContext ids, Function<Tracer, Span> span) {
        if (pending == null) {
            return keep(span.apply(source.get()));
        }
        if (!pending.offer(new Pending(ids.getTraceId(), span)) && buffer != null) {
            buffer.onDropped();
        }
        return ids;
    }

    /** Starts a span before its children, so that a configured sampler can drop them all. Null if deferred. */
    public @Nullable Span startUnlessDeferred(Function<Tracer, Span> span) {
        return pending == null ? span.apply(source.get()) : null;
    }

    /**
     * Returns whether the spans of a trace must not become the parents of other programs' spans. They are not exported,
     * so the backend of the application that started the trace would show orphans.
     */
    public boolean isPrivate(SpanContext span) {
        return pending != null && !TraceIds.isOfCommand(span.getTraceId());
    }

    /** Moves the queued spans to the buffer. Must not run on an event loop. */
    public synchronized void flush() {
        for (Pending next; pending != null && (next = pending.peek()) != null; ) {
            try {
                loaded = loaded == null ? source.get() : loaded;
                keep(next.span.apply(loaded));
            } finally {
                pending.remove(); // only now, or `has` could miss it
            }
        }
    }

    private SpanContext keep(Span span) {
        if (buffer != null) {
            SdkSpans.copy(span, buffer);
        }
        return span.getSpanContext();
    }

    /** Returns whether the buffer has, or is about to get, a span of a trace. */
    boolean has(String trace) {
        return (pending != null && pending.stream().anyMatch(each -> each.trace.equals(trace)))
                || (buffer != null && buffer.has(trace));
    }
}
