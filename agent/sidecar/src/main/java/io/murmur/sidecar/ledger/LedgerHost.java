package io.murmur.sidecar.ledger;

import io.murmur.config.Config;
import io.murmur.config.HostPort;
import io.murmur.config.LedgerConfig;
import io.murmur.ledger.api.Ledger;
import io.murmur.ledger.api.LedgerEvent;
import io.murmur.ledger.api.LedgerRoot;
import io.murmur.ledger.api.LedgerSettings;
import io.murmur.ledger.api.LedgerStatus;
import io.murmur.ledger.api.LedgerTrouble;
import io.murmur.ledger.backup.LedgerAdmin;
import io.murmur.ledger.node.LedgerNode;
import io.murmur.protocol.state.Scope;
import io.murmur.sidecar.health.Trouble;
import io.murmur.sidecar.node.Node;
import io.murmur.sidecar.security.Keyring;
import io.murmur.sidecar.transport.Addresses;
import io.murmur.telemetry.LedgerSignals;
import io.murmur.telemetry.metric.LedgerGauges;
import java.io.IOException;
import java.lang.System.Logger;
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

/** An agent's part in the ledger, connected to its gossip, health, log and telemetry. */
public final class LedgerHost implements AutoCloseable {
    private static final Logger LOG = System.getLogger(LedgerHost.class.getName());

    /** Ratis waits for a state machine or a disk that hangs, and the rest of the agent must still be saved. */
    private static final Duration CLOSE_WAIT = Duration.ofSeconds(20);

    private final Node node;
    private final LedgerGossip gossip;
    private final LedgerRoots roots;
    private final LedgerCards cards;
    private final LedgerNode member;
    private final @Nullable LedgerSignals signals;
    private final @Nullable LedgerGauges gauges;
    private Set<LedgerTrouble.Cause> causes = Set.of();

    /**
     * Starts to take part.
     *
     * @param gossip watches the agent since its start
     * @param keys the swarm's keys at each moment
     * @param signals null if the agent has no telemetry
     * @throws IllegalArgumentException if the address, the folder or a jar cannot be used
     */
    public LedgerHost(Node node, LedgerGossip gossip, Supplier<Keyring> keys, @Nullable LedgerSignals signals) {
        this.node = node;
        this.gossip = gossip;
        this.signals = signals;
        this.roots = new LedgerRoots(node, gossip);
        this.cards = new LedgerCards(node, gossip, keys, this::observe);
        LedgerLines.follow(node.config().log());
        node.view().state().forEach(Scope.SWARM, gossip::learn);
        try {
            this.member = LedgerNode.start(
                    settings(node),
                    cards,
                    MachineJars.load(node.config().ledger().machines()));
        } catch (IOException e) {
            throw new IllegalArgumentException("ledger: " + e.getMessage(), e);
        }
        Ledger ledger = member.ledger();
        this.gauges = signals == null ? null : signals.follow(() -> LedgerTelemetry.read(ledger.status()));
    }

    private static LedgerSettings settings(Node node) throws UnknownHostException {
        Config config = node.config();
        LedgerConfig knobs = config.ledger();
        InetSocketAddress bind = HostPort.parse(knobs.bind()).resolve();
        InetSocketAddress reached = bind.getAddress().isAnyLocalAddress()
                ? Addresses.socket(node.self().address())
                : bind;
        String host = knobs.advertise().isEmpty() ? reached.getAddress().getHostAddress() : knobs.advertise();
        return new LedgerSettings(
                node.self().name(),
                config.agent().zone(),
                bind,
                HostPort.parse(host, bind.getPort()).toString(),
                Path.of(config.store().dataDir(), "ledger"),
                knobs.durable(),
                new LedgerSettings.Layout(
                        knobs.founders(),
                        knobs.shards(),
                        knobs.replicas(),
                        knobs.shardSize().bytes()),
                new LedgerSettings.Pacing(
                        Duration.ofNanos(knobs.electionTimeout().nanos()),
                        Duration.ofNanos(knobs.deadline().nanos()),
                        Duration.ofNanos(knobs.replaceAfter().nanos()),
                        knobs.snapshotEntries(),
                        Duration.ofNanos(config.store().eraseAfter().nanos())));
    }

    private void observe(LedgerEvent event) {
        LedgerLines.log(event);
        if (event instanceof LedgerEvent.Rooted(LedgerRoot root)) {
            roots.take(root);
        }
        if (signals != null) {
            LedgerTelemetry.record(event, signals);
        }
    }

    /** Returns the ledger. Its requests belong to the trace of this thread, if that is recorded. */
    public Ledger ledger() {
        String traceparent = signals == null ? "" : signals.traceparent();
        return traceparent.isEmpty() ? member.ledger() : member.ledger().traced(traceparent);
    }

    /** Asks the replicas of all shards for their state, and waits for them. */
    public LedgerStatus inspect() {
        return member.inspect();
    }

    public LedgerAdmin admin() {
        return member.admin();
    }

    public LedgerRoots roots() {
        return roots;
    }

    /** Notes a request that has ended. The error is empty if it was answered. */
    public void requested(long nanos, String error) {
        if (signals != null) {
            signals.requested(nanos, error);
        }
    }

    /** Tells the swarm and the agent's health what has changed. To be called every second, by one thread. */
    public void look() {
        LedgerLines.follow(node.config().log());
        gossip.sweep(node.view());
        cards.look();
        roots.look();
        report(member.ledger().status().troubles());
    }

    /** The agent logs only the beginning of its trouble with the ledger, so a further cause gets its line here. */
    private void report(List<LedgerTrouble> troubles) {
        if (troubles.isEmpty()) {
            node.troubles().end(Trouble.LEDGER, "the ledger is well");
        } else {
            node.troubles()
                    .begin(
                            Trouble.LEDGER,
                            troubles.stream().map(LedgerTrouble::message).collect(Collectors.joining("; ")));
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
                .completeOnTimeout(false, CLOSE_WAIT.toSeconds(), TimeUnit.SECONDS)
                .join();
        if (!stopped) {
            LOG.log(
                    Logger.Level.ERROR,
                    "the agent ends without waiting for its ledger; a disk or a state machine may hang");
        }
    }
}
