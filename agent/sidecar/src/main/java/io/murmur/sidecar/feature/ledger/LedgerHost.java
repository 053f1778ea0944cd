package io.murmur.sidecar.feature.ledger;

import io.murmur.config.Config;
import io.murmur.config.HostPort;
import io.murmur.config.LedgerConfig;
import io.murmur.ledger.api.Ledger;
import io.murmur.ledger.api.LedgerEvent;
import io.murmur.ledger.api.LedgerRoot;
import io.murmur.ledger.api.LedgerSettings;
import io.murmur.ledger.api.LedgerStatus;
import io.murmur.ledger.api.LedgerSwarm;
import io.murmur.ledger.api.LedgerTrouble;
import io.murmur.ledger.backup.LedgerAdmin;
import io.murmur.ledger.node.LedgerNode;
import io.murmur.sidecar.feature.admission.PassportAdmission;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.transport.Addresses;
import io.murmur.sidecar.trust.security.Keyring;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.telemetry.FeatureSignals;
import io.murmur.telemetry.LedgerSignals;
import io.murmur.telemetry.metric.LedgerGauges;
import java.io.IOException;
import java.lang.System.Logger;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Runs this agent's ledger node and connects it to gossip, health, logging and telemetry. */
public final class LedgerHost implements AutoCloseable {
    private static final Logger LOG = System.getLogger("io.murmur.sidecar.ledger.LedgerHost");

    /** Ratis waits indefinitely for a hung disk or state machine, and the agent must still save its own state. */
    private static final Duration CLOSE_TIMEOUT = Duration.ofSeconds(20);

    private final Node node;
    private final LedgerGossip gossip;
    private final LedgerRoots roots;
    private final LedgerMembers cards;
    private final LedgerNode member;
    private final @Nullable LedgerSignals signals;
    private final FeatureSignals lockSignals;
    private final @Nullable LedgerGauges gauges;
    private Set<LedgerTrouble.Cause> causes = Set.of();

    /**
     * Starts the ledger node.
     *
     * @param gossip must have observed the agent since it started
     * @param keys supplies the swarm's current keyring
     * @param signals null if telemetry is disabled
     * @throws IllegalArgumentException if the address, the directory or a jar cannot be used
     */
    public LedgerHost(
            Node node,
            LedgerGossip gossip,
            Supplier<Keyring> keys,
            OwnerKey owner,
            PassportAdmission admission,
            @Nullable LedgerSignals signals,
            FeatureSignals lockSignals) {
        this.node = node;
        this.gossip = gossip;
        this.signals = signals;
        this.lockSignals = lockSignals;
        this.roots = new LedgerRoots(node, gossip);
        this.cards = new LedgerMembers(node, gossip, keys, owner, admission, this::observe);
        LedgerLog.configure(node.config().log());
        gossip.index().restore(node.view().state());
        try {
            this.member = LedgerNode.start(
                    settings(node),
                    cards,
                    MachineJars.load(node.config().ledger().machines()));
        } catch (IOException e) {
            throw new IllegalArgumentException("ledger: " + e.getMessage(), e);
        }
        Ledger ledger = member.ledger();
        this.gauges = signals == null ? null : signals.registerGauges(() -> LedgerTelemetry.read(ledger.status()));
    }

    private static LedgerSettings settings(Node node) throws UnknownHostException {
        Config config = node.config();
        LedgerConfig ledger = config.ledger();
        InetSocketAddress bind = HostPort.parse(ledger.bind()).resolve();
        InetAddress reachable = bind.getAddress().isAnyLocalAddress()
                ? Addresses.socket(node.hostAddress()).getAddress()
                : bind.getAddress();
        String host = ledger.advertise().isEmpty() ? reachable.getHostAddress() : ledger.advertise();
        return new LedgerSettings(
                node.self().name(),
                config.agent().zone(),
                bind,
                HostPort.parse(host, bind.getPort()).toString(),
                Path.of(config.store().dataDir(), "ledger"),
                ledger.durable(),
                new LedgerSettings.Layout(
                        ledger.founders(),
                        ledger.shards(),
                        ledger.replicas(),
                        ledger.shardSize().bytes()),
                new LedgerSettings.Pacing(
                        Duration.ofNanos(ledger.electionTimeout().nanos()),
                        Duration.ofNanos(ledger.deadline().nanos()),
                        Duration.ofNanos(ledger.replaceAfter().nanos()),
                        ledger.snapshotEntries(),
                        Duration.ofNanos(config.store().eraseAfter().nanos())));
    }

    private void observe(LedgerEvent event) {
        LedgerLog.log(event);
        if (event instanceof LedgerEvent.Rooted(LedgerRoot root)) {
            roots.onRoot(root);
        }
        if (signals != null) {
            LedgerTelemetry.record(event, signals);
        }
    }

    /** Returns the ledger. Its requests join the current thread's trace, if that is sampled. */
    public Ledger ledger() {
        return traced(member.ledger());
    }

    /** The same, for a caller that owns its sessions. */
    public Ledger ledger(String owner) {
        return traced(member.ledger(owner));
    }

    private Ledger traced(Ledger ledger) {
        String traceparent = signals == null ? "" : signals.traceparent();
        return traceparent.isEmpty() ? ledger : ledger.traced(traceparent);
    }

    /** Queries the replicas of every shard for their status. Blocks. */
    public LedgerStatus inspect() {
        return member.inspect();
    }

    public LedgerAdmin admin() {
        return member.admin();
    }

    public LedgerRoots roots() {
        return roots;
    }

    LedgerSwarm swarm() {
        return cards;
    }

    FeatureSignals signals() {
        return lockSignals;
    }

    /** Records a finished request. {@code error} is empty on success. */
    public void recordRequest(long nanos, String error) {
        if (signals != null) {
            signals.requested(nanos, error);
        }
    }

    /**
     * Publishes the member record and shard roots, and updates the agent's health. One thread calls it every second.
     */
    public void tick() {
        LedgerLog.configure(node.config().log());
        gossip.index().sweep(() -> node.view().state());
        cards.tick();
        roots.publishPending();
        report(member.ledger().status().troubles());
    }

    /** The agent logs only the start of the ledger trouble, so each further cause is logged here. */
    private void report(List<LedgerTrouble> troubles) {
        if (troubles.isEmpty()) {
            node.troubles().clear(Trouble.LEDGER, "the ledger has recovered");
        } else {
            String cause = node.self().address().isRelayed()
                    ? "this agent is behind a relay, which does not carry the ledger: unless its other agents reach this one over TCP, forward the port of ledger.bind and set ledger.advertise, or remove ledger.bind; "
                    : "";
            String all = troubles.stream().map(LedgerTrouble::message).collect(Collectors.joining("; "));
            node.troubles().raise(Trouble.LEDGER, cause + all);
        }
        for (LedgerTrouble trouble : troubles) {
            if (!causes.isEmpty() && !causes.contains(trouble.cause())) {
                LOG.log(Logger.Level.WARNING, trouble.message());
            }
        }
        causes = troubles.stream().map(LedgerTrouble::cause).collect(Collectors.toSet());
    }

    @Override
    public void close() {
        if (gauges != null) {
            gauges.close();
        }
        boolean stopped = CompletableFuture.runAsync(
                        member::close, Thread.ofPlatform().daemon()::start)
                .thenApply(_ -> true)
                .completeOnTimeout(false, CLOSE_TIMEOUT.toSeconds(), TimeUnit.SECONDS)
                .join();
        if (!stopped) {
            LOG.log(
                    Logger.Level.ERROR,
                    "the agent stops without waiting for its ledger; a disk or a state machine may be hung");
        }
    }
}
