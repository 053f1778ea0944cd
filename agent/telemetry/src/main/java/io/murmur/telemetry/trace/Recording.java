package io.murmur.telemetry.trace;

import io.murmur.crdt.part.Part;
import io.murmur.hierarchical.query.facts.FactEvent;
import io.murmur.hierarchical.query.gather.Coverage;
import io.murmur.hierarchical.query.gather.GatherEvent;
import io.murmur.hierarchical.query.index.IndexEvent;
import io.murmur.hierarchical.query.index.LookupStatus;
import io.murmur.hierarchical.query.values.OwnersGone;
import io.murmur.hierarchical.tree.bridge.FlatAgentsEvent;
import io.murmur.hierarchical.tree.election.ElectionEvent;
import io.murmur.hierarchical.tree.group.RequestServed;
import io.murmur.hierarchical.tree.group.TopEvent;
import io.murmur.hierarchical.tree.group.TreeEvent;
import io.murmur.hierarchical.tree.spread.SpreadEvent;
import io.murmur.protocol.handover.HandedOver;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Refused;
import io.murmur.protocol.host.Spread;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Scope;
import io.murmur.schema.MurmurAttributes;
import io.murmur.schema.MurmurAttributes.ContentFetchOutcome;
import io.murmur.schema.MurmurAttributes.CountOutcome;
import io.murmur.schema.MurmurAttributes.EntryScope;
import io.murmur.schema.MurmurAttributes.ExchangeOutcome;
import io.murmur.schema.MurmurAttributes.GatherOutcome;
import io.murmur.schema.MurmurAttributes.LookupOutcome;
import io.murmur.schema.MurmurAttributes.MessageFamily;
import io.murmur.schema.MurmurAttributes.MulticastStep;
import io.murmur.schema.MurmurAttributes.ProbeOutcome;
import io.murmur.schema.MurmurAttributes.StateMergeOutcome;
import io.murmur.schema.MurmurSpans;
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
import io.opentelemetry.api.trace.StatusCode;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.context.Context;
import java.nio.charset.StandardCharsets;
import java.util.Objects;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** Builds the span of one event. */
final class Recording {
    private static final double NANOS_PER_SECOND = 1e9;
    private static final int KEY_CHARS_MAX = 128;
    private static final String UNANSWERED = "unanswered";

    private final Tracer tracer;
    private final Place place;
    private final long nowNanos;
    private @Nullable SpanBuilder builder;
    private @Nullable String error;
    private long durationNanos;

    /** @param inputNanos how long the agent has worked on the current input; the duration of an event without its own */
    Recording(Tracer tracer, Place place, long nowNanos, long inputNanos) {
        this.tracer = tracer;
        this.place = place;
        this.nowNanos = nowNanos;
        this.durationNanos = place.durationNanos() > 0 ? place.durationNanos() : inputNanos;
    }

    /** Returns the ended span, or an invalid one if the event has none. */
    Span of(Event event) {
        switch (event) {
            case Event.ExchangeCompleted e -> exchange(e);
            case Event.DigestHandled e -> respond(e);
            case Event.EntryApplied e -> applied(e);
            case Event.EntryIgnored e -> process(e.entry(), e.from(), Vocabulary.of(e.reason()));
            case Event.RoundStarted e -> round(e);
            case Event.RepairStarted e -> start(MurmurSpans.repairInternal(tracer, Vocabulary.id(e.peer())));
            case Event.ExchangesTimedOut e -> unanswered(e);
            case Event.ProbeCompleted e -> probe(e);
            case Event.EntryWritten e ->
                start(MurmurSpans.createProducer(tracer)).entry(e.entry());
            case Event.WriteRejected e ->
                start(MurmurSpans.createProducer(tracer)).fail(Vocabulary.error(e.reason()));
            case Event.DatagramRejected e -> received(Vocabulary.error(e.reason()));
            case Event.Throttled _ -> start(MurmurSpans.throttleInternal(tracer));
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
            case TreeEvent.Elected(int level, long group, ElectionEvent.BecameLeader won) ->
                election(level, group, won);
            case TreeEvent.Elected(int _, long _, ElectionEvent.Rejected e) ->
                rejected(MessageFamily.ELECTION, e.from(), Vocabulary.error(e.reason()));
            case TreeEvent.Rejected e -> rejected(MessageFamily.TREE, e.from(), Vocabulary.error(e.reason()));
            case TreeEvent.Counted _, TreeEvent.CountTimedOut _ -> count((TreeEvent) event);
            case GatherEvent.Completed<?> e -> gather(e);
            case GatherEvent.Served e -> served(e);
            case GatherEvent.Called e -> called(e);
            case RequestServed e -> served(e);
            case IndexEvent.Answered e when e.first() -> lookup(e);
            case TreeEvent _, TopEvent _, IndexEvent _, FlatAgentsEvent _, FactEvent _, OwnersGone _, HandedOver _ ->
                change(event);
            case Refused e -> {
                change(e);
                fail(Vocabulary.error(e.reason()));
            }
            case SpreadEvent e -> multicast(e);
            case DecisionEvent.Voted e ->
                start(MurmurSpans.voteInternal(tracer, e.question().hex()));
            case CensusEvent.Voted e ->
                start(MurmurSpans.voteInternal(tracer, e.census().hex()));
            case DecisionEvent.Decided e -> decided(e.result());
            case CensusEvent.Closed e ->
                start(MurmurSpans.censusInternal(
                        tracer, TreeVocabulary.of(e.result()), e.census().hex()));
            case Event.EntryExpired _, Event.EntryRevived _, Event.Extended _ -> {
                return Span.getInvalid(); // expiry has no duration; other extensions are unknown
            }
        }
        return end();
    }

    private void round(Event.RoundStarted round) {
        start(MurmurSpans.gossipRoundInternal(tracer, round.contacts(), round.rumours()));
    }

    private void exchange(Event.ExchangeCompleted exchange) {
        durationNanos = exchange.durationNanos();
        start(MurmurSpans.exchangeClient(tracer, Vocabulary.outcome(exchange.agreement())))
                .put(MurmurAttributes.PEER_ID, Vocabulary.id(exchange.peer()))
                .put(MurmurAttributes.EXCHANGE_ID, (long) exchange.exchange())
                .put(MurmurAttributes.EXCHANGE_COUNT, 1L);
    }

    private void unanswered(Event.ExchangesTimedOut exchanges) {
        start(MurmurSpans.exchangeClient(tracer, ExchangeOutcome.UNANSWERED))
                .put(MurmurAttributes.EXCHANGE_COUNT, (long) exchanges.count())
                .fail(ExchangeOutcome.UNANSWERED.value());
    }

    private void respond(Event.DigestHandled digest) {
        String peer = Vocabulary.id(digest.peer());
        start(MurmurSpans.exchangeServer(tracer, Vocabulary.of(digest.agreement()), digest.exchange(), peer));
    }

    private void applied(Event.EntryApplied applied) {
        process(applied.entry(), applied.from(), StateMergeOutcome.APPLIED)
                .put(MurmurAttributes.ENTRY_DELAY, applied.delayNanos() / NANOS_PER_SECOND);
        if (applied.hops() != Spread.HOPS_UNKNOWN) {
            put(MurmurAttributes.GOSSIP_HOP_COUNT, (long) applied.hops());
        }
    }

    private Recording process(Entry entry, long from, StateMergeOutcome outcome) {
        String owner = Vocabulary.id(entry.owner());
        return start(MurmurSpans.processConsumer(tracer, owner, entry.version(), Vocabulary.id(from), outcome))
                .link();
    }

    private Recording fetch(String content, ContentFetchOutcome outcome) {
        return start(MurmurSpans.fetchClient(tracer, outcome, content));
    }

    private void probe(Event.ProbeCompleted probe) {
        durationNanos = probe.durationNanos();
        ProbeOutcome outcome = Vocabulary.of(probe.outcome());
        start(MurmurSpans.probeClient(tracer, Vocabulary.id(probe.target()), outcome));
        if (outcome == ProbeOutcome.FAILED) {
            fail(outcome.value());
        }
    }

    private void election(int level, long group, ElectionEvent.BecameLeader won) {
        durationNanos = won.candidacyNanos();
        start(MurmurSpans.electionInternal(tracer, won.term(), Vocabulary.id(group), level));
    }

    private void change(Event event) {
        Change change = Objects.requireNonNull(Change.of(event));
        start(MurmurSpans.changeInternal(tracer, change.type()));
        builder().setAllAttributes(change.attributes());
    }

    private void rejected(MessageFamily family, long from, String reason) {
        received(reason)
                .put(MurmurAttributes.MESSAGE_FAMILY, family.value())
                .put(MurmurAttributes.PEER_ID, Vocabulary.id(from));
    }

    private Recording received(String reason) {
        return start(MurmurSpans.receiveConsumer(tracer, reason)).fail(reason);
    }

    private void count(TreeEvent event) {
        CountOutcome outcome = Objects.requireNonNull(TreeVocabulary.outcome(event));
        start(MurmurSpans.countClient(tracer, outcome));
        if (outcome == CountOutcome.UNANSWERED) {
            fail(outcome.value());
        }
    }

    /** A partial answer is no error: it says whom it covers. */
    private void gather(GatherEvent.Completed<?> gather) {
        durationNanos = gather.result().durationNanos();
        Coverage covered = gather.result().coverage();
        GatherOutcome outcome = SwarmVocabulary.of(gather.result().outcome());
        start(MurmurSpans.gatherClient(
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

    private void served(GatherEvent.Served share) {
        Coverage covered = share.coverage();
        start(MurmurSpans.gatherServer(
                tracer,
                covered.agents(),
                covered.groups(),
                covered.missingGroups(),
                SwarmVocabulary.of(share.query()),
                Vocabulary.id(share.group()),
                Vocabulary.id(share.from())));
    }

    private void called(GatherEvent.Called call) {
        start(MurmurSpans.gatherShareClient(tracer, call.level()));
        if (call.unit() != 0) {
            put(MurmurAttributes.GROUP_ID, Vocabulary.id(call.unit()));
        }
        if (call.children() > 0) {
            put(MurmurAttributes.GATHER_CHILD_COUNT, (long) call.children());
        }
        if (call.peer() != 0) {
            put(MurmurAttributes.PEER_ID, Vocabulary.id(call.peer()));
        }
        if (!call.answered()) {
            fail(UNANSWERED);
        }
    }

    private void served(RequestServed request) {
        String peer = Vocabulary.id(request.from());
        start(
                switch (request.kind()) {
                    case COUNT -> MurmurSpans.countServer(tracer, peer);
                    case LOOKUP -> MurmurSpans.lookupServer(tracer, peer);
                });
    }

    private void lookup(IndexEvent.Answered answer) {
        durationNanos = answer.waitedNanos();
        LookupStatus status = answer.lookup().status();
        Coverage covered = status.coverage();
        LookupOutcome outcome = SwarmVocabulary.of(status);
        start(MurmurSpans.lookupClient(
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
        start(MurmurSpans.decisionInternal(tracer, question.hex(), TreeVocabulary.of(result.outcome())));
    }

    private Recording multicast(MulticastStep step, int entries) {
        return start(MurmurSpans.multicastInternal(tracer, entries, step));
    }

    private Recording start(SpanBuilder span) {
        SpanContext parent = place.parent();
        builder = parent == null
                ? span.setNoParent()
                : span.setParent(Context.root().with(Span.wrap(parent)));
        return this;
    }

    private Recording link() {
        builder().addLink(Objects.requireNonNull(place.parent()));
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

    /** Returns a key's readable part, or null if it has none. The key of a part also has its element, which is a value. */
    private static @Nullable String name(Entry entry) {
        byte[] key = entry.keyBytes();
        OwnedName owned = OwnedName.read(key);
        if (owned != null || key[0] != 0) {
            return new String(owned == null ? key : owned.name(), StandardCharsets.UTF_8);
        }
        Part part = Part.readKey(entry);
        return part == null ? null : part.name();
    }

    private Recording entry(Entry entry) {
        String name = name(entry);
        if (name != null) {
            StringBuilder shown = new StringBuilder();
            name.codePoints()
                    .limit(KEY_CHARS_MAX)
                    .forEach(at -> shown.appendCodePoint(Character.isISOControl(at) ? '?' : at));
            put(MurmurAttributes.ENTRY_KEY, shown.toString());
        }
        if (entry.scope() != Scope.SWARM) {
            put(
                    MurmurAttributes.ENTRY_SCOPE,
                    (entry.scope() == Scope.GROUP ? EntryScope.GROUP : EntryScope.AGENT).value());
        }
        return put(MurmurAttributes.ENTRY_OWNER_ID, Vocabulary.id(entry.owner()))
                .put(MurmurAttributes.ENTRY_VERSION, entry.version());
    }

    private Recording fail(String type) {
        error = type;
        return put(MurmurAttributes.ERROR_TYPE, type);
    }

    private Span end() {
        builder().setStartTimestamp(nowNanos - durationNanos, TimeUnit.NANOSECONDS);
        Span span = DerivedIds.start(builder(), place.traceLow(), place.id());
        if (error != null) {
            span.setStatus(StatusCode.ERROR);
        }
        span.end(nowNanos, TimeUnit.NANOSECONDS);
        return span;
    }
}
