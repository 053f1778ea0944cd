package io.murmur.schema;

import io.opentelemetry.api.common.AttributeKey;
import java.util.List;

/** The keys of all attributes, and the values of enumerations. Generated from the registry: change that. */
public final class MurmurAttributes {
    /** OpenTelemetry's {@code client.address}. */
    public static final AttributeKey<String> CLIENT_ADDRESS = AttributeKey.stringKey("client.address");

    /** OpenTelemetry's {@code client.port}. */
    public static final AttributeKey<Long> CLIENT_PORT = AttributeKey.longKey("client.port");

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

    /** How slow the agent finds itself, 0 being healthy (Lifeguard's local health multiplier). */
    public static final AttributeKey<Long> AGENT_AWARENESS_SCORE = AttributeKey.longKey("murmur.agent.awareness.score");

    /** The identifier of the agent, 64 bits in hexadecimal. */
    public static final AttributeKey<String> AGENT_ID = AttributeKey.stringKey("murmur.agent.id");

    /** The number of the agent's life, raised by itself to refute a claim or after a restart. */
    public static final AttributeKey<Long> AGENT_INCARNATION = AttributeKey.longKey("murmur.agent.incarnation");

    /** The name of the agent, for humans. */
    public static final AttributeKey<String> AGENT_NAME = AttributeKey.stringKey("murmur.agent.name");

    /** The stage of the agent's life. */
    public static final AttributeKey<String> AGENT_STATE = AttributeKey.stringKey("murmur.agent.state");

    /** What is wrong with a running agent. */
    public static final AttributeKey<String> AGENT_TROUBLE = AttributeKey.stringKey("murmur.agent.trouble");

    /** Where the agent says that it is, `-` where it says nothing. */
    public static final AttributeKey<String> AGENT_ZONE = AttributeKey.stringKey("murmur.agent.zone");

    /** What changed in an agent or in what it believes. */
    public static final AttributeKey<String> CHANGE_TYPE = AttributeKey.stringKey("murmur.change.type");

    /** What became of an agent's clock. */
    public static final AttributeKey<String> CLOCK_CHANGE = AttributeKey.stringKey("murmur.clock.change");

    /** What came of asking for a content. */
    public static final AttributeKey<String> CONTENT_FETCH_OUTCOME = AttributeKey.stringKey("murmur.content.fetch.outcome");

    /** The hash of a value that travels apart from its key, in hexadecimal. */
    public static final AttributeKey<String> CONTENT_HASH = AttributeKey.stringKey("murmur.content.hash");

    /** What came of counting the swarm. */
    public static final AttributeKey<String> COUNT_OUTCOME = AttributeKey.stringKey("murmur.count.outcome");

    /** How a question of DNS was answered. */
    public static final AttributeKey<String> DNS_OUTCOME = AttributeKey.stringKey("murmur.dns.outcome");

    /** What an agent did or learnt in the election of a group. */
    public static final AttributeKey<String> ELECTION_STEP = AttributeKey.stringKey("murmur.election.step");

    /** The number of the election; it has at most one leader. */
    public static final AttributeKey<Long> ELECTION_TERM = AttributeKey.longKey("murmur.election.term");

    /** The time from the entry's version to when it was applied, in seconds. */
    public static final AttributeKey<Double> ENTRY_DELAY = AttributeKey.doubleKey("murmur.entry.delay");

    /** The identifier of the agent that wrote the entry, 64 bits in hexadecimal. */
    public static final AttributeKey<String> ENTRY_OWNER_ID = AttributeKey.stringKey("murmur.entry.owner.id");

    /** The version of the entry, a stamp of its owner's hybrid logical clock. */
    public static final AttributeKey<Long> ENTRY_VERSION = AttributeKey.longKey("murmur.entry.version");

    /** What the answer to a digest said. */
    public static final AttributeKey<String> EXCHANGE_AGREEMENT = AttributeKey.stringKey("murmur.exchange.agreement");

    /** The number of exchanges that the operation stands for. */
    public static final AttributeKey<Long> EXCHANGE_COUNT = AttributeKey.longKey("murmur.exchange.count");

    /** The number of the exchange, unique for the agent that opened it. */
    public static final AttributeKey<Long> EXCHANGE_ID = AttributeKey.longKey("murmur.exchange.id");

    /** What came of an exchange that the agent opened. */
    public static final AttributeKey<String> EXCHANGE_OUTCOME = AttributeKey.stringKey("murmur.exchange.outcome");

    /** The number of peers contacted in a gossip round. */
    public static final AttributeKey<Long> GOSSIP_CONTACT_COUNT = AttributeKey.longKey("murmur.gossip.contact.count");

    /** The number of entries passed on in a gossip round. */
    public static final AttributeKey<Long> GOSSIP_ENTRY_COUNT = AttributeKey.longKey("murmur.gossip.entry.count");

    /** The number of agents that an entry passed since its writer. */
    public static final AttributeKey<Long> GOSSIP_HOP_COUNT = AttributeKey.longKey("murmur.gossip.hop.count");

    /** The identifier of the group or unit, 64 bits in hexadecimal. */
    public static final AttributeKey<String> GROUP_ID = AttributeKey.stringKey("murmur.group.id");

    /** The level of the group in the tree: 0 for a group of agents, above it units. */
    public static final AttributeKey<Long> GROUP_LEVEL = AttributeKey.longKey("murmur.group.level");

    /** The identifier of the group before, 64 bits in hexadecimal. */
    public static final AttributeKey<String> GROUP_PREVIOUS_ID = AttributeKey.stringKey("murmur.group.previous_id");

    /** The number of members of the group. */
    public static final AttributeKey<Long> GROUP_SIZE = AttributeKey.longKey("murmur.group.size");

    /** What became of a handler's command. */
    public static final AttributeKey<String> HANDLER_OUTCOME = AttributeKey.stringKey("murmur.handler.outcome");

    /** What an agent changed or learnt of the shape of the tree. */
    public static final AttributeKey<String> HIERARCHY_CHANGE = AttributeKey.stringKey("murmur.hierarchy.change");

    /** Why a leader steps down. */
    public static final AttributeKey<String> LEADER_RESIGNATION_REASON = AttributeKey.stringKey("murmur.leader.resignation.reason");

    /** What is wrong with the ledger at an agent. */
    public static final AttributeKey<String> LEDGER_CAUSE = AttributeKey.stringKey("murmur.ledger.cause");

    /** The place of an entry in the log of a shard. */
    public static final AttributeKey<Long> LEDGER_INDEX = AttributeKey.longKey("murmur.ledger.index");

    /** The number of a shard of the ledger, from 0 to 63. */
    public static final AttributeKey<Long> LEDGER_SHARD = AttributeKey.longKey("murmur.ledger.shard");

    /** What was believed of a member before. */
    public static final AttributeKey<String> MEMBER_PREVIOUS_STATE = AttributeKey.stringKey("murmur.member.previous_state");

    /** What is believed of a member. */
    public static final AttributeKey<String> MEMBER_STATE = AttributeKey.stringKey("murmur.member.state");

    /** What part of the hierarchy a message belongs to. */
    public static final AttributeKey<String> MESSAGE_FAMILY = AttributeKey.stringKey("murmur.message.family");

    /** What an agent did to bring updates along the tree. */
    public static final AttributeKey<String> MULTICAST_STEP = AttributeKey.stringKey("murmur.multicast.step");

    /** The number of agents that make a pattern. */
    public static final AttributeKey<Long> PATTERN_AGENTS = AttributeKey.longKey("murmur.pattern.agents");

    /** What the agents of a swarm do together. */
    public static final AttributeKey<String> PATTERN_KIND = AttributeKey.stringKey("murmur.pattern.kind");

    /** The name of the agents' keys that a pattern is about. */
    public static final AttributeKey<String> PATTERN_SUBJECT = AttributeKey.stringKey("murmur.pattern.subject");

    /** The identifier of the other agent, 64 bits in hexadecimal. */
    public static final AttributeKey<String> PEER_ID = AttributeKey.stringKey("murmur.peer.id");

    /** The name of the other agent, for humans. */
    public static final AttributeKey<String> PEER_NAME = AttributeKey.stringKey("murmur.peer.name");

    /** Where the other agent says that it is, `-` where it says nothing. */
    public static final AttributeKey<String> PEER_ZONE = AttributeKey.stringKey("murmur.peer.zone");

    /** How a probe of the failure detector ended. */
    public static final AttributeKey<String> PROBE_OUTCOME = AttributeKey.stringKey("murmur.probe.outcome");

    /** The identifier of the question, the hash of its text, in hexadecimal. */
    public static final AttributeKey<String> QUESTION_ID = AttributeKey.stringKey("murmur.question.id");

    /** How a question ended. */
    public static final AttributeKey<String> QUESTION_OUTCOME = AttributeKey.stringKey("murmur.question.outcome");

    /** What an open question waits for. */
    public static final AttributeKey<String> QUESTION_STATE = AttributeKey.stringKey("murmur.question.state");

    /** What the last check of a service found. */
    public static final AttributeKey<String> SERVICE_HEALTH = AttributeKey.stringKey("murmur.service.health");

    /** What came of a received entry. */
    public static final AttributeKey<String> STATE_MERGE_OUTCOME = AttributeKey.stringKey("murmur.state.merge.outcome");

    /** The number of tombstones dropped in one collection. */
    public static final AttributeKey<Long> STATE_TOMBSTONE_COUNT = AttributeKey.longKey("murmur.state.tombstone.count");

    /** The name of the swarm that the agent belongs to. */
    public static final AttributeKey<String> SWARM_NAME = AttributeKey.stringKey("murmur.swarm.name");

    /** What became of a trace context that came with an entry or with a write. */
    public static final AttributeKey<String> TRACE_CONTEXT_OUTCOME = AttributeKey.stringKey("murmur.trace.context.outcome");

    /** Whether another agent speaks with the agent's key. */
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
        /** As upstream has it. */
        HEAP("heap"),
        /** As upstream has it. */
        NON_HEAP("non_heap");

        private final String value;

        JvmMemoryType(String value) {
            this.value = value;
        }

        /** As it is told. */
        public String value() {
            return value;
        }
    }

    /** OpenTelemetry's {@code jvm.thread.state}. */
    public enum JvmThreadState {
        /** As upstream has it. */
        BLOCKED("blocked"),
        /** As upstream has it. */
        NEW("new"),
        /** As upstream has it. */
        RUNNABLE("runnable"),
        /** As upstream has it. */
        TERMINATED("terminated"),
        /** As upstream has it. */
        TIMED_WAITING("timed_waiting"),
        /** As upstream has it. */
        WAITING("waiting");

        private final String value;

        JvmThreadState(String value) {
            this.value = value;
        }

        /** As it is told. */
        public String value() {
            return value;
        }
    }

    /** The stage of the agent's life. */
    public enum AgentState {
        /** Made and not yet started. */
        NEW("new"),
        /** Asking seeds for the swarm. */
        JOINING("joining"),
        /** A member. */
        READY("ready"),
        /** Silent, since an older agent speaks with its key. */
        SILENT("silent"),
        /** Telling the others that it goes. */
        LEAVING("leaving"),
        /** Gone. */
        LEFT("left");

        private final String value;

        AgentState(String value) {
            this.value = value;
        }

        /** As it is told. */
        public String value() {
            return value;
        }
    }

    /** What is wrong with a running agent. */
    public enum AgentTrouble {
        /** What the agent holds does not reach its disk. */
        STORE("store"),
        /** The agent's clock and the clocks of the other members differ too much. */
        CLOCK("clock"),
        /** Another agent speaks with this agent's key. */
        IDENTITY("identity"),
        /** The agent's memory is nearly used up. */
        MEMORY("memory"),
        /** Datagrams arrive that none of the agent's keys opens. */
        KEY("key"),
        /** No seed of the agent has answered yet, or the agent reaches its seeds from another address than others are told. */
        SEEDS("seeds"),
        /** The receiver of the agent's signals does not take them. */
        TELEMETRY("telemetry"),
        /** The file of tokens, the certificate or the record of changes of the agent's API has a fault. */
        API("api"),
        /** The voters cannot decide. Reported once the agent knows of voters. */
        QUORUM("quorum");

        private final String value;

        AgentTrouble(String value) {
            this.value = value;
        }

        /** As it is told. */
        public String value() {
            return value;
        }
    }

    /** What changed in an agent or in what it believes. */
    public enum ChangeType {
        /** The stage of its life. */
        LIFECYCLE("lifecycle"),
        /** What is believed of a member. */
        MEMBER("member"),
        /** A member was forgotten. */
        REMOVAL("removal"),
        /** Its incarnation, to refute a claim. */
        REFUTATION("refutation"),
        /** Whether another agent speaks with its key. */
        IDENTITY("identity"),
        /** How slow it finds itself. */
        AWARENESS("awareness"),
        /** Tombstones were dropped. */
        COLLECTION("collection"),
        /** It leads a group no more. */
        LEADERSHIP("leadership"),
        /** The group it is a member of. */
        REGROUPING("regrouping"),
        /** A group that it leads, in two. */
        DIVISION("division"),
        /** A group that it leads, into another. */
        MERGER("merger"),
        /** A group of the unit that it leads fell silent. */
        LOSS("loss"),
        /** It gave up a unit that finds no leader. */
        ABANDONMENT("abandonment"),
        /** It asks whether it could lead a group, or stands. */
        CANDIDACY("candidacy"),
        /** It gave its vote. */
        VOTE("vote"),
        /** It acts as leader of a group. */
        LEASE("lease"),
        /** It learnt who leads a group. */
        FOLLOWING("following"),
        /** The members that count in a group. */
        CONFIGURATION("configuration"),
        /** A group of the unit that it leads came, or has new nodes. */
        LISTING("listing"),
        /** It sent a joining agent elsewhere. */
        REFERRAL("referral"),
        /** Its machine's clock, or how that compares with others. */
        CLOCK("clock");

        private final String value;

        ChangeType(String value) {
            this.value = value;
        }

        /** As it is told. */
        public String value() {
            return value;
        }
    }

    /** What became of an agent's clock. */
    public enum ClockChange {
        /** The machine slept. */
        SLEPT("slept"),
        /** Somebody set the machine's clock. */
        SET("set"),
        /** It differs too much from those of the other members. */
        DIFFERS("differs"),
        /** It is near those of the other members again. */
        AGREES("agrees");

        private final String value;

        ClockChange(String value) {
            this.value = value;
        }

        /** As it is told. */
        public String value() {
            return value;
        }
    }

    /** What came of asking for a content. */
    public enum ContentFetchOutcome {
        /** It is here and matches its hash. */
        FETCHED("fetched"),
        /** Nobody gave it. */
        MISSING("missing");

        private final String value;

        ContentFetchOutcome(String value) {
            this.value = value;
        }

        /** As it is told. */
        public String value() {
            return value;
        }
    }

    /** What came of counting the swarm. */
    public enum CountOutcome {
        /** It is known of all. */
        WHOLE("whole"),
        /** It is known of a part. */
        PARTIAL("partial"),
        /** Nobody who leads answered. */
        UNANSWERED("unanswered");

        private final String value;

        CountOutcome(String value) {
            this.value = value;
        }

        /** As it is told. */
        public String value() {
            return value;
        }
    }

    /** How a question of DNS was answered. */
    public enum DnsOutcome {
        /** With at least one record. */
        FOUND("found"),
        /** There is no such name, or no such record. */
        EMPTY("empty"),
        /** The question is malformed, or not for this server. */
        REFUSED("refused");

        private final String value;

        DnsOutcome(String value) {
            this.value = value;
        }

        /** As it is told. */
        public String value() {
            return value;
        }
    }

    /** What an agent did or learnt in the election of a group. */
    public enum ElectionStep {
        /** It asks whether it could win. */
        ASKED("asked"),
        /** It stands. */
        STOOD("stood"),
        /** It won the term. */
        WON("won"),
        /** It acts as leader. */
        LEASE_BEGAN("lease_began"),
        /** It leads no more. */
        STEPPED_DOWN("stepped_down"),
        /** It named its successor. */
        HANDED_OVER("handed_over"),
        /** It learnt who leads. */
        FOLLOWED("followed"),
        /** It gave its vote. */
        VOTED("voted"),
        /** Another configuration holds. */
        CONFIGURED("configured"),
        /** A configuration is without it. */
        REMOVED("removed");

        private final String value;

        ElectionStep(String value) {
            this.value = value;
        }

        /** As it is told. */
        public String value() {
            return value;
        }
    }

    /** What the answer to a digest said. */
    public enum ExchangeAgreement {
        /** Both agents hold the same state. */
        SAME("same"),
        /** Their states differ. */
        DIFFERENT("different");

        private final String value;

        ExchangeAgreement(String value) {
            this.value = value;
        }

        /** As it is told. */
        public String value() {
            return value;
        }
    }

    /** What came of an exchange that the agent opened. */
    public enum ExchangeOutcome {
        /** Both agents hold the same state. */
        SAME("same"),
        /** Their states differ. */
        DIFFERENT("different"),
        /** The peer did not answer before the next round. */
        UNANSWERED("unanswered");

        private final String value;

        ExchangeOutcome(String value) {
            this.value = value;
        }

        /** As it is told. */
        public String value() {
            return value;
        }
    }

    /** What became of a handler's command. */
    public enum HandlerOutcome {
        /** It ended with code 0. */
        SUCCEEDED("succeeded"),
        /** It did not start, took too long, or ended with another code. */
        FAILED("failed"),
        /** It was not run, because too many waited. */
        DROPPED("dropped");

        private final String value;

        HandlerOutcome(String value) {
            this.value = value;
        }

        /** As it is told. */
        public String value() {
            return value;
        }
    }

    /** What an agent changed or learnt of the shape of the tree. */
    public enum HierarchyChange {
        /** It is a member of another group. */
        REGROUPING("regrouping"),
        /** It divided the group that it leads. */
        DIVISION("division"),
        /** It had the group that it leads join another. */
        MERGER("merger"),
        /** A group came to the unit that it leads. */
        LISTING("listing"),
        /** A group of that unit has new nodes. */
        UPDATE("update"),
        /** A group of that unit fell silent. */
        LOSS("loss"),
        /** It gave up the unit above, which finds no leader. */
        ABANDONMENT("abandonment"),
        /** It sent a joining agent elsewhere. */
        REFERRAL("referral");

        private final String value;

        HierarchyChange(String value) {
            this.value = value;
        }

        /** As it is told. */
        public String value() {
            return value;
        }
    }

    /** Why a leader steps down. */
    public enum LeaderResignationReason {
        /** No majority answered in time. */
        LEASE_ENDED("lease_ended"),
        /** Another is in a higher term. */
        HIGHER_TERM("higher_term"),
        /** It handed over. */
        HANDED_OVER("handed_over"),
        /** It left. */
        LEFT("left");

        private final String value;

        LeaderResignationReason(String value) {
            this.value = value;
        }

        /** As it is told. */
        public String value() {
            return value;
        }
    }

    /** What is wrong with the ledger at an agent. */
    public enum LedgerCause {
        /** The agent knows no ledger yet. */
        NOT_FOUNDED("not_founded"),
        /** An agent of the swarm belongs to another ledger. */
        OTHER_LEDGER("other_ledger"),
        /** A shard has no leader that the agent can reach. */
        NO_LEADER("no_leader"),
        /** A member of a shard does not answer its leader, or stays behind. */
        DEGRADED("degraded"),
        /** A replica cannot write to its disk, or has damaged files. */
        STORAGE("storage"),
        /** A shard holds nine tenths of what it may, or outgrows the heap. */
        NEARLY_FULL("nearly_full");

        private final String value;

        LedgerCause(String value) {
            this.value = value;
        }

        /** As it is told. */
        public String value() {
            return value;
        }
    }

    /** What was believed of a member before. */
    public enum MemberPreviousState {
        /** It ran. */
        ALIVE("alive"),
        /** It might have died. */
        SUSPECT("suspect"),
        /** It was dead. */
        DEAD("dead"),
        /** It had left. */
        LEFT("left");

        private final String value;

        MemberPreviousState(String value) {
            this.value = value;
        }

        /** As it is told. */
        public String value() {
            return value;
        }
    }

    /** What is believed of a member. */
    public enum MemberState {
        /** It runs. */
        ALIVE("alive"),
        /** It may have died. */
        SUSPECT("suspect"),
        /** It died. */
        DEAD("dead"),
        /** It left by itself. */
        LEFT("left");

        private final String value;

        MemberState(String value) {
            this.value = value;
        }

        /** As it is told. */
        public String value() {
            return value;
        }
    }

    /** What part of the hierarchy a message belongs to. */
    public enum MessageFamily {
        /** The election of a leader. */
        ELECTION("election"),
        /** Updates along the tree. */
        MULTICAST("multicast"),
        /** The shape of the tree. */
        TREE("tree");

        private final String value;

        MessageFamily(String value) {
            this.value = value;
        }

        /** As it is told. */
        public String value() {
            return value;
        }
    }

    /** What an agent did to bring updates along the tree. */
    public enum MulticastStep {
        /** It took jobs, to carry them on. */
        CARRIED("carried"),
        /** It offered entries to some of its group. */
        ANNOUNCED("announced"),
        /** It gave up a job that nobody answered. */
        ABANDONED("abandoned");

        private final String value;

        MulticastStep(String value) {
            this.value = value;
        }

        /** As it is told. */
        public String value() {
            return value;
        }
    }

    /** What the agents of a swarm do together. */
    public enum PatternKind {
        /** The same agents write at the same moments, again and again. */
        LOCKSTEP("lockstep"),
        /** Members die one after the other. */
        CASCADE("cascade"),
        /** Agents that differed came to agree. */
        CONVERGENCE("convergence"),
        /** Agents that agreed hold two opinions now. */
        SPLIT("split"),
        /** The numbers of one agent are far from those of the others. */
        ANOMALY("anomaly"),
        /** Most agents moved to one opinion within seconds. */
        HERDING("herding");

        private final String value;

        PatternKind(String value) {
            this.value = value;
        }

        /** As it is told. */
        public String value() {
            return value;
        }
    }

    /** How a probe of the failure detector ended. */
    public enum ProbeOutcome {
        /** The target answered. */
        DIRECT("direct"),
        /** The target answered a relay. */
        INDIRECT("indirect"),
        /** Nobody answered. */
        FAILED("failed");

        private final String value;

        ProbeOutcome(String value) {
            this.value = value;
        }

        /** As it is told. */
        public String value() {
            return value;
        }
    }

    /** How a question ended. */
    public enum QuestionOutcome {
        /** Voters with a quorum chose the same. */
        DECIDED("decided"),
        /** Its end came before any choice had a quorum. */
        NO_QUORUM("no_quorum"),
        /** Its author took it back. */
        CANCELLED("cancelled");

        private final String value;

        QuestionOutcome(String value) {
            this.value = value;
        }

        /** As it is told. */
        public String value() {
            return value;
        }
    }

    /** What an open question waits for. */
    public enum QuestionState {
        /** Voters answer it. */
        ANSWERING("answering"),
        /** The voters agree on its result, since a quorum has chosen the same or its end is past. */
        DUE("due");

        private final String value;

        QuestionState(String value) {
            this.value = value;
        }

        /** As it is told. */
        public String value() {
            return value;
        }
    }

    /** What the last check of a service found. */
    public enum ServiceHealth {
        /** Lookups find the service. */
        HEALTHY("healthy"),
        /** The check failed, or has not ended yet. */
        UNHEALTHY("unhealthy");

        private final String value;

        ServiceHealth(String value) {
            this.value = value;
        }

        /** As it is told. */
        public String value() {
            return value;
        }
    }

    /** What came of a received entry. */
    public enum StateMergeOutcome {
        /** It was merged into the state. */
        APPLIED("applied"),
        /** It is held already. */
        DUPLICATE("duplicate"),
        /** A later one is held. */
        STALE("stale"),
        /** It counts as deleted. */
        BEHIND_WATERMARK("behind_watermark"),
        /** Its version is too far in the future. */
        AHEAD_OF_TIME("ahead_of_time"),
        /** Its seal is not its owner's. */
        FORGED("forged"),
        /** Its key or value is longer than the limits. */
        TOO_LARGE("too_large"),
        /** A bound of the state leaves no room for it. */
        FULL("full"),
        /** It is of a scope that does not reach this agent from its sender. */
        OUT_OF_SCOPE("out_of_scope");

        private final String value;

        StateMergeOutcome(String value) {
            this.value = value;
        }

        /** As it is told. */
        public String value() {
            return value;
        }
    }

    /** What became of a trace context that came with an entry or with a write. */
    public enum TraceContextOutcome {
        /** Its trace was continued. */
        FOLLOWED("followed"),
        /** It is not of the share of traces that the agent follows. */
        NOT_PICKED("not_picked"),
        /** The agent had followed as many as it may at that time. */
        LIMITED("limited");

        private final String value;

        TraceContextOutcome(String value) {
            this.value = value;
        }

        /** As it is told. */
        public String value() {
            return value;
        }
    }

    /** Whether another agent speaks with the agent's key. */
    public enum TwinState {
        /** One answered. */
        NOTICED("noticed"),
        /** It answers no more. */
        GONE("gone");

        private final String value;

        TwinState(String value) {
            this.value = value;
        }

        /** As it is told. */
        public String value() {
            return value;
        }
    }

    /** OpenTelemetry's {@code network.io.direction}. */
    public enum NetworkIoDirection {
        /** As upstream has it. */
        RECEIVE("receive"),
        /** As upstream has it. */
        TRANSMIT("transmit");

        private final String value;

        NetworkIoDirection(String value) {
            this.value = value;
        }

        /** As it is told. */
        public String value() {
            return value;
        }
    }

    /** OpenTelemetry's {@code network.transport}. */
    public enum NetworkTransport {
        /** As upstream has it. */
        PIPE("pipe"),
        /** As upstream has it. */
        QUIC("quic"),
        /** As upstream has it. */
        TCP("tcp"),
        /** As upstream has it. */
        UDP("udp"),
        /** As upstream has it. */
        UNIX("unix");

        private final String value;

        NetworkTransport(String value) {
            this.value = value;
        }

        /** As it is told. */
        public String value() {
            return value;
        }
    }

    /** OpenTelemetry's {@code otel.component.type}. */
    public enum OtelComponentType {
        /** As upstream has it. */
        BATCHING_LOG_PROCESSOR("batching_log_processor"),
        /** As upstream has it. */
        BATCHING_SPAN_PROCESSOR("batching_span_processor"),
        /** As upstream has it. */
        OTLP_GRPC_LOG_EXPORTER("otlp_grpc_log_exporter"),
        /** As upstream has it. */
        OTLP_GRPC_METRIC_EXPORTER("otlp_grpc_metric_exporter"),
        /** As upstream has it. */
        OTLP_GRPC_SPAN_EXPORTER("otlp_grpc_span_exporter"),
        /** As upstream has it. */
        OTLP_HTTP_JSON_LOG_EXPORTER("otlp_http_json_log_exporter"),
        /** As upstream has it. */
        OTLP_HTTP_JSON_METRIC_EXPORTER("otlp_http_json_metric_exporter"),
        /** As upstream has it. */
        OTLP_HTTP_JSON_SPAN_EXPORTER("otlp_http_json_span_exporter"),
        /** As upstream has it. */
        OTLP_HTTP_LOG_EXPORTER("otlp_http_log_exporter"),
        /** As upstream has it. */
        OTLP_HTTP_METRIC_EXPORTER("otlp_http_metric_exporter"),
        /** As upstream has it. */
        OTLP_HTTP_SPAN_EXPORTER("otlp_http_span_exporter"),
        /** As upstream has it. */
        PERIODIC_METRIC_READER("periodic_metric_reader"),
        /** As upstream has it. */
        PROMETHEUS_HTTP_TEXT_METRIC_EXPORTER("prometheus_http_text_metric_exporter"),
        /** As upstream has it. */
        SIMPLE_LOG_PROCESSOR("simple_log_processor"),
        /** As upstream has it. */
        SIMPLE_SPAN_PROCESSOR("simple_span_processor"),
        /** As upstream has it. */
        ZIPKIN_HTTP_SPAN_EXPORTER("zipkin_http_span_exporter");

        private final String value;

        OtelComponentType(String value) {
            this.value = value;
        }

        /** As it is told. */
        public String value() {
            return value;
        }
    }

    /** OpenTelemetry's {@code otel.span.parent.origin}. */
    public enum OtelSpanParentOrigin {
        /** As upstream has it. */
        LOCAL("local"),
        /** As upstream has it. */
        NONE("none"),
        /** As upstream has it. */
        REMOTE("remote");

        private final String value;

        OtelSpanParentOrigin(String value) {
            this.value = value;
        }

        /** As it is told. */
        public String value() {
            return value;
        }
    }

    /** OpenTelemetry's {@code otel.span.sampling_result}. */
    public enum OtelSpanSamplingResult {
        /** As upstream has it. */
        DROP("DROP"),
        /** As upstream has it. */
        RECORD_AND_SAMPLE("RECORD_AND_SAMPLE"),
        /** As upstream has it. */
        RECORD_ONLY("RECORD_ONLY");

        private final String value;

        OtelSpanSamplingResult(String value) {
            this.value = value;
        }

        /** As it is told. */
        public String value() {
            return value;
        }
    }

    /** OpenTelemetry's {@code service.criticality}. */
    public enum ServiceCriticality {
        /** As upstream has it. */
        CRITICAL("critical"),
        /** As upstream has it. */
        HIGH("high"),
        /** As upstream has it. */
        LOW("low"),
        /** As upstream has it. */
        MEDIUM("medium");

        private final String value;

        ServiceCriticality(String value) {
            this.value = value;
        }

        /** As it is told. */
        public String value() {
            return value;
        }
    }

    /** OpenTelemetry's {@code telemetry.sdk.language}. */
    public enum TelemetrySdkLanguage {
        /** As upstream has it. */
        CPP("cpp"),
        /** As upstream has it. */
        DOTNET("dotnet"),
        /** As upstream has it. */
        ERLANG("erlang"),
        /** As upstream has it. */
        GO("go"),
        /** As upstream has it. */
        JAVA("java"),
        /** As upstream has it. */
        KOTLIN("kotlin"),
        /** As upstream has it. */
        NODEJS("nodejs"),
        /** As upstream has it. */
        PHP("php"),
        /** As upstream has it. */
        PYTHON("python"),
        /** As upstream has it. */
        RUBY("ruby"),
        /** As upstream has it. */
        RUST("rust"),
        /** As upstream has it. */
        SWIFT("swift"),
        /** As upstream has it. */
        WEBJS("webjs");

        private final String value;

        TelemetrySdkLanguage(String value) {
            this.value = value;
        }

        /** As it is told. */
        public String value() {
            return value;
        }
    }

    /** OpenTelemetry's {@code user_agent.synthetic.type}. */
    public enum UserAgentSyntheticType {
        /** As upstream has it. */
        BOT("bot"),
        /** As upstream has it. */
        TEST("test");

        private final String value;

        UserAgentSyntheticType(String value) {
            this.value = value;
        }

        /** As it is told. */
        public String value() {
            return value;
        }
    }

    /** The attributes as they are declared. */
    static final class Declared {
        static final Attribute CLIENT_ADDRESS = new Attribute(MurmurAttributes.CLIENT_ADDRESS, List.of(), Stability.STABLE);
        static final Attribute CLIENT_PORT = new Attribute(MurmurAttributes.CLIENT_PORT, List.of(), Stability.STABLE);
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
        static final Attribute AGENT_TROUBLE = new Attribute(MurmurAttributes.AGENT_TROUBLE, List.of("store", "clock", "identity", "memory", "key", "seeds", "telemetry", "api", "quorum"), Stability.DEVELOPMENT);
        static final Attribute AGENT_ZONE = new Attribute(MurmurAttributes.AGENT_ZONE, List.of(), Stability.DEVELOPMENT);
        static final Attribute CHANGE_TYPE = new Attribute(MurmurAttributes.CHANGE_TYPE, List.of("lifecycle", "member", "removal", "refutation", "identity", "awareness", "collection", "leadership", "regrouping", "division", "merger", "loss", "abandonment", "candidacy", "vote", "lease", "following", "configuration", "listing", "referral", "clock"), Stability.DEVELOPMENT);
        static final Attribute CLOCK_CHANGE = new Attribute(MurmurAttributes.CLOCK_CHANGE, List.of("slept", "set", "differs", "agrees"), Stability.DEVELOPMENT);
        static final Attribute CONTENT_FETCH_OUTCOME = new Attribute(MurmurAttributes.CONTENT_FETCH_OUTCOME, List.of("fetched", "missing"), Stability.DEVELOPMENT);
        static final Attribute CONTENT_HASH = new Attribute(MurmurAttributes.CONTENT_HASH, List.of(), Stability.DEVELOPMENT);
        static final Attribute COUNT_OUTCOME = new Attribute(MurmurAttributes.COUNT_OUTCOME, List.of("whole", "partial", "unanswered"), Stability.DEVELOPMENT);
        static final Attribute DNS_OUTCOME = new Attribute(MurmurAttributes.DNS_OUTCOME, List.of("found", "empty", "refused"), Stability.DEVELOPMENT);
        static final Attribute ELECTION_STEP = new Attribute(MurmurAttributes.ELECTION_STEP, List.of("asked", "stood", "won", "lease_began", "stepped_down", "handed_over", "followed", "voted", "configured", "removed"), Stability.DEVELOPMENT);
        static final Attribute ELECTION_TERM = new Attribute(MurmurAttributes.ELECTION_TERM, List.of(), Stability.DEVELOPMENT);
        static final Attribute ENTRY_DELAY = new Attribute(MurmurAttributes.ENTRY_DELAY, List.of(), Stability.DEVELOPMENT);
        static final Attribute ENTRY_OWNER_ID = new Attribute(MurmurAttributes.ENTRY_OWNER_ID, List.of(), Stability.DEVELOPMENT);
        static final Attribute ENTRY_VERSION = new Attribute(MurmurAttributes.ENTRY_VERSION, List.of(), Stability.DEVELOPMENT);
        static final Attribute EXCHANGE_AGREEMENT = new Attribute(MurmurAttributes.EXCHANGE_AGREEMENT, List.of("same", "different"), Stability.DEVELOPMENT);
        static final Attribute EXCHANGE_COUNT = new Attribute(MurmurAttributes.EXCHANGE_COUNT, List.of(), Stability.DEVELOPMENT);
        static final Attribute EXCHANGE_ID = new Attribute(MurmurAttributes.EXCHANGE_ID, List.of(), Stability.DEVELOPMENT);
        static final Attribute EXCHANGE_OUTCOME = new Attribute(MurmurAttributes.EXCHANGE_OUTCOME, List.of("same", "different", "unanswered"), Stability.DEVELOPMENT);
        static final Attribute GOSSIP_CONTACT_COUNT = new Attribute(MurmurAttributes.GOSSIP_CONTACT_COUNT, List.of(), Stability.DEVELOPMENT);
        static final Attribute GOSSIP_ENTRY_COUNT = new Attribute(MurmurAttributes.GOSSIP_ENTRY_COUNT, List.of(), Stability.DEVELOPMENT);
        static final Attribute GOSSIP_HOP_COUNT = new Attribute(MurmurAttributes.GOSSIP_HOP_COUNT, List.of(), Stability.DEVELOPMENT);
        static final Attribute GROUP_ID = new Attribute(MurmurAttributes.GROUP_ID, List.of(), Stability.DEVELOPMENT);
        static final Attribute GROUP_LEVEL = new Attribute(MurmurAttributes.GROUP_LEVEL, List.of(), Stability.DEVELOPMENT);
        static final Attribute GROUP_PREVIOUS_ID = new Attribute(MurmurAttributes.GROUP_PREVIOUS_ID, List.of(), Stability.DEVELOPMENT);
        static final Attribute GROUP_SIZE = new Attribute(MurmurAttributes.GROUP_SIZE, List.of(), Stability.DEVELOPMENT);
        static final Attribute HANDLER_OUTCOME = new Attribute(MurmurAttributes.HANDLER_OUTCOME, List.of("succeeded", "failed", "dropped"), Stability.DEVELOPMENT);
        static final Attribute HIERARCHY_CHANGE = new Attribute(MurmurAttributes.HIERARCHY_CHANGE, List.of("regrouping", "division", "merger", "listing", "update", "loss", "abandonment", "referral"), Stability.DEVELOPMENT);
        static final Attribute LEADER_RESIGNATION_REASON = new Attribute(MurmurAttributes.LEADER_RESIGNATION_REASON, List.of("lease_ended", "higher_term", "handed_over", "left"), Stability.DEVELOPMENT);
        static final Attribute LEDGER_CAUSE = new Attribute(MurmurAttributes.LEDGER_CAUSE, List.of("not_founded", "other_ledger", "no_leader", "degraded", "storage", "nearly_full"), Stability.DEVELOPMENT);
        static final Attribute LEDGER_INDEX = new Attribute(MurmurAttributes.LEDGER_INDEX, List.of(), Stability.DEVELOPMENT);
        static final Attribute LEDGER_SHARD = new Attribute(MurmurAttributes.LEDGER_SHARD, List.of(), Stability.DEVELOPMENT);
        static final Attribute MEMBER_PREVIOUS_STATE = new Attribute(MurmurAttributes.MEMBER_PREVIOUS_STATE, List.of("alive", "suspect", "dead", "left"), Stability.DEVELOPMENT);
        static final Attribute MEMBER_STATE = new Attribute(MurmurAttributes.MEMBER_STATE, List.of("alive", "suspect", "dead", "left"), Stability.DEVELOPMENT);
        static final Attribute MESSAGE_FAMILY = new Attribute(MurmurAttributes.MESSAGE_FAMILY, List.of("election", "multicast", "tree"), Stability.DEVELOPMENT);
        static final Attribute MULTICAST_STEP = new Attribute(MurmurAttributes.MULTICAST_STEP, List.of("carried", "announced", "abandoned"), Stability.DEVELOPMENT);
        static final Attribute PATTERN_AGENTS = new Attribute(MurmurAttributes.PATTERN_AGENTS, List.of(), Stability.DEVELOPMENT);
        static final Attribute PATTERN_KIND = new Attribute(MurmurAttributes.PATTERN_KIND, List.of("lockstep", "cascade", "convergence", "split", "anomaly", "herding"), Stability.DEVELOPMENT);
        static final Attribute PATTERN_SUBJECT = new Attribute(MurmurAttributes.PATTERN_SUBJECT, List.of(), Stability.DEVELOPMENT);
        static final Attribute PEER_ID = new Attribute(MurmurAttributes.PEER_ID, List.of(), Stability.DEVELOPMENT);
        static final Attribute PEER_NAME = new Attribute(MurmurAttributes.PEER_NAME, List.of(), Stability.DEVELOPMENT);
        static final Attribute PEER_ZONE = new Attribute(MurmurAttributes.PEER_ZONE, List.of(), Stability.DEVELOPMENT);
        static final Attribute PROBE_OUTCOME = new Attribute(MurmurAttributes.PROBE_OUTCOME, List.of("direct", "indirect", "failed"), Stability.DEVELOPMENT);
        static final Attribute QUESTION_ID = new Attribute(MurmurAttributes.QUESTION_ID, List.of(), Stability.DEVELOPMENT);
        static final Attribute QUESTION_OUTCOME = new Attribute(MurmurAttributes.QUESTION_OUTCOME, List.of("decided", "no_quorum", "cancelled"), Stability.DEVELOPMENT);
        static final Attribute QUESTION_STATE = new Attribute(MurmurAttributes.QUESTION_STATE, List.of("answering", "due"), Stability.DEVELOPMENT);
        static final Attribute SERVICE_HEALTH = new Attribute(MurmurAttributes.SERVICE_HEALTH, List.of("healthy", "unhealthy"), Stability.DEVELOPMENT);
        static final Attribute STATE_MERGE_OUTCOME = new Attribute(MurmurAttributes.STATE_MERGE_OUTCOME, List.of("applied", "duplicate", "stale", "behind_watermark", "ahead_of_time", "forged", "too_large", "full", "out_of_scope"), Stability.DEVELOPMENT);
        static final Attribute STATE_TOMBSTONE_COUNT = new Attribute(MurmurAttributes.STATE_TOMBSTONE_COUNT, List.of(), Stability.DEVELOPMENT);
        static final Attribute SWARM_NAME = new Attribute(MurmurAttributes.SWARM_NAME, List.of(), Stability.DEVELOPMENT);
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
