package io.murmur.telemetry.trace;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.state.Entry;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.context.Context;
import java.util.concurrent.atomic.AtomicReferenceArray;

/**
 * Remembers the spans in which an agent recently wrote or applied entries, so that the work that an entry causes can
 * join its trace. A direct-mapped cache: a later entry may displace an earlier one. Thread-safe.
 */
public final class EntrySpans {
    private static final int SLOTS = 256;

    private final AtomicReferenceArray<EntrySpan> slots = new AtomicReferenceArray<>(SLOTS);

    private record EntrySpan(long owner, long version, SpanContext span) {}

    /** Remembers the span if the event wrote or applied an entry. */
    public void recorded(Event event, Context span) {
        Entry entry = switch (event) {
            case Event.EntryApplied e -> e.entry();
            case Event.EntryWritten e -> e.entry();
            default -> null;
        };
        if (entry != null) {
            SpanContext context = Span.fromContext(span).getSpanContext();
            slots.set(slot(entry), new EntrySpan(entry.owner(), entry.version(), context));
        }
    }

    /** Returns an entry's span, or an invalid context if it has none. */
    public SpanContext find(Entry entry) {
        EntrySpan found = slots.get(slot(entry));
        return found != null && found.owner == entry.owner() && found.version == entry.version()
                ? found.span
                : SpanContext.getInvalid();
    }

    private static int slot(Entry entry) {
        return Math.floorMod(SplitMix64.mix(entry.owner() + entry.version()), SLOTS);
    }
}
