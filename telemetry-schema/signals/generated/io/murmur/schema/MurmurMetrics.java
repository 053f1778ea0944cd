package io.murmur.schema;

import io.opentelemetry.api.metrics.DoubleCounterBuilder;
import io.opentelemetry.api.metrics.DoubleGaugeBuilder;
import io.opentelemetry.api.metrics.DoubleHistogramBuilder;
import io.opentelemetry.api.metrics.DoubleUpDownCounterBuilder;
import io.opentelemetry.api.metrics.LongCounterBuilder;
import io.opentelemetry.api.metrics.LongGaugeBuilder;
import io.opentelemetry.api.metrics.LongHistogramBuilder;
import io.opentelemetry.api.metrics.LongUpDownCounterBuilder;
import io.opentelemetry.api.metrics.Meter;
import java.util.List;
import java.util.Map;

/** All metrics, and builders of their instruments. Generated from the registry; do not edit. */
public final class MurmurMetrics {
    /** Duration of HTTP server requests. */
    public static final Signal.Metric HTTP_SERVER_REQUEST_DURATION = new Signal.Metric(
            "http.server.request.duration",
            Instrument.HISTOGRAM,
            true,
            "s",
            "Duration of HTTP server requests.",
            Stability.STABLE,
            List.of(),
            List.of(new Use(MurmurAttributes.Declared.ERROR_TYPE, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.HTTP_REQUEST_METHOD, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.HTTP_RESPONSE_STATUS_CODE, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.HTTP_ROUTE, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.NETWORK_PROTOCOL_NAME, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.NETWORK_PROTOCOL_VERSION, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.SERVER_ADDRESS, Requirement.OPT_IN), new Use(MurmurAttributes.Declared.SERVER_PORT, Requirement.OPT_IN), new Use(MurmurAttributes.Declared.URL_SCHEME, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.USER_AGENT_SYNTHETIC_TYPE, Requirement.OPT_IN)));

    /** Number of classes currently loaded. */
    public static final Signal.Metric JVM_CLASS_COUNT = new Signal.Metric(
            "jvm.class.count",
            Instrument.UPDOWNCOUNTER,
            false,
            "{class}",
            "Number of classes currently loaded.",
            Stability.STABLE,
            List.of(),
            List.of());

    /** Number of classes loaded since JVM start. */
    public static final Signal.Metric JVM_CLASS_LOADED = new Signal.Metric(
            "jvm.class.loaded",
            Instrument.COUNTER,
            false,
            "{class}",
            "Number of classes loaded since JVM start.",
            Stability.STABLE,
            List.of(),
            List.of());

    /** Number of classes unloaded since JVM start. */
    public static final Signal.Metric JVM_CLASS_UNLOADED = new Signal.Metric(
            "jvm.class.unloaded",
            Instrument.COUNTER,
            false,
            "{class}",
            "Number of classes unloaded since JVM start.",
            Stability.STABLE,
            List.of(),
            List.of());

    /** Number of processors available to the Java virtual machine. */
    public static final Signal.Metric JVM_CPU_COUNT = new Signal.Metric(
            "jvm.cpu.count",
            Instrument.UPDOWNCOUNTER,
            false,
            "{cpu}",
            "Number of processors available to the Java virtual machine.",
            Stability.STABLE,
            List.of(),
            List.of());

    /** Recent CPU utilization for the process as reported by the JVM. */
    public static final Signal.Metric JVM_CPU_RECENT_UTILIZATION = new Signal.Metric(
            "jvm.cpu.recent_utilization",
            Instrument.GAUGE,
            true,
            "1",
            "Recent CPU utilization for the process as reported by the JVM.",
            Stability.STABLE,
            List.of(),
            List.of());

    /** CPU time used by the process as reported by the JVM. */
    public static final Signal.Metric JVM_CPU_TIME = new Signal.Metric(
            "jvm.cpu.time",
            Instrument.COUNTER,
            true,
            "s",
            "CPU time used by the process as reported by the JVM.",
            Stability.STABLE,
            List.of(),
            List.of());

    /** Duration of JVM garbage collection actions. */
    public static final Signal.Metric JVM_GC_DURATION = new Signal.Metric(
            "jvm.gc.duration",
            Instrument.HISTOGRAM,
            true,
            "s",
            "Duration of JVM garbage collection actions.",
            Stability.STABLE,
            List.of(),
            List.of(new Use(MurmurAttributes.Declared.JVM_GC_ACTION, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.JVM_GC_CAUSE, Requirement.OPT_IN), new Use(MurmurAttributes.Declared.JVM_GC_NAME, Requirement.RECOMMENDED)));

    /** Measure of memory committed. */
    public static final Signal.Metric JVM_MEMORY_COMMITTED = new Signal.Metric(
            "jvm.memory.committed",
            Instrument.UPDOWNCOUNTER,
            false,
            "By",
            "Measure of memory committed.",
            Stability.STABLE,
            List.of(),
            List.of(new Use(MurmurAttributes.Declared.JVM_MEMORY_POOL_NAME, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.JVM_MEMORY_TYPE, Requirement.RECOMMENDED)));

    /** Measure of max obtainable memory. */
    public static final Signal.Metric JVM_MEMORY_LIMIT = new Signal.Metric(
            "jvm.memory.limit",
            Instrument.UPDOWNCOUNTER,
            false,
            "By",
            "Measure of max obtainable memory.",
            Stability.STABLE,
            List.of(),
            List.of(new Use(MurmurAttributes.Declared.JVM_MEMORY_POOL_NAME, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.JVM_MEMORY_TYPE, Requirement.RECOMMENDED)));

    /** Measure of memory used. */
    public static final Signal.Metric JVM_MEMORY_USED = new Signal.Metric(
            "jvm.memory.used",
            Instrument.UPDOWNCOUNTER,
            false,
            "By",
            "Measure of memory used.",
            Stability.STABLE,
            List.of(),
            List.of(new Use(MurmurAttributes.Declared.JVM_MEMORY_POOL_NAME, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.JVM_MEMORY_TYPE, Requirement.RECOMMENDED)));

    /** Measure of memory used, as measured after the most recent garbage collection event on this pool. */
    public static final Signal.Metric JVM_MEMORY_USED_AFTER_LAST_GC = new Signal.Metric(
            "jvm.memory.used_after_last_gc",
            Instrument.UPDOWNCOUNTER,
            false,
            "By",
            "Measure of memory used, as measured after the most recent garbage collection event on this pool.",
            Stability.STABLE,
            List.of(),
            List.of(new Use(MurmurAttributes.Declared.JVM_MEMORY_POOL_NAME, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.JVM_MEMORY_TYPE, Requirement.RECOMMENDED)));

    /** Number of executing platform threads. */
    public static final Signal.Metric JVM_THREAD_COUNT = new Signal.Metric(
            "jvm.thread.count",
            Instrument.UPDOWNCOUNTER,
            false,
            "{thread}",
            "Number of executing platform threads.",
            Stability.STABLE,
            List.of(),
            List.of(new Use(MurmurAttributes.Declared.JVM_THREAD_DAEMON, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.JVM_THREAD_STATE, Requirement.RECOMMENDED)));

    /** Number of changes of the agent's local health score. */
    public static final Signal.Metric AGENT_AWARENESS_CHANGES = new Signal.Metric(
            "murmur.agent.awareness.changes",
            Instrument.COUNTER,
            false,
            "{change}",
            "Number of changes of the agent's local health score.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of());

    /** The agent's local health score; 0 is healthy, higher is slower. */
    public static final Signal.Metric AGENT_AWARENESS_SCORE = new Signal.Metric(
            "murmur.agent.awareness.score",
            Instrument.GAUGE,
            false,
            "{step}",
            "The agent's local health score; 0 is healthy, higher is slower.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of());

    /** Number of changes of the agent's lifecycle state. */
    public static final Signal.Metric AGENT_TRANSITIONS = new Signal.Metric(
            "murmur.agent.transitions",
            Instrument.COUNTER,
            false,
            "{transition}",
            "Number of changes of the agent's lifecycle state.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.AGENT_STATE, Requirement.REQUIRED)));

    /** Whether the agent has the trouble (health problem), as 1 or 0. Reported from startup, except where the trouble states otherwise. */
    public static final Signal.Metric AGENT_TROUBLES = new Signal.Metric(
            "murmur.agent.troubles",
            Instrument.GAUGE,
            false,
            "{trouble}",
            "Whether the agent has the trouble (health problem), as 1 or 0. Reported from startup, except where the trouble states otherwise.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.AGENT_TROUBLE, Requirement.REQUIRED)));

    /** Number of times the agent detected another agent with its identity key. */
    public static final Signal.Metric AGENT_TWINS = new Signal.Metric(
            "murmur.agent.twins",
            Instrument.COUNTER,
            false,
            "{agent}",
            "Number of times the agent detected another agent with its identity key.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of());

    /** Whether the agent is a voter, as 1 or 0. */
    public static final Signal.Metric AGENT_VOTER = new Signal.Metric(
            "murmur.agent.voter",
            Instrument.GAUGE,
            false,
            "{voter}",
            "Whether the agent is a voter, as 1 or 0.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of());

    /** Duration of the operations on aggregates that were requested at the agent. */
    public static final Signal.Metric AGGREGATE_DURATION = new Signal.Metric(
            "murmur.aggregate.duration",
            Instrument.HISTOGRAM,
            true,
            "s",
            "Duration of the operations on aggregates that were requested at the agent.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.ERROR_TYPE, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.AGGREGATE_OPERATION, Requirement.REQUIRED)));

    /** Duration of the calls that the agent's applications made or served. A call counts once at its caller, and at each callee that it tried. */
    public static final Signal.Metric CALL_DURATION = new Signal.Metric(
            "murmur.call.duration",
            Instrument.HISTOGRAM,
            true,
            "s",
            "Duration of the calls that the agent's applications made or served. A call counts once at its caller, and at each callee that it tried.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.CALL_OUTCOME, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.CALL_SIDE, Requirement.REQUIRED)));

    /** Number of messages and entries of censuses that the agent rejected. */
    public static final Signal.Metric CENSUS_REJECTIONS = new Signal.Metric(
            "murmur.census.rejections",
            Instrument.COUNTER,
            false,
            "{message}",
            "Number of messages and entries of censuses that the agent rejected.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.CENSUS_REJECTION, Requirement.REQUIRED)));

    /** Number of censuses that closed while the agent followed them. */
    public static final Signal.Metric CENSUS_RESULTS = new Signal.Metric(
            "murmur.census.results",
            Instrument.COUNTER,
            false,
            "{census}",
            "Number of censuses that closed while the agent followed them.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.CENSUS_OUTCOME, Requirement.REQUIRED)));

    /** Duration of the health checks of the agent's services. */
    public static final Signal.Metric CHECK_DURATION = new Signal.Metric(
            "murmur.check.duration",
            Instrument.HISTOGRAM,
            true,
            "s",
            "Duration of the health checks of the agent's services.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.CHECK_KIND, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.SERVICE_HEALTH, Requirement.REQUIRED)));

    /** Number of clock events: the machine was suspended, the clock was stepped, or the skew left or re-entered its limit. */
    public static final Signal.Metric CLOCK_CHANGES = new Signal.Metric(
            "murmur.clock.changes",
            Instrument.COUNTER,
            false,
            "{change}",
            "Number of clock events: the machine was suspended, the clock was stepped, or the skew left or re-entered its limit.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.CLOCK_CHANGE, Requirement.REQUIRED)));

    /** Clock skew from the other members, positive if the agent is ahead; 0 while the skew is within the limit. */
    public static final Signal.Metric CLOCK_DIFFERENCE = new Signal.Metric(
            "murmur.clock.difference",
            Instrument.GAUGE,
            true,
            "s",
            "Clock skew from the other members, positive if the agent is ahead; 0 while the skew is within the limit.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of());

    /** Number of finished fetches of large values, successful or not. */
    public static final Signal.Metric CONTENT_FETCHES = new Signal.Metric(
            "murmur.content.fetches",
            Instrument.COUNTER,
            false,
            "{content}",
            "Number of finished fetches of large values, successful or not.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.CONTENT_FETCH_OUTCOME, Requirement.REQUIRED)));

    /** Total size of the large values fetched. */
    public static final Signal.Metric CONTENT_IO = new Signal.Metric(
            "murmur.content.io",
            Instrument.COUNTER,
            false,
            "By",
            "Total size of the large values fetched.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of());

    /** Number of large values that the agent should store and lacks, including those that it is fetching. */
    public static final Signal.Metric CONTENT_MISSING = new Signal.Metric(
            "murmur.content.missing",
            Instrument.UPDOWNCOUNTER,
            false,
            "{content}",
            "Number of large values that the agent should store and lacks, including those that it is fetching.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of());

    /** Number of equivocations detected, in which a voter signed two conflicting messages. */
    public static final Signal.Metric DECISION_CONTRADICTIONS = new Signal.Metric(
            "murmur.decision.contradictions",
            Instrument.COUNTER,
            false,
            "{contradiction}",
            "Number of equivocations detected, in which a voter signed two conflicting messages.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of());

    /** Number of post-quantum countersignatures that the agent made or checked. */
    public static final Signal.Metric DECISION_COUNTERSIGNATURES = new Signal.Metric(
            "murmur.decision.countersignatures",
            Instrument.COUNTER,
            false,
            "{signature}",
            "Number of post-quantum countersignatures that the agent made or checked.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.COUNTERSIGNATURE_STEP, Requirement.REQUIRED)));

    /** Duration of consensus on a block of results, from the voter's first step. */
    public static final Signal.Metric DECISION_DURATION = new Signal.Metric(
            "murmur.decision.duration",
            Instrument.HISTOGRAM,
            true,
            "s",
            "Duration of consensus on a block of results, from the voter's first step.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of());

    /** Number of consensus rounds that the agent took part in and that ended without agreement. */
    public static final Signal.Metric DECISION_FAILED_ROUNDS = new Signal.Metric(
            "murmur.decision.failed_rounds",
            Instrument.COUNTER,
            false,
            "{round}",
            "Number of consensus rounds that the agent took part in and that ended without agreement.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of());

    /** Number of received voting messages that were rejected or ignored. */
    public static final Signal.Metric DECISION_REFUSALS = new Signal.Metric(
            "murmur.decision.refusals",
            Instrument.COUNTER,
            false,
            "{message}",
            "Number of received voting messages that were rejected or ignored.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.ERROR_TYPE, Requirement.REQUIRED)));

    /** Number of DNS queries that the agent responded to. Reported only if `dns.bind` is set. */
    public static final Signal.Metric DNS_ANSWERS = new Signal.Metric(
            "murmur.dns.answers",
            Instrument.COUNTER,
            false,
            "{answer}",
            "Number of DNS queries that the agent responded to. Reported only if `dns.bind` is set.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.DNS_OUTCOME, Requirement.REQUIRED)));

    /** Duration of the elections that the agent won, from the start of its candidacy. */
    public static final Signal.Metric ELECTION_DURATION = new Signal.Metric(
            "murmur.election.duration",
            Instrument.HISTOGRAM,
            true,
            "s",
            "Duration of the elections that the agent won, from the start of its candidacy.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.GROUP_LEVEL, Requirement.REQUIRED)));

    /** Number of election steps that the agent took or observed. */
    public static final Signal.Metric ELECTION_STEPS = new Signal.Metric(
            "murmur.election.steps",
            Instrument.COUNTER,
            false,
            "{step}",
            "Number of election steps that the agent took or observed.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.ELECTION_STEP, Requirement.REQUIRED)));

    /** Number of voters. */
    public static final Signal.Metric EPOCH_VOTERS = new Signal.Metric(
            "murmur.epoch.voters",
            Instrument.GAUGE,
            false,
            "{voter}",
            "Number of voters.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of());

    /** Number of facts that the agent dropped or rewrote. */
    public static final Signal.Metric FACTS = new Signal.Metric(
            "murmur.facts",
            Instrument.COUNTER,
            false,
            "{entry}",
            "Number of facts that the agent dropped or rewrote.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.FACT_ACTION, Requirement.REQUIRED)));

    /** Duration of the gathers that the agent started. */
    public static final Signal.Metric GATHER_DURATION = new Signal.Metric(
            "murmur.gather.duration",
            Instrument.HISTOGRAM,
            true,
            "s",
            "Duration of the gathers that the agent started.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.GATHER_KIND, Requirement.REQUIRED)));

    /** Number of gathers that the agent started. In the basic set, a series appears with its first gather. */
    public static final Signal.Metric GATHERS = new Signal.Metric(
            "murmur.gathers",
            Instrument.COUNTER,
            false,
            "{gather}",
            "Number of gathers that the agent started. In the basic set, a series appears with its first gather.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.GATHER_OUTCOME, Requirement.REQUIRED)));

    /** Number of digest exchanges that the agent responded to. */
    public static final Signal.Metric GOSSIP_ANSWERS = new Signal.Metric(
            "murmur.gossip.answers",
            Instrument.COUNTER,
            false,
            "{exchange}",
            "Number of digest exchanges that the agent responded to.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.EXCHANGE_AGREEMENT, Requirement.REQUIRED)));

    /** Number of peers contacted in gossip rounds. */
    public static final Signal.Metric GOSSIP_CONTACTS = new Signal.Metric(
            "murmur.gossip.contacts",
            Instrument.COUNTER,
            false,
            "{contact}",
            "Number of peers contacted in gossip rounds.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of());

    /** Duration of the exchanges that the agent initiated, from sending the digest to receiving the response. */
    public static final Signal.Metric GOSSIP_EXCHANGE_DURATION = new Signal.Metric(
            "murmur.gossip.exchange.duration",
            Instrument.HISTOGRAM,
            true,
            "s",
            "Duration of the exchanges that the agent initiated, from sending the digest to receiving the response.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.EXCHANGE_AGREEMENT, Requirement.REQUIRED)));

    /** Number of digest exchanges that the agent initiated. */
    public static final Signal.Metric GOSSIP_EXCHANGES = new Signal.Metric(
            "murmur.gossip.exchanges",
            Instrument.COUNTER,
            false,
            "{exchange}",
            "Number of digest exchanges that the agent initiated.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.EXCHANGE_OUTCOME, Requirement.REQUIRED)));

    /** Number of entries forwarded in gossip rounds. */
    public static final Signal.Metric GOSSIP_NEWS = new Signal.Metric(
            "murmur.gossip.news",
            Instrument.COUNTER,
            false,
            "{entry}",
            "Number of entries forwarded in gossip rounds.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of());

    /** Time from an entry's version timestamp until this agent applied it. Excludes the entries that it catches up on after its start, or in a new group. */
    public static final Signal.Metric GOSSIP_PROPAGATION_DELAY = new Signal.Metric(
            "murmur.gossip.propagation.delay",
            Instrument.HISTOGRAM,
            true,
            "s",
            "Time from an entry's version timestamp until this agent applied it. Excludes the entries that it catches up on after its start, or in a new group.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of());

    /** Number of hops that an applied entry travelled from its writer. Excludes repaired entries, whose path is unknown. */
    public static final Signal.Metric GOSSIP_PROPAGATION_HOPS = new Signal.Metric(
            "murmur.gossip.propagation.hops",
            Instrument.HISTOGRAM,
            false,
            "{hop}",
            "Number of hops that an applied entry travelled from its writer. Excludes repaired entries, whose path is unknown.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of());

    /** Number of anti-entropy repairs started; each compares Merkle tries with a peer. */
    public static final Signal.Metric GOSSIP_REPAIRS = new Signal.Metric(
            "murmur.gossip.repairs",
            Instrument.COUNTER,
            false,
            "{repair}",
            "Number of anti-entropy repairs started; each compares Merkle tries with a peer.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of());

    /** Number of gossip rounds started. */
    public static final Signal.Metric GOSSIP_ROUNDS = new Signal.Metric(
            "murmur.gossip.rounds",
            Instrument.COUNTER,
            false,
            "{round}",
            "Number of gossip rounds started.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of());

    /** Whether the agent knows a leader of its group with a valid lease, as 1 or 0. */
    public static final Signal.Metric GROUP_LEADERS = new Signal.Metric(
            "murmur.group.leaders",
            Instrument.GAUGE,
            false,
            "{leader}",
            "Whether the agent knows a leader of its group with a valid lease, as 1 or 0.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.GROUP_ID, Requirement.REQUIRED)));

    /** Duration of handlers' commands, excluding their time in the queue. */
    public static final Signal.Metric HANDLER_DURATION = new Signal.Metric(
            "murmur.handler.duration",
            Instrument.HISTOGRAM,
            true,
            "s",
            "Duration of handlers' commands, excluding their time in the queue.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.HANDLER_TRIGGER, Requirement.REQUIRED)));

    /** Number of handler commands triggered. Reported only if the agent has handlers. */
    public static final Signal.Metric HANDLER_RUNS = new Signal.Metric(
            "murmur.handler.runs",
            Instrument.COUNTER,
            false,
            "{run}",
            "Number of handler commands triggered. Reported only if the agent has handlers.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.HANDLER_OUTCOME, Requirement.REQUIRED)));

    /** Number of entries that the agent left at risk when its handover failed. */
    public static final Signal.Metric HANDOVER_UNCONFIRMED = new Signal.Metric(
            "murmur.handover.unconfirmed",
            Instrument.COUNTER,
            false,
            "{entry}",
            "Number of entries that the agent left at risk when its handover failed.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of());

    /** Number of changes to the tree that the agent made or observed. */
    public static final Signal.Metric HIERARCHY_CHANGES = new Signal.Metric(
            "murmur.hierarchy.changes",
            Instrument.COUNTER,
            false,
            "{change}",
            "Number of changes to the tree that the agent made or observed.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.HIERARCHY_CHANGE, Requirement.REQUIRED)));

    /** Number of swarm counts that the agent requested. */
    public static final Signal.Metric HIERARCHY_COUNTS = new Signal.Metric(
            "murmur.hierarchy.counts",
            Instrument.COUNTER,
            false,
            "{count}",
            "Number of swarm counts that the agent requested.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.COUNT_OUTCOME, Requirement.REQUIRED)));

    /** Number of lost groups and units in the whole swarm. Reported only while there are any. */
    public static final Signal.Metric HIERARCHY_LOST_GROUPS = new Signal.Metric(
            "murmur.hierarchy.lost_groups",
            Instrument.GAUGE,
            false,
            "{group}",
            "Number of lost groups and units in the whole swarm. Reported only while there are any.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of());

    /** Number of received tree protocol messages that were rejected or ignored. */
    public static final Signal.Metric HIERARCHY_REFUSALS = new Signal.Metric(
            "murmur.hierarchy.refusals",
            Instrument.COUNTER,
            false,
            "{message}",
            "Number of received tree protocol messages that were rejected or ignored.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.ERROR_TYPE, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.MESSAGE_FAMILY, Requirement.REQUIRED)));

    /** Duration of the changes of the swarm's keys that were requested at the agent. */
    public static final Signal.Metric KEYRING_CHANGE_DURATION = new Signal.Metric(
            "murmur.keyring.change.duration",
            Instrument.HISTOGRAM,
            true,
            "s",
            "Duration of the changes of the swarm's keys that were requested at the agent.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.ERROR_TYPE, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.KEYRING_STEP, Requirement.REQUIRED)));

    /** Number of times the agent stepped down as a leader. */
    public static final Signal.Metric LEADER_RESIGNATIONS = new Signal.Metric(
            "murmur.leader.resignations",
            Instrument.COUNTER,
            false,
            "{resignation}",
            "Number of times the agent stepped down as a leader.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.LEADER_RESIGNATION_REASON, Requirement.RECOMMENDED)));

    /** The term in which the agent leads a group. Reported only while it is the leader. */
    public static final Signal.Metric LEADER_TERM = new Signal.Metric(
            "murmur.leader.term",
            Instrument.GAUGE,
            false,
            "{term}",
            "The term in which the agent leads a group. Reported only while it is the leader.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.GROUP_ID, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.GROUP_LEVEL, Requirement.REQUIRED)));

    /** The index of the last log entry that the replica has applied. */
    public static final Signal.Metric LEDGER_APPLIED_INDEX = new Signal.Metric(
            "murmur.ledger.applied.index",
            Instrument.GAUGE,
            false,
            "{entry}",
            "The index of the last log entry that the replica has applied.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.LEDGER_SHARD, Requirement.REQUIRED)));

    /** Duration of replicating a batch, measured at the leader. */
    public static final Signal.Metric LEDGER_COMMIT_DURATION = new Signal.Metric(
            "murmur.ledger.commit.duration",
            Instrument.HISTOGRAM,
            true,
            "s",
            "Duration of replicating a batch, measured at the leader.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.LEDGER_SHARD, Requirement.REQUIRED)));

    /** The index of the last log entry that the replica knows to be committed. */
    public static final Signal.Metric LEDGER_COMMIT_INDEX = new Signal.Metric(
            "murmur.ledger.commit.index",
            Instrument.GAUGE,
            false,
            "{entry}",
            "The index of the last log entry that the replica knows to be committed.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.LEDGER_SHARD, Requirement.REQUIRED)));

    /** Whether the agent leads the shard (1) or only has a replica (0). */
    public static final Signal.Metric LEDGER_LEADER = new Signal.Metric(
            "murmur.ledger.leader",
            Instrument.GAUGE,
            false,
            "{leader}",
            "Whether the agent leads the shard (1) or only has a replica (0).",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.LEDGER_SHARD, Requirement.REQUIRED)));

    /** Number of leader changes seen by the replica. */
    public static final Signal.Metric LEDGER_LEADER_CHANGES = new Signal.Metric(
            "murmur.ledger.leader_changes",
            Instrument.COUNTER,
            false,
            "{change}",
            "Number of leader changes seen by the replica.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.LEDGER_SHARD, Requirement.REQUIRED)));

    /** Number of replicas that the agent, as leader, moved to another agent. */
    public static final Signal.Metric LEDGER_MOVES = new Signal.Metric(
            "murmur.ledger.moves",
            Instrument.COUNTER,
            false,
            "{replica}",
            "Number of replicas that the agent, as leader, moved to another agent.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.LEDGER_SHARD, Requirement.REQUIRED)));

    /** Number of unfinished cross-shard transactions at the replica. */
    public static final Signal.Metric LEDGER_OPEN_TRANSACTIONS = new Signal.Metric(
            "murmur.ledger.open_transactions",
            Instrument.GAUGE,
            false,
            "{transaction}",
            "Number of unfinished cross-shard transactions at the replica.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.LEDGER_SHARD, Requirement.REQUIRED)));

    /** Number of defects that the replica found in its files. */
    public static final Signal.Metric LEDGER_REPAIRS = new Signal.Metric(
            "murmur.ledger.repairs",
            Instrument.COUNTER,
            false,
            "{defect}",
            "Number of defects that the replica found in its files.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.LEDGER_SHARD, Requirement.REQUIRED)));

    /** Duration of ledger requests at the agent that received them, excluding lock acquisitions. */
    public static final Signal.Metric LEDGER_REQUEST_DURATION = new Signal.Metric(
            "murmur.ledger.request.duration",
            Instrument.HISTOGRAM,
            true,
            "s",
            "Duration of ledger requests at the agent that received them, excluding lock acquisitions.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.ERROR_TYPE, Requirement.CONDITIONALLY_REQUIRED)));

    /** Number of open sessions at the replica. */
    public static final Signal.Metric LEDGER_SESSIONS = new Signal.Metric(
            "murmur.ledger.sessions",
            Instrument.GAUGE,
            false,
            "{session}",
            "Number of open sessions at the replica.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.LEDGER_SHARD, Requirement.REQUIRED)));

    /** Size of the replica's last snapshot. */
    public static final Signal.Metric LEDGER_SNAPSHOT_SIZE = new Signal.Metric(
            "murmur.ledger.snapshot.size",
            Instrument.GAUGE,
            false,
            "By",
            "Size of the replica's last snapshot.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.LEDGER_SHARD, Requirement.REQUIRED)));

    /** The Raft term of the agent's replica. */
    public static final Signal.Metric LEDGER_TERM = new Signal.Metric(
            "murmur.ledger.term",
            Instrument.GAUGE,
            false,
            "{term}",
            "The Raft term of the agent's replica.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.LEDGER_SHARD, Requirement.REQUIRED)));

    /** Whether the agent's ledger has the trouble (health problem), as 1 or 0. */
    public static final Signal.Metric LEDGER_TROUBLES = new Signal.Metric(
            "murmur.ledger.troubles",
            Instrument.GAUGE,
            false,
            "{trouble}",
            "Whether the agent's ledger has the trouble (health problem), as 1 or 0.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.LEDGER_CAUSE, Requirement.REQUIRED)));

    /** Size of the replica's state. */
    public static final Signal.Metric LEDGER_USAGE = new Signal.Metric(
            "murmur.ledger.usage",
            Instrument.GAUGE,
            false,
            "By",
            "Size of the replica's state.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.LEDGER_SHARD, Requirement.REQUIRED)));

    /** Duration of operations on locks, including the wait for other holders. */
    public static final Signal.Metric LOCK_DURATION = new Signal.Metric(
            "murmur.lock.duration",
            Instrument.HISTOGRAM,
            true,
            "s",
            "Duration of operations on locks, including the wait for other holders.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.LOCK_OPERATION, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.LOCK_OUTCOME, Requirement.REQUIRED)));

    /** Time from subscribing to a service until the index's first answer. */
    public static final Signal.Metric LOOKUP_DURATION = new Signal.Metric(
            "murmur.lookup.duration",
            Instrument.HISTOGRAM,
            true,
            "s",
            "Time from subscribing to a service until the index's first answer.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of());

    /** Number of service lookups that went to the index, each of which starts a subscription. */
    public static final Signal.Metric LOOKUPS = new Signal.Metric(
            "murmur.lookups",
            Instrument.COUNTER,
            false,
            "{lookup}",
            "Number of service lookups that went to the index, each of which starts a subscription.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.LOOKUP_OUTCOME, Requirement.REQUIRED)));

    /** One series per dead member, up to ten. Reported by the group's leader and by the three live members with the lowest IDs. */
    public static final Signal.Metric MEMBER_DEAD = new Signal.Metric(
            "murmur.member.dead",
            Instrument.GAUGE,
            false,
            "{member}",
            "One series per dead member, up to ten. Reported by the group's leader and by the three live members with the lowest IDs.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.PEER_ID, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.PEER_NAME, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.PEER_ZONE, Requirement.REQUIRED)));

    /** One series for each member that has provably broken the protocol within the last hour, up to three. Needs envelope version 3. */
    public static final Signal.Metric MEMBER_FAULTY = new Signal.Metric(
            "murmur.member.faulty",
            Instrument.GAUGE,
            false,
            "{member}",
            "One series for each member that has provably broken the protocol within the last hour, up to three. Needs envelope version 3.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.PEER_ID, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.PEER_NAME, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.PEER_ZONE, Requirement.REQUIRED)));

    /** Number of member state changes. */
    public static final Signal.Metric MEMBERSHIP_CHANGES = new Signal.Metric(
            "murmur.membership.changes",
            Instrument.COUNTER,
            false,
            "{change}",
            "Number of member state changes.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.MEMBER_STATE, Requirement.REQUIRED)));

    /** Number of times the agent refuted a report that it was suspect or dead. */
    public static final Signal.Metric MEMBERSHIP_REFUTATIONS = new Signal.Metric(
            "murmur.membership.refutations",
            Instrument.COUNTER,
            false,
            "{refutation}",
            "Number of times the agent refuted a report that it was suspect or dead.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of());

    /** Number of dead or departed members removed from the roster. */
    public static final Signal.Metric MEMBERSHIP_REMOVALS = new Signal.Metric(
            "murmur.membership.removals",
            Instrument.COUNTER,
            false,
            "{member}",
            "Number of dead or departed members removed from the roster.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of());

    /** Number of members known to the agent, including itself. */
    public static final Signal.Metric MEMBERSHIP_SIZE = new Signal.Metric(
            "murmur.membership.size",
            Instrument.UPDOWNCOUNTER,
            false,
            "{member}",
            "Number of members known to the agent, including itself.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.GROUP_ID, Requirement.OPT_IN), new Use(MurmurAttributes.Declared.MEMBER_STATE, Requirement.REQUIRED)));

    /** Number of changes to counters, sets, maps, maxima and minima that were requested at the agent. */
    public static final Signal.Metric MERGING_CHANGES = new Signal.Metric(
            "murmur.merging.changes",
            Instrument.COUNTER,
            false,
            "{change}",
            "Number of changes to counters, sets, maps, maxima and minima that were requested at the agent.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.MERGING_KIND, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.MERGING_OUTCOME, Requirement.REQUIRED)));

    /** Number of entries abandoned for a receiver, because it did not respond or the queue was full. */
    public static final Signal.Metric MULTICAST_ABANDONMENTS = new Signal.Metric(
            "murmur.multicast.abandonments",
            Instrument.COUNTER,
            false,
            "{entry}",
            "Number of entries abandoned for a receiver, because it did not respond or the queue was full.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of());

    /** Number of announcements of new entries to group members. */
    public static final Signal.Metric MULTICAST_ANNOUNCEMENTS = new Signal.Metric(
            "murmur.multicast.announcements",
            Instrument.COUNTER,
            false,
            "{offer}",
            "Number of announcements of new entries to group members.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of());

    /** Number of entries that the agent received to forward. */
    public static final Signal.Metric MULTICAST_ENTRIES = new Signal.Metric(
            "murmur.multicast.entries",
            Instrument.COUNTER,
            false,
            "{entry}",
            "Number of entries that the agent received to forward.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of());

    /** Number of received datagrams with entries for the agent to forward. */
    public static final Signal.Metric MULTICAST_JOBS = new Signal.Metric(
            "murmur.multicast.jobs",
            Instrument.COUNTER,
            false,
            "{datagram}",
            "Number of received datagrams with entries for the agent to forward.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of());

    /** Number of datagrams sent or received. */
    public static final Signal.Metric NETWORK_DATAGRAMS = new Signal.Metric(
            "murmur.network.datagrams",
            Instrument.COUNTER,
            false,
            "{datagram}",
            "Number of datagrams sent or received.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.ERROR_TYPE, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.NETWORK_IO_DIRECTION, Requirement.REQUIRED)));

    /** Number of bytes sent or received in datagrams. */
    public static final Signal.Metric NETWORK_IO = new Signal.Metric(
            "murmur.network.io",
            Instrument.COUNTER,
            false,
            "By",
            "Number of bytes sent or received in datagrams.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.NETWORK_IO_DIRECTION, Requirement.REQUIRED)));

    /** Number of datagrams held back by the agent's rate limit. */
    public static final Signal.Metric NETWORK_THROTTLES = new Signal.Metric(
            "murmur.network.throttles",
            Instrument.COUNTER,
            false,
            "{datagram}",
            "Number of datagrams held back by the agent's rate limit.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of());

    /** Number of owners of expiring keys that the agent declared gone for the whole swarm. */
    public static final Signal.Metric OWNER_EXPIRATIONS = new Signal.Metric(
            "murmur.owner.expirations",
            Instrument.COUNTER,
            false,
            "{agent}",
            "Number of owners of expiring keys that the agent declared gone for the whole swarm.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of());

    /** Time until the agent's passport (signed identity) expires, or 0 without a valid one. Reported only if `security.passport` is set. */
    public static final Signal.Metric PASSPORT_REMAINING = new Signal.Metric(
            "murmur.passport.remaining",
            Instrument.GAUGE,
            false,
            "s",
            "Time until the agent's passport (signed identity) expires, or 0 without a valid one. Reported only if `security.passport` is set.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of());

    /** Duration of failure detector probes. */
    public static final Signal.Metric PROBE_DURATION = new Signal.Metric(
            "murmur.probe.duration",
            Instrument.HISTOGRAM,
            true,
            "s",
            "Duration of failure detector probes.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.PROBE_OUTCOME, Requirement.REQUIRED)));

    /** Number of completed failure detector probes. */
    public static final Signal.Metric PROBES = new Signal.Metric(
            "murmur.probes",
            Instrument.COUNTER,
            false,
            "{probe}",
            "Number of completed failure detector probes.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.PROBE_OUTCOME, Requirement.REQUIRED)));

    /** Duration of the queries that the agent sent, until the last response or the timeout. */
    public static final Signal.Metric QUERY_DURATION = new Signal.Metric(
            "murmur.query.duration",
            Instrument.HISTOGRAM,
            true,
            "s",
            "Duration of the queries that the agent sent, until the last response or the timeout.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.QUERY_OUTCOME, Requirement.REQUIRED)));

    /** Time from receiving a query to responding to it. */
    public static final Signal.Metric QUERY_RESPONSE_DURATION = new Signal.Metric(
            "murmur.query.response.duration",
            Instrument.HISTOGRAM,
            true,
            "s",
            "Time from receiving a query to responding to it.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.QUERY_RESPONDER, Requirement.REQUIRED)));

    /** Number of open questions known to the agent. */
    public static final Signal.Metric QUESTION_OPEN = new Signal.Metric(
            "murmur.question.open",
            Instrument.GAUGE,
            false,
            "{question}",
            "Number of open questions known to the agent.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.QUESTION_STATE, Requirement.REQUIRED)));

    /** Number of questions closed. */
    public static final Signal.Metric QUESTION_RESULTS = new Signal.Metric(
            "murmur.question.results",
            Instrument.COUNTER,
            false,
            "{question}",
            "Number of questions closed.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.QUESTION_OUTCOME, Requirement.REQUIRED)));

    /** Number of questions on which the agent voted. */
    public static final Signal.Metric QUESTION_VOTES = new Signal.Metric(
            "murmur.question.votes",
            Instrument.COUNTER,
            false,
            "{question}",
            "Number of questions on which the agent voted.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of());

    /** The number of agents whose counters and histograms this one exports, including itself. Only with `telemetry.rollup`. */
    public static final Signal.Metric ROLLUP_AGENTS = new Signal.Metric(
            "murmur.rollup.agents",
            Instrument.GAUGE,
            false,
            "{agent}",
            "The number of agents whose counters and histograms this one exports, including itself. Only with `telemetry.rollup`.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of());

    /** For each measure, the five worst of the agents that this one exports for. Only with `telemetry.rollup`. */
    public static final Signal.Metric ROLLUP_WORST = new Signal.Metric(
            "murmur.rollup.worst",
            Instrument.GAUGE,
            true,
            "{value}",
            "For each measure, the five worst of the agents that this one exports for. Only with `telemetry.rollup`.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.PEER_ID, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.PEER_NAME, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.PEER_ZONE, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.ROLLUP_MEASURE, Requirement.REQUIRED)));

    /** Number of services registered with the agent. Reported only if it has any. */
    public static final Signal.Metric SERVICE_INSTANCES = new Signal.Metric(
            "murmur.service.instances",
            Instrument.GAUGE,
            false,
            "{service}",
            "Number of services registered with the agent. Reported only if it has any.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.SERVICE_HEALTH, Requirement.REQUIRED)));

    /** Number of tombstones collected. */
    public static final Signal.Metric STATE_COLLECTED = new Signal.Metric(
            "murmur.state.collected",
            Instrument.COUNTER,
            false,
            "{tombstone}",
            "Number of tombstones collected.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of());

    /** Number of tombstone collections. */
    public static final Signal.Metric STATE_COLLECTIONS = new Signal.Metric(
            "murmur.state.collections",
            Instrument.COUNTER,
            false,
            "{collection}",
            "Number of tombstone collections.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of());

    /** Number of old values that the agent dropped after an absence, because they count as deleted. */
    public static final Signal.Metric STATE_DISCARDED = new Signal.Metric(
            "murmur.state.discarded",
            Instrument.COUNTER,
            false,
            "{entry}",
            "Number of old values that the agent dropped after an absence, because they count as deleted.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of());

    /** How long an agent may now be away and still find the tombstones that it missed. */
    public static final Signal.Metric STATE_HORIZON = new Signal.Metric(
            "murmur.state.horizon",
            Instrument.GAUGE,
            false,
            "s",
            "How long an agent may now be away and still find the tombstones that it missed.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of());

    /** Time that the other agents take to apply the agent's writes, or 0 unless it has just written many. */
    public static final Signal.Metric STATE_LAG = new Signal.Metric(
            "murmur.state.lag",
            Instrument.GAUGE,
            true,
            "s",
            "Time that the other agents take to apply the agent's writes, or 0 unless it has just written many.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of());

    /** The size of entries at which the agent rejects writes. Each entry counts as its size plus 256 bytes. */
    public static final Signal.Metric STATE_LIMIT = new Signal.Metric(
            "murmur.state.limit",
            Instrument.UPDOWNCOUNTER,
            false,
            "By",
            "The size of entries at which the agent rejects writes. Each entry counts as its size plus 256 bytes.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of());

    /** Number of entries received from peers. */
    public static final Signal.Metric STATE_MERGES = new Signal.Metric(
            "murmur.state.merges",
            Instrument.COUNTER,
            false,
            "{entry}",
            "Number of entries received from peers.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.STATE_MERGE_OUTCOME, Requirement.REQUIRED)));

    /** Number of old values that the agent kept after an absence, because the swarm never had them. */
    public static final Signal.Metric STATE_RESCUED = new Signal.Metric(
            "murmur.state.rescued",
            Instrument.COUNTER,
            false,
            "{entry}",
            "Number of old values that the agent kept after an absence, because the swarm never had them.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of());

    /** Number of entries in the replicated state, including tombstones. */
    public static final Signal.Metric STATE_SIZE = new Signal.Metric(
            "murmur.state.size",
            Instrument.UPDOWNCOUNTER,
            false,
            "{entry}",
            "Number of entries in the replicated state, including tombstones.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of());

    /** Total size of the entries in the replicated state. */
    public static final Signal.Metric STATE_USAGE = new Signal.Metric(
            "murmur.state.usage",
            Instrument.UPDOWNCOUNTER,
            false,
            "By",
            "Total size of the entries in the replicated state.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of());

    /** The fraction that entries take of the tightest limit on the agent's writes. Other agents' writes can raise it above 1. */
    public static final Signal.Metric STATE_UTILIZATION = new Signal.Metric(
            "murmur.state.utilization",
            Instrument.GAUGE,
            true,
            "{limit}",
            "The fraction that entries take of the tightest limit on the agent's writes. Other agents' writes can raise it above 1.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of());

    /** Number of entries that the agent's application wrote, and of rejected writes. Excludes entries with reserved names, such as events, services, votes and expiry records. */
    public static final Signal.Metric STATE_WRITES = new Signal.Metric(
            "murmur.state.writes",
            Instrument.COUNTER,
            false,
            "{entry}",
            "Number of entries that the agent's application wrote, and of rejected writes. Excludes entries with reserved names, such as events, services, votes and expiry records.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.ERROR_TYPE, Requirement.CONDITIONALLY_REQUIRED)));

    /** Number of changes of subscriptions to services, after their first answer. */
    public static final Signal.Metric SUBSCRIPTION_CHANGES = new Signal.Metric(
            "murmur.subscription.changes",
            Instrument.COUNTER,
            false,
            "{change}",
            "Number of changes of subscriptions to services, after their first answer.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.SUBSCRIPTION_CHANGE, Requirement.REQUIRED)));

    /** One series, with the value 1, for each kind of legacy agent that the swarm has. */
    public static final Signal.Metric SWARM_LEGACY = new Signal.Metric(
            "murmur.swarm.legacy",
            Instrument.GAUGE,
            false,
            "{kind}",
            "One series, with the value 1, for each kind of legacy agent that the swarm has.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.LEGACY_KIND, Requirement.REQUIRED)));

    /** Number of patterns that the agent detects in the swarm. Reported only for kinds that are present. */
    public static final Signal.Metric SWARM_PATTERNS = new Signal.Metric(
            "murmur.swarm.patterns",
            Instrument.GAUGE,
            false,
            "{pattern}",
            "Number of patterns that the agent detects in the swarm. Reported only for kinds that are present.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.PATTERN_KIND, Requirement.REQUIRED)));

    /** The number of a team's jobs that are connected to this gateway. */
    public static final Signal.Metric TEAM_JOBS = new Signal.Metric(
            "murmur.team.jobs",
            Instrument.GAUGE,
            false,
            "{job}",
            "The number of a team's jobs that are connected to this gateway.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.TEAM_NAME, Requirement.REQUIRED)));

    /** What a team may store in gossip, and again in the ledger. Each gateway reports it. */
    public static final Signal.Metric TEAM_QUOTA = new Signal.Metric(
            "murmur.team.quota",
            Instrument.GAUGE,
            false,
            "By",
            "What a team may store in gossip, and again in the ledger. Each gateway reports it.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.TEAM_NAME, Requirement.REQUIRED)));

    /** Number of a team's requests that this gateway refused because of the team's limits. */
    public static final Signal.Metric TEAM_REFUSALS = new Signal.Metric(
            "murmur.team.refusals",
            Instrument.COUNTER,
            false,
            "{request}",
            "Number of a team's requests that this gateway refused because of the team's limits.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.TEAM_NAME, Requirement.REQUIRED)));

    /** Number of a team's requests at this gateway. */
    public static final Signal.Metric TEAM_REQUESTS = new Signal.Metric(
            "murmur.team.requests",
            Instrument.COUNTER,
            false,
            "{request}",
            "Number of a team's requests at this gateway.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.TEAM_NAME, Requirement.REQUIRED)));

    /** What a team has stored in the whole swarm. Each gateway reports it, unless it cannot measure it. */
    public static final Signal.Metric TEAM_USAGE = new Signal.Metric(
            "murmur.team.usage",
            Instrument.GAUGE,
            false,
            "By",
            "What a team has stored in the whole swarm. Each gateway reports it, unless it cannot measure it.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.TEAM_NAME, Requirement.REQUIRED), new Use(MurmurAttributes.Declared.TEAM_STORE, Requirement.REQUIRED)));

    /** Number of trace contexts that arrived with a new entry or a write. */
    public static final Signal.Metric TRACE_CONTEXTS = new Signal.Metric(
            "murmur.trace.contexts",
            Instrument.COUNTER,
            false,
            "{context}",
            "Number of trace contexts that arrived with a new entry or a write.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.TRACE_CONTEXT_OUTCOME, Requirement.REQUIRED)));

    /** Number of messages and claims refused because their sender is not admitted, or did not prove them. In the basic set, a series appears with its first refusal. */
    public static final Signal.Metric TRUST_REFUSALS = new Signal.Metric(
            "murmur.trust.refusals",
            Instrument.COUNTER,
            false,
            "{refusal}",
            "Number of messages and claims refused because their sender is not admitted, or did not prove them. In the basic set, a series appears with its first refusal.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.ERROR_TYPE, Requirement.REQUIRED)));

    /** The share of this voter's weight that its scores put at risk, before the bound on deductions. Reported only under a weight rule with factors. */
    public static final Signal.Metric VOTER_PENALTY = new Signal.Metric(
            "murmur.voter.penalty",
            Instrument.GAUGE,
            true,
            "1",
            "The share of this voter's weight that its scores put at risk, before the bound on deductions. Reported only under a weight rule with factors.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of());

    /** Number of received datagrams rejected as malformed or of an unsupported protocol version. */
    public static final Signal.Metric WIRE_REFUSALS = new Signal.Metric(
            "murmur.wire.refusals",
            Instrument.COUNTER,
            false,
            "{datagram}",
            "Number of received datagrams rejected as malformed or of an unsupported protocol version.",
            Stability.DEVELOPMENT,
            List.of("murmur.agent"),
            List.of(new Use(MurmurAttributes.Declared.ERROR_TYPE, Requirement.REQUIRED)));

    /** The number of log records for which the export has finished, either successful or failed. */
    public static final Signal.Metric OTEL_SDK_EXPORTER_LOG_EXPORTED = new Signal.Metric(
            "otel.sdk.exporter.log.exported",
            Instrument.COUNTER,
            false,
            "{log_record}",
            "The number of log records for which the export has finished, either successful or failed.",
            Stability.DEVELOPMENT,
            List.of(),
            List.of(new Use(MurmurAttributes.Declared.ERROR_TYPE, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.OTEL_COMPONENT_NAME, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.OTEL_COMPONENT_TYPE, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.SERVER_ADDRESS, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.SERVER_PORT, Requirement.RECOMMENDED)));

    /** The number of log records which were passed to the exporter, but that have not been exported yet (neither successful, nor failed). */
    public static final Signal.Metric OTEL_SDK_EXPORTER_LOG_INFLIGHT = new Signal.Metric(
            "otel.sdk.exporter.log.inflight",
            Instrument.UPDOWNCOUNTER,
            false,
            "{log_record}",
            "The number of log records which were passed to the exporter, but that have not been exported yet (neither successful, nor failed).",
            Stability.DEVELOPMENT,
            List.of(),
            List.of(new Use(MurmurAttributes.Declared.OTEL_COMPONENT_NAME, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.OTEL_COMPONENT_TYPE, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.SERVER_ADDRESS, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.SERVER_PORT, Requirement.RECOMMENDED)));

    /** The number of metric data points for which the export has finished, either successful or failed. */
    public static final Signal.Metric OTEL_SDK_EXPORTER_METRIC_DATA_POINT_EXPORTED = new Signal.Metric(
            "otel.sdk.exporter.metric_data_point.exported",
            Instrument.COUNTER,
            false,
            "{data_point}",
            "The number of metric data points for which the export has finished, either successful or failed.",
            Stability.DEVELOPMENT,
            List.of(),
            List.of(new Use(MurmurAttributes.Declared.ERROR_TYPE, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.OTEL_COMPONENT_NAME, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.OTEL_COMPONENT_TYPE, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.SERVER_ADDRESS, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.SERVER_PORT, Requirement.RECOMMENDED)));

    /** The number of metric data points which were passed to the exporter, but that have not been exported yet (neither successful, nor failed). */
    public static final Signal.Metric OTEL_SDK_EXPORTER_METRIC_DATA_POINT_INFLIGHT = new Signal.Metric(
            "otel.sdk.exporter.metric_data_point.inflight",
            Instrument.UPDOWNCOUNTER,
            false,
            "{data_point}",
            "The number of metric data points which were passed to the exporter, but that have not been exported yet (neither successful, nor failed).",
            Stability.DEVELOPMENT,
            List.of(),
            List.of(new Use(MurmurAttributes.Declared.OTEL_COMPONENT_NAME, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.OTEL_COMPONENT_TYPE, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.SERVER_ADDRESS, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.SERVER_PORT, Requirement.RECOMMENDED)));

    /** The duration of exporting a batch of telemetry records. */
    public static final Signal.Metric OTEL_SDK_EXPORTER_OPERATION_DURATION = new Signal.Metric(
            "otel.sdk.exporter.operation.duration",
            Instrument.HISTOGRAM,
            true,
            "s",
            "The duration of exporting a batch of telemetry records.",
            Stability.DEVELOPMENT,
            List.of(),
            List.of(new Use(MurmurAttributes.Declared.ERROR_TYPE, Requirement.CONDITIONALLY_REQUIRED), new Use(MurmurAttributes.Declared.HTTP_RESPONSE_STATUS_CODE, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.OTEL_COMPONENT_NAME, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.OTEL_COMPONENT_TYPE, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.RPC_RESPONSE_STATUS_CODE, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.SERVER_ADDRESS, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.SERVER_PORT, Requirement.RECOMMENDED)));

    /** The number of spans for which the export has finished, either successful or failed. */
    public static final Signal.Metric OTEL_SDK_EXPORTER_SPAN_EXPORTED = new Signal.Metric(
            "otel.sdk.exporter.span.exported",
            Instrument.COUNTER,
            false,
            "{span}",
            "The number of spans for which the export has finished, either successful or failed.",
            Stability.DEVELOPMENT,
            List.of(),
            List.of(new Use(MurmurAttributes.Declared.ERROR_TYPE, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.OTEL_COMPONENT_NAME, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.OTEL_COMPONENT_TYPE, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.SERVER_ADDRESS, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.SERVER_PORT, Requirement.RECOMMENDED)));

    /** The number of spans which were passed to the exporter, but that have not been exported yet (neither successful, nor failed). */
    public static final Signal.Metric OTEL_SDK_EXPORTER_SPAN_INFLIGHT = new Signal.Metric(
            "otel.sdk.exporter.span.inflight",
            Instrument.UPDOWNCOUNTER,
            false,
            "{span}",
            "The number of spans which were passed to the exporter, but that have not been exported yet (neither successful, nor failed).",
            Stability.DEVELOPMENT,
            List.of(),
            List.of(new Use(MurmurAttributes.Declared.OTEL_COMPONENT_NAME, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.OTEL_COMPONENT_TYPE, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.SERVER_ADDRESS, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.SERVER_PORT, Requirement.RECOMMENDED)));

    /** The number of logs submitted to enabled SDK Loggers. */
    public static final Signal.Metric OTEL_SDK_LOG_CREATED = new Signal.Metric(
            "otel.sdk.log.created",
            Instrument.COUNTER,
            false,
            "{log_record}",
            "The number of logs submitted to enabled SDK Loggers.",
            Stability.DEVELOPMENT,
            List.of(),
            List.of());

    /** The duration of the collect operation of the metric reader. */
    public static final Signal.Metric OTEL_SDK_METRIC_READER_COLLECTION_DURATION = new Signal.Metric(
            "otel.sdk.metric_reader.collection.duration",
            Instrument.HISTOGRAM,
            true,
            "s",
            "The duration of the collect operation of the metric reader.",
            Stability.DEVELOPMENT,
            List.of(),
            List.of(new Use(MurmurAttributes.Declared.ERROR_TYPE, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.OTEL_COMPONENT_NAME, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.OTEL_COMPONENT_TYPE, Requirement.RECOMMENDED)));

    /** The number of log records for which the processing has finished, either successful or failed. */
    public static final Signal.Metric OTEL_SDK_PROCESSOR_LOG_PROCESSED = new Signal.Metric(
            "otel.sdk.processor.log.processed",
            Instrument.COUNTER,
            false,
            "{log_record}",
            "The number of log records for which the processing has finished, either successful or failed.",
            Stability.DEVELOPMENT,
            List.of(),
            List.of(new Use(MurmurAttributes.Declared.ERROR_TYPE, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.OTEL_COMPONENT_NAME, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.OTEL_COMPONENT_TYPE, Requirement.RECOMMENDED)));

    /** The maximum number of log records the queue of a given instance of an SDK Log Record processor can hold. */
    public static final Signal.Metric OTEL_SDK_PROCESSOR_LOG_QUEUE_CAPACITY = new Signal.Metric(
            "otel.sdk.processor.log.queue.capacity",
            Instrument.UPDOWNCOUNTER,
            false,
            "{log_record}",
            "The maximum number of log records the queue of a given instance of an SDK Log Record processor can hold.",
            Stability.DEVELOPMENT,
            List.of(),
            List.of(new Use(MurmurAttributes.Declared.OTEL_COMPONENT_NAME, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.OTEL_COMPONENT_TYPE, Requirement.RECOMMENDED)));

    /** The number of log records in the queue of a given instance of an SDK log processor. */
    public static final Signal.Metric OTEL_SDK_PROCESSOR_LOG_QUEUE_SIZE = new Signal.Metric(
            "otel.sdk.processor.log.queue.size",
            Instrument.UPDOWNCOUNTER,
            false,
            "{log_record}",
            "The number of log records in the queue of a given instance of an SDK log processor.",
            Stability.DEVELOPMENT,
            List.of(),
            List.of(new Use(MurmurAttributes.Declared.OTEL_COMPONENT_NAME, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.OTEL_COMPONENT_TYPE, Requirement.RECOMMENDED)));

    /** The number of spans for which the processing has finished, either successful or failed. */
    public static final Signal.Metric OTEL_SDK_PROCESSOR_SPAN_PROCESSED = new Signal.Metric(
            "otel.sdk.processor.span.processed",
            Instrument.COUNTER,
            false,
            "{span}",
            "The number of spans for which the processing has finished, either successful or failed.",
            Stability.DEVELOPMENT,
            List.of(),
            List.of(new Use(MurmurAttributes.Declared.ERROR_TYPE, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.OTEL_COMPONENT_NAME, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.OTEL_COMPONENT_TYPE, Requirement.RECOMMENDED)));

    /** The maximum number of spans the queue of a given instance of an SDK span processor can hold. */
    public static final Signal.Metric OTEL_SDK_PROCESSOR_SPAN_QUEUE_CAPACITY = new Signal.Metric(
            "otel.sdk.processor.span.queue.capacity",
            Instrument.UPDOWNCOUNTER,
            false,
            "{span}",
            "The maximum number of spans the queue of a given instance of an SDK span processor can hold.",
            Stability.DEVELOPMENT,
            List.of(),
            List.of(new Use(MurmurAttributes.Declared.OTEL_COMPONENT_NAME, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.OTEL_COMPONENT_TYPE, Requirement.RECOMMENDED)));

    /** The number of spans in the queue of a given instance of an SDK span processor. */
    public static final Signal.Metric OTEL_SDK_PROCESSOR_SPAN_QUEUE_SIZE = new Signal.Metric(
            "otel.sdk.processor.span.queue.size",
            Instrument.UPDOWNCOUNTER,
            false,
            "{span}",
            "The number of spans in the queue of a given instance of an SDK span processor.",
            Stability.DEVELOPMENT,
            List.of(),
            List.of(new Use(MurmurAttributes.Declared.OTEL_COMPONENT_NAME, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.OTEL_COMPONENT_TYPE, Requirement.RECOMMENDED)));

    /** The number of created spans with `recording=true` for which the end operation has not been called yet. */
    public static final Signal.Metric OTEL_SDK_SPAN_LIVE = new Signal.Metric(
            "otel.sdk.span.live",
            Instrument.UPDOWNCOUNTER,
            false,
            "{span}",
            "The number of created spans with `recording=true` for which the end operation has not been called yet.",
            Stability.DEVELOPMENT,
            List.of(),
            List.of(new Use(MurmurAttributes.Declared.OTEL_SPAN_SAMPLING_RESULT, Requirement.RECOMMENDED)));

    /** The number of created spans. */
    public static final Signal.Metric OTEL_SDK_SPAN_STARTED = new Signal.Metric(
            "otel.sdk.span.started",
            Instrument.COUNTER,
            false,
            "{span}",
            "The number of created spans.",
            Stability.DEVELOPMENT,
            List.of(),
            List.of(new Use(MurmurAttributes.Declared.OTEL_SPAN_PARENT_ORIGIN, Requirement.RECOMMENDED), new Use(MurmurAttributes.Declared.OTEL_SPAN_SAMPLING_RESULT, Requirement.RECOMMENDED)));

    static final List<Signal.Metric> ALL = List.of(
            HTTP_SERVER_REQUEST_DURATION,
            JVM_CLASS_COUNT,
            JVM_CLASS_LOADED,
            JVM_CLASS_UNLOADED,
            JVM_CPU_COUNT,
            JVM_CPU_RECENT_UTILIZATION,
            JVM_CPU_TIME,
            JVM_GC_DURATION,
            JVM_MEMORY_COMMITTED,
            JVM_MEMORY_LIMIT,
            JVM_MEMORY_USED,
            JVM_MEMORY_USED_AFTER_LAST_GC,
            JVM_THREAD_COUNT,
            AGENT_AWARENESS_CHANGES,
            AGENT_AWARENESS_SCORE,
            AGENT_TRANSITIONS,
            AGENT_TROUBLES,
            AGENT_TWINS,
            AGENT_VOTER,
            AGGREGATE_DURATION,
            CALL_DURATION,
            CENSUS_REJECTIONS,
            CENSUS_RESULTS,
            CHECK_DURATION,
            CLOCK_CHANGES,
            CLOCK_DIFFERENCE,
            CONTENT_FETCHES,
            CONTENT_IO,
            CONTENT_MISSING,
            DECISION_CONTRADICTIONS,
            DECISION_COUNTERSIGNATURES,
            DECISION_DURATION,
            DECISION_FAILED_ROUNDS,
            DECISION_REFUSALS,
            DNS_ANSWERS,
            ELECTION_DURATION,
            ELECTION_STEPS,
            EPOCH_VOTERS,
            FACTS,
            GATHER_DURATION,
            GATHERS,
            GOSSIP_ANSWERS,
            GOSSIP_CONTACTS,
            GOSSIP_EXCHANGE_DURATION,
            GOSSIP_EXCHANGES,
            GOSSIP_NEWS,
            GOSSIP_PROPAGATION_DELAY,
            GOSSIP_PROPAGATION_HOPS,
            GOSSIP_REPAIRS,
            GOSSIP_ROUNDS,
            GROUP_LEADERS,
            HANDLER_DURATION,
            HANDLER_RUNS,
            HANDOVER_UNCONFIRMED,
            HIERARCHY_CHANGES,
            HIERARCHY_COUNTS,
            HIERARCHY_LOST_GROUPS,
            HIERARCHY_REFUSALS,
            KEYRING_CHANGE_DURATION,
            LEADER_RESIGNATIONS,
            LEADER_TERM,
            LEDGER_APPLIED_INDEX,
            LEDGER_COMMIT_DURATION,
            LEDGER_COMMIT_INDEX,
            LEDGER_LEADER,
            LEDGER_LEADER_CHANGES,
            LEDGER_MOVES,
            LEDGER_OPEN_TRANSACTIONS,
            LEDGER_REPAIRS,
            LEDGER_REQUEST_DURATION,
            LEDGER_SESSIONS,
            LEDGER_SNAPSHOT_SIZE,
            LEDGER_TERM,
            LEDGER_TROUBLES,
            LEDGER_USAGE,
            LOCK_DURATION,
            LOOKUP_DURATION,
            LOOKUPS,
            MEMBER_DEAD,
            MEMBER_FAULTY,
            MEMBERSHIP_CHANGES,
            MEMBERSHIP_REFUTATIONS,
            MEMBERSHIP_REMOVALS,
            MEMBERSHIP_SIZE,
            MERGING_CHANGES,
            MULTICAST_ABANDONMENTS,
            MULTICAST_ANNOUNCEMENTS,
            MULTICAST_ENTRIES,
            MULTICAST_JOBS,
            NETWORK_DATAGRAMS,
            NETWORK_IO,
            NETWORK_THROTTLES,
            OWNER_EXPIRATIONS,
            PASSPORT_REMAINING,
            PROBE_DURATION,
            PROBES,
            QUERY_DURATION,
            QUERY_RESPONSE_DURATION,
            QUESTION_OPEN,
            QUESTION_RESULTS,
            QUESTION_VOTES,
            ROLLUP_AGENTS,
            ROLLUP_WORST,
            SERVICE_INSTANCES,
            STATE_COLLECTED,
            STATE_COLLECTIONS,
            STATE_DISCARDED,
            STATE_HORIZON,
            STATE_LAG,
            STATE_LIMIT,
            STATE_MERGES,
            STATE_RESCUED,
            STATE_SIZE,
            STATE_USAGE,
            STATE_UTILIZATION,
            STATE_WRITES,
            SUBSCRIPTION_CHANGES,
            SWARM_LEGACY,
            SWARM_PATTERNS,
            TEAM_JOBS,
            TEAM_QUOTA,
            TEAM_REFUSALS,
            TEAM_REQUESTS,
            TEAM_USAGE,
            TRACE_CONTEXTS,
            TRUST_REFUSALS,
            VOTER_PENALTY,
            WIRE_REFUSALS,
            OTEL_SDK_EXPORTER_LOG_EXPORTED,
            OTEL_SDK_EXPORTER_LOG_INFLIGHT,
            OTEL_SDK_EXPORTER_METRIC_DATA_POINT_EXPORTED,
            OTEL_SDK_EXPORTER_METRIC_DATA_POINT_INFLIGHT,
            OTEL_SDK_EXPORTER_OPERATION_DURATION,
            OTEL_SDK_EXPORTER_SPAN_EXPORTED,
            OTEL_SDK_EXPORTER_SPAN_INFLIGHT,
            OTEL_SDK_LOG_CREATED,
            OTEL_SDK_METRIC_READER_COLLECTION_DURATION,
            OTEL_SDK_PROCESSOR_LOG_PROCESSED,
            OTEL_SDK_PROCESSOR_LOG_QUEUE_CAPACITY,
            OTEL_SDK_PROCESSOR_LOG_QUEUE_SIZE,
            OTEL_SDK_PROCESSOR_SPAN_PROCESSED,
            OTEL_SDK_PROCESSOR_SPAN_QUEUE_CAPACITY,
            OTEL_SDK_PROCESSOR_SPAN_QUEUE_SIZE,
            OTEL_SDK_SPAN_LIVE,
            OTEL_SDK_SPAN_STARTED);

    /** The basic set, which every agent exports by default, by metric name. */
    public static final Map<String, Basic> BASIC = Map.ofEntries(
            Map.entry("murmur.agent.awareness.score", new Basic(List.of(), List.of(), List.of())),
            Map.entry("murmur.agent.troubles", new Basic(List.of("murmur.agent.trouble"), List.of(), List.of())),
            Map.entry("murmur.agent.voter", new Basic(List.of(), List.of(), List.of())),
            Map.entry("murmur.clock.difference", new Basic(List.of(), List.of(), List.of())),
            Map.entry("murmur.content.missing", new Basic(List.of(), List.of(), List.of())),
            Map.entry("murmur.decision.contradictions", new Basic(List.of(), List.of(), List.of())),
            Map.entry("murmur.decision.countersignatures", new Basic(List.of("murmur.countersignature.step"), List.of(), List.of())),
            Map.entry("murmur.decision.failed_rounds", new Basic(List.of(), List.of(), List.of())),
            Map.entry("murmur.dns.answers", new Basic(List.of("murmur.dns.outcome"), List.of(), List.of())),
            Map.entry("murmur.epoch.voters", new Basic(List.of(), List.of(), List.of())),
            Map.entry("murmur.gathers", new Basic(List.of("murmur.gather.outcome"), List.of(), List.of())),
            Map.entry("murmur.gossip.exchanges", new Basic(List.of("murmur.exchange.outcome"), List.of(), List.of())),
            Map.entry("murmur.gossip.propagation.delay", new Basic(List.of(), List.of(), List.of(0.1d, 1d, 10d, 60d))),
            Map.entry("murmur.gossip.rounds", new Basic(List.of(), List.of(), List.of())),
            Map.entry("murmur.group.leaders", new Basic(List.of("murmur.group.id"), List.of(), List.of())),
            Map.entry("murmur.handler.runs", new Basic(List.of("murmur.handler.outcome"), List.of(), List.of())),
            Map.entry("murmur.hierarchy.lost_groups", new Basic(List.of(), List.of(), List.of())),
            Map.entry("murmur.leader.resignations", new Basic(List.of(), List.of(), List.of())),
            Map.entry("murmur.leader.term", new Basic(List.of("murmur.group.id", "murmur.group.level"), List.of(), List.of())),
            Map.entry("murmur.ledger.applied.index", new Basic(List.of("murmur.ledger.shard"), List.of(), List.of())),
            Map.entry("murmur.ledger.commit.duration", new Basic(List.of("murmur.ledger.shard"), List.of(), List.of(0.001d, 0.0025d, 0.005d, 0.01d, 0.025d, 0.1d, 0.25d, 1d, 5d))),
            Map.entry("murmur.ledger.commit.index", new Basic(List.of("murmur.ledger.shard"), List.of(), List.of())),
            Map.entry("murmur.ledger.leader", new Basic(List.of("murmur.ledger.shard"), List.of(), List.of())),
            Map.entry("murmur.ledger.leader_changes", new Basic(List.of("murmur.ledger.shard"), List.of(), List.of())),
            Map.entry("murmur.ledger.moves", new Basic(List.of("murmur.ledger.shard"), List.of(), List.of())),
            Map.entry("murmur.ledger.open_transactions", new Basic(List.of("murmur.ledger.shard"), List.of(), List.of())),
            Map.entry("murmur.ledger.repairs", new Basic(List.of("murmur.ledger.shard"), List.of(), List.of())),
            Map.entry("murmur.ledger.request.duration", new Basic(List.of("error.type"), List.of(), List.of(0.001d, 0.0025d, 0.005d, 0.01d, 0.025d, 0.1d, 0.25d, 1d, 5d))),
            Map.entry("murmur.ledger.sessions", new Basic(List.of("murmur.ledger.shard"), List.of(), List.of())),
            Map.entry("murmur.ledger.snapshot.size", new Basic(List.of("murmur.ledger.shard"), List.of(), List.of())),
            Map.entry("murmur.ledger.term", new Basic(List.of("murmur.ledger.shard"), List.of(), List.of())),
            Map.entry("murmur.ledger.troubles", new Basic(List.of("murmur.ledger.cause"), List.of(), List.of())),
            Map.entry("murmur.ledger.usage", new Basic(List.of("murmur.ledger.shard"), List.of(), List.of())),
            Map.entry("murmur.member.dead", new Basic(List.of("murmur.peer.id", "murmur.peer.name", "murmur.peer.zone"), List.of(), List.of())),
            Map.entry("murmur.member.faulty", new Basic(List.of("murmur.peer.id", "murmur.peer.name", "murmur.peer.zone"), List.of(), List.of())),
            Map.entry("murmur.membership.size", new Basic(List.of("murmur.member.state", "murmur.group.id"), List.of(), List.of())),
            Map.entry("murmur.network.datagrams", new Basic(List.of("network.io.direction"), List.of(), List.of())),
            Map.entry("murmur.network.io", new Basic(List.of("network.io.direction"), List.of(), List.of())),
            Map.entry("murmur.network.throttles", new Basic(List.of(), List.of(), List.of())),
            Map.entry("murmur.passport.remaining", new Basic(List.of(), List.of(), List.of())),
            Map.entry("murmur.question.open", new Basic(List.of("murmur.question.state"), List.of(), List.of())),
            Map.entry("murmur.question.results", new Basic(List.of("murmur.question.outcome"), List.of(), List.of())),
            Map.entry("murmur.rollup.agents", new Basic(List.of(), List.of(), List.of())),
            Map.entry("murmur.rollup.worst", new Basic(List.of("murmur.rollup.measure", "murmur.peer.id", "murmur.peer.name", "murmur.peer.zone"), List.of(), List.of())),
            Map.entry("murmur.service.instances", new Basic(List.of("murmur.service.health"), List.of(), List.of())),
            Map.entry("murmur.state.discarded", new Basic(List.of(), List.of(), List.of())),
            Map.entry("murmur.state.horizon", new Basic(List.of(), List.of(), List.of())),
            Map.entry("murmur.state.lag", new Basic(List.of(), List.of(), List.of())),
            Map.entry("murmur.state.limit", new Basic(List.of(), List.of(), List.of())),
            Map.entry("murmur.state.merges", new Basic(List.of("murmur.state.merge.outcome"), List.of("forged", "full"), List.of())),
            Map.entry("murmur.state.rescued", new Basic(List.of(), List.of(), List.of())),
            Map.entry("murmur.state.size", new Basic(List.of(), List.of(), List.of())),
            Map.entry("murmur.state.usage", new Basic(List.of(), List.of(), List.of())),
            Map.entry("murmur.state.utilization", new Basic(List.of(), List.of(), List.of())),
            Map.entry("murmur.state.writes", new Basic(List.of(), List.of(), List.of())),
            Map.entry("murmur.swarm.legacy", new Basic(List.of("murmur.legacy.kind"), List.of(), List.of())),
            Map.entry("murmur.swarm.patterns", new Basic(List.of("murmur.pattern.kind"), List.of(), List.of())),
            Map.entry("murmur.team.jobs", new Basic(List.of("murmur.team.name"), List.of(), List.of())),
            Map.entry("murmur.team.quota", new Basic(List.of("murmur.team.name"), List.of(), List.of())),
            Map.entry("murmur.team.refusals", new Basic(List.of("murmur.team.name"), List.of(), List.of())),
            Map.entry("murmur.team.requests", new Basic(List.of("murmur.team.name"), List.of(), List.of())),
            Map.entry("murmur.team.usage", new Basic(List.of("murmur.team.name", "murmur.team.store"), List.of(), List.of())),
            Map.entry("murmur.trust.refusals", new Basic(List.of("error.type"), List.of(), List.of())),
            Map.entry("murmur.wire.refusals", new Basic(List.of(), List.of(), List.of())));

    private MurmurMetrics() {}

    /** Duration of HTTP server requests. Unit: {@code s}. */
    public static DoubleHistogramBuilder httpServerRequestDuration(Meter meter) {
        return meter.histogramBuilder(HTTP_SERVER_REQUEST_DURATION.name()).setUnit(HTTP_SERVER_REQUEST_DURATION.unit()).setDescription(HTTP_SERVER_REQUEST_DURATION.brief());
    }

    /** Number of classes currently loaded. Unit: {@code {class}}. */
    public static LongUpDownCounterBuilder jvmClassCount(Meter meter) {
        return meter.upDownCounterBuilder(JVM_CLASS_COUNT.name()).setUnit(JVM_CLASS_COUNT.unit()).setDescription(JVM_CLASS_COUNT.brief());
    }

    /** Number of classes loaded since JVM start. Unit: {@code {class}}. */
    public static LongCounterBuilder jvmClassLoaded(Meter meter) {
        return meter.counterBuilder(JVM_CLASS_LOADED.name()).setUnit(JVM_CLASS_LOADED.unit()).setDescription(JVM_CLASS_LOADED.brief());
    }

    /** Number of classes unloaded since JVM start. Unit: {@code {class}}. */
    public static LongCounterBuilder jvmClassUnloaded(Meter meter) {
        return meter.counterBuilder(JVM_CLASS_UNLOADED.name()).setUnit(JVM_CLASS_UNLOADED.unit()).setDescription(JVM_CLASS_UNLOADED.brief());
    }

    /** Number of processors available to the Java virtual machine. Unit: {@code {cpu}}. */
    public static LongUpDownCounterBuilder jvmCpuCount(Meter meter) {
        return meter.upDownCounterBuilder(JVM_CPU_COUNT.name()).setUnit(JVM_CPU_COUNT.unit()).setDescription(JVM_CPU_COUNT.brief());
    }

    /** Recent CPU utilization for the process as reported by the JVM. Unit: {@code 1}. */
    public static DoubleGaugeBuilder jvmCpuRecentUtilization(Meter meter) {
        return meter.gaugeBuilder(JVM_CPU_RECENT_UTILIZATION.name()).setUnit(JVM_CPU_RECENT_UTILIZATION.unit()).setDescription(JVM_CPU_RECENT_UTILIZATION.brief());
    }

    /** CPU time used by the process as reported by the JVM. Unit: {@code s}. */
    public static DoubleCounterBuilder jvmCpuTime(Meter meter) {
        return meter.counterBuilder(JVM_CPU_TIME.name()).ofDoubles().setUnit(JVM_CPU_TIME.unit()).setDescription(JVM_CPU_TIME.brief());
    }

    /** Duration of JVM garbage collection actions. Unit: {@code s}. */
    public static DoubleHistogramBuilder jvmGcDuration(Meter meter) {
        return meter.histogramBuilder(JVM_GC_DURATION.name()).setUnit(JVM_GC_DURATION.unit()).setDescription(JVM_GC_DURATION.brief());
    }

    /** Measure of memory committed. Unit: {@code By}. */
    public static LongUpDownCounterBuilder jvmMemoryCommitted(Meter meter) {
        return meter.upDownCounterBuilder(JVM_MEMORY_COMMITTED.name()).setUnit(JVM_MEMORY_COMMITTED.unit()).setDescription(JVM_MEMORY_COMMITTED.brief());
    }

    /** Measure of max obtainable memory. Unit: {@code By}. */
    public static LongUpDownCounterBuilder jvmMemoryLimit(Meter meter) {
        return meter.upDownCounterBuilder(JVM_MEMORY_LIMIT.name()).setUnit(JVM_MEMORY_LIMIT.unit()).setDescription(JVM_MEMORY_LIMIT.brief());
    }

    /** Measure of memory used. Unit: {@code By}. */
    public static LongUpDownCounterBuilder jvmMemoryUsed(Meter meter) {
        return meter.upDownCounterBuilder(JVM_MEMORY_USED.name()).setUnit(JVM_MEMORY_USED.unit()).setDescription(JVM_MEMORY_USED.brief());
    }

    /** Measure of memory used, as measured after the most recent garbage collection event on this pool. Unit: {@code By}. */
    public static LongUpDownCounterBuilder jvmMemoryUsedAfterLastGc(Meter meter) {
        return meter.upDownCounterBuilder(JVM_MEMORY_USED_AFTER_LAST_GC.name()).setUnit(JVM_MEMORY_USED_AFTER_LAST_GC.unit()).setDescription(JVM_MEMORY_USED_AFTER_LAST_GC.brief());
    }

    /** Number of executing platform threads. Unit: {@code {thread}}. */
    public static LongUpDownCounterBuilder jvmThreadCount(Meter meter) {
        return meter.upDownCounterBuilder(JVM_THREAD_COUNT.name()).setUnit(JVM_THREAD_COUNT.unit()).setDescription(JVM_THREAD_COUNT.brief());
    }

    /** Number of changes of the agent's local health score. Unit: {@code {change}}. */
    public static LongCounterBuilder agentAwarenessChanges(Meter meter) {
        return meter.counterBuilder(AGENT_AWARENESS_CHANGES.name()).setUnit(AGENT_AWARENESS_CHANGES.unit()).setDescription(AGENT_AWARENESS_CHANGES.brief());
    }

    /** The agent's local health score; 0 is healthy, higher is slower. Unit: {@code {step}}. */
    public static LongGaugeBuilder agentAwarenessScore(Meter meter) {
        return meter.gaugeBuilder(AGENT_AWARENESS_SCORE.name()).ofLongs().setUnit(AGENT_AWARENESS_SCORE.unit()).setDescription(AGENT_AWARENESS_SCORE.brief());
    }

    /** Number of changes of the agent's lifecycle state. Unit: {@code {transition}}. */
    public static LongCounterBuilder agentTransitions(Meter meter) {
        return meter.counterBuilder(AGENT_TRANSITIONS.name()).setUnit(AGENT_TRANSITIONS.unit()).setDescription(AGENT_TRANSITIONS.brief());
    }

    /** Whether the agent has the trouble (health problem), as 1 or 0. Reported from startup, except where the trouble states otherwise. Unit: {@code {trouble}}. */
    public static LongGaugeBuilder agentTroubles(Meter meter) {
        return meter.gaugeBuilder(AGENT_TROUBLES.name()).ofLongs().setUnit(AGENT_TROUBLES.unit()).setDescription(AGENT_TROUBLES.brief());
    }

    /** Number of times the agent detected another agent with its identity key. Unit: {@code {agent}}. */
    public static LongCounterBuilder agentTwins(Meter meter) {
        return meter.counterBuilder(AGENT_TWINS.name()).setUnit(AGENT_TWINS.unit()).setDescription(AGENT_TWINS.brief());
    }

    /** Whether the agent is a voter, as 1 or 0. Unit: {@code {voter}}. */
    public static LongGaugeBuilder agentVoter(Meter meter) {
        return meter.gaugeBuilder(AGENT_VOTER.name()).ofLongs().setUnit(AGENT_VOTER.unit()).setDescription(AGENT_VOTER.brief());
    }

    /** Duration of the operations on aggregates that were requested at the agent. Unit: {@code s}. */
    public static DoubleHistogramBuilder aggregateDuration(Meter meter) {
        return meter.histogramBuilder(AGGREGATE_DURATION.name()).setUnit(AGGREGATE_DURATION.unit()).setDescription(AGGREGATE_DURATION.brief());
    }

    /** Duration of the calls that the agent's applications made or served. A call counts once at its caller, and at each callee that it tried. Unit: {@code s}. */
    public static DoubleHistogramBuilder callDuration(Meter meter) {
        return meter.histogramBuilder(CALL_DURATION.name()).setUnit(CALL_DURATION.unit()).setDescription(CALL_DURATION.brief());
    }

    /** Number of messages and entries of censuses that the agent rejected. Unit: {@code {message}}. */
    public static LongCounterBuilder censusRejections(Meter meter) {
        return meter.counterBuilder(CENSUS_REJECTIONS.name()).setUnit(CENSUS_REJECTIONS.unit()).setDescription(CENSUS_REJECTIONS.brief());
    }

    /** Number of censuses that closed while the agent followed them. Unit: {@code {census}}. */
    public static LongCounterBuilder censusResults(Meter meter) {
        return meter.counterBuilder(CENSUS_RESULTS.name()).setUnit(CENSUS_RESULTS.unit()).setDescription(CENSUS_RESULTS.brief());
    }

    /** Duration of the health checks of the agent's services. Unit: {@code s}. */
    public static DoubleHistogramBuilder checkDuration(Meter meter) {
        return meter.histogramBuilder(CHECK_DURATION.name()).setUnit(CHECK_DURATION.unit()).setDescription(CHECK_DURATION.brief());
    }

    /** Number of clock events: the machine was suspended, the clock was stepped, or the skew left or re-entered its limit. Unit: {@code {change}}. */
    public static LongCounterBuilder clockChanges(Meter meter) {
        return meter.counterBuilder(CLOCK_CHANGES.name()).setUnit(CLOCK_CHANGES.unit()).setDescription(CLOCK_CHANGES.brief());
    }

    /** Clock skew from the other members, positive if the agent is ahead; 0 while the skew is within the limit. Unit: {@code s}. */
    public static DoubleGaugeBuilder clockDifference(Meter meter) {
        return meter.gaugeBuilder(CLOCK_DIFFERENCE.name()).setUnit(CLOCK_DIFFERENCE.unit()).setDescription(CLOCK_DIFFERENCE.brief());
    }

    /** Number of finished fetches of large values, successful or not. Unit: {@code {content}}. */
    public static LongCounterBuilder contentFetches(Meter meter) {
        return meter.counterBuilder(CONTENT_FETCHES.name()).setUnit(CONTENT_FETCHES.unit()).setDescription(CONTENT_FETCHES.brief());
    }

    /** Total size of the large values fetched. Unit: {@code By}. */
    public static LongCounterBuilder contentIo(Meter meter) {
        return meter.counterBuilder(CONTENT_IO.name()).setUnit(CONTENT_IO.unit()).setDescription(CONTENT_IO.brief());
    }

    /** Number of large values that the agent should store and lacks, including those that it is fetching. Unit: {@code {content}}. */
    public static LongUpDownCounterBuilder contentMissing(Meter meter) {
        return meter.upDownCounterBuilder(CONTENT_MISSING.name()).setUnit(CONTENT_MISSING.unit()).setDescription(CONTENT_MISSING.brief());
    }

    /** Number of equivocations detected, in which a voter signed two conflicting messages. Unit: {@code {contradiction}}. */
    public static LongCounterBuilder decisionContradictions(Meter meter) {
        return meter.counterBuilder(DECISION_CONTRADICTIONS.name()).setUnit(DECISION_CONTRADICTIONS.unit()).setDescription(DECISION_CONTRADICTIONS.brief());
    }

    /** Number of post-quantum countersignatures that the agent made or checked. Unit: {@code {signature}}. */
    public static LongCounterBuilder decisionCountersignatures(Meter meter) {
        return meter.counterBuilder(DECISION_COUNTERSIGNATURES.name()).setUnit(DECISION_COUNTERSIGNATURES.unit()).setDescription(DECISION_COUNTERSIGNATURES.brief());
    }

    /** Duration of consensus on a block of results, from the voter's first step. Unit: {@code s}. */
    public static DoubleHistogramBuilder decisionDuration(Meter meter) {
        return meter.histogramBuilder(DECISION_DURATION.name()).setUnit(DECISION_DURATION.unit()).setDescription(DECISION_DURATION.brief());
    }

    /** Number of consensus rounds that the agent took part in and that ended without agreement. Unit: {@code {round}}. */
    public static LongCounterBuilder decisionFailedRounds(Meter meter) {
        return meter.counterBuilder(DECISION_FAILED_ROUNDS.name()).setUnit(DECISION_FAILED_ROUNDS.unit()).setDescription(DECISION_FAILED_ROUNDS.brief());
    }

    /** Number of received voting messages that were rejected or ignored. Unit: {@code {message}}. */
    public static LongCounterBuilder decisionRefusals(Meter meter) {
        return meter.counterBuilder(DECISION_REFUSALS.name()).setUnit(DECISION_REFUSALS.unit()).setDescription(DECISION_REFUSALS.brief());
    }

    /** Number of DNS queries that the agent responded to. Reported only if `dns.bind` is set. Unit: {@code {answer}}. */
    public static LongCounterBuilder dnsAnswers(Meter meter) {
        return meter.counterBuilder(DNS_ANSWERS.name()).setUnit(DNS_ANSWERS.unit()).setDescription(DNS_ANSWERS.brief());
    }

    /** Duration of the elections that the agent won, from the start of its candidacy. Unit: {@code s}. */
    public static DoubleHistogramBuilder electionDuration(Meter meter) {
        return meter.histogramBuilder(ELECTION_DURATION.name()).setUnit(ELECTION_DURATION.unit()).setDescription(ELECTION_DURATION.brief());
    }

    /** Number of election steps that the agent took or observed. Unit: {@code {step}}. */
    public static LongCounterBuilder electionSteps(Meter meter) {
        return meter.counterBuilder(ELECTION_STEPS.name()).setUnit(ELECTION_STEPS.unit()).setDescription(ELECTION_STEPS.brief());
    }

    /** Number of voters. Unit: {@code {voter}}. */
    public static LongGaugeBuilder epochVoters(Meter meter) {
        return meter.gaugeBuilder(EPOCH_VOTERS.name()).ofLongs().setUnit(EPOCH_VOTERS.unit()).setDescription(EPOCH_VOTERS.brief());
    }

    /** Number of facts that the agent dropped or rewrote. Unit: {@code {entry}}. */
    public static LongCounterBuilder facts(Meter meter) {
        return meter.counterBuilder(FACTS.name()).setUnit(FACTS.unit()).setDescription(FACTS.brief());
    }

    /** Duration of the gathers that the agent started. Unit: {@code s}. */
    public static DoubleHistogramBuilder gatherDuration(Meter meter) {
        return meter.histogramBuilder(GATHER_DURATION.name()).setUnit(GATHER_DURATION.unit()).setDescription(GATHER_DURATION.brief());
    }

    /** Number of gathers that the agent started. In the basic set, a series appears with its first gather. Unit: {@code {gather}}. */
    public static LongCounterBuilder gathers(Meter meter) {
        return meter.counterBuilder(GATHERS.name()).setUnit(GATHERS.unit()).setDescription(GATHERS.brief());
    }

    /** Number of digest exchanges that the agent responded to. Unit: {@code {exchange}}. */
    public static LongCounterBuilder gossipAnswers(Meter meter) {
        return meter.counterBuilder(GOSSIP_ANSWERS.name()).setUnit(GOSSIP_ANSWERS.unit()).setDescription(GOSSIP_ANSWERS.brief());
    }

    /** Number of peers contacted in gossip rounds. Unit: {@code {contact}}. */
    public static LongCounterBuilder gossipContacts(Meter meter) {
        return meter.counterBuilder(GOSSIP_CONTACTS.name()).setUnit(GOSSIP_CONTACTS.unit()).setDescription(GOSSIP_CONTACTS.brief());
    }

    /** Duration of the exchanges that the agent initiated, from sending the digest to receiving the response. Unit: {@code s}. */
    public static DoubleHistogramBuilder gossipExchangeDuration(Meter meter) {
        return meter.histogramBuilder(GOSSIP_EXCHANGE_DURATION.name()).setUnit(GOSSIP_EXCHANGE_DURATION.unit()).setDescription(GOSSIP_EXCHANGE_DURATION.brief());
    }

    /** Number of digest exchanges that the agent initiated. Unit: {@code {exchange}}. */
    public static LongCounterBuilder gossipExchanges(Meter meter) {
        return meter.counterBuilder(GOSSIP_EXCHANGES.name()).setUnit(GOSSIP_EXCHANGES.unit()).setDescription(GOSSIP_EXCHANGES.brief());
    }

    /** Number of entries forwarded in gossip rounds. Unit: {@code {entry}}. */
    public static LongCounterBuilder gossipNews(Meter meter) {
        return meter.counterBuilder(GOSSIP_NEWS.name()).setUnit(GOSSIP_NEWS.unit()).setDescription(GOSSIP_NEWS.brief());
    }

    /** Time from an entry's version timestamp until this agent applied it. Excludes the entries that it catches up on after its start, or in a new group. Unit: {@code s}. */
    public static DoubleHistogramBuilder gossipPropagationDelay(Meter meter) {
        return meter.histogramBuilder(GOSSIP_PROPAGATION_DELAY.name()).setUnit(GOSSIP_PROPAGATION_DELAY.unit()).setDescription(GOSSIP_PROPAGATION_DELAY.brief());
    }

    /** Number of hops that an applied entry travelled from its writer. Excludes repaired entries, whose path is unknown. Unit: {@code {hop}}. */
    public static LongHistogramBuilder gossipPropagationHops(Meter meter) {
        return meter.histogramBuilder(GOSSIP_PROPAGATION_HOPS.name()).ofLongs().setUnit(GOSSIP_PROPAGATION_HOPS.unit()).setDescription(GOSSIP_PROPAGATION_HOPS.brief());
    }

    /** Number of anti-entropy repairs started; each compares Merkle tries with a peer. Unit: {@code {repair}}. */
    public static LongCounterBuilder gossipRepairs(Meter meter) {
        return meter.counterBuilder(GOSSIP_REPAIRS.name()).setUnit(GOSSIP_REPAIRS.unit()).setDescription(GOSSIP_REPAIRS.brief());
    }

    /** Number of gossip rounds started. Unit: {@code {round}}. */
    public static LongCounterBuilder gossipRounds(Meter meter) {
        return meter.counterBuilder(GOSSIP_ROUNDS.name()).setUnit(GOSSIP_ROUNDS.unit()).setDescription(GOSSIP_ROUNDS.brief());
    }

    /** Whether the agent knows a leader of its group with a valid lease, as 1 or 0. Unit: {@code {leader}}. */
    public static LongGaugeBuilder groupLeaders(Meter meter) {
        return meter.gaugeBuilder(GROUP_LEADERS.name()).ofLongs().setUnit(GROUP_LEADERS.unit()).setDescription(GROUP_LEADERS.brief());
    }

    /** Duration of handlers' commands, excluding their time in the queue. Unit: {@code s}. */
    public static DoubleHistogramBuilder handlerDuration(Meter meter) {
        return meter.histogramBuilder(HANDLER_DURATION.name()).setUnit(HANDLER_DURATION.unit()).setDescription(HANDLER_DURATION.brief());
    }

    /** Number of handler commands triggered. Reported only if the agent has handlers. Unit: {@code {run}}. */
    public static LongCounterBuilder handlerRuns(Meter meter) {
        return meter.counterBuilder(HANDLER_RUNS.name()).setUnit(HANDLER_RUNS.unit()).setDescription(HANDLER_RUNS.brief());
    }

    /** Number of entries that the agent left at risk when its handover failed. Unit: {@code {entry}}. */
    public static LongCounterBuilder handoverUnconfirmed(Meter meter) {
        return meter.counterBuilder(HANDOVER_UNCONFIRMED.name()).setUnit(HANDOVER_UNCONFIRMED.unit()).setDescription(HANDOVER_UNCONFIRMED.brief());
    }

    /** Number of changes to the tree that the agent made or observed. Unit: {@code {change}}. */
    public static LongCounterBuilder hierarchyChanges(Meter meter) {
        return meter.counterBuilder(HIERARCHY_CHANGES.name()).setUnit(HIERARCHY_CHANGES.unit()).setDescription(HIERARCHY_CHANGES.brief());
    }

    /** Number of swarm counts that the agent requested. Unit: {@code {count}}. */
    public static LongCounterBuilder hierarchyCounts(Meter meter) {
        return meter.counterBuilder(HIERARCHY_COUNTS.name()).setUnit(HIERARCHY_COUNTS.unit()).setDescription(HIERARCHY_COUNTS.brief());
    }

    /** Number of lost groups and units in the whole swarm. Reported only while there are any. Unit: {@code {group}}. */
    public static LongGaugeBuilder hierarchyLostGroups(Meter meter) {
        return meter.gaugeBuilder(HIERARCHY_LOST_GROUPS.name()).ofLongs().setUnit(HIERARCHY_LOST_GROUPS.unit()).setDescription(HIERARCHY_LOST_GROUPS.brief());
    }

    /** Number of received tree protocol messages that were rejected or ignored. Unit: {@code {message}}. */
    public static LongCounterBuilder hierarchyRefusals(Meter meter) {
        return meter.counterBuilder(HIERARCHY_REFUSALS.name()).setUnit(HIERARCHY_REFUSALS.unit()).setDescription(HIERARCHY_REFUSALS.brief());
    }

    /** Duration of the changes of the swarm's keys that were requested at the agent. Unit: {@code s}. */
    public static DoubleHistogramBuilder keyringChangeDuration(Meter meter) {
        return meter.histogramBuilder(KEYRING_CHANGE_DURATION.name()).setUnit(KEYRING_CHANGE_DURATION.unit()).setDescription(KEYRING_CHANGE_DURATION.brief());
    }

    /** Number of times the agent stepped down as a leader. Unit: {@code {resignation}}. */
    public static LongCounterBuilder leaderResignations(Meter meter) {
        return meter.counterBuilder(LEADER_RESIGNATIONS.name()).setUnit(LEADER_RESIGNATIONS.unit()).setDescription(LEADER_RESIGNATIONS.brief());
    }

    /** The term in which the agent leads a group. Reported only while it is the leader. Unit: {@code {term}}. */
    public static LongGaugeBuilder leaderTerm(Meter meter) {
        return meter.gaugeBuilder(LEADER_TERM.name()).ofLongs().setUnit(LEADER_TERM.unit()).setDescription(LEADER_TERM.brief());
    }

    /** The index of the last log entry that the replica has applied. Unit: {@code {entry}}. */
    public static LongGaugeBuilder ledgerAppliedIndex(Meter meter) {
        return meter.gaugeBuilder(LEDGER_APPLIED_INDEX.name()).ofLongs().setUnit(LEDGER_APPLIED_INDEX.unit()).setDescription(LEDGER_APPLIED_INDEX.brief());
    }

    /** Duration of replicating a batch, measured at the leader. Unit: {@code s}. */
    public static DoubleHistogramBuilder ledgerCommitDuration(Meter meter) {
        return meter.histogramBuilder(LEDGER_COMMIT_DURATION.name()).setUnit(LEDGER_COMMIT_DURATION.unit()).setDescription(LEDGER_COMMIT_DURATION.brief());
    }

    /** The index of the last log entry that the replica knows to be committed. Unit: {@code {entry}}. */
    public static LongGaugeBuilder ledgerCommitIndex(Meter meter) {
        return meter.gaugeBuilder(LEDGER_COMMIT_INDEX.name()).ofLongs().setUnit(LEDGER_COMMIT_INDEX.unit()).setDescription(LEDGER_COMMIT_INDEX.brief());
    }

    /** Whether the agent leads the shard (1) or only has a replica (0). Unit: {@code {leader}}. */
    public static LongGaugeBuilder ledgerLeader(Meter meter) {
        return meter.gaugeBuilder(LEDGER_LEADER.name()).ofLongs().setUnit(LEDGER_LEADER.unit()).setDescription(LEDGER_LEADER.brief());
    }

    /** Number of leader changes seen by the replica. Unit: {@code {change}}. */
    public static LongCounterBuilder ledgerLeaderChanges(Meter meter) {
        return meter.counterBuilder(LEDGER_LEADER_CHANGES.name()).setUnit(LEDGER_LEADER_CHANGES.unit()).setDescription(LEDGER_LEADER_CHANGES.brief());
    }

    /** Number of replicas that the agent, as leader, moved to another agent. Unit: {@code {replica}}. */
    public static LongCounterBuilder ledgerMoves(Meter meter) {
        return meter.counterBuilder(LEDGER_MOVES.name()).setUnit(LEDGER_MOVES.unit()).setDescription(LEDGER_MOVES.brief());
    }

    /** Number of unfinished cross-shard transactions at the replica. Unit: {@code {transaction}}. */
    public static LongGaugeBuilder ledgerOpenTransactions(Meter meter) {
        return meter.gaugeBuilder(LEDGER_OPEN_TRANSACTIONS.name()).ofLongs().setUnit(LEDGER_OPEN_TRANSACTIONS.unit()).setDescription(LEDGER_OPEN_TRANSACTIONS.brief());
    }

    /** Number of defects that the replica found in its files. Unit: {@code {defect}}. */
    public static LongCounterBuilder ledgerRepairs(Meter meter) {
        return meter.counterBuilder(LEDGER_REPAIRS.name()).setUnit(LEDGER_REPAIRS.unit()).setDescription(LEDGER_REPAIRS.brief());
    }

    /** Duration of ledger requests at the agent that received them, excluding lock acquisitions. Unit: {@code s}. */
    public static DoubleHistogramBuilder ledgerRequestDuration(Meter meter) {
        return meter.histogramBuilder(LEDGER_REQUEST_DURATION.name()).setUnit(LEDGER_REQUEST_DURATION.unit()).setDescription(LEDGER_REQUEST_DURATION.brief());
    }

    /** Number of open sessions at the replica. Unit: {@code {session}}. */
    public static LongGaugeBuilder ledgerSessions(Meter meter) {
        return meter.gaugeBuilder(LEDGER_SESSIONS.name()).ofLongs().setUnit(LEDGER_SESSIONS.unit()).setDescription(LEDGER_SESSIONS.brief());
    }

    /** Size of the replica's last snapshot. Unit: {@code By}. */
    public static LongGaugeBuilder ledgerSnapshotSize(Meter meter) {
        return meter.gaugeBuilder(LEDGER_SNAPSHOT_SIZE.name()).ofLongs().setUnit(LEDGER_SNAPSHOT_SIZE.unit()).setDescription(LEDGER_SNAPSHOT_SIZE.brief());
    }

    /** The Raft term of the agent's replica. Unit: {@code {term}}. */
    public static LongGaugeBuilder ledgerTerm(Meter meter) {
        return meter.gaugeBuilder(LEDGER_TERM.name()).ofLongs().setUnit(LEDGER_TERM.unit()).setDescription(LEDGER_TERM.brief());
    }

    /** Whether the agent's ledger has the trouble (health problem), as 1 or 0. Unit: {@code {trouble}}. */
    public static LongGaugeBuilder ledgerTroubles(Meter meter) {
        return meter.gaugeBuilder(LEDGER_TROUBLES.name()).ofLongs().setUnit(LEDGER_TROUBLES.unit()).setDescription(LEDGER_TROUBLES.brief());
    }

    /** Size of the replica's state. Unit: {@code By}. */
    public static LongGaugeBuilder ledgerUsage(Meter meter) {
        return meter.gaugeBuilder(LEDGER_USAGE.name()).ofLongs().setUnit(LEDGER_USAGE.unit()).setDescription(LEDGER_USAGE.brief());
    }

    /** Duration of operations on locks, including the wait for other holders. Unit: {@code s}. */
    public static DoubleHistogramBuilder lockDuration(Meter meter) {
        return meter.histogramBuilder(LOCK_DURATION.name()).setUnit(LOCK_DURATION.unit()).setDescription(LOCK_DURATION.brief());
    }

    /** Time from subscribing to a service until the index's first answer. Unit: {@code s}. */
    public static DoubleHistogramBuilder lookupDuration(Meter meter) {
        return meter.histogramBuilder(LOOKUP_DURATION.name()).setUnit(LOOKUP_DURATION.unit()).setDescription(LOOKUP_DURATION.brief());
    }

    /** Number of service lookups that went to the index, each of which starts a subscription. Unit: {@code {lookup}}. */
    public static LongCounterBuilder lookups(Meter meter) {
        return meter.counterBuilder(LOOKUPS.name()).setUnit(LOOKUPS.unit()).setDescription(LOOKUPS.brief());
    }

    /** One series per dead member, up to ten. Reported by the group's leader and by the three live members with the lowest IDs. Unit: {@code {member}}. */
    public static LongGaugeBuilder memberDead(Meter meter) {
        return meter.gaugeBuilder(MEMBER_DEAD.name()).ofLongs().setUnit(MEMBER_DEAD.unit()).setDescription(MEMBER_DEAD.brief());
    }

    /** One series for each member that has provably broken the protocol within the last hour, up to three. Needs envelope version 3. Unit: {@code {member}}. */
    public static LongGaugeBuilder memberFaulty(Meter meter) {
        return meter.gaugeBuilder(MEMBER_FAULTY.name()).ofLongs().setUnit(MEMBER_FAULTY.unit()).setDescription(MEMBER_FAULTY.brief());
    }

    /** Number of member state changes. Unit: {@code {change}}. */
    public static LongCounterBuilder membershipChanges(Meter meter) {
        return meter.counterBuilder(MEMBERSHIP_CHANGES.name()).setUnit(MEMBERSHIP_CHANGES.unit()).setDescription(MEMBERSHIP_CHANGES.brief());
    }

    /** Number of times the agent refuted a report that it was suspect or dead. Unit: {@code {refutation}}. */
    public static LongCounterBuilder membershipRefutations(Meter meter) {
        return meter.counterBuilder(MEMBERSHIP_REFUTATIONS.name()).setUnit(MEMBERSHIP_REFUTATIONS.unit()).setDescription(MEMBERSHIP_REFUTATIONS.brief());
    }

    /** Number of dead or departed members removed from the roster. Unit: {@code {member}}. */
    public static LongCounterBuilder membershipRemovals(Meter meter) {
        return meter.counterBuilder(MEMBERSHIP_REMOVALS.name()).setUnit(MEMBERSHIP_REMOVALS.unit()).setDescription(MEMBERSHIP_REMOVALS.brief());
    }

    /** Number of members known to the agent, including itself. Unit: {@code {member}}. */
    public static LongUpDownCounterBuilder membershipSize(Meter meter) {
        return meter.upDownCounterBuilder(MEMBERSHIP_SIZE.name()).setUnit(MEMBERSHIP_SIZE.unit()).setDescription(MEMBERSHIP_SIZE.brief());
    }

    /** Number of changes to counters, sets, maps, maxima and minima that were requested at the agent. Unit: {@code {change}}. */
    public static LongCounterBuilder mergingChanges(Meter meter) {
        return meter.counterBuilder(MERGING_CHANGES.name()).setUnit(MERGING_CHANGES.unit()).setDescription(MERGING_CHANGES.brief());
    }

    /** Number of entries abandoned for a receiver, because it did not respond or the queue was full. Unit: {@code {entry}}. */
    public static LongCounterBuilder multicastAbandonments(Meter meter) {
        return meter.counterBuilder(MULTICAST_ABANDONMENTS.name()).setUnit(MULTICAST_ABANDONMENTS.unit()).setDescription(MULTICAST_ABANDONMENTS.brief());
    }

    /** Number of announcements of new entries to group members. Unit: {@code {offer}}. */
    public static LongCounterBuilder multicastAnnouncements(Meter meter) {
        return meter.counterBuilder(MULTICAST_ANNOUNCEMENTS.name()).setUnit(MULTICAST_ANNOUNCEMENTS.unit()).setDescription(MULTICAST_ANNOUNCEMENTS.brief());
    }

    /** Number of entries that the agent received to forward. Unit: {@code {entry}}. */
    public static LongCounterBuilder multicastEntries(Meter meter) {
        return meter.counterBuilder(MULTICAST_ENTRIES.name()).setUnit(MULTICAST_ENTRIES.unit()).setDescription(MULTICAST_ENTRIES.brief());
    }

    /** Number of received datagrams with entries for the agent to forward. Unit: {@code {datagram}}. */
    public static LongCounterBuilder multicastJobs(Meter meter) {
        return meter.counterBuilder(MULTICAST_JOBS.name()).setUnit(MULTICAST_JOBS.unit()).setDescription(MULTICAST_JOBS.brief());
    }

    /** Number of datagrams sent or received. Unit: {@code {datagram}}. */
    public static LongCounterBuilder networkDatagrams(Meter meter) {
        return meter.counterBuilder(NETWORK_DATAGRAMS.name()).setUnit(NETWORK_DATAGRAMS.unit()).setDescription(NETWORK_DATAGRAMS.brief());
    }

    /** Number of bytes sent or received in datagrams. Unit: {@code By}. */
    public static LongCounterBuilder networkIo(Meter meter) {
        return meter.counterBuilder(NETWORK_IO.name()).setUnit(NETWORK_IO.unit()).setDescription(NETWORK_IO.brief());
    }

    /** Number of datagrams held back by the agent's rate limit. Unit: {@code {datagram}}. */
    public static LongCounterBuilder networkThrottles(Meter meter) {
        return meter.counterBuilder(NETWORK_THROTTLES.name()).setUnit(NETWORK_THROTTLES.unit()).setDescription(NETWORK_THROTTLES.brief());
    }

    /** Number of owners of expiring keys that the agent declared gone for the whole swarm. Unit: {@code {agent}}. */
    public static LongCounterBuilder ownerExpirations(Meter meter) {
        return meter.counterBuilder(OWNER_EXPIRATIONS.name()).setUnit(OWNER_EXPIRATIONS.unit()).setDescription(OWNER_EXPIRATIONS.brief());
    }

    /** Time until the agent's passport (signed identity) expires, or 0 without a valid one. Reported only if `security.passport` is set. Unit: {@code s}. */
    public static LongGaugeBuilder passportRemaining(Meter meter) {
        return meter.gaugeBuilder(PASSPORT_REMAINING.name()).ofLongs().setUnit(PASSPORT_REMAINING.unit()).setDescription(PASSPORT_REMAINING.brief());
    }

    /** Duration of failure detector probes. Unit: {@code s}. */
    public static DoubleHistogramBuilder probeDuration(Meter meter) {
        return meter.histogramBuilder(PROBE_DURATION.name()).setUnit(PROBE_DURATION.unit()).setDescription(PROBE_DURATION.brief());
    }

    /** Number of completed failure detector probes. Unit: {@code {probe}}. */
    public static LongCounterBuilder probes(Meter meter) {
        return meter.counterBuilder(PROBES.name()).setUnit(PROBES.unit()).setDescription(PROBES.brief());
    }

    /** Duration of the queries that the agent sent, until the last response or the timeout. Unit: {@code s}. */
    public static DoubleHistogramBuilder queryDuration(Meter meter) {
        return meter.histogramBuilder(QUERY_DURATION.name()).setUnit(QUERY_DURATION.unit()).setDescription(QUERY_DURATION.brief());
    }

    /** Time from receiving a query to responding to it. Unit: {@code s}. */
    public static DoubleHistogramBuilder queryResponseDuration(Meter meter) {
        return meter.histogramBuilder(QUERY_RESPONSE_DURATION.name()).setUnit(QUERY_RESPONSE_DURATION.unit()).setDescription(QUERY_RESPONSE_DURATION.brief());
    }

    /** Number of open questions known to the agent. Unit: {@code {question}}. */
    public static LongGaugeBuilder questionOpen(Meter meter) {
        return meter.gaugeBuilder(QUESTION_OPEN.name()).ofLongs().setUnit(QUESTION_OPEN.unit()).setDescription(QUESTION_OPEN.brief());
    }

    /** Number of questions closed. Unit: {@code {question}}. */
    public static LongCounterBuilder questionResults(Meter meter) {
        return meter.counterBuilder(QUESTION_RESULTS.name()).setUnit(QUESTION_RESULTS.unit()).setDescription(QUESTION_RESULTS.brief());
    }

    /** Number of questions on which the agent voted. Unit: {@code {question}}. */
    public static LongCounterBuilder questionVotes(Meter meter) {
        return meter.counterBuilder(QUESTION_VOTES.name()).setUnit(QUESTION_VOTES.unit()).setDescription(QUESTION_VOTES.brief());
    }

    /** The number of agents whose counters and histograms this one exports, including itself. Only with `telemetry.rollup`. Unit: {@code {agent}}. */
    public static LongGaugeBuilder rollupAgents(Meter meter) {
        return meter.gaugeBuilder(ROLLUP_AGENTS.name()).ofLongs().setUnit(ROLLUP_AGENTS.unit()).setDescription(ROLLUP_AGENTS.brief());
    }

    /** For each measure, the five worst of the agents that this one exports for. Only with `telemetry.rollup`. Unit: {@code {value}}. */
    public static DoubleGaugeBuilder rollupWorst(Meter meter) {
        return meter.gaugeBuilder(ROLLUP_WORST.name()).setUnit(ROLLUP_WORST.unit()).setDescription(ROLLUP_WORST.brief());
    }

    /** Number of services registered with the agent. Reported only if it has any. Unit: {@code {service}}. */
    public static LongGaugeBuilder serviceInstances(Meter meter) {
        return meter.gaugeBuilder(SERVICE_INSTANCES.name()).ofLongs().setUnit(SERVICE_INSTANCES.unit()).setDescription(SERVICE_INSTANCES.brief());
    }

    /** Number of tombstones collected. Unit: {@code {tombstone}}. */
    public static LongCounterBuilder stateCollected(Meter meter) {
        return meter.counterBuilder(STATE_COLLECTED.name()).setUnit(STATE_COLLECTED.unit()).setDescription(STATE_COLLECTED.brief());
    }

    /** Number of tombstone collections. Unit: {@code {collection}}. */
    public static LongCounterBuilder stateCollections(Meter meter) {
        return meter.counterBuilder(STATE_COLLECTIONS.name()).setUnit(STATE_COLLECTIONS.unit()).setDescription(STATE_COLLECTIONS.brief());
    }

    /** Number of old values that the agent dropped after an absence, because they count as deleted. Unit: {@code {entry}}. */
    public static LongCounterBuilder stateDiscarded(Meter meter) {
        return meter.counterBuilder(STATE_DISCARDED.name()).setUnit(STATE_DISCARDED.unit()).setDescription(STATE_DISCARDED.brief());
    }

    /** How long an agent may now be away and still find the tombstones that it missed. Unit: {@code s}. */
    public static LongGaugeBuilder stateHorizon(Meter meter) {
        return meter.gaugeBuilder(STATE_HORIZON.name()).ofLongs().setUnit(STATE_HORIZON.unit()).setDescription(STATE_HORIZON.brief());
    }

    /** Time that the other agents take to apply the agent's writes, or 0 unless it has just written many. Unit: {@code s}. */
    public static DoubleGaugeBuilder stateLag(Meter meter) {
        return meter.gaugeBuilder(STATE_LAG.name()).setUnit(STATE_LAG.unit()).setDescription(STATE_LAG.brief());
    }

    /** The size of entries at which the agent rejects writes. Each entry counts as its size plus 256 bytes. Unit: {@code By}. */
    public static LongUpDownCounterBuilder stateLimit(Meter meter) {
        return meter.upDownCounterBuilder(STATE_LIMIT.name()).setUnit(STATE_LIMIT.unit()).setDescription(STATE_LIMIT.brief());
    }

    /** Number of entries received from peers. Unit: {@code {entry}}. */
    public static LongCounterBuilder stateMerges(Meter meter) {
        return meter.counterBuilder(STATE_MERGES.name()).setUnit(STATE_MERGES.unit()).setDescription(STATE_MERGES.brief());
    }

    /** Number of old values that the agent kept after an absence, because the swarm never had them. Unit: {@code {entry}}. */
    public static LongCounterBuilder stateRescued(Meter meter) {
        return meter.counterBuilder(STATE_RESCUED.name()).setUnit(STATE_RESCUED.unit()).setDescription(STATE_RESCUED.brief());
    }

    /** Number of entries in the replicated state, including tombstones. Unit: {@code {entry}}. */
    public static LongUpDownCounterBuilder stateSize(Meter meter) {
        return meter.upDownCounterBuilder(STATE_SIZE.name()).setUnit(STATE_SIZE.unit()).setDescription(STATE_SIZE.brief());
    }

    /** Total size of the entries in the replicated state. Unit: {@code By}. */
    public static LongUpDownCounterBuilder stateUsage(Meter meter) {
        return meter.upDownCounterBuilder(STATE_USAGE.name()).setUnit(STATE_USAGE.unit()).setDescription(STATE_USAGE.brief());
    }

    /** The fraction that entries take of the tightest limit on the agent's writes. Other agents' writes can raise it above 1. Unit: {@code {limit}}. */
    public static DoubleGaugeBuilder stateUtilization(Meter meter) {
        return meter.gaugeBuilder(STATE_UTILIZATION.name()).setUnit(STATE_UTILIZATION.unit()).setDescription(STATE_UTILIZATION.brief());
    }

    /** Number of entries that the agent's application wrote, and of rejected writes. Excludes entries with reserved names, such as events, services, votes and expiry records. Unit: {@code {entry}}. */
    public static LongCounterBuilder stateWrites(Meter meter) {
        return meter.counterBuilder(STATE_WRITES.name()).setUnit(STATE_WRITES.unit()).setDescription(STATE_WRITES.brief());
    }

    /** Number of changes of subscriptions to services, after their first answer. Unit: {@code {change}}. */
    public static LongCounterBuilder subscriptionChanges(Meter meter) {
        return meter.counterBuilder(SUBSCRIPTION_CHANGES.name()).setUnit(SUBSCRIPTION_CHANGES.unit()).setDescription(SUBSCRIPTION_CHANGES.brief());
    }

    /** One series, with the value 1, for each kind of legacy agent that the swarm has. Unit: {@code {kind}}. */
    public static LongGaugeBuilder swarmLegacy(Meter meter) {
        return meter.gaugeBuilder(SWARM_LEGACY.name()).ofLongs().setUnit(SWARM_LEGACY.unit()).setDescription(SWARM_LEGACY.brief());
    }

    /** Number of patterns that the agent detects in the swarm. Reported only for kinds that are present. Unit: {@code {pattern}}. */
    public static LongGaugeBuilder swarmPatterns(Meter meter) {
        return meter.gaugeBuilder(SWARM_PATTERNS.name()).ofLongs().setUnit(SWARM_PATTERNS.unit()).setDescription(SWARM_PATTERNS.brief());
    }

    /** The number of a team's jobs that are connected to this gateway. Unit: {@code {job}}. */
    public static LongGaugeBuilder teamJobs(Meter meter) {
        return meter.gaugeBuilder(TEAM_JOBS.name()).ofLongs().setUnit(TEAM_JOBS.unit()).setDescription(TEAM_JOBS.brief());
    }

    /** What a team may store in gossip, and again in the ledger. Each gateway reports it. Unit: {@code By}. */
    public static LongGaugeBuilder teamQuota(Meter meter) {
        return meter.gaugeBuilder(TEAM_QUOTA.name()).ofLongs().setUnit(TEAM_QUOTA.unit()).setDescription(TEAM_QUOTA.brief());
    }

    /** Number of a team's requests that this gateway refused because of the team's limits. Unit: {@code {request}}. */
    public static LongCounterBuilder teamRefusals(Meter meter) {
        return meter.counterBuilder(TEAM_REFUSALS.name()).setUnit(TEAM_REFUSALS.unit()).setDescription(TEAM_REFUSALS.brief());
    }

    /** Number of a team's requests at this gateway. Unit: {@code {request}}. */
    public static LongCounterBuilder teamRequests(Meter meter) {
        return meter.counterBuilder(TEAM_REQUESTS.name()).setUnit(TEAM_REQUESTS.unit()).setDescription(TEAM_REQUESTS.brief());
    }

    /** What a team has stored in the whole swarm. Each gateway reports it, unless it cannot measure it. Unit: {@code By}. */
    public static LongGaugeBuilder teamUsage(Meter meter) {
        return meter.gaugeBuilder(TEAM_USAGE.name()).ofLongs().setUnit(TEAM_USAGE.unit()).setDescription(TEAM_USAGE.brief());
    }

    /** Number of trace contexts that arrived with a new entry or a write. Unit: {@code {context}}. */
    public static LongCounterBuilder traceContexts(Meter meter) {
        return meter.counterBuilder(TRACE_CONTEXTS.name()).setUnit(TRACE_CONTEXTS.unit()).setDescription(TRACE_CONTEXTS.brief());
    }

    /** Number of messages and claims refused because their sender is not admitted, or did not prove them. In the basic set, a series appears with its first refusal. Unit: {@code {refusal}}. */
    public static LongCounterBuilder trustRefusals(Meter meter) {
        return meter.counterBuilder(TRUST_REFUSALS.name()).setUnit(TRUST_REFUSALS.unit()).setDescription(TRUST_REFUSALS.brief());
    }

    /** The share of this voter's weight that its scores put at risk, before the bound on deductions. Reported only under a weight rule with factors. Unit: {@code 1}. */
    public static DoubleGaugeBuilder voterPenalty(Meter meter) {
        return meter.gaugeBuilder(VOTER_PENALTY.name()).setUnit(VOTER_PENALTY.unit()).setDescription(VOTER_PENALTY.brief());
    }

    /** Number of received datagrams rejected as malformed or of an unsupported protocol version. Unit: {@code {datagram}}. */
    public static LongCounterBuilder wireRefusals(Meter meter) {
        return meter.counterBuilder(WIRE_REFUSALS.name()).setUnit(WIRE_REFUSALS.unit()).setDescription(WIRE_REFUSALS.brief());
    }

    /** The number of log records for which the export has finished, either successful or failed. Unit: {@code {log_record}}. */
    public static LongCounterBuilder otelSdkExporterLogExported(Meter meter) {
        return meter.counterBuilder(OTEL_SDK_EXPORTER_LOG_EXPORTED.name()).setUnit(OTEL_SDK_EXPORTER_LOG_EXPORTED.unit()).setDescription(OTEL_SDK_EXPORTER_LOG_EXPORTED.brief());
    }

    /** The number of log records which were passed to the exporter, but that have not been exported yet (neither successful, nor failed). Unit: {@code {log_record}}. */
    public static LongUpDownCounterBuilder otelSdkExporterLogInflight(Meter meter) {
        return meter.upDownCounterBuilder(OTEL_SDK_EXPORTER_LOG_INFLIGHT.name()).setUnit(OTEL_SDK_EXPORTER_LOG_INFLIGHT.unit()).setDescription(OTEL_SDK_EXPORTER_LOG_INFLIGHT.brief());
    }

    /** The number of metric data points for which the export has finished, either successful or failed. Unit: {@code {data_point}}. */
    public static LongCounterBuilder otelSdkExporterMetricDataPointExported(Meter meter) {
        return meter.counterBuilder(OTEL_SDK_EXPORTER_METRIC_DATA_POINT_EXPORTED.name()).setUnit(OTEL_SDK_EXPORTER_METRIC_DATA_POINT_EXPORTED.unit()).setDescription(OTEL_SDK_EXPORTER_METRIC_DATA_POINT_EXPORTED.brief());
    }

    /** The number of metric data points which were passed to the exporter, but that have not been exported yet (neither successful, nor failed). Unit: {@code {data_point}}. */
    public static LongUpDownCounterBuilder otelSdkExporterMetricDataPointInflight(Meter meter) {
        return meter.upDownCounterBuilder(OTEL_SDK_EXPORTER_METRIC_DATA_POINT_INFLIGHT.name()).setUnit(OTEL_SDK_EXPORTER_METRIC_DATA_POINT_INFLIGHT.unit()).setDescription(OTEL_SDK_EXPORTER_METRIC_DATA_POINT_INFLIGHT.brief());
    }

    /** The duration of exporting a batch of telemetry records. Unit: {@code s}. */
    public static DoubleHistogramBuilder otelSdkExporterOperationDuration(Meter meter) {
        return meter.histogramBuilder(OTEL_SDK_EXPORTER_OPERATION_DURATION.name()).setUnit(OTEL_SDK_EXPORTER_OPERATION_DURATION.unit()).setDescription(OTEL_SDK_EXPORTER_OPERATION_DURATION.brief());
    }

    /** The number of spans for which the export has finished, either successful or failed. Unit: {@code {span}}. */
    public static LongCounterBuilder otelSdkExporterSpanExported(Meter meter) {
        return meter.counterBuilder(OTEL_SDK_EXPORTER_SPAN_EXPORTED.name()).setUnit(OTEL_SDK_EXPORTER_SPAN_EXPORTED.unit()).setDescription(OTEL_SDK_EXPORTER_SPAN_EXPORTED.brief());
    }

    /** The number of spans which were passed to the exporter, but that have not been exported yet (neither successful, nor failed). Unit: {@code {span}}. */
    public static LongUpDownCounterBuilder otelSdkExporterSpanInflight(Meter meter) {
        return meter.upDownCounterBuilder(OTEL_SDK_EXPORTER_SPAN_INFLIGHT.name()).setUnit(OTEL_SDK_EXPORTER_SPAN_INFLIGHT.unit()).setDescription(OTEL_SDK_EXPORTER_SPAN_INFLIGHT.brief());
    }

    /** The number of logs submitted to enabled SDK Loggers. Unit: {@code {log_record}}. */
    public static LongCounterBuilder otelSdkLogCreated(Meter meter) {
        return meter.counterBuilder(OTEL_SDK_LOG_CREATED.name()).setUnit(OTEL_SDK_LOG_CREATED.unit()).setDescription(OTEL_SDK_LOG_CREATED.brief());
    }

    /** The duration of the collect operation of the metric reader. Unit: {@code s}. */
    public static DoubleHistogramBuilder otelSdkMetricReaderCollectionDuration(Meter meter) {
        return meter.histogramBuilder(OTEL_SDK_METRIC_READER_COLLECTION_DURATION.name()).setUnit(OTEL_SDK_METRIC_READER_COLLECTION_DURATION.unit()).setDescription(OTEL_SDK_METRIC_READER_COLLECTION_DURATION.brief());
    }

    /** The number of log records for which the processing has finished, either successful or failed. Unit: {@code {log_record}}. */
    public static LongCounterBuilder otelSdkProcessorLogProcessed(Meter meter) {
        return meter.counterBuilder(OTEL_SDK_PROCESSOR_LOG_PROCESSED.name()).setUnit(OTEL_SDK_PROCESSOR_LOG_PROCESSED.unit()).setDescription(OTEL_SDK_PROCESSOR_LOG_PROCESSED.brief());
    }

    /** The maximum number of log records the queue of a given instance of an SDK Log Record processor can hold. Unit: {@code {log_record}}. */
    public static LongUpDownCounterBuilder otelSdkProcessorLogQueueCapacity(Meter meter) {
        return meter.upDownCounterBuilder(OTEL_SDK_PROCESSOR_LOG_QUEUE_CAPACITY.name()).setUnit(OTEL_SDK_PROCESSOR_LOG_QUEUE_CAPACITY.unit()).setDescription(OTEL_SDK_PROCESSOR_LOG_QUEUE_CAPACITY.brief());
    }

    /** The number of log records in the queue of a given instance of an SDK log processor. Unit: {@code {log_record}}. */
    public static LongUpDownCounterBuilder otelSdkProcessorLogQueueSize(Meter meter) {
        return meter.upDownCounterBuilder(OTEL_SDK_PROCESSOR_LOG_QUEUE_SIZE.name()).setUnit(OTEL_SDK_PROCESSOR_LOG_QUEUE_SIZE.unit()).setDescription(OTEL_SDK_PROCESSOR_LOG_QUEUE_SIZE.brief());
    }

    /** The number of spans for which the processing has finished, either successful or failed. Unit: {@code {span}}. */
    public static LongCounterBuilder otelSdkProcessorSpanProcessed(Meter meter) {
        return meter.counterBuilder(OTEL_SDK_PROCESSOR_SPAN_PROCESSED.name()).setUnit(OTEL_SDK_PROCESSOR_SPAN_PROCESSED.unit()).setDescription(OTEL_SDK_PROCESSOR_SPAN_PROCESSED.brief());
    }

    /** The maximum number of spans the queue of a given instance of an SDK span processor can hold. Unit: {@code {span}}. */
    public static LongUpDownCounterBuilder otelSdkProcessorSpanQueueCapacity(Meter meter) {
        return meter.upDownCounterBuilder(OTEL_SDK_PROCESSOR_SPAN_QUEUE_CAPACITY.name()).setUnit(OTEL_SDK_PROCESSOR_SPAN_QUEUE_CAPACITY.unit()).setDescription(OTEL_SDK_PROCESSOR_SPAN_QUEUE_CAPACITY.brief());
    }

    /** The number of spans in the queue of a given instance of an SDK span processor. Unit: {@code {span}}. */
    public static LongUpDownCounterBuilder otelSdkProcessorSpanQueueSize(Meter meter) {
        return meter.upDownCounterBuilder(OTEL_SDK_PROCESSOR_SPAN_QUEUE_SIZE.name()).setUnit(OTEL_SDK_PROCESSOR_SPAN_QUEUE_SIZE.unit()).setDescription(OTEL_SDK_PROCESSOR_SPAN_QUEUE_SIZE.brief());
    }

    /** The number of created spans with `recording=true` for which the end operation has not been called yet. Unit: {@code {span}}. */
    public static LongUpDownCounterBuilder otelSdkSpanLive(Meter meter) {
        return meter.upDownCounterBuilder(OTEL_SDK_SPAN_LIVE.name()).setUnit(OTEL_SDK_SPAN_LIVE.unit()).setDescription(OTEL_SDK_SPAN_LIVE.brief());
    }

    /** The number of created spans. Unit: {@code {span}}. */
    public static LongCounterBuilder otelSdkSpanStarted(Meter meter) {
        return meter.counterBuilder(OTEL_SDK_SPAN_STARTED.name()).setUnit(OTEL_SDK_SPAN_STARTED.unit()).setDescription(OTEL_SDK_SPAN_STARTED.brief());
    }
}
