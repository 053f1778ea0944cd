package io.murmur.schema;

import io.opentelemetry.api.common.AttributeKey;
import java.util.List;

/** Attribute keys and enum values. Generated from the registry; do not edit. */
public final class MurmurAttributes {
    /** OpenTelemetry's {@code client.address}. */
    public static final AttributeKey<String> CLIENT_ADDRESS = AttributeKey.stringKey("client.address");

    /** OpenTelemetry's {@code client.port}. */
    public static final AttributeKey<Long> CLIENT_PORT = AttributeKey.longKey("client.port");

    /** OpenTelemetry's {@code enduser.id}. */
    public static final AttributeKey<String> ENDUSER_ID = AttributeKey.stringKey("enduser.id");

    /** OpenTelemetry's {@code error.type}. */
    public static final AttributeKey<String> ERROR_TYPE = AttributeKey.stringKey("error.type");

    /** OpenTelemetry's {@code http.request.body.size}. */
    public static final AttributeKey<Long> HTTP_REQUEST_BODY_SIZE = AttributeKey.longKey("http.request.body.size");

    /** OpenTelemetry's {@code http.request.method}. */
    public static final AttributeKey<String> HTTP_REQUEST_METHOD = AttributeKey.stringKey("http.request.method");

    /** OpenTelemetry's {@code http.request.method_original}. */
    public static final AttributeKey<String> HTTP_REQUEST_METHOD_ORIGINAL = AttributeKey.stringKey("http.request.method_original");

    /** OpenTelemetry's {@code http.request.size}. */
    public static final AttributeKey<Long> HTTP_REQUEST_SIZE = AttributeKey.longKey("http.request.size");

    /** OpenTelemetry's {@code http.response.body.size}. */
    public static final AttributeKey<Long> HTTP_RESPONSE_BODY_SIZE = AttributeKey.longKey("http.response.body.size");

    /** OpenTelemetry's {@code http.response.size}. */
    public static final AttributeKey<Long> HTTP_RESPONSE_SIZE = AttributeKey.longKey("http.response.size");

    /** OpenTelemetry's {@code http.response.status_code}. */
    public static final AttributeKey<Long> HTTP_RESPONSE_STATUS_CODE = AttributeKey.longKey("http.response.status_code");

    /** OpenTelemetry's {@code http.route}. */
    public static final AttributeKey<String> HTTP_ROUTE = AttributeKey.stringKey("http.route");

    /** OpenTelemetry's {@code jvm.gc.action}. */
    public static final AttributeKey<String> JVM_GC_ACTION = AttributeKey.stringKey("jvm.gc.action");

    /** OpenTelemetry's {@code jvm.gc.cause}. */
    public static final AttributeKey<String> JVM_GC_CAUSE = AttributeKey.stringKey("jvm.gc.cause");

    /** OpenTelemetry's {@code jvm.gc.name}. */
    public static final AttributeKey<String> JVM_GC_NAME = AttributeKey.stringKey("jvm.gc.name");

    /** OpenTelemetry's {@code jvm.memory.pool.name}. */
    public static final AttributeKey<String> JVM_MEMORY_POOL_NAME = AttributeKey.stringKey("jvm.memory.pool.name");

    /** OpenTelemetry's {@code jvm.memory.type}. */
    public static final AttributeKey<String> JVM_MEMORY_TYPE = AttributeKey.stringKey("jvm.memory.type");

    /** OpenTelemetry's {@code jvm.thread.daemon}. */
    public static final AttributeKey<Boolean> JVM_THREAD_DAEMON = AttributeKey.booleanKey("jvm.thread.daemon");

    /** OpenTelemetry's {@code jvm.thread.state}. */
    public static final AttributeKey<String> JVM_THREAD_STATE = AttributeKey.stringKey("jvm.thread.state");

    /** The agent's local health score (Lifeguard's local health multiplier); 0 is healthy, higher is slower. */
    public static final AttributeKey<Long> AGENT_AWARENESS_SCORE = AttributeKey.longKey("murmur.agent.awareness.score");

    /** The agent's ID, 64 bits in hexadecimal. */
    public static final AttributeKey<String> AGENT_ID = AttributeKey.stringKey("murmur.agent.id");

    /** The agent's incarnation number, which it increments after a restart or to refute a suspicion. */
    public static final AttributeKey<Long> AGENT_INCARNATION = AttributeKey.longKey("murmur.agent.incarnation");

    /** The agent's human-readable name. */
    public static final AttributeKey<String> AGENT_NAME = AttributeKey.stringKey("murmur.agent.name");

    /** The agent's lifecycle state. */
    public static final AttributeKey<String> AGENT_STATE = AttributeKey.stringKey("murmur.agent.state");

    /** The kind of trouble (health problem) that an agent reports. */
    public static final AttributeKey<String> AGENT_TROUBLE = AttributeKey.stringKey("murmur.agent.trouble");

    /** The agent's configured zone, or `-` if it has none. */
    public static final AttributeKey<String> AGENT_ZONE = AttributeKey.stringKey("murmur.agent.zone");

    /** An operation on an aggregate, or on the agent's own value for it. */
    public static final AttributeKey<String> AGGREGATE_OPERATION = AttributeKey.stringKey("murmur.aggregate.operation");

    /** How a call ended. */
    public static final AttributeKey<String> CALL_OUTCOME = AttributeKey.stringKey("murmur.call.outcome");

    /** The agent's part in a call. */
    public static final AttributeKey<String> CALL_SIDE = AttributeKey.stringKey("murmur.call.side");

    /** How a census closed. */
    public static final AttributeKey<String> CENSUS_OUTCOME = AttributeKey.stringKey("murmur.census.outcome");

    /** Why a message or an entry of a census was rejected. */
    public static final AttributeKey<String> CENSUS_REJECTION = AttributeKey.stringKey("murmur.census.rejection");

    /** What changed in an agent or in its view of the swarm. */
    public static final AttributeKey<String> CHANGE_TYPE = AttributeKey.stringKey("murmur.change.type");

    /** How a service's health is checked. */
    public static final AttributeKey<String> CHECK_KIND = AttributeKey.stringKey("murmur.check.kind");

    /** What happened to an agent's clock. */
    public static final AttributeKey<String> CLOCK_CHANGE = AttributeKey.stringKey("murmur.clock.change");

    /** The outcome of fetching a large value. */
    public static final AttributeKey<String> CONTENT_FETCH_OUTCOME = AttributeKey.stringKey("murmur.content.fetch.outcome");

    /** The hash of a large value, which is fetched separately from its entry, in hexadecimal. */
    public static final AttributeKey<String> CONTENT_HASH = AttributeKey.stringKey("murmur.content.hash");

    /** The outcome of counting the swarm. */
    public static final AttributeKey<String> COUNT_OUTCOME = AttributeKey.stringKey("murmur.count.outcome");

    /** What an agent did with a post-quantum countersignature. */
    public static final AttributeKey<String> COUNTERSIGNATURE_STEP = AttributeKey.stringKey("murmur.countersignature.step");

    /** The number of live agents that an answer covers. */
    public static final AttributeKey<Long> COVERAGE_AGENTS = AttributeKey.longKey("murmur.coverage.agents");

    /** The number of groups that an answer covers. */
    public static final AttributeKey<Long> COVERAGE_GROUPS = AttributeKey.longKey("murmur.coverage.groups");

    /** The number of agents that were asked individually and did not respond. */
    public static final AttributeKey<Long> COVERAGE_MISSING_AGENTS = AttributeKey.longKey("murmur.coverage.missing_agents");

    /** The number of groups and units that are lost or did not respond. */
    public static final AttributeKey<Long> COVERAGE_MISSING_GROUPS = AttributeKey.longKey("murmur.coverage.missing_groups");

    /** The name in a DNS query. */
    public static final AttributeKey<String> DNS_NAME = AttributeKey.stringKey("murmur.dns.name");

    /** The outcome of a DNS query. */
    public static final AttributeKey<String> DNS_OUTCOME = AttributeKey.stringKey("murmur.dns.outcome");

    /** A step that an agent took or observed in a group's election. */
    public static final AttributeKey<String> ELECTION_STEP = AttributeKey.stringKey("murmur.election.step");

    /** The election term. A term has at most one leader. */
    public static final AttributeKey<Long> ELECTION_TERM = AttributeKey.longKey("murmur.election.term");

    /** The time from the entry's version timestamp until it was applied, in seconds. */
    public static final AttributeKey<Double> ENTRY_DELAY = AttributeKey.doubleKey("murmur.entry.delay");

    /** The entry's key without its writers, or the name of its counter, set or map; at most 128 characters. */
    public static final AttributeKey<String> ENTRY_KEY = AttributeKey.stringKey("murmur.entry.key");

    /** The ID of the agent that wrote the entry, 64 bits in hexadecimal. */
    public static final AttributeKey<String> ENTRY_OWNER_ID = AttributeKey.stringKey("murmur.entry.owner.id");

    /** Which agents have the entry, unless all do. */
    public static final AttributeKey<String> ENTRY_SCOPE = AttributeKey.stringKey("murmur.entry.scope");

    /** The entry's version, a timestamp from its owner's hybrid logical clock. */
    public static final AttributeKey<Long> ENTRY_VERSION = AttributeKey.longKey("murmur.entry.version");

    /** The result of comparing digests. */
    public static final AttributeKey<String> EXCHANGE_AGREEMENT = AttributeKey.stringKey("murmur.exchange.agreement");

    /** The number of exchanges that the span covers. */
    public static final AttributeKey<Long> EXCHANGE_COUNT = AttributeKey.longKey("murmur.exchange.count");

    /** The ID of the digest exchange, unique per initiating agent. */
    public static final AttributeKey<Long> EXCHANGE_ID = AttributeKey.longKey("murmur.exchange.id");

    /** The outcome of a digest exchange that the agent initiated. */
    public static final AttributeKey<String> EXCHANGE_OUTCOME = AttributeKey.stringKey("murmur.exchange.outcome");

    /** What an agent did with facts: the entries with a member's tags, services, load and keys. */
    public static final AttributeKey<String> FACT_ACTION = AttributeKey.stringKey("murmur.fact.action");

    /** The number of facts that were dropped or rewritten. */
    public static final AttributeKey<Long> FACT_COUNT = AttributeKey.longKey("murmur.fact.count");

    /** The number of a unit's children that a share of a gather lists. */
    public static final AttributeKey<Long> GATHER_CHILD_COUNT = AttributeKey.longKey("murmur.gather.child.count");

    /** What a gather asks every group. */
    public static final AttributeKey<String> GATHER_KIND = AttributeKey.stringKey("murmur.gather.kind");

    /** How a gather ended. */
    public static final AttributeKey<String> GATHER_OUTCOME = AttributeKey.stringKey("murmur.gather.outcome");

    /** The number of peers contacted in a gossip round. */
    public static final AttributeKey<Long> GOSSIP_CONTACT_COUNT = AttributeKey.longKey("murmur.gossip.contact.count");

    /** The number of entries forwarded in a gossip round. */
    public static final AttributeKey<Long> GOSSIP_ENTRY_COUNT = AttributeKey.longKey("murmur.gossip.entry.count");

    /** The number of hops that an entry travelled from its writer. */
    public static final AttributeKey<Long> GOSSIP_HOP_COUNT = AttributeKey.longKey("murmur.gossip.hop.count");

    /** The ID of the group or unit, 64 bits in hexadecimal. */
    public static final AttributeKey<String> GROUP_ID = AttributeKey.stringKey("murmur.group.id");

    /** The group's level in the tree: 0 for a group of agents, higher for units. */
    public static final AttributeKey<Long> GROUP_LEVEL = AttributeKey.longKey("murmur.group.level");

    /** The ID of the previous group, 64 bits in hexadecimal. */
    public static final AttributeKey<String> GROUP_PREVIOUS_ID = AttributeKey.stringKey("murmur.group.previous_id");

    /** The number of members in the group. */
    public static final AttributeKey<Long> GROUP_SIZE = AttributeKey.longKey("murmur.group.size");

    /** The exit code of a handler's command. */
    public static final AttributeKey<Long> HANDLER_EXIT_CODE = AttributeKey.longKey("murmur.handler.exit_code");

    /** The outcome of a handler's command. */
    public static final AttributeKey<String> HANDLER_OUTCOME = AttributeKey.stringKey("murmur.handler.outcome");

    /** What triggered a handler. */
    public static final AttributeKey<String> HANDLER_TRIGGER = AttributeKey.stringKey("murmur.handler.trigger");

    /** The number of entries that no peer confirmed to a leaving agent. */
    public static final AttributeKey<Long> HANDOVER_UNCONFIRMED_COUNT = AttributeKey.longKey("murmur.handover.unconfirmed.count");

    /** A change to the tree's structure that an agent made or observed. */
    public static final AttributeKey<String> HIERARCHY_CHANGE = AttributeKey.stringKey("murmur.hierarchy.change");

    /** A step in changing the swarm's keys. */
    public static final AttributeKey<String> KEYRING_STEP = AttributeKey.stringKey("murmur.keyring.step");

    /** Why a leader stepped down. */
    public static final AttributeKey<String> LEADER_RESIGNATION_REASON = AttributeKey.stringKey("murmur.leader.resignation.reason");

    /** The kind of trouble (health problem) that an agent reports for the ledger. */
    public static final AttributeKey<String> LEDGER_CAUSE = AttributeKey.stringKey("murmur.ledger.cause");

    /** The index of an entry in a shard's Raft log. */
    public static final AttributeKey<Long> LEDGER_INDEX = AttributeKey.longKey("murmur.ledger.index");

    /** The number of a ledger shard, from 0 to 63. */
    public static final AttributeKey<Long> LEDGER_SHARD = AttributeKey.longKey("murmur.ledger.shard");

    /** Why an agent is a legacy agent. */
    public static final AttributeKey<String> LEGACY_KIND = AttributeKey.stringKey("murmur.legacy.kind");

    /** Whether the swarm has legacy agents of a kind. */
    public static final AttributeKey<String> LEGACY_STATE = AttributeKey.stringKey("murmur.legacy.state");

    /** An operation on a lock or semaphore of the ledger. */
    public static final AttributeKey<String> LOCK_OPERATION = AttributeKey.stringKey("murmur.lock.operation");

    /** The outcome of an operation on a lock. */
    public static final AttributeKey<String> LOCK_OUTCOME = AttributeKey.stringKey("murmur.lock.outcome");

    /** The number of a service's instances, healthy or not. */
    public static final AttributeKey<Long> LOOKUP_INSTANCE_COUNT = AttributeKey.longKey("murmur.lookup.instance.count");

    /** What the index's answer about a service stands for. */
    public static final AttributeKey<String> LOOKUP_OUTCOME = AttributeKey.stringKey("murmur.lookup.outcome");

    /** A member's state before the change. */
    public static final AttributeKey<String> MEMBER_PREVIOUS_STATE = AttributeKey.stringKey("murmur.member.previous_state");

    /** A member's state, as seen by this agent. */
    public static final AttributeKey<String> MEMBER_STATE = AttributeKey.stringKey("murmur.member.state");

    /** The kind of a value that merges. */
    public static final AttributeKey<String> MERGING_KIND = AttributeKey.stringKey("murmur.merging.kind");

    /** The outcome of a request to change a value that merges. */
    public static final AttributeKey<String> MERGING_OUTCOME = AttributeKey.stringKey("murmur.merging.outcome");

    /** The part of the tree protocol that a message belongs to. */
    public static final AttributeKey<String> MESSAGE_FAMILY = AttributeKey.stringKey("murmur.message.family");

    /** The agent's action in multicasting updates through the tree. */
    public static final AttributeKey<String> MULTICAST_STEP = AttributeKey.stringKey("murmur.multicast.step");

    /** The number of owners of expiring keys that were declared gone. */
    public static final AttributeKey<Long> OWNER_COUNT = AttributeKey.longKey("murmur.owner.count");

    /** The number of agents involved in a pattern. */
    public static final AttributeKey<Long> PATTERN_AGENTS = AttributeKey.longKey("murmur.pattern.agents");

    /** The kind of collective behaviour detected in the swarm. */
    public static final AttributeKey<String> PATTERN_KIND = AttributeKey.stringKey("murmur.pattern.kind");

    /** The name of the per-agent keys in which the pattern was detected. */
    public static final AttributeKey<String> PATTERN_SUBJECT = AttributeKey.stringKey("murmur.pattern.subject");

    /** The peer's ID, 64 bits in hexadecimal. */
    public static final AttributeKey<String> PEER_ID = AttributeKey.stringKey("murmur.peer.id");

    /** The peer's human-readable name. */
    public static final AttributeKey<String> PEER_NAME = AttributeKey.stringKey("murmur.peer.name");

    /** The peer's zone, or `-` if it has none. */
    public static final AttributeKey<String> PEER_ZONE = AttributeKey.stringKey("murmur.peer.zone");

    /** The outcome of a failure detector probe. */
    public static final AttributeKey<String> PROBE_OUTCOME = AttributeKey.stringKey("murmur.probe.outcome");

    /** How a query ended at the agent that sent it. */
    public static final AttributeKey<String> QUERY_OUTCOME = AttributeKey.stringKey("murmur.query.outcome");

    /** What produced the response to a query. */
    public static final AttributeKey<String> QUERY_RESPONDER = AttributeKey.stringKey("murmur.query.responder");

    /** The number of responses to a query. */
    public static final AttributeKey<Long> QUERY_RESPONSE_COUNT = AttributeKey.longKey("murmur.query.response.count");

    /** The question's ID, which is the hash of its text, in hexadecimal. */
    public static final AttributeKey<String> QUESTION_ID = AttributeKey.stringKey("murmur.question.id");

    /** The result of a question. */
    public static final AttributeKey<String> QUESTION_OUTCOME = AttributeKey.stringKey("murmur.question.outcome");

    /** The state of an open question. */
    public static final AttributeKey<String> QUESTION_STATE = AttributeKey.stringKey("murmur.question.state");

    /** A value by which a leader ranks its members. Rates, and the shares of requests and exchanges, cover five minutes. */
    public static final AttributeKey<String> ROLLUP_MEASURE = AttributeKey.stringKey("murmur.rollup.measure");

    /** The result of a service's last health check. */
    public static final AttributeKey<String> SERVICE_HEALTH = AttributeKey.stringKey("murmur.service.health");

    /** The name of a service, followed in a check by the instance's ID if it has its own. */
    public static final AttributeKey<String> SERVICE_LABEL = AttributeKey.stringKey("murmur.service.label");

    /** The outcome of merging a received entry. */
    public static final AttributeKey<String> STATE_MERGE_OUTCOME = AttributeKey.stringKey("murmur.state.merge.outcome");

    /** The number of tombstones removed in one collection. */
    public static final AttributeKey<Long> STATE_TOMBSTONE_COUNT = AttributeKey.longKey("murmur.state.tombstone.count");

    /** The stream in which the agent delivered something to an application. */
    public static final AttributeKey<String> STREAM_KIND = AttributeKey.stringKey("murmur.stream.kind");

    /** What happened to a subscription to a service. */
    public static final AttributeKey<String> SUBSCRIPTION_CHANGE = AttributeKey.stringKey("murmur.subscription.change");

    /** The generation of the swarm's leader, which increases when another group becomes the top. */
    public static final AttributeKey<Long> SWARM_GENERATION = AttributeKey.longKey("murmur.swarm.generation");

    /** The name of the swarm that the agent belongs to. */
    public static final AttributeKey<String> SWARM_NAME = AttributeKey.stringKey("murmur.swarm.name");

    /** The name of a team. */
    public static final AttributeKey<String> TEAM_NAME = AttributeKey.stringKey("murmur.team.name");

    /** Where a team's data is stored. */
    public static final AttributeKey<String> TEAM_STORE = AttributeKey.stringKey("murmur.team.store");

    /** How the agent handled a trace context that arrived with an entry or a request. */
    public static final AttributeKey<String> TRACE_CONTEXT_OUTCOME = AttributeKey.stringKey("murmur.trace.context.outcome");

    /** Whether another agent has this agent's identity key. */
    public static final AttributeKey<String> TWIN_STATE = AttributeKey.stringKey("murmur.twin.state");

    /** OpenTelemetry's {@code network.io.direction}. */
    public static final AttributeKey<String> NETWORK_IO_DIRECTION = AttributeKey.stringKey("network.io.direction");

    /** OpenTelemetry's {@code network.local.address}. */
    public static final AttributeKey<String> NETWORK_LOCAL_ADDRESS = AttributeKey.stringKey("network.local.address");

    /** OpenTelemetry's {@code network.local.port}. */
    public static final AttributeKey<Long> NETWORK_LOCAL_PORT = AttributeKey.longKey("network.local.port");

    /** OpenTelemetry's {@code network.peer.address}. */
    public static final AttributeKey<String> NETWORK_PEER_ADDRESS = AttributeKey.stringKey("network.peer.address");

    /** OpenTelemetry's {@code network.peer.port}. */
    public static final AttributeKey<Long> NETWORK_PEER_PORT = AttributeKey.longKey("network.peer.port");

    /** OpenTelemetry's {@code network.protocol.name}. */
    public static final AttributeKey<String> NETWORK_PROTOCOL_NAME = AttributeKey.stringKey("network.protocol.name");

    /** OpenTelemetry's {@code network.protocol.version}. */
    public static final AttributeKey<String> NETWORK_PROTOCOL_VERSION = AttributeKey.stringKey("network.protocol.version");

    /** OpenTelemetry's {@code network.transport}. */
    public static final AttributeKey<String> NETWORK_TRANSPORT = AttributeKey.stringKey("network.transport");

    /** OpenTelemetry's {@code otel.component.name}. */
    public static final AttributeKey<String> OTEL_COMPONENT_NAME = AttributeKey.stringKey("otel.component.name");

    /** OpenTelemetry's {@code otel.component.type}. */
    public static final AttributeKey<String> OTEL_COMPONENT_TYPE = AttributeKey.stringKey("otel.component.type");

    /** OpenTelemetry's {@code otel.span.parent.origin}. */
    public static final AttributeKey<String> OTEL_SPAN_PARENT_ORIGIN = AttributeKey.stringKey("otel.span.parent.origin");

    /** OpenTelemetry's {@code otel.span.sampling_result}. */
    public static final AttributeKey<String> OTEL_SPAN_SAMPLING_RESULT = AttributeKey.stringKey("otel.span.sampling_result");

    /** OpenTelemetry's {@code rpc.response.status_code}. */
    public static final AttributeKey<String> RPC_RESPONSE_STATUS_CODE = AttributeKey.stringKey("rpc.response.status_code");

    /** OpenTelemetry's {@code server.address}. */
    public static final AttributeKey<String> SERVER_ADDRESS = AttributeKey.stringKey("server.address");

    /** OpenTelemetry's {@code server.port}. */
    public static final AttributeKey<Long> SERVER_PORT = AttributeKey.longKey("server.port");

    /** OpenTelemetry's {@code service.criticality}. */
    public static final AttributeKey<String> SERVICE_CRITICALITY = AttributeKey.stringKey("service.criticality");

    /** OpenTelemetry's {@code service.instance.id}. */
    public static final AttributeKey<String> SERVICE_INSTANCE_ID = AttributeKey.stringKey("service.instance.id");

    /** OpenTelemetry's {@code service.name}. */
    public static final AttributeKey<String> SERVICE_NAME = AttributeKey.stringKey("service.name");

    /** OpenTelemetry's {@code service.version}. */
    public static final AttributeKey<String> SERVICE_VERSION = AttributeKey.stringKey("service.version");

    /** OpenTelemetry's {@code telemetry.sdk.language}. */
    public static final AttributeKey<String> TELEMETRY_SDK_LANGUAGE = AttributeKey.stringKey("telemetry.sdk.language");

    /** OpenTelemetry's {@code telemetry.sdk.name}. */
    public static final AttributeKey<String> TELEMETRY_SDK_NAME = AttributeKey.stringKey("telemetry.sdk.name");

    /** OpenTelemetry's {@code telemetry.sdk.version}. */
    public static final AttributeKey<String> TELEMETRY_SDK_VERSION = AttributeKey.stringKey("telemetry.sdk.version");

    /** OpenTelemetry's {@code url.path}. */
    public static final AttributeKey<String> URL_PATH = AttributeKey.stringKey("url.path");

    /** OpenTelemetry's {@code url.query}. */
    public static final AttributeKey<String> URL_QUERY = AttributeKey.stringKey("url.query");

    /** OpenTelemetry's {@code url.scheme}. */
    public static final AttributeKey<String> URL_SCHEME = AttributeKey.stringKey("url.scheme");

    /** OpenTelemetry's {@code user_agent.original}. */
    public static final AttributeKey<String> USER_AGENT_ORIGINAL = AttributeKey.stringKey("user_agent.original");

    /** OpenTelemetry's {@code user_agent.synthetic.type}. */
    public static final AttributeKey<String> USER_AGENT_SYNTHETIC_TYPE = AttributeKey.stringKey("user_agent.synthetic.type");

    private MurmurAttributes() {}

    /** OpenTelemetry's {@code jvm.memory.type}. */
    public enum JvmMemoryType {
        /** Defined by OpenTelemetry. */
        HEAP("heap"),
        /** Defined by OpenTelemetry. */
        NON_HEAP("non_heap");

        private final String value;

        JvmMemoryType(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** OpenTelemetry's {@code jvm.thread.state}. */
    public enum JvmThreadState {
        /** Defined by OpenTelemetry. */
        BLOCKED("blocked"),
        /** Defined by OpenTelemetry. */
        NEW("new"),
        /** Defined by OpenTelemetry. */
        RUNNABLE("runnable"),
        /** Defined by OpenTelemetry. */
        TERMINATED("terminated"),
        /** Defined by OpenTelemetry. */
        TIMED_WAITING("timed_waiting"),
        /** Defined by OpenTelemetry. */
        WAITING("waiting");

        private final String value;

        JvmThreadState(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** The agent's lifecycle state. */
    public enum AgentState {
        /** Created but not started. */
        NEW("new"),
        /** Contacting its seeds. */
        JOINING("joining"),
        /** A member of the swarm. */
        READY("ready"),
        /** Not gossiping, because an older agent has the same identity. */
        SILENT("silent"),
        /** Announcing that it is leaving. */
        LEAVING("leaving"),
        /** No longer a member. */
        LEFT("left");

        private final String value;

        AgentState(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** The kind of trouble (health problem) that an agent reports. */
    public enum AgentTrouble {
        /** The agent cannot persist its state. */
        STORE("store"),
        /** The agent's clock is too far from those of other members. */
        CLOCK("clock"),
        /** Another agent has the same identity key. */
        IDENTITY("identity"),
        /** The agent is nearly out of memory. */
        MEMORY("memory"),
        /** The agent receives datagrams that none of its keys can decrypt. */
        KEY("key"),
        /** No seed has responded yet, or the agent reaches its seeds from an address other than the one it advertises. */
        SEEDS("seeds"),
        /** The telemetry receiver does not accept the agent's exports. */
        TELEMETRY("telemetry"),
        /** The API's token file, certificate or audit log has a problem. */
        API("api"),
        /** The voters cannot decide. Reported once the agent knows of voters. */
        QUORUM("quorum"),
        /** The agent cannot apply the swarm's last change of keys. Reported only while that lasts. */
        KEYRING("keyring"),
        /** The agent cannot obtain or renew its passport, or its delegation is invalid or expires soon. Reported only while that lasts. */
        ENROLMENT("enrolment"),
        /** The agent is in no group, or cannot reach the leader of the swarm. Reported only while that lasts. */
        TREE("tree"),
        /** The roll is invalid, or the library for ballots does not load. Reported only while that lasts. */
        CENSUS("census"),
        /** The agent is not admitted, or has no capacity for revocations. Reported only while that lasts. */
        ADMISSION("admission"),
        /** The program of an embedded agent has failed, or is blocked. Reported only while that lasts. */
        PROGRAM("program"),
        /** The agent repeatedly runs half a second or more late. Reported only while that lasts. */
        OVERLOAD("overload"),
        /** A long-lived join token, or a long-lived passport that the authority signed, expires soon. Reported only while that lasts. */
        RENEWAL("renewal"),
        /** All other members that the agent knows are dead. Reported only while that lasts. */
        ISOLATED("isolated"),
        /** The API has closed connections for lack of buffers. Reported only while that lasts. */
        BUFFERS("buffers"),
        /** The agent discarded values after a long absence, and can still restore them. Reported only while that lasts. */
        DISCARDED("discarded"),
        /** A busy swarm has deferred the join of the agent. Reported only while that lasts. */
        WAITING("waiting"),
        /** The agent collects tombstones for lack of room, and so keeps the swarm's horizon short. Reported only while that lasts. */
        HORIZON("horizon"),
        /** The agent lacks entries that did not fit, so it is unready and rejects reads. Reported only while that lasts. */
        INCOMPLETE("incomplete"),
        /** The agent lacks large values that no peer supplies, or that do not fit. Reported only while that lasts. */
        VALUES("values"),
        /** Writes at the agent keep waiting for the other agents to apply the earlier ones. Reported only while that lasts. */
        THROTTLED("throttled");

        private final String value;

        AgentTrouble(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** An operation on an aggregate, or on the agent's own value for it. */
    public enum AggregateOperation {
        /** An aggregate is defined. */
        DEFINE("define"),
        /** A definition is deleted. */
        DELETE("delete"),
        /** The agent reports a value. */
        REPORT("report"),
        /** The agent withdraws its value. */
        WITHDRAW("withdraw"),
        /** The figures are read. */
        READ("read"),
        /** The figures are read with a proof for one agent. */
        PROVE("prove");

        private final String value;

        AggregateOperation(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** How a call ended. */
    public enum CallOutcome {
        /** The worker responded. */
        OK("ok"),
        /** The worker reported an error. */
        FAILED("failed"),
        /** No worker took it, because none was found, reachable or idle. */
        NOT_STARTED("not_started"),
        /** The caller cancelled it, or its deadline passed. */
        CANCELLED("cancelled"),
        /** The worker or an agent was lost during the call. */
        UNKNOWN("unknown");

        private final String value;

        CallOutcome(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** The agent's part in a call. */
    public enum CallSide {
        /** Its application made the call. */
        CALLER("caller"),
        /** It received the call. */
        CALLEE("callee");

        private final String value;

        CallSide(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** How a census closed. */
    public enum CensusOutcome {
        /** A choice has more than two thirds of the roll's weight. */
        DECIDED("decided"),
        /** No choice can reach a quorum any more. */
        SPLIT("split"),
        /** The deadline passed without a quorum. */
        EXPIRED("expired"),
        /** The asker cancelled the census. */
        CANCELLED("cancelled");

        private final String value;

        CensusOutcome(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** Why a message or an entry of a census was rejected. */
    public enum CensusRejection {
        /** It cannot be decoded or breaks a rule. */
        MALFORMED("malformed"),
        /** A signature is invalid. */
        SIGNATURE("signature"),
        /** Too many censuses are open or too many ballots are waiting. */
        LIMIT("limit");

        private final String value;

        CensusRejection(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** What changed in an agent or in its view of the swarm. */
    public enum ChangeType {
        /** Its lifecycle state changed. */
        LIFECYCLE("lifecycle"),
        /** A member's state changed. */
        MEMBER("member"),
        /** A member was removed from the roster. */
        REMOVAL("removal"),
        /** It incremented its incarnation to refute a suspicion. */
        REFUTATION("refutation"),
        /** A duplicate identity appeared or disappeared. */
        IDENTITY("identity"),
        /** Its local health score changed. */
        AWARENESS("awareness"),
        /** Tombstones were collected. */
        COLLECTION("collection"),
        /** It stepped down as the leader of a group. */
        LEADERSHIP("leadership"),
        /** It moved to another group. */
        REGROUPING("regrouping"),
        /** It split a group that it leads. */
        DIVISION("division"),
        /** It merged a group that it leads into another. */
        MERGER("merger"),
        /** A group in the unit that it leads timed out. */
        LOSS("loss"),
        /** It abandoned a unit that cannot elect a leader. */
        ABANDONMENT("abandonment"),
        /** It started a pre-vote or became a candidate. */
        CANDIDACY("candidacy"),
        /** It granted its vote. */
        VOTE("vote"),
        /** It acquired the leader lease of a group. */
        LEASE("lease"),
        /** It learned of a group's leader. */
        FOLLOWING("following"),
        /** The voting members of a group changed. */
        CONFIGURATION("configuration"),
        /** A group joined the unit that it leads, or has new nodes. */
        LISTING("listing"),
        /** It redirected a joining agent. */
        REFERRAL("referral"),
        /** Its system clock, or the skew from other members, changed. */
        CLOCK("clock"),
        /** It learned that a group is lost. */
        GROUP_LOST("group_lost"),
        /** It learned that a lost group has returned. */
        GROUP_RETURNED("group_returned"),
        /** It learned that a lost group was forgotten. */
        GROUP_FORGOTTEN("group_forgotten"),
        /** It began a generation as the swarm's leader. */
        GENERATION("generation"),
        /** It dissolved a top unit that had a single group. */
        DISSOLUTION("dissolution"),
        /** It learned that the swarm has legacy agents, or has none left. */
        LEGACY("legacy"),
        /** A subscription to a service changed. */
        SUBSCRIPTION("subscription"),
        /** It dropped facts of former members, or wrote its own again. */
        FACTS("facts"),
        /** It declared owners of expiring keys gone. */
        OWNERS("owners"),
        /** It ended the handover of its entries and values as it left. */
        HANDOVER("handover"),
        /** It refused a message or a claim that it could not trust. */
        REFUSAL("refusal");

        private final String value;

        ChangeType(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** How a service's health is checked. */
    public enum CheckKind {
        /** An HTTP request. */
        HTTP("http"),
        /** A TCP connection. */
        TCP("tcp"),
        /** A command. */
        COMMAND("command");

        private final String value;

        CheckKind(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** What happened to an agent's clock. */
    public enum ClockChange {
        /** The machine was suspended. */
        SLEPT("slept"),
        /** The system clock was stepped. */
        SET("set"),
        /** The skew from other members exceeds the limit. */
        DIFFERS("differs"),
        /** The skew is within the limit again. */
        AGREES("agrees");

        private final String value;

        ClockChange(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** The outcome of fetching a large value. */
    public enum ContentFetchOutcome {
        /** The value was received and matches its hash. */
        FETCHED("fetched"),
        /** No peer returned it. */
        MISSING("missing");

        private final String value;

        ContentFetchOutcome(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** The outcome of counting the swarm. */
    public enum CountOutcome {
        /** The count covers the entire swarm. */
        WHOLE("whole"),
        /** The count covers part of the swarm. */
        PARTIAL("partial"),
        /** No leader responded. */
        UNANSWERED("unanswered");

        private final String value;

        CountOutcome(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** What an agent did with a post-quantum countersignature. */
    public enum CountersignatureStep {
        /** It countersigned a block as a voter. */
        SIGNED("signed"),
        /** It collected a valid countersignature. */
        VERIFIED("verified"),
        /** A voter's key was not the attested one, or its signature was invalid. */
        REJECTED("rejected");

        private final String value;

        CountersignatureStep(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** The outcome of a DNS query. */
    public enum DnsOutcome {
        /** The response has at least one record. */
        FOUND("found"),
        /** The name or record does not exist. */
        EMPTY("empty"),
        /** The query is malformed or not for this server. */
        REFUSED("refused");

        private final String value;

        DnsOutcome(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** A step that an agent took or observed in a group's election. */
    public enum ElectionStep {
        /** It started a pre-vote. */
        ASKED("asked"),
        /** It became a candidate. */
        STOOD("stood"),
        /** It won the term. */
        WON("won"),
        /** It acquired the leader lease. */
        LEASE_BEGAN("lease_began"),
        /** It stepped down. */
        STEPPED_DOWN("stepped_down"),
        /** It transferred leadership. */
        HANDED_OVER("handed_over"),
        /** It learned of the leader. */
        FOLLOWED("followed"),
        /** It granted its vote. */
        VOTED("voted"),
        /** A new configuration took effect. */
        CONFIGURED("configured"),
        /** It was removed from the configuration. */
        REMOVED("removed");

        private final String value;

        ElectionStep(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** Which agents have the entry, unless all do. */
    public enum EntryScope {
        /** The writer's group. */
        GROUP("group"),
        /** Only the writer. */
        AGENT("agent");

        private final String value;

        EntryScope(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** The result of comparing digests. */
    public enum ExchangeAgreement {
        /** Both agents have the same state. */
        SAME("same"),
        /** Their states differ. */
        DIFFERENT("different");

        private final String value;

        ExchangeAgreement(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** The outcome of a digest exchange that the agent initiated. */
    public enum ExchangeOutcome {
        /** Both agents have the same state. */
        SAME("same"),
        /** Their states differ. */
        DIFFERENT("different"),
        /** The peer did not respond before the next round. */
        UNANSWERED("unanswered");

        private final String value;

        ExchangeOutcome(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** What an agent did with facts: the entries with a member's tags, services, load and keys. */
    public enum FactAction {
        /** It removed those of agents that are not in its group. */
        DROPPED("dropped"),
        /** It wrote its own again, because its group may lack them. */
        REWRITTEN("rewritten");

        private final String value;

        FactAction(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** What a gather asks every group. */
    public enum GatherKind {
        /** A page of members. */
        MEMBERS("members"),
        /** The best agents for a task. */
        BEST("best"),
        /** The number of members by status or by keys. */
        TALLY("tally"),
        /** The number of agents that have an entry. */
        HOLDERS("holders"),
        /** The figures of the values that agents report under one name. */
        AGGREGATE("aggregate"),
        /** To forget a dead member. */
        FORGET("forget"),
        /** A page of service names. */
        SERVICES("services"),
        /** A page of a service's instances. */
        INSTANCES("instances"),
        /** Any other question. */
        OTHER("other");

        private final String value;

        GatherKind(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** How a gather ended. */
    public enum GatherOutcome {
        /** The answer covers the entire swarm. */
        WHOLE("whole"),
        /** Some groups or agents are missing, or the tree is changing. */
        PARTIAL("partial"),
        /** The top did not respond in time. */
        CUT_OFF("cut_off"),
        /** Too many gathers were running. */
        THROTTLED("throttled"),
        /** The question does not fit into a datagram. */
        TOO_LARGE("too_large");

        private final String value;

        GatherOutcome(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** The outcome of a handler's command. */
    public enum HandlerOutcome {
        /** It exited with code 0, or with a code that is a choice of its question. */
        SUCCEEDED("succeeded"),
        /** It failed to start, timed out or exited with another code. */
        FAILED("failed"),
        /** It was not run, because the queue was full. */
        DROPPED("dropped");

        private final String value;

        HandlerOutcome(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** What triggered a handler. */
    public enum HandlerTrigger {
        /** A member joined. */
        MEMBER_JOINED("member_joined"),
        /** A dead or departed member returned. */
        MEMBER_RETURNED("member_returned"),
        /** A member was declared dead. */
        MEMBER_DEAD("member_dead"),
        /** A member left. */
        MEMBER_LEFT("member_left"),
        /** The leader changed. */
        LEADER_CHANGED("leader_changed"),
        /** A group was lost. */
        GROUP_LOST("group_lost"),
        /** A lost group returned or was forgotten. */
        GROUP_RESOLVED("group_resolved"),
        /** A trouble began. */
        TROUBLE("trouble"),
        /** A trouble ended. */
        TROUBLE_ENDED("trouble_ended"),
        /** A pattern was detected. */
        PATTERN("pattern"),
        /** An event arrived. */
        EVENT("event"),
        /** A query arrived. */
        QUERY("query"),
        /** A question awaits the agent's vote. */
        QUESTION("question"),
        /** A call arrived. */
        CALL("call");

        private final String value;

        HandlerTrigger(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** A change to the tree's structure that an agent made or observed. */
    public enum HierarchyChange {
        /** It moved to another group. */
        REGROUPING("regrouping"),
        /** It split the group that it leads. */
        DIVISION("division"),
        /** It merged the group that it leads into another. */
        MERGER("merger"),
        /** A group joined the unit that it leads. */
        LISTING("listing"),
        /** A group in that unit has new nodes. */
        UPDATE("update"),
        /** A group in that unit timed out. */
        LOSS("loss"),
        /** It abandoned its parent unit, which cannot elect a leader. */
        ABANDONMENT("abandonment"),
        /** It redirected a joining agent. */
        REFERRAL("referral"),
        /** It learned that a group anywhere in the swarm is lost. */
        GROUP_LOST("group_lost"),
        /** It learned that a lost group has returned. */
        GROUP_RETURNED("group_returned"),
        /** It learned that a lost group was forgotten. */
        GROUP_FORGOTTEN("group_forgotten"),
        /** It began a generation as the swarm's leader. */
        GENERATION("generation"),
        /** It dissolved a top unit that had a single group. */
        DISSOLUTION("dissolution"),
        /** It learned that the swarm has legacy agents, or has none left. */
        LEGACY("legacy");

        private final String value;

        HierarchyChange(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** A step in changing the swarm's keys. */
    public enum KeyringStep {
        /** A new key is distributed. */
        ADD("add"),
        /** An existing key is distributed. */
        SHARE("share"),
        /** A key becomes the primary. */
        USE("use"),
        /** A key is removed. */
        REMOVE("remove");

        private final String value;

        KeyringStep(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** Why a leader stepped down. */
    public enum LeaderResignationReason {
        /** Its lease expired, because no majority responded in time. */
        LEASE_ENDED("lease_ended"),
        /** It saw a higher term. */
        HIGHER_TERM("higher_term"),
        /** It transferred leadership. */
        HANDED_OVER("handed_over"),
        /** It left. */
        LEFT("left");

        private final String value;

        LeaderResignationReason(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** The kind of trouble (health problem) that an agent reports for the ledger. */
    public enum LedgerCause {
        /** The agent has not founded (bootstrapped) or discovered a ledger yet. */
        NOT_FOUNDED("not_founded"),
        /** An agent in the swarm belongs to a different ledger. */
        OTHER_LEDGER("other_ledger"),
        /** A shard has no leader that the agent can reach. */
        NO_LEADER("no_leader"),
        /** A member of a shard does not respond to its leader, or is lagging. */
        DEGRADED("degraded"),
        /** A replica cannot write to its disk, or has corrupt files. */
        STORAGE("storage"),
        /** A shard is at 90 % of its size limit, or is outgrowing the heap. */
        NEARLY_FULL("nearly_full");

        private final String value;

        LedgerCause(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** Why an agent is a legacy agent. */
    public enum LegacyKind {
        /** It is still flat, in a swarm that is becoming a tree. */
        FLAT("flat");

        private final String value;

        LegacyKind(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** Whether the swarm has legacy agents of a kind. */
    public enum LegacyState {
        /** It has at least one. */
        PRESENT("present"),
        /** It has none left. */
        GONE("gone");

        private final String value;

        LegacyState(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** An operation on a lock or semaphore of the ledger. */
    public enum LockOperation {
        /** An acquisition, including the wait. */
        ACQUIRE("acquire"),
        /** A release. */
        RELEASE("release");

        private final String value;

        LockOperation(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** The outcome of an operation on a lock. */
    public enum LockOutcome {
        /** The session holds the lock. */
        ACQUIRED("acquired"),
        /** Other sessions held the lock until the wait ended. */
        HELD("held"),
        /** The session released the lock. */
        RELEASED("released"),
        /** The session did not hold the lock that it tried to release. */
        NOT_HELD("not_held"),
        /** The ledger rejected the request, or did not respond. */
        FAILED("failed");

        private final String value;

        LockOutcome(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** What the index's answer about a service stands for. */
    public enum LookupOutcome {
        /** It is current, and covers the entire swarm. */
        WHOLE("whole"),
        /** It is current, but some groups are missing. */
        PARTIAL("partial"),
        /** The top is unreachable, so distant instances are the last known ones. */
        STALE("stale"),
        /** The top has never responded, so distant instances are unknown. */
        UNKNOWN("unknown");

        private final String value;

        LookupOutcome(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** A member's state before the change. */
    public enum MemberPreviousState {
        /** It was running. */
        ALIVE("alive"),
        /** It was suspected to have failed. */
        SUSPECT("suspect"),
        /** It had been declared dead. */
        DEAD("dead"),
        /** It had left. */
        LEFT("left");

        private final String value;

        MemberPreviousState(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** A member's state, as seen by this agent. */
    public enum MemberState {
        /** It is running. */
        ALIVE("alive"),
        /** It is suspected to have failed. */
        SUSPECT("suspect"),
        /** It was declared dead. */
        DEAD("dead"),
        /** It left gracefully. */
        LEFT("left");

        private final String value;

        MemberState(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** The kind of a value that merges. */
    public enum MergingKind {
        /** A counter. */
        COUNTER("counter"),
        /** A set. */
        SET("set"),
        /** A map. */
        MAP("map"),
        /** A maximum. */
        MAXIMUM("maximum"),
        /** A minimum. */
        MINIMUM("minimum");

        private final String value;

        MergingKind(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** The outcome of a request to change a value that merges. */
    public enum MergingOutcome {
        /** The change was applied, or the value already included it. */
        APPLIED("applied"),
        /** The change was refused: a wrong kind, a limit, or an agent that accepts no writes. */
        REFUSED("refused");

        private final String value;

        MergingOutcome(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** The part of the tree protocol that a message belongs to. */
    public enum MessageFamily {
        /** Leader election. */
        ELECTION("election"),
        /** Multicast of updates. */
        MULTICAST("multicast"),
        /** Maintenance of the tree's structure. */
        TREE("tree");

        private final String value;

        MessageFamily(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** The agent's action in multicasting updates through the tree. */
    public enum MulticastStep {
        /** It accepted jobs to forward. */
        CARRIED("carried"),
        /** It announced entries to some members of its group. */
        ANNOUNCED("announced"),
        /** It abandoned a job that was never acknowledged. */
        ABANDONED("abandoned");

        private final String value;

        MulticastStep(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** The kind of collective behaviour detected in the swarm. */
    public enum PatternKind {
        /** The same agents repeatedly write at the same time. */
        LOCKSTEP("lockstep"),
        /** Members fail one after another. */
        CASCADE("cascade"),
        /** Agents with different values converged on one. */
        CONVERGENCE("convergence"),
        /** Agents that agreed are split between two values. */
        SPLIT("split"),
        /** One agent's values are outliers. */
        ANOMALY("anomaly"),
        /** Most agents switched to the same value within seconds. */
        HERDING("herding");

        private final String value;

        PatternKind(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** The outcome of a failure detector probe. */
    public enum ProbeOutcome {
        /** The target responded. */
        DIRECT("direct"),
        /** The target responded through a relay. */
        INDIRECT("indirect"),
        /** The target did not respond. */
        FAILED("failed");

        private final String value;

        ProbeOutcome(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** How a query ended at the agent that sent it. */
    public enum QueryOutcome {
        /** Every expected agent responded. */
        COMPLETE("complete"),
        /** Some expected agents did not respond in time. */
        INCOMPLETE("incomplete"),
        /** The number of agents to expect was unknown, so the query ran until its timeout. */
        UNCOUNTED("uncounted");

        private final String value;

        QueryOutcome(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** What produced the response to a query. */
    public enum QueryResponder {
        /** A configured handler. */
        HANDLER("handler"),
        /** The agent itself. */
        BUILT_IN("built_in"),
        /** A program that subscribed through the API. */
        PROGRAM("program");

        private final String value;

        QueryResponder(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** The result of a question. */
    public enum QuestionOutcome {
        /** A quorum of voters made the same choice. */
        DECIDED("decided"),
        /** The deadline passed before any choice had a quorum. */
        NO_QUORUM("no_quorum"),
        /** Its author cancelled it. */
        CANCELLED("cancelled");

        private final String value;

        QuestionOutcome(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** The state of an open question. */
    public enum QuestionState {
        /** Voters are casting their ballots. */
        ANSWERING("answering"),
        /** A quorum has made the same choice or the deadline has passed, and the voters are agreeing on the result. */
        DUE("due");

        private final String value;

        QuestionState(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** A value by which a leader ranks its members. Rates, and the shares of requests and exchanges, cover five minutes. */
    public enum RollupMeasure {
        /** The local health score. */
        AWARENESS("awareness"),
        /** The share of the heap in use after a collection. */
        HEAP("heap"),
        /** The seconds until the passport expires. The lowest are the worst. */
        PASSPORT("passport"),
        /** The number of services that fail their checks. */
        UNHEALTHY_SERVICES("unhealthy_services"),
        /** Failed or dropped runs per second. */
        FAILED_HANDLERS("failed_handlers"),
        /** The share of API requests that failed. */
        FAILED_REQUESTS("failed_requests"),
        /** The share of exchanges without a response. */
        UNANSWERED_EXCHANGES("unanswered_exchanges"),
        /** Throttled datagrams per second. */
        THROTTLED_DATAGRAMS("throttled_datagrams"),
        /** Invalid datagrams per second. */
        INVALID_DATAGRAMS("invalid_datagrams"),
        /** Forged entries per second. */
        FORGED_ENTRIES("forged_entries"),
        /** Dropped spans per second. */
        DROPPED_SPANS("dropped_spans");

        private final String value;

        RollupMeasure(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** The result of a service's last health check. */
    public enum ServiceHealth {
        /** The service is returned by lookups. */
        HEALTHY("healthy"),
        /** The check failed or has not completed yet. */
        UNHEALTHY("unhealthy");

        private final String value;

        ServiceHealth(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** The outcome of merging a received entry. */
    public enum StateMergeOutcome {
        /** It was merged into the state. */
        APPLIED("applied"),
        /** The agent already has it. */
        DUPLICATE("duplicate"),
        /** The agent has a newer version. */
        STALE("stale"),
        /** It is behind the watermark, so it counts as deleted. */
        BEHIND_WATERMARK("behind_watermark"),
        /** Its version is too far in the future. */
        AHEAD_OF_TIME("ahead_of_time"),
        /** Its seal (signature) is not its owner's. */
        FORGED("forged"),
        /** Its key or value exceeds the size limit. */
        TOO_LARGE("too_large"),
        /** The state has reached a capacity limit. */
        FULL("full"),
        /** Its scope does not extend from the sender to this agent. */
        OUT_OF_SCOPE("out_of_scope");

        private final String value;

        StateMergeOutcome(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** The stream in which the agent delivered something to an application. */
    public enum StreamKind {
        /** A watch of entries. */
        WATCH("watch"),
        /** A watch of events. */
        EVENT("event"),
        /** A subscription to queries. */
        QUERY("query");

        private final String value;

        StreamKind(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** What happened to a subscription to a service. */
    public enum SubscriptionChange {
        /** It received another answer. */
        UPDATED("updated"),
        /** It ended, because nobody looked the service up. */
        EXPIRED("expired"),
        /** It ended early, to make room for another. */
        EVICTED("evicted"),
        /** The agent, as a leader, ignored another agent's subscription, because it has too many. */
        REFUSED("refused");

        private final String value;

        SubscriptionChange(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** Where a team's data is stored. */
    public enum TeamStore {
        /** In entries, including recently deleted ones. */
        GOSSIP("gossip"),
        /** In the ledger. */
        LEDGER("ledger");

        private final String value;

        TeamStore(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** How the agent handled a trace context that arrived with an entry or a request. */
    public enum TraceContextOutcome {
        /** The trace was continued. */
        FOLLOWED("followed"),
        /** The trace was not sampled. */
        NOT_PICKED("not_picked"),
        /** The agent had reached its rate limit for traces. */
        LIMITED("limited");

        private final String value;

        TraceContextOutcome(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** Whether another agent has this agent's identity key. */
    public enum TwinState {
        /** A duplicate responded. */
        NOTICED("noticed"),
        /** The duplicate stopped responding. */
        GONE("gone");

        private final String value;

        TwinState(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** OpenTelemetry's {@code network.io.direction}. */
    public enum NetworkIoDirection {
        /** Defined by OpenTelemetry. */
        RECEIVE("receive"),
        /** Defined by OpenTelemetry. */
        TRANSMIT("transmit");

        private final String value;

        NetworkIoDirection(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** OpenTelemetry's {@code network.transport}. */
    public enum NetworkTransport {
        /** Defined by OpenTelemetry. */
        PIPE("pipe"),
        /** Defined by OpenTelemetry. */
        QUIC("quic"),
        /** Defined by OpenTelemetry. */
        TCP("tcp"),
        /** Defined by OpenTelemetry. */
        UDP("udp"),
        /** Defined by OpenTelemetry. */
        UNIX("unix");

        private final String value;

        NetworkTransport(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** OpenTelemetry's {@code otel.component.type}. */
    public enum OtelComponentType {
        /** Defined by OpenTelemetry. */
        BATCHING_LOG_PROCESSOR("batching_log_processor"),
        /** Defined by OpenTelemetry. */
        BATCHING_SPAN_PROCESSOR("batching_span_processor"),
        /** Defined by OpenTelemetry. */
        OTLP_GRPC_LOG_EXPORTER("otlp_grpc_log_exporter"),
        /** Defined by OpenTelemetry. */
        OTLP_GRPC_METRIC_EXPORTER("otlp_grpc_metric_exporter"),
        /** Defined by OpenTelemetry. */
        OTLP_GRPC_SPAN_EXPORTER("otlp_grpc_span_exporter"),
        /** Defined by OpenTelemetry. */
        OTLP_HTTP_JSON_LOG_EXPORTER("otlp_http_json_log_exporter"),
        /** Defined by OpenTelemetry. */
        OTLP_HTTP_JSON_METRIC_EXPORTER("otlp_http_json_metric_exporter"),
        /** Defined by OpenTelemetry. */
        OTLP_HTTP_JSON_SPAN_EXPORTER("otlp_http_json_span_exporter"),
        /** Defined by OpenTelemetry. */
        OTLP_HTTP_LOG_EXPORTER("otlp_http_log_exporter"),
        /** Defined by OpenTelemetry. */
        OTLP_HTTP_METRIC_EXPORTER("otlp_http_metric_exporter"),
        /** Defined by OpenTelemetry. */
        OTLP_HTTP_SPAN_EXPORTER("otlp_http_span_exporter"),
        /** Defined by OpenTelemetry. */
        PERIODIC_METRIC_READER("periodic_metric_reader"),
        /** Defined by OpenTelemetry. */
        PROMETHEUS_HTTP_TEXT_METRIC_EXPORTER("prometheus_http_text_metric_exporter"),
        /** Defined by OpenTelemetry. */
        SIMPLE_LOG_PROCESSOR("simple_log_processor"),
        /** Defined by OpenTelemetry. */
        SIMPLE_SPAN_PROCESSOR("simple_span_processor"),
        /** Defined by OpenTelemetry. */
        ZIPKIN_HTTP_SPAN_EXPORTER("zipkin_http_span_exporter");

        private final String value;

        OtelComponentType(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** OpenTelemetry's {@code otel.span.parent.origin}. */
    public enum OtelSpanParentOrigin {
        /** Defined by OpenTelemetry. */
        LOCAL("local"),
        /** Defined by OpenTelemetry. */
        NONE("none"),
        /** Defined by OpenTelemetry. */
        REMOTE("remote");

        private final String value;

        OtelSpanParentOrigin(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** OpenTelemetry's {@code otel.span.sampling_result}. */
    public enum OtelSpanSamplingResult {
        /** Defined by OpenTelemetry. */
        DROP("DROP"),
        /** Defined by OpenTelemetry. */
        RECORD_AND_SAMPLE("RECORD_AND_SAMPLE"),
        /** Defined by OpenTelemetry. */
        RECORD_ONLY("RECORD_ONLY");

        private final String value;

        OtelSpanSamplingResult(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** OpenTelemetry's {@code service.criticality}. */
    public enum ServiceCriticality {
        /** Defined by OpenTelemetry. */
        CRITICAL("critical"),
        /** Defined by OpenTelemetry. */
        HIGH("high"),
        /** Defined by OpenTelemetry. */
        LOW("low"),
        /** Defined by OpenTelemetry. */
        MEDIUM("medium");

        private final String value;

        ServiceCriticality(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** OpenTelemetry's {@code telemetry.sdk.language}. */
    public enum TelemetrySdkLanguage {
        /** Defined by OpenTelemetry. */
        CPP("cpp"),
        /** Defined by OpenTelemetry. */
        DOTNET("dotnet"),
        /** Defined by OpenTelemetry. */
        ERLANG("erlang"),
        /** Defined by OpenTelemetry. */
        GO("go"),
        /** Defined by OpenTelemetry. */
        JAVA("java"),
        /** Defined by OpenTelemetry. */
        KOTLIN("kotlin"),
        /** Defined by OpenTelemetry. */
        NODEJS("nodejs"),
        /** Defined by OpenTelemetry. */
        PHP("php"),
        /** Defined by OpenTelemetry. */
        PYTHON("python"),
        /** Defined by OpenTelemetry. */
        RUBY("ruby"),
        /** Defined by OpenTelemetry. */
        RUST("rust"),
        /** Defined by OpenTelemetry. */
        SWIFT("swift"),
        /** Defined by OpenTelemetry. */
        WEBJS("webjs");

        private final String value;

        TelemetrySdkLanguage(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** OpenTelemetry's {@code user_agent.synthetic.type}. */
    public enum UserAgentSyntheticType {
        /** Defined by OpenTelemetry. */
        BOT("bot"),
        /** Defined by OpenTelemetry. */
        TEST("test");

        private final String value;

        UserAgentSyntheticType(String value) {
            this.value = value;
        }

        /** Returns the exported value. */
        public String value() {
            return value;
        }
    }

    /** The attribute declarations. */
    static final class Declared {
        static final Attribute CLIENT_ADDRESS = new Attribute(MurmurAttributes.CLIENT_ADDRESS, List.of(), Stability.STABLE);
        static final Attribute CLIENT_PORT = new Attribute(MurmurAttributes.CLIENT_PORT, List.of(), Stability.STABLE);
        static final Attribute ENDUSER_ID = new Attribute(MurmurAttributes.ENDUSER_ID, List.of(), Stability.DEVELOPMENT);
        static final Attribute ERROR_TYPE = new Attribute(MurmurAttributes.ERROR_TYPE, List.of("_OTHER"), Stability.STABLE);
        static final Attribute HTTP_REQUEST_BODY_SIZE = new Attribute(MurmurAttributes.HTTP_REQUEST_BODY_SIZE, List.of(), Stability.DEVELOPMENT);
        static final Attribute HTTP_REQUEST_METHOD = new Attribute(MurmurAttributes.HTTP_REQUEST_METHOD, List.of("CONNECT", "DELETE", "GET", "HEAD", "OPTIONS", "PATCH", "POST", "PUT", "QUERY", "TRACE", "_OTHER"), Stability.STABLE);
        static final Attribute HTTP_REQUEST_METHOD_ORIGINAL = new Attribute(MurmurAttributes.HTTP_REQUEST_METHOD_ORIGINAL, List.of(), Stability.STABLE);
        static final Attribute HTTP_REQUEST_SIZE = new Attribute(MurmurAttributes.HTTP_REQUEST_SIZE, List.of(), Stability.DEVELOPMENT);
        static final Attribute HTTP_RESPONSE_BODY_SIZE = new Attribute(MurmurAttributes.HTTP_RESPONSE_BODY_SIZE, List.of(), Stability.DEVELOPMENT);
        static final Attribute HTTP_RESPONSE_SIZE = new Attribute(MurmurAttributes.HTTP_RESPONSE_SIZE, List.of(), Stability.DEVELOPMENT);
        static final Attribute HTTP_RESPONSE_STATUS_CODE = new Attribute(MurmurAttributes.HTTP_RESPONSE_STATUS_CODE, List.of(), Stability.STABLE);
        static final Attribute HTTP_ROUTE = new Attribute(MurmurAttributes.HTTP_ROUTE, List.of(), Stability.STABLE);
        static final Attribute JVM_GC_ACTION = new Attribute(MurmurAttributes.JVM_GC_ACTION, List.of(), Stability.STABLE);
        static final Attribute JVM_GC_CAUSE = new Attribute(MurmurAttributes.JVM_GC_CAUSE, List.of(), Stability.DEVELOPMENT);
        static final Attribute JVM_GC_NAME = new Attribute(MurmurAttributes.JVM_GC_NAME, List.of(), Stability.STABLE);
        static final Attribute JVM_MEMORY_POOL_NAME = new Attribute(MurmurAttributes.JVM_MEMORY_POOL_NAME, List.of(), Stability.STABLE);
        static final Attribute JVM_MEMORY_TYPE = new Attribute(MurmurAttributes.JVM_MEMORY_TYPE, List.of("heap", "non_heap"), Stability.STABLE);
        static final Attribute JVM_THREAD_DAEMON = new Attribute(MurmurAttributes.JVM_THREAD_DAEMON, List.of(), Stability.STABLE);
        static final Attribute JVM_THREAD_STATE = new Attribute(MurmurAttributes.JVM_THREAD_STATE, List.of("blocked", "new", "runnable", "terminated", "timed_waiting", "waiting"), Stability.STABLE);
        static final Attribute AGENT_AWARENESS_SCORE = new Attribute(MurmurAttributes.AGENT_AWARENESS_SCORE, List.of(), Stability.DEVELOPMENT);
        static final Attribute AGENT_ID = new Attribute(MurmurAttributes.AGENT_ID, List.of(), Stability.DEVELOPMENT);
        static final Attribute AGENT_INCARNATION = new Attribute(MurmurAttributes.AGENT_INCARNATION, List.of(), Stability.DEVELOPMENT);
        static final Attribute AGENT_NAME = new Attribute(MurmurAttributes.AGENT_NAME, List.of(), Stability.DEVELOPMENT);
        static final Attribute AGENT_STATE = new Attribute(MurmurAttributes.AGENT_STATE, List.of("new", "joining", "ready", "silent", "leaving", "left"), Stability.DEVELOPMENT);
        static final Attribute AGENT_TROUBLE = new Attribute(MurmurAttributes.AGENT_TROUBLE, List.of("store", "clock", "identity", "memory", "key", "seeds", "telemetry", "api", "quorum", "keyring", "enrolment", "tree", "census", "admission", "program", "overload", "renewal", "isolated", "buffers", "discarded", "waiting", "horizon", "incomplete", "values", "throttled"), Stability.DEVELOPMENT);
        static final Attribute AGENT_ZONE = new Attribute(MurmurAttributes.AGENT_ZONE, List.of(), Stability.DEVELOPMENT);
        static final Attribute AGGREGATE_OPERATION = new Attribute(MurmurAttributes.AGGREGATE_OPERATION, List.of("define", "delete", "report", "withdraw", "read", "prove"), Stability.DEVELOPMENT);
        static final Attribute CALL_OUTCOME = new Attribute(MurmurAttributes.CALL_OUTCOME, List.of("ok", "failed", "not_started", "cancelled", "unknown"), Stability.DEVELOPMENT);
        static final Attribute CALL_SIDE = new Attribute(MurmurAttributes.CALL_SIDE, List.of("caller", "callee"), Stability.DEVELOPMENT);
        static final Attribute CENSUS_OUTCOME = new Attribute(MurmurAttributes.CENSUS_OUTCOME, List.of("decided", "split", "expired", "cancelled"), Stability.DEVELOPMENT);
        static final Attribute CENSUS_REJECTION = new Attribute(MurmurAttributes.CENSUS_REJECTION, List.of("malformed", "signature", "limit"), Stability.DEVELOPMENT);
        static final Attribute CHANGE_TYPE = new Attribute(MurmurAttributes.CHANGE_TYPE, List.of("lifecycle", "member", "removal", "refutation", "identity", "awareness", "collection", "leadership", "regrouping", "division", "merger", "loss", "abandonment", "candidacy", "vote", "lease", "following", "configuration", "listing", "referral", "clock", "group_lost", "group_returned", "group_forgotten", "generation", "dissolution", "legacy", "subscription", "facts", "owners", "handover", "refusal"), Stability.DEVELOPMENT);
        static final Attribute CHECK_KIND = new Attribute(MurmurAttributes.CHECK_KIND, List.of("http", "tcp", "command"), Stability.DEVELOPMENT);
        static final Attribute CLOCK_CHANGE = new Attribute(MurmurAttributes.CLOCK_CHANGE, List.of("slept", "set", "differs", "agrees"), Stability.DEVELOPMENT);
        static final Attribute CONTENT_FETCH_OUTCOME = new Attribute(MurmurAttributes.CONTENT_FETCH_OUTCOME, List.of("fetched", "missing"), Stability.DEVELOPMENT);
        static final Attribute CONTENT_HASH = new Attribute(MurmurAttributes.CONTENT_HASH, List.of(), Stability.DEVELOPMENT);
        static final Attribute COUNT_OUTCOME = new Attribute(MurmurAttributes.COUNT_OUTCOME, List.of("whole", "partial", "unanswered"), Stability.DEVELOPMENT);
        static final Attribute COUNTERSIGNATURE_STEP = new Attribute(MurmurAttributes.COUNTERSIGNATURE_STEP, List.of("signed", "verified", "rejected"), Stability.DEVELOPMENT);
        static final Attribute COVERAGE_AGENTS = new Attribute(MurmurAttributes.COVERAGE_AGENTS, List.of(), Stability.DEVELOPMENT);
        static final Attribute COVERAGE_GROUPS = new Attribute(MurmurAttributes.COVERAGE_GROUPS, List.of(), Stability.DEVELOPMENT);
        static final Attribute COVERAGE_MISSING_AGENTS = new Attribute(MurmurAttributes.COVERAGE_MISSING_AGENTS, List.of(), Stability.DEVELOPMENT);
        static final Attribute COVERAGE_MISSING_GROUPS = new Attribute(MurmurAttributes.COVERAGE_MISSING_GROUPS, List.of(), Stability.DEVELOPMENT);
        static final Attribute DNS_NAME = new Attribute(MurmurAttributes.DNS_NAME, List.of(), Stability.DEVELOPMENT);
        static final Attribute DNS_OUTCOME = new Attribute(MurmurAttributes.DNS_OUTCOME, List.of("found", "empty", "refused"), Stability.DEVELOPMENT);
        static final Attribute ELECTION_STEP = new Attribute(MurmurAttributes.ELECTION_STEP, List.of("asked", "stood", "won", "lease_began", "stepped_down", "handed_over", "followed", "voted", "configured", "removed"), Stability.DEVELOPMENT);
        static final Attribute ELECTION_TERM = new Attribute(MurmurAttributes.ELECTION_TERM, List.of(), Stability.DEVELOPMENT);
        static final Attribute ENTRY_DELAY = new Attribute(MurmurAttributes.ENTRY_DELAY, List.of(), Stability.DEVELOPMENT);
        static final Attribute ENTRY_KEY = new Attribute(MurmurAttributes.ENTRY_KEY, List.of(), Stability.DEVELOPMENT);
        static final Attribute ENTRY_OWNER_ID = new Attribute(MurmurAttributes.ENTRY_OWNER_ID, List.of(), Stability.DEVELOPMENT);
        static final Attribute ENTRY_SCOPE = new Attribute(MurmurAttributes.ENTRY_SCOPE, List.of("group", "agent"), Stability.DEVELOPMENT);
        static final Attribute ENTRY_VERSION = new Attribute(MurmurAttributes.ENTRY_VERSION, List.of(), Stability.DEVELOPMENT);
        static final Attribute EXCHANGE_AGREEMENT = new Attribute(MurmurAttributes.EXCHANGE_AGREEMENT, List.of("same", "different"), Stability.DEVELOPMENT);
        static final Attribute EXCHANGE_COUNT = new Attribute(MurmurAttributes.EXCHANGE_COUNT, List.of(), Stability.DEVELOPMENT);
        static final Attribute EXCHANGE_ID = new Attribute(MurmurAttributes.EXCHANGE_ID, List.of(), Stability.DEVELOPMENT);
        static final Attribute EXCHANGE_OUTCOME = new Attribute(MurmurAttributes.EXCHANGE_OUTCOME, List.of("same", "different", "unanswered"), Stability.DEVELOPMENT);
        static final Attribute FACT_ACTION = new Attribute(MurmurAttributes.FACT_ACTION, List.of("dropped", "rewritten"), Stability.DEVELOPMENT);
        static final Attribute FACT_COUNT = new Attribute(MurmurAttributes.FACT_COUNT, List.of(), Stability.DEVELOPMENT);
        static final Attribute GATHER_CHILD_COUNT = new Attribute(MurmurAttributes.GATHER_CHILD_COUNT, List.of(), Stability.DEVELOPMENT);
        static final Attribute GATHER_KIND = new Attribute(MurmurAttributes.GATHER_KIND, List.of("members", "best", "tally", "holders", "aggregate", "forget", "services", "instances", "other"), Stability.DEVELOPMENT);
        static final Attribute GATHER_OUTCOME = new Attribute(MurmurAttributes.GATHER_OUTCOME, List.of("whole", "partial", "cut_off", "throttled", "too_large"), Stability.DEVELOPMENT);
        static final Attribute GOSSIP_CONTACT_COUNT = new Attribute(MurmurAttributes.GOSSIP_CONTACT_COUNT, List.of(), Stability.DEVELOPMENT);
        static final Attribute GOSSIP_ENTRY_COUNT = new Attribute(MurmurAttributes.GOSSIP_ENTRY_COUNT, List.of(), Stability.DEVELOPMENT);
        static final Attribute GOSSIP_HOP_COUNT = new Attribute(MurmurAttributes.GOSSIP_HOP_COUNT, List.of(), Stability.DEVELOPMENT);
        static final Attribute GROUP_ID = new Attribute(MurmurAttributes.GROUP_ID, List.of(), Stability.DEVELOPMENT);
        static final Attribute GROUP_LEVEL = new Attribute(MurmurAttributes.GROUP_LEVEL, List.of(), Stability.DEVELOPMENT);
        static final Attribute GROUP_PREVIOUS_ID = new Attribute(MurmurAttributes.GROUP_PREVIOUS_ID, List.of(), Stability.DEVELOPMENT);
        static final Attribute GROUP_SIZE = new Attribute(MurmurAttributes.GROUP_SIZE, List.of(), Stability.DEVELOPMENT);
        static final Attribute HANDLER_EXIT_CODE = new Attribute(MurmurAttributes.HANDLER_EXIT_CODE, List.of(), Stability.DEVELOPMENT);
        static final Attribute HANDLER_OUTCOME = new Attribute(MurmurAttributes.HANDLER_OUTCOME, List.of("succeeded", "failed", "dropped"), Stability.DEVELOPMENT);
        static final Attribute HANDLER_TRIGGER = new Attribute(MurmurAttributes.HANDLER_TRIGGER, List.of("member_joined", "member_returned", "member_dead", "member_left", "leader_changed", "group_lost", "group_resolved", "trouble", "trouble_ended", "pattern", "event", "query", "question", "call"), Stability.DEVELOPMENT);
        static final Attribute HANDOVER_UNCONFIRMED_COUNT = new Attribute(MurmurAttributes.HANDOVER_UNCONFIRMED_COUNT, List.of(), Stability.DEVELOPMENT);
        static final Attribute HIERARCHY_CHANGE = new Attribute(MurmurAttributes.HIERARCHY_CHANGE, List.of("regrouping", "division", "merger", "listing", "update", "loss", "abandonment", "referral", "group_lost", "group_returned", "group_forgotten", "generation", "dissolution", "legacy"), Stability.DEVELOPMENT);
        static final Attribute KEYRING_STEP = new Attribute(MurmurAttributes.KEYRING_STEP, List.of("add", "share", "use", "remove"), Stability.DEVELOPMENT);
        static final Attribute LEADER_RESIGNATION_REASON = new Attribute(MurmurAttributes.LEADER_RESIGNATION_REASON, List.of("lease_ended", "higher_term", "handed_over", "left"), Stability.DEVELOPMENT);
        static final Attribute LEDGER_CAUSE = new Attribute(MurmurAttributes.LEDGER_CAUSE, List.of("not_founded", "other_ledger", "no_leader", "degraded", "storage", "nearly_full"), Stability.DEVELOPMENT);
        static final Attribute LEDGER_INDEX = new Attribute(MurmurAttributes.LEDGER_INDEX, List.of(), Stability.DEVELOPMENT);
        static final Attribute LEDGER_SHARD = new Attribute(MurmurAttributes.LEDGER_SHARD, List.of(), Stability.DEVELOPMENT);
        static final Attribute LEGACY_KIND = new Attribute(MurmurAttributes.LEGACY_KIND, List.of("flat"), Stability.DEVELOPMENT);
        static final Attribute LEGACY_STATE = new Attribute(MurmurAttributes.LEGACY_STATE, List.of("present", "gone"), Stability.DEVELOPMENT);
        static final Attribute LOCK_OPERATION = new Attribute(MurmurAttributes.LOCK_OPERATION, List.of("acquire", "release"), Stability.DEVELOPMENT);
        static final Attribute LOCK_OUTCOME = new Attribute(MurmurAttributes.LOCK_OUTCOME, List.of("acquired", "held", "released", "not_held", "failed"), Stability.DEVELOPMENT);
        static final Attribute LOOKUP_INSTANCE_COUNT = new Attribute(MurmurAttributes.LOOKUP_INSTANCE_COUNT, List.of(), Stability.DEVELOPMENT);
        static final Attribute LOOKUP_OUTCOME = new Attribute(MurmurAttributes.LOOKUP_OUTCOME, List.of("whole", "partial", "stale", "unknown"), Stability.DEVELOPMENT);
        static final Attribute MEMBER_PREVIOUS_STATE = new Attribute(MurmurAttributes.MEMBER_PREVIOUS_STATE, List.of("alive", "suspect", "dead", "left"), Stability.DEVELOPMENT);
        static final Attribute MEMBER_STATE = new Attribute(MurmurAttributes.MEMBER_STATE, List.of("alive", "suspect", "dead", "left"), Stability.DEVELOPMENT);
        static final Attribute MERGING_KIND = new Attribute(MurmurAttributes.MERGING_KIND, List.of("counter", "set", "map", "maximum", "minimum"), Stability.DEVELOPMENT);
        static final Attribute MERGING_OUTCOME = new Attribute(MurmurAttributes.MERGING_OUTCOME, List.of("applied", "refused"), Stability.DEVELOPMENT);
        static final Attribute MESSAGE_FAMILY = new Attribute(MurmurAttributes.MESSAGE_FAMILY, List.of("election", "multicast", "tree"), Stability.DEVELOPMENT);
        static final Attribute MULTICAST_STEP = new Attribute(MurmurAttributes.MULTICAST_STEP, List.of("carried", "announced", "abandoned"), Stability.DEVELOPMENT);
        static final Attribute OWNER_COUNT = new Attribute(MurmurAttributes.OWNER_COUNT, List.of(), Stability.DEVELOPMENT);
        static final Attribute PATTERN_AGENTS = new Attribute(MurmurAttributes.PATTERN_AGENTS, List.of(), Stability.DEVELOPMENT);
        static final Attribute PATTERN_KIND = new Attribute(MurmurAttributes.PATTERN_KIND, List.of("lockstep", "cascade", "convergence", "split", "anomaly", "herding"), Stability.DEVELOPMENT);
        static final Attribute PATTERN_SUBJECT = new Attribute(MurmurAttributes.PATTERN_SUBJECT, List.of(), Stability.DEVELOPMENT);
        static final Attribute PEER_ID = new Attribute(MurmurAttributes.PEER_ID, List.of(), Stability.DEVELOPMENT);
        static final Attribute PEER_NAME = new Attribute(MurmurAttributes.PEER_NAME, List.of(), Stability.DEVELOPMENT);
        static final Attribute PEER_ZONE = new Attribute(MurmurAttributes.PEER_ZONE, List.of(), Stability.DEVELOPMENT);
        static final Attribute PROBE_OUTCOME = new Attribute(MurmurAttributes.PROBE_OUTCOME, List.of("direct", "indirect", "failed"), Stability.DEVELOPMENT);
        static final Attribute QUERY_OUTCOME = new Attribute(MurmurAttributes.QUERY_OUTCOME, List.of("complete", "incomplete", "uncounted"), Stability.DEVELOPMENT);
        static final Attribute QUERY_RESPONDER = new Attribute(MurmurAttributes.QUERY_RESPONDER, List.of("handler", "built_in", "program"), Stability.DEVELOPMENT);
        static final Attribute QUERY_RESPONSE_COUNT = new Attribute(MurmurAttributes.QUERY_RESPONSE_COUNT, List.of(), Stability.DEVELOPMENT);
        static final Attribute QUESTION_ID = new Attribute(MurmurAttributes.QUESTION_ID, List.of(), Stability.DEVELOPMENT);
        static final Attribute QUESTION_OUTCOME = new Attribute(MurmurAttributes.QUESTION_OUTCOME, List.of("decided", "no_quorum", "cancelled"), Stability.DEVELOPMENT);
        static final Attribute QUESTION_STATE = new Attribute(MurmurAttributes.QUESTION_STATE, List.of("answering", "due"), Stability.DEVELOPMENT);
        static final Attribute ROLLUP_MEASURE = new Attribute(MurmurAttributes.ROLLUP_MEASURE, List.of("awareness", "heap", "passport", "unhealthy_services", "failed_handlers", "failed_requests", "unanswered_exchanges", "throttled_datagrams", "invalid_datagrams", "forged_entries", "dropped_spans"), Stability.DEVELOPMENT);
        static final Attribute SERVICE_HEALTH = new Attribute(MurmurAttributes.SERVICE_HEALTH, List.of("healthy", "unhealthy"), Stability.DEVELOPMENT);
        static final Attribute SERVICE_LABEL = new Attribute(MurmurAttributes.SERVICE_LABEL, List.of(), Stability.DEVELOPMENT);
        static final Attribute STATE_MERGE_OUTCOME = new Attribute(MurmurAttributes.STATE_MERGE_OUTCOME, List.of("applied", "duplicate", "stale", "behind_watermark", "ahead_of_time", "forged", "too_large", "full", "out_of_scope"), Stability.DEVELOPMENT);
        static final Attribute STATE_TOMBSTONE_COUNT = new Attribute(MurmurAttributes.STATE_TOMBSTONE_COUNT, List.of(), Stability.DEVELOPMENT);
        static final Attribute STREAM_KIND = new Attribute(MurmurAttributes.STREAM_KIND, List.of("watch", "event", "query"), Stability.DEVELOPMENT);
        static final Attribute SUBSCRIPTION_CHANGE = new Attribute(MurmurAttributes.SUBSCRIPTION_CHANGE, List.of("updated", "expired", "evicted", "refused"), Stability.DEVELOPMENT);
        static final Attribute SWARM_GENERATION = new Attribute(MurmurAttributes.SWARM_GENERATION, List.of(), Stability.DEVELOPMENT);
        static final Attribute SWARM_NAME = new Attribute(MurmurAttributes.SWARM_NAME, List.of(), Stability.DEVELOPMENT);
        static final Attribute TEAM_NAME = new Attribute(MurmurAttributes.TEAM_NAME, List.of(), Stability.DEVELOPMENT);
        static final Attribute TEAM_STORE = new Attribute(MurmurAttributes.TEAM_STORE, List.of("gossip", "ledger"), Stability.DEVELOPMENT);
        static final Attribute TRACE_CONTEXT_OUTCOME = new Attribute(MurmurAttributes.TRACE_CONTEXT_OUTCOME, List.of("followed", "not_picked", "limited"), Stability.DEVELOPMENT);
        static final Attribute TWIN_STATE = new Attribute(MurmurAttributes.TWIN_STATE, List.of("noticed", "gone"), Stability.DEVELOPMENT);
        static final Attribute NETWORK_IO_DIRECTION = new Attribute(MurmurAttributes.NETWORK_IO_DIRECTION, List.of("receive", "transmit"), Stability.DEVELOPMENT);
        static final Attribute NETWORK_LOCAL_ADDRESS = new Attribute(MurmurAttributes.NETWORK_LOCAL_ADDRESS, List.of(), Stability.STABLE);
        static final Attribute NETWORK_LOCAL_PORT = new Attribute(MurmurAttributes.NETWORK_LOCAL_PORT, List.of(), Stability.STABLE);
        static final Attribute NETWORK_PEER_ADDRESS = new Attribute(MurmurAttributes.NETWORK_PEER_ADDRESS, List.of(), Stability.STABLE);
        static final Attribute NETWORK_PEER_PORT = new Attribute(MurmurAttributes.NETWORK_PEER_PORT, List.of(), Stability.STABLE);
        static final Attribute NETWORK_PROTOCOL_NAME = new Attribute(MurmurAttributes.NETWORK_PROTOCOL_NAME, List.of(), Stability.STABLE);
        static final Attribute NETWORK_PROTOCOL_VERSION = new Attribute(MurmurAttributes.NETWORK_PROTOCOL_VERSION, List.of(), Stability.STABLE);
        static final Attribute NETWORK_TRANSPORT = new Attribute(MurmurAttributes.NETWORK_TRANSPORT, List.of("pipe", "quic", "tcp", "udp", "unix"), Stability.STABLE);
        static final Attribute OTEL_COMPONENT_NAME = new Attribute(MurmurAttributes.OTEL_COMPONENT_NAME, List.of(), Stability.DEVELOPMENT);
        static final Attribute OTEL_COMPONENT_TYPE = new Attribute(MurmurAttributes.OTEL_COMPONENT_TYPE, List.of("batching_log_processor", "batching_span_processor", "otlp_grpc_log_exporter", "otlp_grpc_metric_exporter", "otlp_grpc_span_exporter", "otlp_http_json_log_exporter", "otlp_http_json_metric_exporter", "otlp_http_json_span_exporter", "otlp_http_log_exporter", "otlp_http_metric_exporter", "otlp_http_span_exporter", "periodic_metric_reader", "prometheus_http_text_metric_exporter", "simple_log_processor", "simple_span_processor", "zipkin_http_span_exporter"), Stability.DEVELOPMENT);
        static final Attribute OTEL_SPAN_PARENT_ORIGIN = new Attribute(MurmurAttributes.OTEL_SPAN_PARENT_ORIGIN, List.of("local", "none", "remote"), Stability.DEVELOPMENT);
        static final Attribute OTEL_SPAN_SAMPLING_RESULT = new Attribute(MurmurAttributes.OTEL_SPAN_SAMPLING_RESULT, List.of("DROP", "RECORD_AND_SAMPLE", "RECORD_ONLY"), Stability.DEVELOPMENT);
        static final Attribute RPC_RESPONSE_STATUS_CODE = new Attribute(MurmurAttributes.RPC_RESPONSE_STATUS_CODE, List.of(), Stability.DEVELOPMENT);
        static final Attribute SERVER_ADDRESS = new Attribute(MurmurAttributes.SERVER_ADDRESS, List.of(), Stability.STABLE);
        static final Attribute SERVER_PORT = new Attribute(MurmurAttributes.SERVER_PORT, List.of(), Stability.STABLE);
        static final Attribute SERVICE_CRITICALITY = new Attribute(MurmurAttributes.SERVICE_CRITICALITY, List.of("critical", "high", "low", "medium"), Stability.DEVELOPMENT);
        static final Attribute SERVICE_INSTANCE_ID = new Attribute(MurmurAttributes.SERVICE_INSTANCE_ID, List.of(), Stability.STABLE);
        static final Attribute SERVICE_NAME = new Attribute(MurmurAttributes.SERVICE_NAME, List.of(), Stability.STABLE);
        static final Attribute SERVICE_VERSION = new Attribute(MurmurAttributes.SERVICE_VERSION, List.of(), Stability.STABLE);
        static final Attribute TELEMETRY_SDK_LANGUAGE = new Attribute(MurmurAttributes.TELEMETRY_SDK_LANGUAGE, List.of("cpp", "dotnet", "erlang", "go", "java", "kotlin", "nodejs", "php", "python", "ruby", "rust", "swift", "webjs"), Stability.STABLE);
        static final Attribute TELEMETRY_SDK_NAME = new Attribute(MurmurAttributes.TELEMETRY_SDK_NAME, List.of(), Stability.STABLE);
        static final Attribute TELEMETRY_SDK_VERSION = new Attribute(MurmurAttributes.TELEMETRY_SDK_VERSION, List.of(), Stability.STABLE);
        static final Attribute URL_PATH = new Attribute(MurmurAttributes.URL_PATH, List.of(), Stability.STABLE);
        static final Attribute URL_QUERY = new Attribute(MurmurAttributes.URL_QUERY, List.of(), Stability.STABLE);
        static final Attribute URL_SCHEME = new Attribute(MurmurAttributes.URL_SCHEME, List.of(), Stability.STABLE);
        static final Attribute USER_AGENT_ORIGINAL = new Attribute(MurmurAttributes.USER_AGENT_ORIGINAL, List.of(), Stability.STABLE);
        static final Attribute USER_AGENT_SYNTHETIC_TYPE = new Attribute(MurmurAttributes.USER_AGENT_SYNTHETIC_TYPE, List.of("bot", "test"), Stability.DEVELOPMENT);

        private Declared() {}
    }
}
