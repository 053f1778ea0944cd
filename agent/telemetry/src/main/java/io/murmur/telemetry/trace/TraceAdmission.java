package io.murmur.telemetry.trace;

import io.murmur.protocol.wire.CreationContext;
import io.murmur.schema.MurmurAttributes.TraceContextOutcome;
import io.murmur.telemetry.metric.Cells;
import io.murmur.telemetry.metric.EventCounts;
import io.opentelemetry.api.trace.SpanContext;
import java.util.HexFormat;
import org.jspecify.annotations.Nullable;

/**
 * Decides which traces to follow, and counts each decision. Only the agent that receives an application's request
 * sheds, before the trace has any span, so that the traces which remain are complete. It sheds more while the swarm
 * traces much. Other agents follow up to a ceiling that only forged contexts should reach. Thread-safe.
 */
public final class TraceAdmission {
    /** The default ceiling on the contexts from peers, as a multiple of the rate. */
    public static final int CEILING = 50;

    /** Agents back off once the swarm's traced entries exceed this multiple of the rate. */
    public static final int SWARM_RATES = 5;

    /** The part of its rate that an agent keeps then, so that peers cannot starve its application. */
    public static final double KEPT = .1;

    /** The number of hex digits in half a trace id. */
    private static final int HALF = 16;

    private final SpanPolicy share;
    private final boolean enabled;
    private final int hops;
    private final TokenBucket reads;
    private final TokenBucket writes;
    private final TokenBucket commands;
    private final TokenBucket swarm;
    private final TokenBucket kept;
    private final TokenBucket peers;
    private final @Nullable EventCounts counts;

    /**
     * Creates the limits of one agent.
     *
     * @param counts null without metrics
     */
    public TraceAdmission(FollowSettings settings, @Nullable EventCounts counts) {
        this.share = SpanPolicy.share(settings.share());
        this.enabled = settings.perSecond() > 0;
        this.hops = settings.hops();
        this.reads = new TokenBucket(settings.perSecond());
        this.writes = new TokenBucket(settings.perSecond());
        this.commands = new TokenBucket(settings.perSecond());
        this.swarm = new TokenBucket(SWARM_RATES * settings.perSecond());
        this.kept = new TokenBucket(KEPT * settings.perSecond());
        this.peers = new TokenBucket(settings.ceiling() * settings.perSecond());
        this.counts = counts;
    }

    /**
     * Returns whether to follow the sampled trace of an application's request.
     *
     * @param writing whether the request may write entries
     */
    public synchronized boolean admits(SpanContext request, boolean writing, long nowNanos) {
        boolean picked = share.samples(traceLow(request));
        if (TraceIds.isOfCommand(
                request.getTraceId())) { // an operator must get a trace while applications use the rate
            return count(picked, picked && commands.tryAcquire(nowNanos));
        }
        return count(
                picked,
                picked
                        && (writing
                                ? writes.hasToken(nowNanos) && hasRoom(nowNanos) && writes.tryAcquire(nowNanos)
                                : reads.tryAcquire(nowNanos)));
    }

    /** Returns whether agents with these settings follow a trace, rate aside. */
    public boolean picks(long traceLow) {
        return enabled && share.samples(traceLow);
    }

    /** Returns why {@link #admits} has refused a request. */
    public TraceContextOutcome refusal(SpanContext request) {
        return share.samples(traceLow(request)) ? TraceContextOutcome.LIMITED : TraceContextOutcome.NOT_PICKED;
    }

    /** Returns whether the swarm has room for another traced write. */
    public synchronized boolean hasRoom(long nowNanos) {
        return swarm.hasToken(nowNanos) || kept.tryAcquire(nowNanos);
    }

    /** Returns whether to follow the context of a peer's entry or request. */
    public synchronized boolean follows(CreationContext context, long nowNanos) {
        boolean picked = share.samples(context.traceLow());
        return count(picked, picked && peers.tryAcquire(nowNanos));
    }

    /** Records that an entry of a request's trace was written or applied. */
    public synchronized void onEntry(long nowNanos) {
        swarm.charge(nowNanos);
    }

    /** Returns the hop budget of a request's entries. */
    int hops() {
        return hops;
    }

    /** Returns the lower half of a trace id. */
    static long traceLow(SpanContext span) {
        return HexFormat.fromHexDigitsToLong(span.getTraceId(), HALF, 2 * HALF);
    }

    /** Returns a span as a context for other agents. */
    public static CreationContext context(SpanContext span, int budget) {
        return new CreationContext(
                HexFormat.fromHexDigitsToLong(span.getTraceId(), 0, HALF),
                traceLow(span),
                HexFormat.fromHexDigitsToLong(span.getSpanId()),
                span.getTraceFlags().asByte() & CreationContext.FLAGS,
                budget);
    }

    @SuppressWarnings("EnumOrdinal") // cells are indexed by ordinal and never persisted
    private boolean count(boolean picked, boolean followed) {
        TraceContextOutcome outcome = !picked
                ? TraceContextOutcome.NOT_PICKED
                : followed ? TraceContextOutcome.FOLLOWED : TraceContextOutcome.LIMITED;
        if (counts != null) {
            counts.add(Cells.CONTEXTS + outcome.ordinal(), 1);
        }
        return followed;
    }
}
