package io.murmur.telemetry.trace;

import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.state.Entry;
import io.opentelemetry.api.trace.SpanContext;
import java.util.concurrent.atomic.AtomicReferenceArray;
import org.jspecify.annotations.Nullable;

/**
 * Remembers the spans in which an agent recently wrote or applied entries, so that the work that an entry causes can
 * join its trace. A direct-mapped cache: a later entry may displace an earlier one. Thread-safe.
 */
public final class EntrySpans {
    private static final int SLOTS = 256;

    private final AtomicReferenceArray<EntrySpan> slots = new AtomicReferenceArray<>(SLOTS);
    private volatile boolean empty = true;

    private record EntrySpan(long agent, long owner, long version, SpanContext span) {}

    void recorded(long agent, Entry entry, SpanContext span) {
        slots.set(slot(entry), new EntrySpan(agent, entry.owner(), entry.version(), span));
        empty = false;
    }

    boolean isEmpty() {
        return empty;
    }

    /** Returns an entry's span at one of the agents that share this cache, or null if it has none. */
    @Nullable
    SpanContext find(long agent, Entry entry) {
        EntrySpan found = slots.get(slot(entry));
        return found != null && found.agent == agent && found.owner == entry.owner() && found.version == entry.version()
                ? found.span
                : null;
    }

    /** Returns an entry's span, or an invalid context if it has none. */
    public SpanContext find(Entry entry) {
        EntrySpan found = empty ? null : slots.get(slot(entry));
        return found != null && found.owner == entry.owner() && found.version == entry.version()
                ? found.span
                : SpanContext.getInvalid();
    }

    private static int slot(Entry entry) {
        return Math.floorMod(SplitMix64.mix(entry.owner() + entry.version()), SLOTS);
    }
}
