package io.murmur.telemetry.trace;

import io.murmur.hierarchical.query.facts.FactEvent;
import io.murmur.hierarchical.query.gather.Coverage;
import io.murmur.hierarchical.query.gather.GatherEvent;
import io.murmur.hierarchical.query.index.IndexEvent;
import io.murmur.hierarchical.query.index.LookupStatus;
import io.murmur.hierarchical.query.values.OwnersGone;
import io.murmur.hierarchical.tree.bridge.FlatAgentsEvent;
import io.murmur.hierarchical.tree.election.ElectionEvent;
import io.murmur.hierarchical.tree.group.TopEvent;
import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.hierarchical.tree.spread.SpreadEvent;
import io.murmur.protocol.expiry.ExpiryRecord;
import io.murmur.protocol.gossip.QueryResponses;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Refused;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.wire.CreationContext;
import io.murmur.schema.MurmurAttributes;
import io.murmur.schema.MurmurAttributes.ContentFetchOutcome;
import io.murmur.schema.MurmurAttributes.CountOutcome;
import io.murmur.schema.MurmurAttributes.ExchangeOutcome;
import io.murmur.schema.MurmurAttributes.GatherOutcome;
import io.murmur.schema.MurmurAttributes.LookupOutcome;
import io.murmur.schema.MurmurAttributes.MessageFamily;
import io.murmur.schema.MurmurAttributes.MulticastStep;
import io.murmur.schema.MurmurAttributes.ProbeOutcome;
import io.murmur.schema.MurmurAttributes.StateMergeOutcome;
import io.murmur.schema.MurmurSpans;
import io.murmur.telemetry.trace.QuestionTraces.QuestionSpan;
import io.murmur.telemetry.vocabulary.Change;
import io.murmur.telemetry.vocabulary.SwarmVocabulary;
import io.murmur.telemetry.vocabulary.TreeVocabulary;
import io.murmur.telemetry.vocabulary.Vocabulary;
import io.murmur.voting.agreement.QuestionResult;
import io.murmur.voting.census.CensusEvent;
import io.murmur.voting.chain.DecisionEvent;
import io.opentelemetry.api.common.AttributeKey;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.api.trace.SpanId;
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.TraceFlags;
import io.opentelemetry.api.trace.TraceId;
import io.opentelemetry.api.trace.TraceState;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Records a span for each sampled event. An unsampled event costs one hash and one comparison. */
public final class Spans {
    private static final double NANOS_PER_SECOND = 1e9;

    private final Tracer tracer;
    private final SpanPolicy policy;
    private final long seed;

    public Spans(Tracer tracer, SpanPolicy policy, long seed) {
        this.tracer = tracer;
        this.policy = policy;
        this.seed = seed;
    }

    /** Returns whether an event may have no span although every trace is sampled. */
    public static boolean isExempt(Event event) {
        return switch (event) {
            case Event.EntryExpired _, Event.EntryRevived _, QueryResponses.Received _ -> true;
            case DecisionEvent _, CensusEvent _ -> true;
            default -> false;
        };
    }

    /** Returns the context of the recorded span, or the root context if the event is not sampled. */
    public Context record(long agent, long nowNanos, Event event, TraceAdmission admission) {
        CreationContext creation = creation(event);
        if (creation != null) {
            return follow(agent, nowNanos, event, creation, admission);
        }
        SpanContext within = event instanceof Event.WriteRejected ? admission.endWrite() : null;
        if (within == null && !policy.active()) {
            return Context.root();
        }
        long trace = Operation.trace(seed, agent, nowNanos, event);
        return within != null || policy.samples(trace)
                ? new Recording(agent, nowNanos, trace, Operation.root(trace), within).of(event)
                : Context.root();
    }

    /** Records a vote or a result in its question's trace. Returns the root context if there is no such trace. */
    public Context record(long agent, long nowNanos, DecisionEvent event, QuestionTraces questions) {
        QuestionSpan questionSpan = switch (event) {
            case DecisionEvent.Voted e -> questions.find(agent, e.question());
            case DecisionEvent.Decided e -> questions.close(agent, e.result().question());
            default -> null;
        };
        if (questionSpan == null) {
            return Context.root();
        }
        long trace = TraceAdmission.traceLow(questionSpan.span());
        Recording recording = new Recording(agent, nowNanos, trace, Operation.root(trace), questionSpan.span());
        recording.durationNanos =
                event instanceof DecisionEvent.Decided ? Math.max(0, nowNanos - questionSpan.nanos()) : 0;
        return recording.of(event);
    }

    /** Returns the creation context that came with the event's entry, if any. */
    private static @Nullable CreationContext creation(Event event) {
        return switch (event) {
            case Event.EntryApplied e -> e.context();
            case Event.EntryIgnored e -> e.context();
            case Event.EntryWritten e -> e.context();
            default -> null;
        };
    }

    /**
     * Records a write or its application in the propagated trace. An ignored entry gets no span. Nor does an expiry
     * record, which precedes its entry with the same context and would take that entry's place in the trace.
     */
    private Context follow(long agent, long nowNanos, Event event, CreationContext creation, TraceAdmission admission) {
        SpanContext within = switch (event) {
            case Event.EntryWritten e when !ExpiryRecord.is(e.entry()) -> admission.endWrite();
            case Event.EntryApplied e
            when !ExpiryRecord.is(e.entry()) && admission.follows(creation, nowNanos) -> remote(creation);
            default -> null;
        };
        return within == null
                ? Context.root()
                : new Recording(agent, nowNanos, creation.traceLow(), creation.span(), within).of(event);
    }

    private static SpanContext remote(CreationContext creation) {
        TraceFlags flags = TraceFlags.fromByte((byte) creation.flags());
        return remote(creation.traceHigh(), creation.traceLow(), creation.span(), flags);
    }

    private static SpanContext remote(long traceHigh, long traceLow, long span, TraceFlags flags) {
        return SpanContext.createFromRemoteParent(
                TraceId.fromLongs(traceHigh, traceLow), SpanId.fromLong(span), flags, TraceState.getDefault());
    }

    /** Builds the span of one event. */
    private final class Recording {
        private final long agent;
        private final long nowNanos;
        private final long trace;
        private final long root;
        private final @Nullable SpanContext within;
        private @Nullable SpanBuilder builder;
        private @Nullable String error;
        private long durationNanos;

        /**
         * @param trace the lower half of the trace id
         * @param root the id of the operation's first span
         * @param within the parent span, or null if the trace's ids are derived
         */
        Recording(long agent, long nowNanos, long trace, long root, @Nullable SpanContext within) {
            this.agent = agent;
            this.nowNanos = nowNanos;
            this.trace = trace;
            this.root = root;
            this.within = within;
        }

        Context of(Event event) {
            switch (event) {
                case Event.ExchangeCompleted e -> exchange(e);
                case Event.DigestHandled e -> respond(e);
                case Event.EntryApplied e -> applied(e);
                case Event.EntryIgnored e -> process(e.entry(), e.from(), Vocabulary.of(e.reason()));
                case Event.RoundStarted e -> round(e);
                case Event.RepairStarted e -> root(MurmurSpans.repairInternal(tracer, Vocabulary.id(e.peer())));
                case Event.ExchangesTimedOut e -> unanswered(e);
                case Event.ProbeCompleted e -> probe(e);
                case Event.EntryWritten e ->
                    root(MurmurSpans.createProducer(tracer)).entry(e.entry());
                case Event.WriteRejected e ->
                    root(MurmurSpans.createProducer(tracer)).fail(Vocabulary.error(e.reason()));
                case Event.DatagramRejected e -> received(Vocabulary.error(e.reason()));
                case Event.Throttled _ -> root(MurmurSpans.throttleInternal(tracer));
                case Event.ContentFetched e -> fetch(e.content().hex(), ContentFetchOutcome.FETCHED);
                case Event.ContentMissing e ->
                    fetch(e.content().hex(), ContentFetchOutcome.MISSING).fail(ContentFetchOutcome.MISSING.value());
                case Event.MemberChanged _,
                        Event.MemberForgotten _,
                        Event.Refuted _,
                        Event.DuplicateDetected _,
                        Event.DuplicateGone _,
                        Event.AwarenessChanged _,
                        Event.ClockChanged _,
                        Event.TombstonesCollected _,
                        Event.LifecycleChanged _ -> change(event);
                case TreeEvent.Elected(int level, long group, ElectionEvent.BecameLeader won) -> {
                    durationNanos = won.candidacyNanos();
                    root(MurmurSpans.electionInternal(tracer, won.term(), Vocabulary.id(group), level));
                }
                case TreeEvent.Elected(int _, long _, ElectionEvent.Rejected e) ->
                    rejected(MessageFamily.ELECTION, e.from(), Vocabulary.error(e.reason()));
                case TreeEvent.Rejected e -> rejected(MessageFamily.TREE, e.from(), Vocabulary.error(e.reason()));
                case TreeEvent.Counted _, TreeEvent.CountTimedOut _ -> count((TreeEvent) event);
                case GatherEvent.Completed<?> e -> gather(e);
                case IndexEvent.Answered e when e.first() -> lookup(e);
                case TreeEvent _, TopEvent _, IndexEvent _, FlatAgentsEvent _, FactEvent _, OwnersGone _ ->
                    change(event);
                case Refused e -> {
                    change(e);
                    fail(Vocabulary.error(e.reason()));
                }
                case SpreadEvent e -> multicast(e);
                case DecisionEvent.Voted e ->
                    child(
                            MurmurSpans.voteInternal(tracer, e.question().hex()),
                            e.question().prefix());
                case DecisionEvent.Decided e -> decided(e.result());
                case Event.EntryExpired _, Event.EntryRevived _, Event.Extended _ -> {
                    return Context.root(); // expiry has no duration; other extensions are unknown
                }
            }
            return end();
        }

        private void round(Event.RoundStarted round) {
            root(MurmurSpans.gossipRoundInternal(tracer, round.contacts(), round.rumours()));
        }

        private void exchange(Event.ExchangeCompleted exchange) {
            durationNanos = exchange.durationNanos();
            root(MurmurSpans.exchangeClient(tracer, Vocabulary.outcome(exchange.agreement())))
                    .put(MurmurAttributes.PEER_ID, Vocabulary.id(exchange.peer()))
                    .put(MurmurAttributes.EXCHANGE_ID, (long) exchange.exchange())
                    .put(MurmurAttributes.EXCHANGE_COUNT, 1L);
        }

        private void unanswered(Event.ExchangesTimedOut exchanges) {
            root(MurmurSpans.exchangeClient(tracer, ExchangeOutcome.UNANSWERED))
                    .put(MurmurAttributes.EXCHANGE_COUNT, (long) exchanges.count())
                    .fail(ExchangeOutcome.UNANSWERED.value());
        }

        private void respond(Event.DigestHandled digest) {
            String peer = Vocabulary.id(digest.peer());
            child(
                    MurmurSpans.exchangeServer(tracer, Vocabulary.of(digest.agreement()), digest.exchange(), peer),
                    digest.peer());
        }

        private void applied(Event.EntryApplied applied) {
            process(applied.entry(), applied.from(), StateMergeOutcome.APPLIED)
                    .put(MurmurAttributes.GOSSIP_HOP_COUNT, (long) applied.hops())
                    .put(MurmurAttributes.ENTRY_DELAY, applied.delayNanos() / NANOS_PER_SECOND);
        }

        private Recording process(Entry entry, long from, StateMergeOutcome outcome) {
            String owner = Vocabulary.id(entry.owner());
            return child(
                            MurmurSpans.processConsumer(tracer, owner, entry.version(), Vocabulary.id(from), outcome),
                            from)
                    .link();
        }

        private Recording fetch(String content, ContentFetchOutcome outcome) {
            return root(MurmurSpans.fetchClient(tracer, outcome, content));
        }

        private void probe(Event.ProbeCompleted probe) {
            durationNanos = probe.durationNanos();
            ProbeOutcome outcome = Vocabulary.of(probe.outcome());
            root(MurmurSpans.probeClient(tracer, Vocabulary.id(probe.target()), outcome));
            if (outcome == ProbeOutcome.FAILED) {
                fail(outcome.value());
            }
        }

        private void change(Event event) {
            Change change = Objects.requireNonNull(Change.of(event));
            start(MurmurSpans.changeInternal(tracer, change.type()), root, null);
            builder().setAllAttributes(change.attributes());
        }

        private void rejected(MessageFamily family, long from, String reason) {
            received(reason)
                    .put(MurmurAttributes.MESSAGE_FAMILY, family.value())
                    .put(MurmurAttributes.PEER_ID, Vocabulary.id(from));
        }

        private Recording received(String reason) {
            return root(MurmurSpans.receiveConsumer(tracer, reason)).fail(reason);
        }

        private void count(TreeEvent event) {
            CountOutcome outcome = Objects.requireNonNull(TreeVocabulary.outcome(event));
            root(MurmurSpans.countClient(tracer, outcome));
            if (outcome == CountOutcome.UNANSWERED) {
                fail(outcome.value());
            }
        }

        /** A partial answer is no error: it says whom it covers. */
        private void gather(GatherEvent.Completed<?> gather) {
            durationNanos = gather.result().durationNanos();
            Coverage covered = gather.result().coverage();
            GatherOutcome outcome = SwarmVocabulary.of(gather.result().outcome());
            root(MurmurSpans.gatherClient(
                    tracer,
                    covered.agents(),
                    covered.groups(),
                    covered.missingAgents(),
                    covered.missingGroups(),
                    SwarmVocabulary.of(gather.query()),
                    outcome));
            if (outcome != GatherOutcome.WHOLE && outcome != GatherOutcome.PARTIAL) {
                fail(outcome.value());
            }
        }

        private void lookup(IndexEvent.Answered answer) {
            durationNanos = answer.waitedNanos();
            LookupStatus status = answer.lookup().status();
            Coverage covered = status.coverage();
            LookupOutcome outcome = SwarmVocabulary.of(status);
            root(MurmurSpans.lookupClient(
                    tracer,
                    covered.agents(),
                    covered.groups(),
                    covered.missingGroups(),
                    status.instances(),
                    outcome,
                    answer.service()));
            if (status.freshness() != LookupStatus.Freshness.CURRENT) {
                fail(outcome.value());
            }
        }

        private void multicast(SpreadEvent event) {
            switch (event) {
                case SpreadEvent.JobReceived e ->
                    multicast(MulticastStep.CARRIED, e.entries())
                            .put(MurmurAttributes.PEER_ID, Vocabulary.id(e.from()))
                            .put(MurmurAttributes.GROUP_LEVEL, (long) e.level());
                case SpreadEvent.Announced e ->
                    multicast(MulticastStep.ANNOUNCED, e.entries())
                            .put(MurmurAttributes.GOSSIP_CONTACT_COUNT, (long) e.contacts());
                case SpreadEvent.Abandoned e ->
                    multicast(MulticastStep.ABANDONED, e.entries())
                            .put(MurmurAttributes.PEER_ID, Vocabulary.id(e.to()))
                            .fail(MulticastStep.ABANDONED.value());
                case SpreadEvent.Rejected e ->
                    rejected(MessageFamily.MULTICAST, e.from(), Vocabulary.error(TreeEvent.Reason.MALFORMED));
            }
        }

        private void decided(QuestionResult result) {
            Hash question = result.question();
            child(
                    MurmurSpans.decisionInternal(tracer, question.hex(), TreeVocabulary.of(result.outcome())),
                    question.prefix() + 1);
        }

        private Recording multicast(MulticastStep step, int entries) {
            return start(MurmurSpans.multicastInternal(tracer, entries, step), Operation.root(trace), null);
        }

        /** Starts the operation's first span, which is the trace's root unless a parent was propagated. */
        private Recording root(SpanBuilder span) {
            return start(span, root, within);
        }

        /** Starts a child of the operation's first span. */
        private Recording child(SpanBuilder span, long peer) {
            return start(span, Operation.child(trace, agent, nowNanos, peer), origin());
        }

        /** Returns the operation's first span, which may belong to another agent. */
        private SpanContext origin() {
            return within != null ? within : remote(Operation.traceHigh(trace), trace, root, TraceFlags.getSampled());
        }

        private Recording link() {
            builder().addLink(origin());
            return this;
        }

        private Recording start(SpanBuilder span, long id, @Nullable SpanContext parent) {
            if (parent == null) {
                DerivedIds.next(trace, id);
                span.setNoParent();
            } else {
                DerivedIds.next(0, id);
                span.setParent(Context.root().with(Span.wrap(parent)));
            }
            builder = span;
            return this;
        }

        private SpanBuilder builder() {
            if (builder == null) {
                throw new IllegalStateException("no span was started");
            }
            return builder;
        }

        private <T> Recording put(AttributeKey<T> key, T value) {
            builder().setAttribute(key, value);
            return this;
        }

        private Recording entry(Entry entry) {
            return put(MurmurAttributes.ENTRY_OWNER_ID, Vocabulary.id(entry.owner()))
                    .put(MurmurAttributes.ENTRY_VERSION, entry.version());
        }

        private Recording fail(String type) {
            error = type;
            return put(MurmurAttributes.ERROR_TYPE, type);
        }

        private Context end() {
            Span span = builder()
                    .setStartTimestamp(nowNanos - durationNanos, TimeUnit.NANOSECONDS)
                    .startSpan();
            DerivedIds.clear();
            if (error != null) {
                span.setStatus(StatusCode.ERROR);
            }
            span.end(nowNanos, TimeUnit.NANOSECONDS);
            return Context.root().with(span);
        }
    }
}
