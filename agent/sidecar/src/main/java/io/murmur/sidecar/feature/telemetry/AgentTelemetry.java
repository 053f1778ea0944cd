package io.murmur.sidecar.feature.telemetry;

import io.murmur.config.Config;
import io.murmur.config.Destinations;
import io.murmur.config.TelemetryConfig;
import io.murmur.hierarchical.query.rollup.RollupLevel;
import io.murmur.protocol.call.CallEvent;
import io.murmur.protocol.host.Event;
import io.murmur.schema.MurmurAttributes.AgentTrouble;
import io.murmur.sidecar.feature.dns.DnsServer;
import io.murmur.sidecar.feature.event.Handlers;
import io.murmur.sidecar.feature.service.Registrations;
import io.murmur.sidecar.feature.team.JobDocuments.TeamDocument;
import io.murmur.sidecar.feature.team.JobDocuments.UsageDocument;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.PatternWatch;
import io.murmur.sidecar.host.node.Traces;
import io.murmur.sidecar.host.node.View;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import io.murmur.sidecar.trust.security.OpenResult;
import io.murmur.telemetry.FeatureRecorder;
import io.murmur.telemetry.FeatureSignals;
import io.murmur.telemetry.LedgerSignals;
import io.murmur.telemetry.RequestSignals;
import io.murmur.telemetry.Telemetry;
import io.murmur.telemetry.export.AgentResource;
import io.murmur.telemetry.export.MappingReader;
import io.murmur.telemetry.export.Pipeline;
import io.murmur.telemetry.metric.AgentSnapshot;
import io.murmur.telemetry.metric.ApplicationCounts;
import io.murmur.telemetry.metric.FaultyGauge;
import io.murmur.telemetry.metric.Gauges;
import io.murmur.telemetry.metric.MetricSet;
import io.murmur.telemetry.metric.SwarmGauges;
import io.murmur.telemetry.metric.TeamMetrics;
import io.murmur.telemetry.recent.SpanBuffer;
import io.murmur.telemetry.trace.FollowSettings;
import io.murmur.telemetry.trace.SpanPolicy;
import io.murmur.telemetry.trace.SpanSink;
import io.murmur.telemetry.vocabulary.Instrumentation;
import io.murmur.telemetry.vocabulary.Loss;
import io.murmur.voting.chain.DecisionView;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.trace.Tracer;
import io.opentelemetry.instrumentation.runtimetelemetry.RuntimeTelemetry;
import io.opentelemetry.sdk.metrics.export.MetricReader;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.function.Consumer;
import java.util.function.LongSupplier;
import java.util.function.Supplier;
import java.util.function.UnaryOperator;
import java.util.stream.Collectors;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/**
 * Exports the metrics, traces and logs of the agent, its API and its JVM. Created only if the configuration has a
 * destination for them.
 */
public final class AgentTelemetry implements AgentSignals, AutoCloseable {
    private final long agent;
    private final Troubles troubles;
    private final boolean traces;
    private final Destinations destinations;
    private final @Nullable RollupExport rollup;
    private final Pipeline pipeline;
    private final Telemetry telemetry;
    private final RequestSignals requests;
    private final FeatureSignals features;
    private final Runnable closeRuntimeMetrics;
    private final LogBridge log;
    private volatile Supplier<Config> current;
    private volatile @Nullable TeamMetrics teams;

    /**
     * Returns null if only unusable variables name a destination.
     *
     * @param buffer also gets the spans, unless it is null
     */
    public static @Nullable AgentTelemetry create(
            Config config,
            long agent,
            String version,
            Troubles troubles,
            @Nullable SpanBuffer buffer,
            Consumer<String> warnings) {
        return Pipelines.withUsableVariables(
                        config,
                        warnings,
                        usable -> usable.destinations().enabled()
                                ? Optional.of(new AgentTelemetry(usable, agent, version, troubles, buffer))
                                : Optional.<AgentTelemetry>empty())
                .orElse(null);
    }

    private AgentTelemetry(Config config, long agent, String version, Troubles troubles, @Nullable SpanBuffer buffer) {
        TelemetryConfig settings = config.telemetry();
        this.agent = agent;
        this.troubles = troubles;
        String swarm = config.swarm().id();
        AgentResource resource = resource(config, agent, version);
        this.rollup = settings.rollup() == RollupLevel.NONE ? null : new RollupExport(config, resource);
        this.current = () -> config;
        Supplier<List<String>> hosts = () -> current.get().api().hosts();
        UnaryOperator<MetricReader> own = config.ephemeral() && !settings.ephemeralMetrics()
                ? reader -> new MappingReader(reader, _ -> List.of())
                : UnaryOperator.identity();
        this.pipeline = rollup == null
                ? Pipelines.start(config, resource, troubles, own, _ -> {}, hosts)
                : Pipelines.start(
                        config, resource, troubles, reader -> rollup.wrap(own.apply(reader)), rollup::exported, hosts);
        this.destinations = config.destinations();
        Tracer tracer = Instrumentation.tracer(pipeline.openTelemetry());
        boolean exports = destinations.traces() && tracer.isEnabled(); // a declarative file may have no processor
        this.traces = exports || buffer != null;
        SpanPolicy policy = exports ? SpanPolicy.share(settings.spanShare()) : SpanPolicy.off();
        FollowSettings following = traces ? settings.following() : FollowSettings.NONE;
        SpanSink sink = exports || buffer == null
                ? SpanSink.exporting(tracer, buffer)
                : LocalTracing.sink(config, agent, version, buffer);
        this.telemetry = Telemetry.of(pipeline, settings.metrics(), sink, policy, following, swarm.hashCode());
        telemetry.observeTroubles(() -> kinds(troubles));
        OpenTelemetry openTelemetry = pipeline.openTelemetry();
        this.requests = new RequestSignals(pipeline, settings.metrics(), telemetry, policy);
        this.features = new FeatureRecorder(openTelemetry, settings.metrics(), telemetry, policy);
        boolean basic = settings.metrics() == MetricSet.BASIC;
        Runnable closeHeap =
                basic || !HeapGauges.areInRuntimeMetrics() ? new HeapGauges(openTelemetry)::close : () -> {};
        Runnable closeRest = basic ? () -> {} : RuntimeTelemetry.create(openTelemetry)::close;
        this.closeRuntimeMetrics = () -> {
            closeHeap.run();
            closeRest.run();
        };
        this.log = LogBridge.install(openTelemetry);
    }

    static AgentResource resource(Config config, long agent, String version) {
        return new AgentResource(
                agent, Node.name(config), config.swarm().id(), config.agent().zone(), version);
    }

    /** Returns the destinations in use. */
    public Destinations destinations() {
        return destinations;
    }

    @Override
    public Traces traces() {
        return new NodeTraces(telemetry.spans());
    }

    @Override
    public RequestSignals requests() {
        return requests;
    }

    @Override
    public FeatureSignals features() {
        return features;
    }

    @Override
    public LedgerSignals ledger() {
        return new LedgerSignals(
                pipeline.openTelemetry(), traces ? telemetry.spans().sink() : null);
    }

    @Override
    public void flush() {
        telemetry.spans().sink().flush();
    }

    /** Starts reporting the node's state, members, lost groups, decisions and swarm patterns. */
    public void start(Node node, Supplier<DecisionView> decisions) {
        current = node::config;
        telemetry.observeDecisions(decisions);
        telemetry.observeState(() -> {
            View view = node.view();
            return AgentSnapshot.of(agent, view.state(), view.roster(), view.tree(), node.nowNanos());
        });
        telemetry.observeCapacity(() -> new Gauges.Use(
                node.budget().writable().memoryBytesMax(),
                node.budget().fill(),
                node.view().missing().total(),
                node.writeLag().nanos()));
        telemetry.observeHorizon(() -> node.horizon().toSeconds());
        telemetry.observeSwarm(() -> {
            View view = node.view();
            return new SwarmGauges.Reading(
                    view.tree() == null ? 0 : view.tree().lost().size(), view.flatAgents() != null);
        });
        if (rollup != null) {
            rollup.start(node);
        }
        PatternWatch watch = node.patterns();
        telemetry.observePatterns(() ->
                watch.current().stream().map(PatternWatch.Current::pattern).toList());
        watch.addListener(pattern -> telemetry.patternDetected(SpanSink.nowNanos(), pattern));
    }

    /** Called when the agent is about to leave the swarm. */
    public void leave() {
        if (rollup != null) {
            rollup.leave();
        }
    }

    /** Starts reporting the members whose fault is proven. */
    public void observeFaulty(Supplier<List<FaultyGauge.Faulty>> members) {
        telemetry.observeFaulty(members);
    }

    /** Starts reporting the remaining validity of the agent's passport. */
    public void observePassport(LongSupplier secondsLeft) {
        telemetry.observePassport(secondsLeft);
    }

    /** Starts reporting service health, handler runs and DNS responses. */
    public void observeApplications(Registrations services, Handlers handlers, @Nullable DnsServer dns) {
        telemetry.observeApplications(() ->
                new ApplicationCounts(services.health(), handlers.runs(), dns == null ? Map.of() : dns.answers()));
    }

    /** Starts reporting the teams, unless it already does. The source may block: only collections call it. */
    public void observeTeams(Supplier<List<TeamDocument>> source) {
        if (teams == null) {
            teams = new TeamMetrics(
                    Instrumentation.meter(pipeline.openTelemetry()),
                    () -> source.get().stream().map(AgentTelemetry::reading).toList());
        }
    }

    private static TeamMetrics.Reading reading(TeamDocument team) {
        UsageDocument usage = team.usage();
        Long bytes = usage == null ? null : usage.bytes();
        Long ledger = usage == null ? null : usage.ledgerBytes();
        return new TeamMetrics.Reading(
                team.team(), team.jobs(), team.quota(), team.requests(), team.refusals(), bytes, ledger);
    }

    private static Set<AgentTrouble> kinds(Troubles troubles) {
        return troubles.active().stream()
                .flatMap(report -> Stream.ofNullable(kind(report.trouble())))
                .collect(Collectors.toSet());
    }

    private static @Nullable AgentTrouble kind(Trouble trouble) {
        return switch (trouble) {
            case STORE -> AgentTrouble.STORE;
            case CLOCK -> AgentTrouble.CLOCK;
            case THROTTLED -> AgentTrouble.THROTTLED;
            case OVERLOAD -> AgentTrouble.OVERLOAD;
            case IDENTITY -> AgentTrouble.IDENTITY;
            case MEMORY, RETENTION -> AgentTrouble.MEMORY;
            case INCOMPLETE -> AgentTrouble.INCOMPLETE;
            case VALUES -> AgentTrouble.VALUES;
            case COUNTERS -> AgentTrouble.MEMORY;
            case HORIZON -> AgentTrouble.HORIZON;
            case DISCARDED -> AgentTrouble.DISCARDED;
            case BUFFERS -> AgentTrouble.BUFFERS;
            case KEY -> AgentTrouble.KEY;
            case CENSUS -> AgentTrouble.CENSUS;
            case KEYRING, AUTHORITY -> AgentTrouble.KEYRING;
            case WAITING -> AgentTrouble.WAITING;
            case ISOLATED -> AgentTrouble.ISOLATED;
            case SEEDS, ADDRESS, GATEWAY -> AgentTrouble.SEEDS;
            case TELEMETRY -> AgentTrouble.TELEMETRY;
            case ENROLMENT, DELEGATION, ISSUER -> AgentTrouble.ENROLMENT;
            case RENEWAL -> AgentTrouble.RENEWAL;
            case QUORUM -> AgentTrouble.QUORUM;
            case PASSPORT -> null; // has its own gauge, which only agents with passports export
            case LEDGER -> null; // has its own gauge, by cause
            case ADMISSION, REVOCATIONS -> AgentTrouble.ADMISSION;
            case PROGRAM -> AgentTrouble.PROGRAM;
            case TREE -> AgentTrouble.TREE;
            case LOST, MEMBER -> null; // each has its own gauge
            case TOPOLOGY -> null; // the gauge of legacy agents shows it
            case TOKENS, CERTIFICATE, AUDIT -> AgentTrouble.API;
        };
    }

    @Override
    public void event(Event event) {
        if (!(event instanceof CallEvent)) { // their feature records them, and they are too many to look at twice
            telemetry.record(agent, SpanSink.nowNanos(), event);
        }
    }

    @Override
    public void sent(int bytes) {
        telemetry.counts().sent(bytes);
    }

    @Override
    public void sendDropped(int bytes) {
        telemetry.counts().unsent(Loss.OVERFLOW);
    }

    @Override
    public void receiveDropped(int bytes) {
        telemetry.counts().dropped(bytes, Loss.OVERFLOW);
    }

    @Override
    public void received(OpenResult opening, int bytes) {
        switch (opening) {
            case OPENED -> telemetry.counts().received(bytes);
            case MALFORMED -> telemetry.counts().dropped(bytes, Loss.SHORT);
            case OTHER_VERSION -> telemetry.counts().dropped(bytes, Loss.OTHER_VERSION);
            case UNPAIRED -> telemetry.counts().dropped(bytes, Loss.UNPAIRED);
            case OTHER_KEY -> telemetry.counts().dropped(bytes, Loss.UNKNOWN_KEY);
            case OTHER_SWARM, FORGED -> telemetry.counts().dropped(bytes, Loss.NOT_AUTHENTIC);
            case REPLAYED -> telemetry.counts().dropped(bytes, Loss.REPLAYED);
        }
    }

    @Override
    public void close() {
        log.close();
        closeRuntimeMetrics.run();
        Optional.ofNullable(teams).ifPresent(TeamMetrics::close);
        boolean receiverDown = !troubles.reason(Trouble.TELEMETRY).isEmpty();
        pipeline.close(receiverDown ? Duration.ZERO : Pipeline.CLOSE_TIMEOUT);
        telemetry.close();
    }
}
