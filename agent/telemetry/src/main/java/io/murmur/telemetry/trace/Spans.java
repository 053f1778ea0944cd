package io.murmur.telemetry.trace;

import io.murmur.hierarchical.query.index.IndexEvent;
import io.murmur.hierarchical.tree.election.ElectionEvent;
import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.hierarchical.tree.spread.SpreadEvent;
import io.murmur.protocol.call.CallEvent;
import io.murmur.protocol.expiry.ExpiryRecord;
import io.murmur.protocol.gossip.QueryResponses;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Traced;
import io.murmur.protocol.host.Tracer;
import io.murmur.protocol.host.WorkSpan;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.wire.CreationContext;
import io.murmur.telemetry.trace.QuestionTraces.QuestionSpan;
import io.murmur.voting.census.CensusEvent;
import io.murmur.voting.chain.DecisionEvent;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.TraceId;
import io.opentelemetry.context.Context;
import org.jspecify.annotations.Nullable;

/**
 * Decides which of one thread's events become spans, and in which trace. An event that is not sampled costs one hash
 * and one comparison. Not thread-safe.
 */
public final class Spans implements Tracer {
    /** Distinguishes the traces that the kernel starts from those of events. */
    private static final long STARTED = 19;

    private final SpanSink sink;
    private final SpanPolicy policy;
    private final long seed;
    private final TraceAdmission admission;
    private final QuestionTraces questions = new QuestionTraces();
    private final EntrySpans entries = new EntrySpans();

    /** The hop budget of the last event's entry, or 0 if that travels without a context. */
    private int budget;

    private @Nullable CreationContext entryContext;

    /** When the current input began, by {@link System#nanoTime}; 0 between inputs, and in virtual time. */
    private long inputNanos;

    public Spans(SpanSink sink, SpanPolicy policy, long seed, TraceAdmission admission) {
        this.sink = sink;
        this.policy = policy;
        this.seed = seed;
        this.admission = admission;
    }

    /** Returns whether an event may have no span although every trace is sampled. */
    public static boolean isExempt(Event event) {
        return switch (event) {
            case Event.EntryExpired _, Event.EntryRevived _, QueryResponses.Received _ -> true;
            case DecisionEvent _, CensusEvent _, CallEvent _ -> true;
            default -> false;
        };
    }

    public SpanSink sink() {
        return sink;
    }

    public TraceAdmission admission() {
        return admission;
    }

    public EntrySpans entries() {
        return entries;
    }

    /** Marks the start of an input, at which the spans of its events begin. */
    public void inputStarted() {
        inputNanos = System.nanoTime();
    }

    public void inputEnded() {
        inputNanos = 0;
    }

    /**
     * Records an event now, at an agent that starts no traces. The events of an untraced write skip the clock and the
     * dispatch, because a busy agent has many thousands a second.
     */
    public void recordIfTraced(long agent, Event event) {
        entryContext = null;
        boolean untraced = event instanceof Event.EntryIgnored
                || (event instanceof Event.EntryApplied applied && applied.context() == null)
                || (event instanceof Event.EntryWritten && !hasCaller())
                || (event instanceof SpreadEvent && entries.isEmpty())
                || event instanceof CallEvent; // their feature records them
        if (!untraced) {
            var _ = record(agent, SpanSink.nowNanos(), event);
        }
    }

    /** Returns the context of the recorded span, or the root context if the event is not sampled. */
    public Context record(long agent, long nowNanos, Event event) {
        budget = 0;
        entryContext = null;
        Place place = place(agent, nowNanos, event);
        if (place == null) {
            return Context.root();
        }
        long workedNanos = inputNanos == 0 ? 0 : System.nanoTime() - inputNanos;
        SpanContext span =
                sink.record(place.ids(), tracer -> new Recording(tracer, place, nowNanos, workedNanos).of(event));
        if (span.isSampled()) { // a configured sampler may have dropped it
            if (event instanceof Event.EntryWritten written) {
                remember(agent, nowNanos, written.entry(), span);
            } else if (event instanceof Event.EntryApplied applied) {
                budget = sink.isPrivate(span) ? 0 : budget; // the kernel then forwards the context that it received
                remember(agent, nowNanos, applied.entry(), span);
            }
        }
        return span.isValid() ? Context.root().with(Span.wrap(span)) : Context.root();
    }

    private void remember(long agent, long nowNanos, Entry entry, SpanContext span) {
        entries.recorded(agent, entry, span);
        questions.recorded(agent, nowNanos, entry, span);
        entryContext = budget == 0 ? null : TraceAdmission.context(span, budget);
    }

    private @Nullable Place place(long agent, long nowNanos, Event event) {
        return switch (event) {
            case Event.DigestHandled e
            when policy.active() -> derived(Operation.trace(seed, agent, nowNanos, e), agent, nowNanos, e.peer());
            case Event.EntryApplied e -> applied(agent, nowNanos, e);
            case Event.EntryIgnored e ->
                e.context() == null && derives(e.crossesGroups())
                        ? derived(Operation.entry(seed, e.entry()), agent, nowNanos, e.from())
                        : null;
            case Event.EntryWritten e -> written(agent, nowNanos, e);
            case Event.WriteRejected _ when hasCaller() -> ofCaller(agent, nowNanos, 0);
            case Event.ContentFetched e when e.span() != null -> Place.of(e.span());
            case Event.ContentMissing e when e.span() != null -> Place.of(e.span());
            case Event.Extended e -> extended(agent, nowNanos, e);
            default -> own(agent, nowNanos, event);
        };
    }

    private @Nullable Place extended(long agent, long nowNanos, Event.Extended event) {
        return switch (event) {
            case IndexEvent.Answered e when !e.first() -> own(agent, nowNanos, e);
            case Traced e when e.span() != null -> Place.of(e.span());
            case Traced _ -> policy.isExhaustive() ? own(agent, nowNanos, event) : null; // it was sampled at its start
            case SpreadEvent.JobReceived e -> multicast(agent, nowNanos, e.entry(), event, e.from());
            case SpreadEvent.Announced e -> multicast(agent, nowNanos, e.entry(), event, 0);
            case SpreadEvent.Abandoned e -> multicast(agent, nowNanos, e.entry(), event, ~e.to());
            case TreeEvent.Elected(int _, long _, ElectionEvent.Followed led)
            when policy.active() ->
                derived(Operation.trace(seed, agent, nowNanos, event), agent, nowNanos, led.leader());
            case DecisionEvent.Voted e
            when hasCaller() -> ofCaller(agent, nowNanos, e.question().prefix());
            case DecisionEvent.Voted e -> of(questions.find(agent, e.question()), agent, nowNanos, e.question(), false);
            case DecisionEvent.Decided e -> closed(agent, nowNanos, e.result().question());
            case CensusEvent.Voted e -> ofCaller(agent, nowNanos, e.census().prefix());
            case CensusEvent.Closed e -> closed(agent, nowNanos, e.census());
            case DecisionEvent _, CensusEvent _, CallEvent _ -> null;
            default -> own(agent, nowNanos, event);
        };
    }

    /** An expiry record precedes its entry, and would only double the trace. */
    private @Nullable Place written(long agent, long nowNanos, Event.EntryWritten event) {
        SpanContext caller = hasCaller() && !ExpiryRecord.is(event.entry()) ? Caller.spanForEntry() : null;
        if (caller == null) {
            budget = derives(event.crossesGroups()) ? 0 : CreationContext.BUDGET_MAX;
            return own(agent, nowNanos, event);
        }
        budget = admission.hops();
        admission.onEntry(nowNanos);
        return Place.under(caller, agent, nowNanos, Operation.entry(seed, event.entry()));
    }

    private @Nullable Place applied(long agent, long nowNanos, Event.EntryApplied event) {
        long trace = Operation.entry(seed, event.entry());
        CreationContext context = event.context();
        if (context == null) {
            return derives(event.crossesGroups()) ? derived(trace, agent, nowNanos, event.from()) : null;
        }
        // the policy bounds the entries that their writers have sampled, as it does without a context
        if (context.traceLow() != trace || !policy.samples(trace)) {
            if (ExpiryRecord.is(event.entry()) || !admission.follows(context, nowNanos)) {
                return null;
            }
            admission.onEntry(nowNanos);
        }
        budget = context.budget();
        return Place.under(Place.remote(context), agent, nowNanos, trace);
    }

    /** Returns whether every receiver of an entry derives its trace. Across groups, only those with its context do. */
    private boolean derives(boolean crossesGroups) {
        return !crossesGroups || policy.isExhaustive();
    }

    /** @param subject distinguishes an agent's simultaneous steps */
    private @Nullable Place multicast(
            long agent, long nowNanos, @Nullable Entry entry, Event.Extended event, long subject) {
        SpanContext parent = entry == null ? null : entries.find(agent, entry);
        if (parent != null) {
            return Place.under(parent, agent, nowNanos, subject);
        }
        if (!policy.isExhaustive()) {
            return null;
        }
        return entry == null
                ? own(agent, nowNanos, event)
                : derived(Operation.entry(seed, entry), agent, nowNanos, subject);
    }

    private @Nullable Place closed(long agent, long nowNanos, Hash question) {
        return of(questions.close(agent, question), agent, nowNanos, question, true);
    }

    private static @Nullable Place of(
            @Nullable QuestionSpan asked, long agent, long nowNanos, Hash question, boolean closes) {
        return asked == null
                ? null
                : Place.under(asked.span(), agent, nowNanos, question.prefix() + (closes ? 1 : 0))
                        .lasting(closes ? nowNanos - asked.nanos() : 0);
    }

    private static @Nullable Place ofCaller(long agent, long nowNanos, long subject) {
        SpanContext caller = Caller.span();
        return caller == null ? null : Place.under(caller, agent, nowNanos, subject);
    }

    /** Returns the place of an operation's first span, if the policy samples it. */
    private @Nullable Place own(long agent, long nowNanos, Event event) {
        if (!policy.active()) {
            return null;
        }
        long trace = Operation.trace(seed, agent, nowNanos, event);
        return policy.samples(trace) ? Place.root(trace) : null;
    }

    /** Returns a place under an operation's first span, which may belong to another agent, if the policy samples it. */
    private @Nullable Place derived(long trace, long agent, long nowNanos, long subject) {
        return policy.samples(trace) ? Place.under(Place.remote(Place.origin(trace)), agent, nowNanos, subject) : null;
    }

    @Override
    public @Nullable CreationContext entryContext() {
        return entryContext;
    }

    @Override
    public boolean hasSpans(long traceHigh, long traceLow) {
        return sink.has(TraceId.fromLongs(traceHigh, traceLow));
    }

    @Override
    public boolean hasCaller() {
        return Caller.span() != null;
    }

    @Override
    public @Nullable WorkSpan start(long agent, long nowNanos, long subject) {
        SpanContext caller = Caller.span();
        if (caller != null) {
            return WorkSpan.under(TraceAdmission.context(caller, 1), subject, nowNanos);
        }
        long trace = Operation.other(seed, agent, nowNanos, SplitMix64.mix(subject) + STARTED);
        return policy.samples(trace) && !policy.isExhaustive()
                ? new WorkSpan(Place.origin(trace), 0, nowNanos, 0)
                : null;
    }

    @Override
    public @Nullable WorkSpan start(long agent, long nowNanos, Entry entry) {
        SpanContext parent = hasCaller() ? Caller.span() : entries.find(agent, entry);
        return parent == null ? null : WorkSpan.under(TraceAdmission.context(parent, 1), entry.version(), nowNanos);
    }

    @Override
    public @Nullable WorkSpan follow(long agent, long nowNanos, CreationContext request) {
        return admission.follows(request, nowNanos) ? WorkSpan.under(request, agent, nowNanos) : null;
    }
}
