package io.murmur.schema;

import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.Tracer;
import java.util.List;

/** All spans, and starters that ask for what each must carry. Generated from the registry: change that. */
public final class MurmurSpans {
    /** This span represents an inbound HTTP request. */
    public static final Signal.Span HTTP_SERVER = new Signal.Span(
            "http.server",
            SpanKind.SERVER,
            "{http.request.method} {http.route}",
            "This span represents an inbound HTTP request.",
            Stability.STABLE,
            List.of(),
            List.of(new Use(MurmurAttributes.Declared.CLIENT_ADDRESS, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.CLIENT_PORT, Requirement.OPT_IN), new Use(MurmurAttributes.Declared.ERROR_TYPE, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.HTTP_REQUEST_BODY_SIZE, Requirement.OPT_IN), new Use(MurmurAttributes.Declared.HTTP_REQUEST_METHOD, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.HTTP_REQUEST_METHOD_ORIGINAL, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.HTTP_REQUEST_SIZE, Requirement.OPT_IN), new Use(MurmurAttributes.Declared.HTTP_RESPONSE_BODY_SIZE, Requirement.OPT_IN), new Use(MurmurAttributes.Declared.HTTP_RESPONSE_SIZE, Requirement.OPT_IN), new Use(MurmurAttributes.Declared.HTTP_RESPONSE_STATUS_CODE, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.HTTP_ROUTE, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.NETWORK_LOCAL_ADDRESS, Requirement.OPT_IN), new Use(MurmurAttributes.Declared.NETWORK_LOCAL_PORT, Requirement.OPT_IN), new Use(MurmurAttributes.Declared.NETWORK_PEER_ADDRESS, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.NETWORK_PEER_PORT, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.NETWORK_PROTOCOL_NAME, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.NETWORK_PROTOCOL_VERSION, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.NETWORK_TRANSPORT, Requirement.OPT_IN), new Use(MurmurAttributes.Declared.SERVER_ADDRESS, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.SERVER_PORT, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.URL_PATH, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.URL_QUERY, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.URL_SCHEME, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.USER_AGENT_ORIGINAL, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.USER_AGENT_SYNTHETIC_TYPE, Requirement.OPT_IN)));

    /** The agent changed, or what it believes of others. */
    public static final Signal.Span CHANGE_INTERNAL = new Signal.Span(
            "murmur.change.internal",
            SpanKind.INTERNAL,
            "change {murmur.change.type}",
            "The agent changed, or what it believes of others.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.AGENT_AWARENESS_SCORE, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.AGENT_INCARNATION, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.AGENT_STATE, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.CHANGE_TYPE, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.CLOCK_CHANGE, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.ELECTION_TERM, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.GROUP_ID, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.GROUP_LEVEL, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.GROUP_PREVIOUS_ID, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.GROUP_SIZE, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.LEADER_RESIGNATION_REASON, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.MEMBER_PREVIOUS_STATE, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.MEMBER_STATE, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.PEER_ID, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.PEER_NAME, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.STATE_TOMBSTONE_COUNT, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.TWIN_STATE, Requirement.CONDITIONALLY_REQUIRED)));

    /** The agent asked how many there are. */
    public static final Signal.Span COUNT_CLIENT = new Signal.Span(
            "murmur.count.client",
            SpanKind.CLIENT,
            "count",
            "The agent asked how many there are.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.ERROR_TYPE, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.COUNT_OUTCOME, Requirement.REQUIRED)));

    /** A write of the application, which creates an entry. */
    public static final Signal.Span CREATE_PRODUCER = new Signal.Span(
            "murmur.create.producer",
            SpanKind.PRODUCER,
            "create",
            "A write of the application, which creates an entry.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.ERROR_TYPE, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.ENTRY_OWNER_ID, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.ENTRY_VERSION, Requirement.CONDITIONALLY_REQUIRED)));

    /** A question was open, from when the agent learnt of it to when it learnt of its result; a child of the span in which it learnt of the question. */
    public static final Signal.Span DECISION_INTERNAL = new Signal.Span(
            "murmur.decision.internal",
            SpanKind.INTERNAL,
            "decision",
            "A question was open, from when the agent learnt of it to when it learnt of its result; a child of the span in which it learnt of the question.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.QUESTION_ID, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.QUESTION_OUTCOME, Requirement.REQUIRED)));

    /** An election that the agent won, from its candidacy. */
    public static final Signal.Span ELECTION_INTERNAL = new Signal.Span(
            "murmur.election.internal",
            SpanKind.INTERNAL,
            "election",
            "An election that the agent won, from its candidacy.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.ELECTION_TERM, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.GROUP_ID, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.GROUP_LEVEL, Requirement.REQUIRED)));

    /** Exchanges of digests, seen by the agent that opened them: one that was answered, or all of a round that were not. */
    public static final Signal.Span EXCHANGE_CLIENT = new Signal.Span(
            "murmur.exchange.client",
            SpanKind.CLIENT,
            "exchange",
            "Exchanges of digests, seen by the agent that opened them: one that was answered, or all of a round that were not.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.ERROR_TYPE, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.EXCHANGE_COUNT, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.EXCHANGE_ID, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.EXCHANGE_OUTCOME, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.PEER_ID, Requirement.CONDITIONALLY_REQUIRED)));

    /** An exchange of digests, seen by the agent that was asked; a child of the asker's span. */
    public static final Signal.Span EXCHANGE_SERVER = new Signal.Span(
            "murmur.exchange.server",
            SpanKind.SERVER,
            "exchange",
            "An exchange of digests, seen by the agent that was asked; a child of the asker's span.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.EXCHANGE_AGREEMENT, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.EXCHANGE_ID, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.PEER_ID, Requirement.REQUIRED)));

    /** The agent asked other members for a content. */
    public static final Signal.Span FETCH_CLIENT = new Signal.Span(
            "murmur.fetch.client",
            SpanKind.CLIENT,
            "fetch",
            "The agent asked other members for a content.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.ERROR_TYPE, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.CONTENT_FETCH_OUTCOME, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.CONTENT_HASH, Requirement.REQUIRED)));

    /** A gossip round began. */
    public static final Signal.Span GOSSIP_ROUND_INTERNAL = new Signal.Span(
            "murmur.gossip_round.internal",
            SpanKind.INTERNAL,
            "gossip round",
            "A gossip round began.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.GOSSIP_CONTACT_COUNT, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.GOSSIP_ENTRY_COUNT, Requirement.REQUIRED)));

    /** A replica of a shard applied a request; a child of the request's span. */
    public static final Signal.Span LEDGER_APPLY_INTERNAL = new Signal.Span(
            "murmur.ledger.apply.internal",
            SpanKind.INTERNAL,
            "apply",
            "A replica of a shard applied a request; a child of the request's span.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.LEDGER_INDEX, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.LEDGER_SHARD, Requirement.REQUIRED)));

    /** The leader of a shard brought a request to a quorum; a child of the request's span. */
    public static final Signal.Span LEDGER_REPLICATE_INTERNAL = new Signal.Span(
            "murmur.ledger.replicate.internal",
            SpanKind.INTERNAL,
            "replicate",
            "The leader of a shard brought a request to a quorum; a child of the request's span.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.LEDGER_INDEX, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.LEDGER_SHARD, Requirement.REQUIRED)));

    /** Updates on their way along the tree, as one agent carried, announced or abandoned them. */
    public static final Signal.Span MULTICAST_INTERNAL = new Signal.Span(
            "murmur.multicast.internal",
            SpanKind.INTERNAL,
            "multicast {murmur.multicast.step}",
            "Updates on their way along the tree, as one agent carried, announced or abandoned them.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.ERROR_TYPE, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.GOSSIP_CONTACT_COUNT, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.GOSSIP_ENTRY_COUNT, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.GROUP_LEVEL, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.MULTICAST_STEP, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.PEER_ID, Requirement.CONDITIONALLY_REQUIRED)));

    /** A probe of the failure detector, with its indirect probes. */
    public static final Signal.Span PROBE_CLIENT = new Signal.Span(
            "murmur.probe.client",
            SpanKind.CLIENT,
            "probe",
            "A probe of the failure detector, with its indirect probes.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.ERROR_TYPE, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.PEER_ID, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.PROBE_OUTCOME, Requirement.REQUIRED)));

    /** A received entry was judged, and merged if it was news; a child of the span that created it, and linked to it. */
    public static final Signal.Span PROCESS_CONSUMER = new Signal.Span(
            "murmur.process.consumer",
            SpanKind.CONSUMER,
            "process",
            "A received entry was judged, and merged if it was news; a child of the span that created it, and linked to it.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.ENTRY_DELAY, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.ENTRY_OWNER_ID, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.ENTRY_VERSION, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.GOSSIP_HOP_COUNT, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.PEER_ID, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.STATE_MERGE_OUTCOME, Requirement.REQUIRED)));

    /** A datagram arrived that is not of this protocol, or a message of the hierarchy that was refused. */
    public static final Signal.Span RECEIVE_CONSUMER = new Signal.Span(
            "murmur.receive.consumer",
            SpanKind.CONSUMER,
            "receive",
            "A datagram arrived that is not of this protocol, or a message of the hierarchy that was refused.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.ERROR_TYPE, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.MESSAGE_FAMILY, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.PEER_ID, Requirement.CONDITIONALLY_REQUIRED)));

    /** A descent of the Merkle tries began. */
    public static final Signal.Span REPAIR_INTERNAL = new Signal.Span(
            "murmur.repair.internal",
            SpanKind.INTERNAL,
            "repair",
            "A descent of the Merkle tries began.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.PEER_ID, Requirement.REQUIRED)));

    /** A datagram was left unsent to keep the agent's bound. */
    public static final Signal.Span THROTTLE_INTERNAL = new Signal.Span(
            "murmur.throttle.internal",
            SpanKind.INTERNAL,
            "throttle",
            "A datagram was left unsent to keep the agent's bound.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of());

    /** The agent answered a question; a child of the span in which it learnt of the question. */
    public static final Signal.Span VOTE_INTERNAL = new Signal.Span(
            "murmur.vote.internal",
            SpanKind.INTERNAL,
            "vote",
            "The agent answered a question; a child of the span in which it learnt of the question.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.QUESTION_ID, Requirement.REQUIRED)));

    static final List<Signal.Span> ALL = List.of(
            HTTP_SERVER,
            CHANGE_INTERNAL,
            COUNT_CLIENT,
            CREATE_PRODUCER,
            DECISION_INTERNAL,
            ELECTION_INTERNAL,
            EXCHANGE_CLIENT,
            EXCHANGE_SERVER,
            FETCH_CLIENT,
            GOSSIP_ROUND_INTERNAL,
            LEDGER_APPLY_INTERNAL,
            LEDGER_REPLICATE_INTERNAL,
            MULTICAST_INTERNAL,
            PROBE_CLIENT,
            PROCESS_CONSUMER,
            RECEIVE_CONSUMER,
            REPAIR_INTERNAL,
            THROTTLE_INTERNAL,
            VOTE_INTERNAL);

    private MurmurSpans() {}

    /** This span represents an inbound HTTP request. Not yet started, so that a parent, links, a time and further attributes can be set. */
    public static SpanBuilder httpServer(Tracer tracer, String spanName, String httpRequestMethod, String urlPath, String urlScheme) {
        return tracer.spanBuilder(spanName)
                .setSpanKind(SpanKind.SERVER)
                .setAttribute(MurmurAttributes.HTTP_REQUEST_METHOD, httpRequestMethod)
                .setAttribute(MurmurAttributes.URL_PATH, urlPath)
                .setAttribute(MurmurAttributes.URL_SCHEME, urlScheme);
    }

    /** The agent changed, or what it believes of others. Not yet started, so that a parent, links, a time and further attributes can be set. */
    public static SpanBuilder changeInternal(Tracer tracer, MurmurAttributes.ChangeType changeType) {
        return tracer.spanBuilder("change " + changeType.value())
                .setSpanKind(SpanKind.INTERNAL)
                .setAttribute(MurmurAttributes.CHANGE_TYPE, changeType.value());
    }

    /** The agent asked how many there are. Not yet started, so that a parent, links, a time and further attributes can be set. */
    public static SpanBuilder countClient(Tracer tracer, MurmurAttributes.CountOutcome countOutcome) {
        return tracer.spanBuilder("count")
                .setSpanKind(SpanKind.CLIENT)
                .setAttribute(MurmurAttributes.COUNT_OUTCOME, countOutcome.value());
    }

    /** A write of the application, which creates an entry. Not yet started, so that a parent, links, a time and further attributes can be set. */
    public static SpanBuilder createProducer(Tracer tracer) {
        return tracer.spanBuilder("create")
                .setSpanKind(SpanKind.PRODUCER);
    }

    /** A question was open, from when the agent learnt of it to when it learnt of its result; a child of the span in which it learnt of the question. Not yet started, so that a parent, links, a time and further attributes can be set. */
    public static SpanBuilder decisionInternal(Tracer tracer, String questionId, MurmurAttributes.QuestionOutcome questionOutcome) {
        return tracer.spanBuilder("decision")
                .setSpanKind(SpanKind.INTERNAL)
                .setAttribute(MurmurAttributes.QUESTION_ID, questionId)
                .setAttribute(MurmurAttributes.QUESTION_OUTCOME, questionOutcome.value());
    }

    /** An election that the agent won, from its candidacy. Not yet started, so that a parent, links, a time and further attributes can be set. */
    public static SpanBuilder electionInternal(Tracer tracer, long electionTerm, String groupId, long groupLevel) {
        return tracer.spanBuilder("election")
                .setSpanKind(SpanKind.INTERNAL)
                .setAttribute(MurmurAttributes.ELECTION_TERM, electionTerm)
                .setAttribute(MurmurAttributes.GROUP_ID, groupId)
                .setAttribute(MurmurAttributes.GROUP_LEVEL, groupLevel);
    }

    /** Exchanges of digests, seen by the agent that opened them: one that was answered, or all of a round that were not. Not yet started, so that a parent, links, a time and further attributes can be set. */
    public static SpanBuilder exchangeClient(Tracer tracer, MurmurAttributes.ExchangeOutcome exchangeOutcome) {
        return tracer.spanBuilder("exchange")
                .setSpanKind(SpanKind.CLIENT)
                .setAttribute(MurmurAttributes.EXCHANGE_OUTCOME, exchangeOutcome.value());
    }

    /** An exchange of digests, seen by the agent that was asked; a child of the asker's span. Not yet started, so that a parent, links, a time and further attributes can be set. */
    public static SpanBuilder exchangeServer(Tracer tracer, MurmurAttributes.ExchangeAgreement exchangeAgreement, long exchangeId, String peerId) {
        return tracer.spanBuilder("exchange")
                .setSpanKind(SpanKind.SERVER)
                .setAttribute(MurmurAttributes.EXCHANGE_AGREEMENT, exchangeAgreement.value())
                .setAttribute(MurmurAttributes.EXCHANGE_ID, exchangeId)
                .setAttribute(MurmurAttributes.PEER_ID, peerId);
    }

    /** The agent asked other members for a content. Not yet started, so that a parent, links, a time and further attributes can be set. */
    public static SpanBuilder fetchClient(Tracer tracer, MurmurAttributes.ContentFetchOutcome contentFetchOutcome, String contentHash) {
        return tracer.spanBuilder("fetch")
                .setSpanKind(SpanKind.CLIENT)
                .setAttribute(MurmurAttributes.CONTENT_FETCH_OUTCOME, contentFetchOutcome.value())
                .setAttribute(MurmurAttributes.CONTENT_HASH, contentHash);
    }

    /** A gossip round began. Not yet started, so that a parent, links, a time and further attributes can be set. */
    public static SpanBuilder gossipRoundInternal(Tracer tracer, long gossipContactCount, long gossipEntryCount) {
        return tracer.spanBuilder("gossip round")
                .setSpanKind(SpanKind.INTERNAL)
                .setAttribute(MurmurAttributes.GOSSIP_CONTACT_COUNT, gossipContactCount)
                .setAttribute(MurmurAttributes.GOSSIP_ENTRY_COUNT, gossipEntryCount);
    }

    /** A replica of a shard applied a request; a child of the request's span. Not yet started, so that a parent, links, a time and further attributes can be set. */
    public static SpanBuilder ledgerApplyInternal(Tracer tracer, long ledgerIndex, long ledgerShard) {
        return tracer.spanBuilder("apply")
                .setSpanKind(SpanKind.INTERNAL)
                .setAttribute(MurmurAttributes.LEDGER_INDEX, ledgerIndex)
                .setAttribute(MurmurAttributes.LEDGER_SHARD, ledgerShard);
    }

    /** The leader of a shard brought a request to a quorum; a child of the request's span. Not yet started, so that a parent, links, a time and further attributes can be set. */
    public static SpanBuilder ledgerReplicateInternal(Tracer tracer, long ledgerIndex, long ledgerShard) {
        return tracer.spanBuilder("replicate")
                .setSpanKind(SpanKind.INTERNAL)
                .setAttribute(MurmurAttributes.LEDGER_INDEX, ledgerIndex)
                .setAttribute(MurmurAttributes.LEDGER_SHARD, ledgerShard);
    }

    /** Updates on their way along the tree, as one agent carried, announced or abandoned them. Not yet started, so that a parent, links, a time and further attributes can be set. */
    public static SpanBuilder multicastInternal(Tracer tracer, long gossipEntryCount, MurmurAttributes.MulticastStep multicastStep) {
        return tracer.spanBuilder("multicast " + multicastStep.value())
                .setSpanKind(SpanKind.INTERNAL)
                .setAttribute(MurmurAttributes.GOSSIP_ENTRY_COUNT, gossipEntryCount)
                .setAttribute(MurmurAttributes.MULTICAST_STEP, multicastStep.value());
    }

    /** A probe of the failure detector, with its indirect probes. Not yet started, so that a parent, links, a time and further attributes can be set. */
    public static SpanBuilder probeClient(Tracer tracer, String peerId, MurmurAttributes.ProbeOutcome probeOutcome) {
        return tracer.spanBuilder("probe")
                .setSpanKind(SpanKind.CLIENT)
                .setAttribute(MurmurAttributes.PEER_ID, peerId)
                .setAttribute(MurmurAttributes.PROBE_OUTCOME, probeOutcome.value());
    }

    /** A received entry was judged, and merged if it was news; a child of the span that created it, and linked to it. Not yet started, so that a parent, links, a time and further attributes can be set. */
    public static SpanBuilder processConsumer(Tracer tracer, String entryOwnerId, long entryVersion, String peerId, MurmurAttributes.StateMergeOutcome stateMergeOutcome) {
        return tracer.spanBuilder("process")
                .setSpanKind(SpanKind.CONSUMER)
                .setAttribute(MurmurAttributes.ENTRY_OWNER_ID, entryOwnerId)
                .setAttribute(MurmurAttributes.ENTRY_VERSION, entryVersion)
                .setAttribute(MurmurAttributes.PEER_ID, peerId)
                .setAttribute(MurmurAttributes.STATE_MERGE_OUTCOME, stateMergeOutcome.value());
    }

    /** A datagram arrived that is not of this protocol, or a message of the hierarchy that was refused. Not yet started, so that a parent, links, a time and further attributes can be set. */
    public static SpanBuilder receiveConsumer(Tracer tracer, String errorType) {
        return tracer.spanBuilder("receive")
                .setSpanKind(SpanKind.CONSUMER)
                .setAttribute(MurmurAttributes.ERROR_TYPE, errorType);
    }

    /** A descent of the Merkle tries began. Not yet started, so that a parent, links, a time and further attributes can be set. */
    public static SpanBuilder repairInternal(Tracer tracer, String peerId) {
        return tracer.spanBuilder("repair")
                .setSpanKind(SpanKind.INTERNAL)
                .setAttribute(MurmurAttributes.PEER_ID, peerId);
    }

    /** A datagram was left unsent to keep the agent's bound. Not yet started, so that a parent, links, a time and further attributes can be set. */
    public static SpanBuilder throttleInternal(Tracer tracer) {
        return tracer.spanBuilder("throttle")
                .setSpanKind(SpanKind.INTERNAL);
    }

    /** The agent answered a question; a child of the span in which it learnt of the question. Not yet started, so that a parent, links, a time and further attributes can be set. */
    public static SpanBuilder voteInternal(Tracer tracer, String questionId) {
        return tracer.spanBuilder("vote")
                .setSpanKind(SpanKind.INTERNAL)
                .setAttribute(MurmurAttributes.QUESTION_ID, questionId);
    }
}
