package io.murmur.telemetry.trace;

import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.context.Context;
import io.opentelemetry.context.ContextKey;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** The traced request for which the current thread works. Its context accompanies each command to the event loop. */
public final class Caller {
    /** How many of a request's entries are in its trace. Each adds spans at every agent. */
    public static final int ENTRIES_MAX = 32;

    private static final ContextKey<AtomicInteger> ENTRIES = ContextKey.named("murmur-entries-left");

    private Caller() {}

    /**
     * Returns the context in which to work for a request.
     *
     * @param followed whether other agents would follow its trace; if not, its entries have traces of their own
     */
    public static Context of(Span request, boolean followed) {
        return Context.root().with(request).with(ENTRIES, new AtomicInteger(followed ? ENTRIES_MAX : 0));
    }

    /** Returns the caller's span, or null if there is no traced caller. */
    public static @Nullable SpanContext span() {
        SpanContext span = Span.current().getSpanContext();
        return span.isSampled() ? span : null;
    }

    /** Counts an entry. Returns the caller's span, or null unless the entry belongs to its trace. */
    static @Nullable SpanContext spanForEntry() {
        AtomicInteger left = Context.current().get(ENTRIES);
        return left != null && left.getAndDecrement() > 0 ? span() : null;
    }
}
