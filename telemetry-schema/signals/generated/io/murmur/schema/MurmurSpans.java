package io.murmur.schema;

import io.opentelemetry.api.trace.SpanBuilder;
import io.opentelemetry.api.trace.SpanKind;
import io.opentelemetry.api.trace.Tracer;
import java.util.List;

/** Spans, and builders that take their required attributes. Generated from the registry; do not edit. */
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

    /** A call at the caller's agent, including the search for a callee; a child of the request's span, or of the application's if it came as a frame. */
    public static final Signal.Span CALL_CLIENT = new Signal.Span(
            "murmur.call.client",
            SpanKind.CLIENT,
            "call",
            "A call at the caller's agent, including the search for a callee; a child of the request's span, or of the application's if it came as a frame.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.ENDUSER_ID, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.ERROR_TYPE, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.CALL_OUTCOME, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.SERVICE_LABEL, Requirement.CONDITIONALLY_REQUIRED)));

    /** A call at a callee, from its arrival to the worker's response; a child of the client span, and the parent of the worker's spans. */
    public static final Signal.Span CALL_SERVER = new Signal.Span(
            "murmur.call.server",
            SpanKind.SERVER,
            "call",
            "A call at a callee, from its arrival to the worker's response; a child of the client span, and the parent of the worker's spans.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.ENDUSER_ID, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.ERROR_TYPE, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.CALL_OUTCOME, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.SERVICE_LABEL, Requirement.CONDITIONALLY_REQUIRED)));

    /** The time from learning of a census until it closes; a child of the span in which the agent learned of it. */
    public static final Signal.Span CENSUS_INTERNAL = new Signal.Span(
            "murmur.census.internal",
            SpanKind.INTERNAL,
            "census",
            "The time from learning of a census until it closes; a child of the span in which the agent learned of it.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.CENSUS_OUTCOME, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.QUESTION_ID, Requirement.REQUIRED)));

    /** A change in the agent or in its view of the swarm. */
    public static final Signal.Span CHANGE_INTERNAL = new Signal.Span(
            "murmur.change.internal",
            SpanKind.INTERNAL,
            "change {murmur.change.type}",
            "A change in the agent or in its view of the swarm.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.ERROR_TYPE, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.AGENT_AWARENESS_SCORE, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.AGENT_INCARNATION, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.AGENT_STATE, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.CHANGE_TYPE, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.CLOCK_CHANGE, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.ELECTION_TERM, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.FACT_ACTION, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.FACT_COUNT, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.GROUP_ID, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.GROUP_LEVEL, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.GROUP_PREVIOUS_ID, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.GROUP_SIZE, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.HANDOVER_UNCONFIRMED_COUNT, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.LEADER_RESIGNATION_REASON, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.LEGACY_KIND, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.LEGACY_STATE, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.MEMBER_PREVIOUS_STATE, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.MEMBER_STATE, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.OWNER_COUNT, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.PEER_ID, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.PEER_NAME, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.SERVICE_LABEL, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.STATE_TOMBSTONE_COUNT, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.SUBSCRIPTION_CHANGE, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.SWARM_GENERATION, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.TWIN_STATE, Requirement.CONDITIONALLY_REQUIRED)));

    /** A health check of one of the agent's services. */
    public static final Signal.Span CHECK_INTERNAL = new Signal.Span(
            "murmur.check.internal",
            SpanKind.INTERNAL,
            "check {murmur.check.kind}",
            "A health check of one of the agent's services.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.ERROR_TYPE, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.CHECK_KIND, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.SERVICE_HEALTH, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.SERVICE_LABEL, Requirement.REQUIRED)));

    /** A request to count the swarm. */
    public static final Signal.Span COUNT_CLIENT = new Signal.Span(
            "murmur.count.client",
            SpanKind.CLIENT,
            "count",
            "A request to count the swarm.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.ERROR_TYPE, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.COUNT_OUTCOME, Requirement.REQUIRED)));

    /** The response to a traced count; a child of the requester's span. */
    public static final Signal.Span COUNT_SERVER = new Signal.Span(
            "murmur.count.server",
            SpanKind.SERVER,
            "count",
            "The response to a traced count; a child of the requester's span.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.PEER_ID, Requirement.REQUIRED)));

    /** An application's write, which creates an entry. */
    public static final Signal.Span CREATE_PRODUCER = new Signal.Span(
            "murmur.create.producer",
            SpanKind.PRODUCER,
            "create",
            "An application's write, which creates an entry.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.ERROR_TYPE, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.ENTRY_KEY, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.ENTRY_OWNER_ID, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.ENTRY_SCOPE, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.ENTRY_VERSION, Requirement.CONDITIONALLY_REQUIRED)));

    /** The time from learning of a question to learning of its result; a child of the span in which the agent learned of the question. */
    public static final Signal.Span DECISION_INTERNAL = new Signal.Span(
            "murmur.decision.internal",
            SpanKind.INTERNAL,
            "decision",
            "The time from learning of a question to learning of its result; a child of the span in which the agent learned of the question.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.QUESTION_ID, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.QUESTION_OUTCOME, Requirement.REQUIRED)));

    /** The time from an entry's arrival until it is passed to one stream; a child of the span in which the agent wrote or received it. */
    public static final Signal.Span DELIVER_PRODUCER = new Signal.Span(
            "murmur.deliver.producer",
            SpanKind.PRODUCER,
            "deliver {murmur.stream.kind}",
            "The time from an entry's arrival until it is passed to one stream; a child of the span in which the agent wrote or received it.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.STREAM_KIND, Requirement.REQUIRED)));

    /** A DNS query. DNS carries no trace context, so it starts a trace. */
    public static final Signal.Span DNS_SERVER = new Signal.Span(
            "murmur.dns.server",
            SpanKind.SERVER,
            "dns",
            "A DNS query. DNS carries no trace context, so it starts a trace.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.DNS_NAME, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.DNS_OUTCOME, Requirement.REQUIRED)));

    /** An election that the agent won, from the start of its candidacy. Each member that follows the winner adds a child. */
    public static final Signal.Span ELECTION_INTERNAL = new Signal.Span(
            "murmur.election.internal",
            SpanKind.INTERNAL,
            "election",
            "An election that the agent won, from the start of its candidacy. Each member that follows the winner adds a child.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.ELECTION_TERM, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.GROUP_ID, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.GROUP_LEVEL, Requirement.REQUIRED)));

    /** A digest exchange at its initiator. The unanswered exchanges of a round share one span. */
    public static final Signal.Span EXCHANGE_CLIENT = new Signal.Span(
            "murmur.exchange.client",
            SpanKind.CLIENT,
            "exchange",
            "A digest exchange at its initiator. The unanswered exchanges of a round share one span.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.ERROR_TYPE, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.EXCHANGE_COUNT, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.EXCHANGE_ID, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.EXCHANGE_OUTCOME, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.PEER_ID, Requirement.CONDITIONALLY_REQUIRED)));

    /** A digest exchange at the responder; a child of the initiator's span. */
    public static final Signal.Span EXCHANGE_SERVER = new Signal.Span(
            "murmur.exchange.server",
            SpanKind.SERVER,
            "exchange",
            "A digest exchange at the responder; a child of the initiator's span.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.EXCHANGE_AGREEMENT, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.EXCHANGE_ID, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.PEER_ID, Requirement.REQUIRED)));

    /** A fetch of a large value from other members; a child of the request that reads it, or else in the trace of its entry. */
    public static final Signal.Span FETCH_CLIENT = new Signal.Span(
            "murmur.fetch.client",
            SpanKind.CLIENT,
            "fetch",
            "A fetch of a large value from other members; a child of the request that reads it, or else in the trace of its entry.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.ERROR_TYPE, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.CONTENT_FETCH_OUTCOME, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.CONTENT_HASH, Requirement.REQUIRED)));

    /** A question to every group, at the agent that asked it. */
    public static final Signal.Span GATHER_CLIENT = new Signal.Span(
            "murmur.gather.client",
            SpanKind.CLIENT,
            "gather {murmur.gather.kind}",
            "A question to every group, at the agent that asked it.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.ERROR_TYPE, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.COVERAGE_AGENTS, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.COVERAGE_GROUPS, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.COVERAGE_MISSING_AGENTS, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.COVERAGE_MISSING_GROUPS, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.GATHER_KIND, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.GATHER_OUTCOME, Requirement.REQUIRED)));

    /** The work on a share of a gather, at the agent that covers it; a child of the request for that share. */
    public static final Signal.Span GATHER_SERVER = new Signal.Span(
            "murmur.gather.server",
            SpanKind.SERVER,
            "gather {murmur.gather.kind}",
            "The work on a share of a gather, at the agent that covers it; a child of the request for that share.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.COVERAGE_AGENTS, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.COVERAGE_GROUPS, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.COVERAGE_MISSING_GROUPS, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.GATHER_KIND, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.GROUP_ID, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.PEER_ID, Requirement.REQUIRED)));

    /** The request for one group or unit of a gather, or for some children of a unit, with all retries. */
    public static final Signal.Span GATHER_SHARE_CLIENT = new Signal.Span(
            "murmur.gather_share.client",
            SpanKind.CLIENT,
            "gather share",
            "The request for one group or unit of a gather, or for some children of a unit, with all retries.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.ERROR_TYPE, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.GATHER_CHILD_COUNT, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.GROUP_ID, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.GROUP_LEVEL, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.PEER_ID, Requirement.CONDITIONALLY_REQUIRED)));

    /** The start of a gossip round. */
    public static final Signal.Span GOSSIP_ROUND_INTERNAL = new Signal.Span(
            "murmur.gossip_round.internal",
            SpanKind.INTERNAL,
            "gossip round",
            "The start of a gossip round.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.GOSSIP_CONTACT_COUNT, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.GOSSIP_ENTRY_COUNT, Requirement.REQUIRED)));

    /** A handler's run. For an event or query, a child of the span in which the agent wrote or received it. */
    public static final Signal.Span HANDLER_INTERNAL = new Signal.Span(
            "murmur.handler.internal",
            SpanKind.INTERNAL,
            "handler {murmur.handler.trigger}",
            "A handler's run. For an event or query, a child of the span in which the agent wrote or received it.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.ERROR_TYPE, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.HANDLER_EXIT_CODE, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.HANDLER_OUTCOME, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.HANDLER_TRIGGER, Requirement.REQUIRED)));

    /** A change of the swarm's keys, including the wait for all agents; a child of the request's span. */
    public static final Signal.Span KEYRING_INTERNAL = new Signal.Span(
            "murmur.keyring.internal",
            SpanKind.INTERNAL,
            "keys {murmur.keyring.step}",
            "A change of the swarm's keys, including the wait for all agents; a child of the request's span.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.ERROR_TYPE, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.KEYRING_STEP, Requirement.REQUIRED)));

    /** The calls to the ledger's shards for a step of a backup, a restore, an erasure or a snapshot; a child of the request's span. */
    public static final Signal.Span LEDGER_ADMINISTER_CLIENT = new Signal.Span(
            "murmur.ledger.administer.client",
            SpanKind.CLIENT,
            "administer",
            "The calls to the ledger's shards for a step of a backup, a restore, an erasure or a snapshot; a child of the request's span.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.ERROR_TYPE, Requirement.CONDITIONALLY_REQUIRED)));

    /** The application of a request at a replica; a child of the request's span. */
    public static final Signal.Span LEDGER_APPLY_INTERNAL = new Signal.Span(
            "murmur.ledger.apply.internal",
            SpanKind.INTERNAL,
            "apply",
            "The application of a request at a replica; a child of the request's span.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.LEDGER_INDEX, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.LEDGER_SHARD, Requirement.REQUIRED)));

    /** The replication of a request to a quorum by the shard's leader; a child of the request's span. */
    public static final Signal.Span LEDGER_REPLICATE_INTERNAL = new Signal.Span(
            "murmur.ledger.replicate.internal",
            SpanKind.INTERNAL,
            "replicate",
            "The replication of a request to a quorum by the shard's leader; a child of the request's span.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.LEDGER_INDEX, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.LEDGER_SHARD, Requirement.REQUIRED)));

    /** An operation on a lock or semaphore of the ledger; a child of the request's span. */
    public static final Signal.Span LOCK_CLIENT = new Signal.Span(
            "murmur.lock.client",
            SpanKind.CLIENT,
            "lock {murmur.lock.operation}",
            "An operation on a lock or semaphore of the ledger; a child of the request's span.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.ERROR_TYPE, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.LOCK_OPERATION, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.LOCK_OUTCOME, Requirement.REQUIRED)));

    /** A service lookup in the index, from the subscription to its first answer. */
    public static final Signal.Span LOOKUP_CLIENT = new Signal.Span(
            "murmur.lookup.client",
            SpanKind.CLIENT,
            "lookup",
            "A service lookup in the index, from the subscription to its first answer.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.ERROR_TYPE, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.COVERAGE_AGENTS, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.COVERAGE_GROUPS, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.COVERAGE_MISSING_GROUPS, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.LOOKUP_INSTANCE_COUNT, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.LOOKUP_OUTCOME, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.SERVICE_LABEL, Requirement.REQUIRED)));

    /** A traced subscription at a leader; a child of the subscriber's span. */
    public static final Signal.Span LOOKUP_SERVER = new Signal.Span(
            "murmur.lookup.server",
            SpanKind.SERVER,
            "lookup",
            "A traced subscription at a leader; a child of the subscriber's span.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.PEER_ID, Requirement.REQUIRED)));

    /** One agent's step in multicasting updates through the tree: it forwarded, announced or abandoned them. It is in the trace of one of them. */
    public static final Signal.Span MULTICAST_INTERNAL = new Signal.Span(
            "murmur.multicast.internal",
            SpanKind.INTERNAL,
            "multicast {murmur.multicast.step}",
            "One agent's step in multicasting updates through the tree: it forwarded, announced or abandoned them. It is in the trace of one of them.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.ERROR_TYPE, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.GOSSIP_CONTACT_COUNT, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.GOSSIP_ENTRY_COUNT, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.GROUP_LEVEL, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.MULTICAST_STEP, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.PEER_ID, Requirement.CONDITIONALLY_REQUIRED)));

    /** A failure detector probe, including its indirect probes. */
    public static final Signal.Span PROBE_CLIENT = new Signal.Span(
            "murmur.probe.client",
            SpanKind.CLIENT,
            "probe",
            "A failure detector probe, including its indirect probes.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.ERROR_TYPE, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.PEER_ID, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.PROBE_OUTCOME, Requirement.REQUIRED)));

    /** The validation of a received entry, and its merge if it is new; a child of the span that created the entry or passed its context on, and linked to it. */
    public static final Signal.Span PROCESS_CONSUMER = new Signal.Span(
            "murmur.process.consumer",
            SpanKind.CONSUMER,
            "process",
            "The validation of a received entry, and its merge if it is new; a child of the span that created the entry or passed its context on, and linked to it.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.ENTRY_DELAY, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.ENTRY_OWNER_ID, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.ENTRY_VERSION, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.GOSSIP_HOP_COUNT, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.PEER_ID, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.STATE_MERGE_OUTCOME, Requirement.REQUIRED)));

    /** A query at the agent that sent it; a child of the request's span, and linked to the span that created the query's entry. */
    public static final Signal.Span QUERY_CLIENT = new Signal.Span(
            "murmur.query.client",
            SpanKind.CLIENT,
            "query",
            "A query at the agent that sent it; a child of the request's span, and linked to the span that created the query's entry.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.ERROR_TYPE, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.QUERY_OUTCOME, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.QUERY_RESPONSE_COUNT, Requirement.REQUIRED)));

    /** The response to a query; a child of the span in which the agent wrote or received the query. */
    public static final Signal.Span QUERY_SERVER = new Signal.Span(
            "murmur.query.server",
            SpanKind.SERVER,
            "query",
            "The response to a query; a child of the span in which the agent wrote or received the query.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.QUERY_RESPONDER, Requirement.REQUIRED)));

    /** The rejection of an invalid datagram or of a tree protocol message. */
    public static final Signal.Span RECEIVE_CONSUMER = new Signal.Span(
            "murmur.receive.consumer",
            SpanKind.CONSUMER,
            "receive",
            "The rejection of an invalid datagram or of a tree protocol message.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.ERROR_TYPE, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.MESSAGE_FAMILY, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.PEER_ID, Requirement.CONDITIONALLY_REQUIRED)));

    /** The start of an anti-entropy repair, which compares Merkle tries with a peer. */
    public static final Signal.Span REPAIR_INTERNAL = new Signal.Span(
            "murmur.repair.internal",
            SpanKind.INTERNAL,
            "repair",
            "The start of an anti-entropy repair, which compares Merkle tries with a peer.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.PEER_ID, Requirement.REQUIRED)));

    /** A datagram held back by the agent's rate limit. */
    public static final Signal.Span THROTTLE_INTERNAL = new Signal.Span(
            "murmur.throttle.internal",
            SpanKind.INTERNAL,
            "throttle",
            "A datagram held back by the agent's rate limit.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of());

    /** The agent's vote on a question or census; a child of the traced request that cast it, or else of the span in which the agent learned of the question. */
    public static final Signal.Span VOTE_INTERNAL = new Signal.Span(
            "murmur.vote.internal",
            SpanKind.INTERNAL,
            "vote",
            "The agent's vote on a question or census; a child of the traced request that cast it, or else of the span in which the agent learned of the question.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.QUESTION_ID, Requirement.REQUIRED)));

    static final List<Signal.Span> ALL = List.of(
            HTTP_SERVER,
            CALL_CLIENT,
            CALL_SERVER,
            CENSUS_INTERNAL,
            CHANGE_INTERNAL,
            CHECK_INTERNAL,
            COUNT_CLIENT,
            COUNT_SERVER,
            CREATE_PRODUCER,
            DECISION_INTERNAL,
            DELIVER_PRODUCER,
            DNS_SERVER,
            ELECTION_INTERNAL,
            EXCHANGE_CLIENT,
            EXCHANGE_SERVER,
            FETCH_CLIENT,
            GATHER_CLIENT,
            GATHER_SERVER,
            GATHER_SHARE_CLIENT,
            GOSSIP_ROUND_INTERNAL,
            HANDLER_INTERNAL,
            KEYRING_INTERNAL,
            LEDGER_ADMINISTER_CLIENT,
            LEDGER_APPLY_INTERNAL,
            LEDGER_REPLICATE_INTERNAL,
            LOCK_CLIENT,
            LOOKUP_CLIENT,
            LOOKUP_SERVER,
            MULTICAST_INTERNAL,
            PROBE_CLIENT,
            PROCESS_CONSUMER,
            QUERY_CLIENT,
            QUERY_SERVER,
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

    /** A call at the caller's agent, including the search for a callee; a child of the request's span, or of the application's if it came as a frame. Not yet started, so that a parent, links, a time and further attributes can be set. */
    public static SpanBuilder callClient(Tracer tracer, MurmurAttributes.CallOutcome callOutcome) {
        return tracer.spanBuilder("call")
                .setSpanKind(SpanKind.CLIENT)
                .setAttribute(MurmurAttributes.CALL_OUTCOME, callOutcome.value());
    }

    /** A call at a callee, from its arrival to the worker's response; a child of the client span, and the parent of the worker's spans. Not yet started, so that a parent, links, a time and further attributes can be set. */
    public static SpanBuilder callServer(Tracer tracer, MurmurAttributes.CallOutcome callOutcome) {
        return tracer.spanBuilder("call")
                .setSpanKind(SpanKind.SERVER)
                .setAttribute(MurmurAttributes.CALL_OUTCOME, callOutcome.value());
    }

    /** The time from learning of a census until it closes; a child of the span in which the agent learned of it. Not yet started, so that a parent, links, a time and further attributes can be set. */
    public static SpanBuilder censusInternal(Tracer tracer, MurmurAttributes.CensusOutcome censusOutcome, String questionId) {
        return tracer.spanBuilder("census")
                .setSpanKind(SpanKind.INTERNAL)
                .setAttribute(MurmurAttributes.CENSUS_OUTCOME, censusOutcome.value())
                .setAttribute(MurmurAttributes.QUESTION_ID, questionId);
    }

    /** A change in the agent or in its view of the swarm. Not yet started, so that a parent, links, a time and further attributes can be set. */
    public static SpanBuilder changeInternal(Tracer tracer, MurmurAttributes.ChangeType changeType) {
        return tracer.spanBuilder("change " + changeType.value())
                .setSpanKind(SpanKind.INTERNAL)
                .setAttribute(MurmurAttributes.CHANGE_TYPE, changeType.value());
    }

    /** A health check of one of the agent's services. Not yet started, so that a parent, links, a time and further attributes can be set. */
    public static SpanBuilder checkInternal(Tracer tracer, MurmurAttributes.CheckKind checkKind, MurmurAttributes.ServiceHealth serviceHealth, String serviceLabel) {
        return tracer.spanBuilder("check " + checkKind.value())
                .setSpanKind(SpanKind.INTERNAL)
                .setAttribute(MurmurAttributes.CHECK_KIND, checkKind.value())
                .setAttribute(MurmurAttributes.SERVICE_HEALTH, serviceHealth.value())
                .setAttribute(MurmurAttributes.SERVICE_LABEL, serviceLabel);
    }

    /** A request to count the swarm. Not yet started, so that a parent, links, a time and further attributes can be set. */
    public static SpanBuilder countClient(Tracer tracer, MurmurAttributes.CountOutcome countOutcome) {
        return tracer.spanBuilder("count")
                .setSpanKind(SpanKind.CLIENT)
                .setAttribute(MurmurAttributes.COUNT_OUTCOME, countOutcome.value());
    }

    /** The response to a traced count; a child of the requester's span. Not yet started, so that a parent, links, a time and further attributes can be set. */
    public static SpanBuilder countServer(Tracer tracer, String peerId) {
        return tracer.spanBuilder("count")
                .setSpanKind(SpanKind.SERVER)
                .setAttribute(MurmurAttributes.PEER_ID, peerId);
    }

    /** An application's write, which creates an entry. Not yet started, so that a parent, links, a time and further attributes can be set. */
    public static SpanBuilder createProducer(Tracer tracer) {
        return tracer.spanBuilder("create")
                .setSpanKind(SpanKind.PRODUCER);
    }

    /** The time from learning of a question to learning of its result; a child of the span in which the agent learned of the question. Not yet started, so that a parent, links, a time and further attributes can be set. */
    public static SpanBuilder decisionInternal(Tracer tracer, String questionId, MurmurAttributes.QuestionOutcome questionOutcome) {
        return tracer.spanBuilder("decision")
                .setSpanKind(SpanKind.INTERNAL)
                .setAttribute(MurmurAttributes.QUESTION_ID, questionId)
                .setAttribute(MurmurAttributes.QUESTION_OUTCOME, questionOutcome.value());
    }

    /** The time from an entry's arrival until it is passed to one stream; a child of the span in which the agent wrote or received it. Not yet started, so that a parent, links, a time and further attributes can be set. */
    public static SpanBuilder deliverProducer(Tracer tracer, MurmurAttributes.StreamKind streamKind) {
        return tracer.spanBuilder("deliver " + streamKind.value())
                .setSpanKind(SpanKind.PRODUCER)
                .setAttribute(MurmurAttributes.STREAM_KIND, streamKind.value());
    }

    /** A DNS query. DNS carries no trace context, so it starts a trace. Not yet started, so that a parent, links, a time and further attributes can be set. */
    public static SpanBuilder dnsServer(Tracer tracer, MurmurAttributes.DnsOutcome dnsOutcome) {
        return tracer.spanBuilder("dns")
                .setSpanKind(SpanKind.SERVER)
                .setAttribute(MurmurAttributes.DNS_OUTCOME, dnsOutcome.value());
    }

    /** An election that the agent won, from the start of its candidacy. Each member that follows the winner adds a child. Not yet started, so that a parent, links, a time and further attributes can be set. */
    public static SpanBuilder electionInternal(Tracer tracer, long electionTerm, String groupId, long groupLevel) {
        return tracer.spanBuilder("election")
                .setSpanKind(SpanKind.INTERNAL)
                .setAttribute(MurmurAttributes.ELECTION_TERM, electionTerm)
                .setAttribute(MurmurAttributes.GROUP_ID, groupId)
                .setAttribute(MurmurAttributes.GROUP_LEVEL, groupLevel);
    }

    /** A digest exchange at its initiator. The unanswered exchanges of a round share one span. Not yet started, so that a parent, links, a time and further attributes can be set. */
    public static SpanBuilder exchangeClient(Tracer tracer, MurmurAttributes.ExchangeOutcome exchangeOutcome) {
        return tracer.spanBuilder("exchange")
                .setSpanKind(SpanKind.CLIENT)
                .setAttribute(MurmurAttributes.EXCHANGE_OUTCOME, exchangeOutcome.value());
    }

    /** A digest exchange at the responder; a child of the initiator's span. Not yet started, so that a parent, links, a time and further attributes can be set. */
    public static SpanBuilder exchangeServer(Tracer tracer, MurmurAttributes.ExchangeAgreement exchangeAgreement, long exchangeId, String peerId) {
        return tracer.spanBuilder("exchange")
                .setSpanKind(SpanKind.SERVER)
                .setAttribute(MurmurAttributes.EXCHANGE_AGREEMENT, exchangeAgreement.value())
                .setAttribute(MurmurAttributes.EXCHANGE_ID, exchangeId)
                .setAttribute(MurmurAttributes.PEER_ID, peerId);
    }

    /** A fetch of a large value from other members; a child of the request that reads it, or else in the trace of its entry. Not yet started, so that a parent, links, a time and further attributes can be set. */
    public static SpanBuilder fetchClient(Tracer tracer, MurmurAttributes.ContentFetchOutcome contentFetchOutcome, String contentHash) {
        return tracer.spanBuilder("fetch")
                .setSpanKind(SpanKind.CLIENT)
                .setAttribute(MurmurAttributes.CONTENT_FETCH_OUTCOME, contentFetchOutcome.value())
                .setAttribute(MurmurAttributes.CONTENT_HASH, contentHash);
    }

    /** A question to every group, at the agent that asked it. Not yet started, so that a parent, links, a time and further attributes can be set. */
    public static SpanBuilder gatherClient(Tracer tracer, long coverageAgents, long coverageGroups, long coverageMissingAgents, long coverageMissingGroups, MurmurAttributes.GatherKind gatherKind, MurmurAttributes.GatherOutcome gatherOutcome) {
        return tracer.spanBuilder("gather " + gatherKind.value())
                .setSpanKind(SpanKind.CLIENT)
                .setAttribute(MurmurAttributes.COVERAGE_AGENTS, coverageAgents)
                .setAttribute(MurmurAttributes.COVERAGE_GROUPS, coverageGroups)
                .setAttribute(MurmurAttributes.COVERAGE_MISSING_AGENTS, coverageMissingAgents)
                .setAttribute(MurmurAttributes.COVERAGE_MISSING_GROUPS, coverageMissingGroups)
                .setAttribute(MurmurAttributes.GATHER_KIND, gatherKind.value())
                .setAttribute(MurmurAttributes.GATHER_OUTCOME, gatherOutcome.value());
    }

    /** The work on a share of a gather, at the agent that covers it; a child of the request for that share. Not yet started, so that a parent, links, a time and further attributes can be set. */
    public static SpanBuilder gatherServer(Tracer tracer, long coverageAgents, long coverageGroups, long coverageMissingGroups, MurmurAttributes.GatherKind gatherKind, String groupId, String peerId) {
        return tracer.spanBuilder("gather " + gatherKind.value())
                .setSpanKind(SpanKind.SERVER)
                .setAttribute(MurmurAttributes.COVERAGE_AGENTS, coverageAgents)
                .setAttribute(MurmurAttributes.COVERAGE_GROUPS, coverageGroups)
                .setAttribute(MurmurAttributes.COVERAGE_MISSING_GROUPS, coverageMissingGroups)
                .setAttribute(MurmurAttributes.GATHER_KIND, gatherKind.value())
                .setAttribute(MurmurAttributes.GROUP_ID, groupId)
                .setAttribute(MurmurAttributes.PEER_ID, peerId);
    }

    /** The request for one group or unit of a gather, or for some children of a unit, with all retries. Not yet started, so that a parent, links, a time and further attributes can be set. */
    public static SpanBuilder gatherShareClient(Tracer tracer, long groupLevel) {
        return tracer.spanBuilder("gather share")
                .setSpanKind(SpanKind.CLIENT)
                .setAttribute(MurmurAttributes.GROUP_LEVEL, groupLevel);
    }

    /** The start of a gossip round. Not yet started, so that a parent, links, a time and further attributes can be set. */
    public static SpanBuilder gossipRoundInternal(Tracer tracer, long gossipContactCount, long gossipEntryCount) {
        return tracer.spanBuilder("gossip round")
                .setSpanKind(SpanKind.INTERNAL)
                .setAttribute(MurmurAttributes.GOSSIP_CONTACT_COUNT, gossipContactCount)
                .setAttribute(MurmurAttributes.GOSSIP_ENTRY_COUNT, gossipEntryCount);
    }

    /** A handler's run. For an event or query, a child of the span in which the agent wrote or received it. Not yet started, so that a parent, links, a time and further attributes can be set. */
    public static SpanBuilder handlerInternal(Tracer tracer, MurmurAttributes.HandlerOutcome handlerOutcome, MurmurAttributes.HandlerTrigger handlerTrigger) {
        return tracer.spanBuilder("handler " + handlerTrigger.value())
                .setSpanKind(SpanKind.INTERNAL)
                .setAttribute(MurmurAttributes.HANDLER_OUTCOME, handlerOutcome.value())
                .setAttribute(MurmurAttributes.HANDLER_TRIGGER, handlerTrigger.value());
    }

    /** A change of the swarm's keys, including the wait for all agents; a child of the request's span. Not yet started, so that a parent, links, a time and further attributes can be set. */
    public static SpanBuilder keyringInternal(Tracer tracer, MurmurAttributes.KeyringStep keyringStep) {
        return tracer.spanBuilder("keys " + keyringStep.value())
                .setSpanKind(SpanKind.INTERNAL)
                .setAttribute(MurmurAttributes.KEYRING_STEP, keyringStep.value());
    }

    /** The calls to the ledger's shards for a step of a backup, a restore, an erasure or a snapshot; a child of the request's span. Not yet started, so that a parent, links, a time and further attributes can be set. */
    public static SpanBuilder ledgerAdministerClient(Tracer tracer) {
        return tracer.spanBuilder("administer")
                .setSpanKind(SpanKind.CLIENT);
    }

    /** The application of a request at a replica; a child of the request's span. Not yet started, so that a parent, links, a time and further attributes can be set. */
    public static SpanBuilder ledgerApplyInternal(Tracer tracer, long ledgerIndex, long ledgerShard) {
        return tracer.spanBuilder("apply")
                .setSpanKind(SpanKind.INTERNAL)
                .setAttribute(MurmurAttributes.LEDGER_INDEX, ledgerIndex)
                .setAttribute(MurmurAttributes.LEDGER_SHARD, ledgerShard);
    }

    /** The replication of a request to a quorum by the shard's leader; a child of the request's span. Not yet started, so that a parent, links, a time and further attributes can be set. */
    public static SpanBuilder ledgerReplicateInternal(Tracer tracer, long ledgerIndex, long ledgerShard) {
        return tracer.spanBuilder("replicate")
                .setSpanKind(SpanKind.INTERNAL)
                .setAttribute(MurmurAttributes.LEDGER_INDEX, ledgerIndex)
                .setAttribute(MurmurAttributes.LEDGER_SHARD, ledgerShard);
    }

    /** An operation on a lock or semaphore of the ledger; a child of the request's span. Not yet started, so that a parent, links, a time and further attributes can be set. */
    public static SpanBuilder lockClient(Tracer tracer, MurmurAttributes.LockOperation lockOperation, MurmurAttributes.LockOutcome lockOutcome) {
        return tracer.spanBuilder("lock " + lockOperation.value())
                .setSpanKind(SpanKind.CLIENT)
                .setAttribute(MurmurAttributes.LOCK_OPERATION, lockOperation.value())
                .setAttribute(MurmurAttributes.LOCK_OUTCOME, lockOutcome.value());
    }

    /** A service lookup in the index, from the subscription to its first answer. Not yet started, so that a parent, links, a time and further attributes can be set. */
    public static SpanBuilder lookupClient(Tracer tracer, long coverageAgents, long coverageGroups, long coverageMissingGroups, long lookupInstanceCount, MurmurAttributes.LookupOutcome lookupOutcome, String serviceLabel) {
        return tracer.spanBuilder("lookup")
                .setSpanKind(SpanKind.CLIENT)
                .setAttribute(MurmurAttributes.COVERAGE_AGENTS, coverageAgents)
                .setAttribute(MurmurAttributes.COVERAGE_GROUPS, coverageGroups)
                .setAttribute(MurmurAttributes.COVERAGE_MISSING_GROUPS, coverageMissingGroups)
                .setAttribute(MurmurAttributes.LOOKUP_INSTANCE_COUNT, lookupInstanceCount)
                .setAttribute(MurmurAttributes.LOOKUP_OUTCOME, lookupOutcome.value())
                .setAttribute(MurmurAttributes.SERVICE_LABEL, serviceLabel);
    }

    /** A traced subscription at a leader; a child of the subscriber's span. Not yet started, so that a parent, links, a time and further attributes can be set. */
    public static SpanBuilder lookupServer(Tracer tracer, String peerId) {
        return tracer.spanBuilder("lookup")
                .setSpanKind(SpanKind.SERVER)
                .setAttribute(MurmurAttributes.PEER_ID, peerId);
    }

    /** One agent's step in multicasting updates through the tree: it forwarded, announced or abandoned them. It is in the trace of one of them. Not yet started, so that a parent, links, a time and further attributes can be set. */
    public static SpanBuilder multicastInternal(Tracer tracer, long gossipEntryCount, MurmurAttributes.MulticastStep multicastStep) {
        return tracer.spanBuilder("multicast " + multicastStep.value())
                .setSpanKind(SpanKind.INTERNAL)
                .setAttribute(MurmurAttributes.GOSSIP_ENTRY_COUNT, gossipEntryCount)
                .setAttribute(MurmurAttributes.MULTICAST_STEP, multicastStep.value());
    }

    /** A failure detector probe, including its indirect probes. Not yet started, so that a parent, links, a time and further attributes can be set. */
    public static SpanBuilder probeClient(Tracer tracer, String peerId, MurmurAttributes.ProbeOutcome probeOutcome) {
        return tracer.spanBuilder("probe")
                .setSpanKind(SpanKind.CLIENT)
                .setAttribute(MurmurAttributes.PEER_ID, peerId)
                .setAttribute(MurmurAttributes.PROBE_OUTCOME, probeOutcome.value());
    }

    /** The validation of a received entry, and its merge if it is new; a child of the span that created the entry or passed its context on, and linked to it. Not yet started, so that a parent, links, a time and further attributes can be set. */
    public static SpanBuilder processConsumer(Tracer tracer, String entryOwnerId, long entryVersion, String peerId, MurmurAttributes.StateMergeOutcome stateMergeOutcome) {
        return tracer.spanBuilder("process")
                .setSpanKind(SpanKind.CONSUMER)
                .setAttribute(MurmurAttributes.ENTRY_OWNER_ID, entryOwnerId)
                .setAttribute(MurmurAttributes.ENTRY_VERSION, entryVersion)
                .setAttribute(MurmurAttributes.PEER_ID, peerId)
                .setAttribute(MurmurAttributes.STATE_MERGE_OUTCOME, stateMergeOutcome.value());
    }

    /** A query at the agent that sent it; a child of the request's span, and linked to the span that created the query's entry. Not yet started, so that a parent, links, a time and further attributes can be set. */
    public static SpanBuilder queryClient(Tracer tracer, MurmurAttributes.QueryOutcome queryOutcome, long queryResponseCount) {
        return tracer.spanBuilder("query")
                .setSpanKind(SpanKind.CLIENT)
                .setAttribute(MurmurAttributes.QUERY_OUTCOME, queryOutcome.value())
                .setAttribute(MurmurAttributes.QUERY_RESPONSE_COUNT, queryResponseCount);
    }

    /** The response to a query; a child of the span in which the agent wrote or received the query. Not yet started, so that a parent, links, a time and further attributes can be set. */
    public static SpanBuilder queryServer(Tracer tracer, MurmurAttributes.QueryResponder queryResponder) {
        return tracer.spanBuilder("query")
                .setSpanKind(SpanKind.SERVER)
                .setAttribute(MurmurAttributes.QUERY_RESPONDER, queryResponder.value());
    }

    /** The rejection of an invalid datagram or of a tree protocol message. Not yet started, so that a parent, links, a time and further attributes can be set. */
    public static SpanBuilder receiveConsumer(Tracer tracer, String errorType) {
        return tracer.spanBuilder("receive")
                .setSpanKind(SpanKind.CONSUMER)
                .setAttribute(MurmurAttributes.ERROR_TYPE, errorType);
    }

    /** The start of an anti-entropy repair, which compares Merkle tries with a peer. Not yet started, so that a parent, links, a time and further attributes can be set. */
    public static SpanBuilder repairInternal(Tracer tracer, String peerId) {
        return tracer.spanBuilder("repair")
                .setSpanKind(SpanKind.INTERNAL)
                .setAttribute(MurmurAttributes.PEER_ID, peerId);
    }

    /** A datagram held back by the agent's rate limit. Not yet started, so that a parent, links, a time and further attributes can be set. */
    public static SpanBuilder throttleInternal(Tracer tracer) {
        return tracer.spanBuilder("throttle")
                .setSpanKind(SpanKind.INTERNAL);
    }

    /** The agent's vote on a question or census; a child of the traced request that cast it, or else of the span in which the agent learned of the question. Not yet started, so that a parent, links, a time and further attributes can be set. */
    public static SpanBuilder voteInternal(Tracer tracer, String questionId) {
        return tracer.spanBuilder("vote")
                .setSpanKind(SpanKind.INTERNAL)
                .setAttribute(MurmurAttributes.QUESTION_ID, questionId);
    }
}
