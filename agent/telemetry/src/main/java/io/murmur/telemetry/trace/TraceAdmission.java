package io.murmur.telemetry.trace;

import io.murmur.protocol.wire.CreationContext;
import io.murmur.schema.MurmurAttributes.TraceContextOutcome;
import io.murmur.telemetry.metric.Cells;
import io.murmur.telemetry.metric.EventCounts;
import io.opentelemetry.api.trace.SpanContext;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * Decides which propagated traces to follow, and counts each decision. Contexts arrive with the application's writes
 * and with peers' entries. Each source has its own rate limit, so peers cannot starve the application. Not thread-safe.
 */
public final class TraceAdmission {
    /** The number of hex digits in half a trace id. */
    private static final int HALF = 16;

    private final SpanPolicy share;
    private final int hops;
    private final TokenBucket writes;
    private final TokenBucket entries;
    private final EventCounts counts;
    private @Nullable Write write;
    private long written;

    /** A traced write that the kernel has yet to accept or reject. */
    private record Write(CreationContext context, SpanContext parent) {}

    public TraceAdmission(FollowSettings settings, EventCounts counts) {
        this.share = SpanPolicy.share(settings.share());
        this.hops = settings.hops();
        this.writes = new TokenBucket(settings.perSecond());
        this.entries = new TokenBucket(settings.perSecond());
        this.counts = counts;
    }

    /** Returns whether to follow the trace of a received entry. */
    public boolean follows(CreationContext context, long nowNanos) {
        return admit(context.traceLow(), entries, nowNanos);
    }

    /**
     * Starts a write under {@code parent}. Returns the context to propagate with the entry, or null if the trace is not
     * followed.
     */
    @Nullable
    public CreationContext startWrite(SpanContext parent, long agent, long nowNanos) {
        write = null;
        if (!parent.isValid() || !parent.isSampled()) {
            return null;
        }
        long traceLow = traceLow(parent);
        if (!admit(traceLow, writes, nowNanos)) {
            return null;
        }
        long span = Operation.child(traceLow, agent, nowNanos, ++written);
        long traceHigh = HexFormat.fromHexDigitsToLong(parent.getTraceId(), 0, HALF);
        int flags = parent.getTraceFlags().asByte() & CreationContext.FLAGS;
        CreationContext context = new CreationContext(traceHigh, traceLow, span, flags, hops);
        write = new Write(context, parent);
        return context;
    }

    /** Ends the pending write. Returns its parent span, or null if no write is pending. */
    @Nullable
    SpanContext endWrite() {
        Write pending = write;
        write = null;
        return pending == null ? null : pending.parent;
    }

    /** Returns the lower half of a trace id. */
    public static long traceLow(SpanContext span) {
        return HexFormat.fromHexDigitsToLong(span.getTraceId(), HALF, 2 * HALF);
    }

    @SuppressWarnings("EnumOrdinal") // cells are indexed by ordinal and never persisted
    private boolean admit(long traceLow, TokenBucket bucket, long nowNanos) {
        TraceContextOutcome outcome = !share.samples(traceLow)
                ? TraceContextOutcome.NOT_PICKED
                : bucket.tryAcquire(nowNanos) ? TraceContextOutcome.FOLLOWED : TraceContextOutcome.LIMITED;
        counts.add(Cells.CONTEXTS + outcome.ordinal(), 1);
        return outcome == TraceContextOutcome.FOLLOWED;
    }
}
