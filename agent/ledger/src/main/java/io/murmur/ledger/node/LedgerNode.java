package io.murmur.ledger.node;

import io.murmur.ledger.api.Ledger;
import io.murmur.ledger.api.LedgerEvent;
import io.murmur.ledger.api.LedgerException;
import io.murmur.ledger.api.LedgerIdentity;
import io.murmur.ledger.api.LedgerMachine;
import io.murmur.ledger.api.LedgerSettings;
import io.murmur.ledger.api.LedgerStatus;
import io.murmur.ledger.api.LedgerSwarm;
import io.murmur.ledger.api.LedgerTrouble;
import io.murmur.ledger.backup.LedgerAdmin;
import io.murmur.ledger.link.PeerLinks;
import io.murmur.ledger.link.SwarmTls;
import io.murmur.ledger.placement.Charter;
import io.murmur.ledger.raft.RaftConnections;
import io.murmur.ledger.raft.RaftHost;
import io.murmur.ledger.request.RoutedLedger;
import io.murmur.ledger.request.ShardLanes;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.HashSet;
import java.util.List;
import java.util.Optional;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/** Runs the ledger at one agent. */
public final class LedgerNode implements AutoCloseable {
    private final NodeContext node;
    private final LedgerFounding founding;
    private final PeerRequestHandler handler;
    private final RaftHost host;
    private final RaftConnections connections;
    private final LedgerIdentity identity;
    private final PeriodicTasks tasks;
    private final KeyRotationWatcher keys;
    private volatile @Nullable JoinedLedger joined;
    private volatile String awaited = "this agent has just started";
    private boolean closed;

    private LedgerNode(LedgerSettings settings, LedgerSwarm swarm, List<LedgerMachine> machines, MemberFile file)
            throws IOException {
        identity = swarm.identity();
        SwarmTls tls = new SwarmTls(swarm::secrets, identity);
        AgentTable agents = new AgentTable(swarm, settings.pacing().replaceAfter());
        node = new NodeContext(
                settings,
                machines,
                file,
                agents,
                new PeerLinks(tls.forClient()),
                new TroubleRegistry(swarm::observe),
                swarm::observe,
                swarm.objectScale());
        founding = new LedgerFounding(node);
        handler = new PeerRequestHandler(node, founding);
        host = new RaftHost(settings, file.self(), tls, PeerLinks.service(handler::receive));
        connections = host.redirect(agents::locate);
        keys = new KeyRotationWatcher(node, connections, tls);
        tasks = new PeriodicTasks(node.troubles());
    }

    /**
     * Opens the directory and starts listening. Does not wait for other agents.
     *
     * @throws IOException with one line for the operator, if the directory or the address cannot be used
     * @throws IllegalArgumentException if a state machine's name is invalid or not unique
     */
    public static LedgerNode start(LedgerSettings settings, LedgerSwarm swarm, List<LedgerMachine> machines)
            throws IOException {
        Set<String> names = new HashSet<>();
        for (LedgerMachine machine : machines) {
            if (!machine.name().matches("[\\w.-]{1,64}") || !names.add(machine.name())) {
                throw new IllegalArgumentException(
                        "a state machine needs a name of its own, of letters, digits and ._-: " + machine.name());
            }
        }
        MemberFile file = new MemberFile(settings);
        LedgerNode started = null;
        try {
            started = new LedgerNode(settings, swarm, List.copyOf(machines), file);
            started.startTasks();
            return started;
        } catch (IOException | RuntimeException e) {
            if (started != null) {
                started.close();
            }
            file.close();
            throw e;
        }
    }

    private void startTasks() throws IOException {
        host.listen();
        node.agents().refresh(node.ownRecord());
        tasks.repeat("following addresses", -1, LedgerTrouble.Cause.DEGRADED, 250, connections::closeOutdated);
        node.file().charter().ifPresent(this::join);
        tasks.repeat(
                "reading the swarm",
                -1,
                LedgerTrouble.Cause.DEGRADED,
                250,
                () -> node.agents().refresh(node.ownRecord()));
        tasks.repeat("closing idle connections", -1, LedgerTrouble.Cause.DEGRADED, 300_000, node.links()::sweep);
        tasks.repeat("following the keys", -1, LedgerTrouble.Cause.DEGRADED, 250, keys::poll);
        tasks.repeat("checking admission", -1, LedgerTrouble.Cause.DEGRADED, 250, this::reportExclusion);
        if (joined == null) {
            tasks.repeat("joining the ledger", -1, LedgerTrouble.Cause.STORAGE, 250, this::tryJoin);
        }
    }

    /** A refused agent sees only failed handshakes, and would report its peers as missing without this explanation. */
    private void reportExclusion() {
        String reason = identity.exclusion();
        node.troubles()
                .set(
                        "ADMISSION",
                        !reason.isEmpty(),
                        -1,
                        LedgerTrouble.Cause.DEGRADED,
                        "the ledger requires admission, and " + reason);
    }

    private void tryJoin() throws IOException {
        if (joined == null) {
            awaited = founding.advance();
            node.troubles().set(node.file().charter().isEmpty(), -1, LedgerTrouble.Cause.NOT_FOUNDED, notFounded());
            node.file().charter().ifPresent(this::join);
        }
    }

    private synchronized void join(Charter charter) {
        if (!closed) {
            JoinedLedger parts = new JoinedLedger(node, host, charter, handler);
            handler.serve(parts.slots());
            joined = parts;
            parts.start(tasks);
            node.events().accept(new LedgerEvent.Joined(charter.ledger(), charter.shards()));
        }
    }

    public Ledger ledger() {
        return ledger(node.settings().name());
    }

    /** Returns a view whose new sessions have this owner. */
    public Ledger ledger(String owner) {
        return new RoutedLedger(
                owner, this::lanes, this::status, node.settings().pacing().deadline(), "");
    }

    /** Returns the backup, restore and erasure operations. Throws {@link LedgerException} until there is a ledger. */
    public LedgerAdmin admin() {
        return requireJoined().admin();
    }

    private ShardLanes lanes() {
        return requireJoined().lanes();
    }

    private JoinedLedger requireJoined() {
        JoinedLedger parts = joined;
        if (parts == null) {
            throw new LedgerException(LedgerException.Reason.UNAVAILABLE, notFounded());
        }
        return parts;
    }

    private String notFounded() {
        return "there is no ledger yet: " + awaited;
    }

    private LedgerStatus status() {
        JoinedLedger parts = joined;
        return parts == null ? new LedgerStatus("", List.of(), node.troubles().all()) : parts.status();
    }

    /**
     * Queries the replicas of all shards, blocking for at most a few seconds. The result has no troubles only if every
     * shard has a leader and all its replicas are caught up. For the local view without blocking, use
     * {@link Ledger#status}.
     */
    public LedgerStatus inspect() {
        JoinedLedger parts = joined;
        if (parts != null) {
            return parts.inspect();
        }
        List<LedgerTrouble> known = node.troubles().all();
        LedgerTrouble unfounded = new LedgerTrouble(LedgerTrouble.Cause.NOT_FOUNDED, -1, notFounded());
        return new LedgerStatus("", List.of(), known.isEmpty() ? List.of(unfounded) : known);
    }

    /** Fails pending requests, transfers leadership of the shards led here, and stops. The agent remains a member. */
    @Override
    public synchronized void close() {
        if (closed) {
            return;
        }
        closed = true;
        tasks.stop();
        Optional.ofNullable(joined).ifPresent(JoinedLedger::close);
        node.links().close();
        connections.closeExcept(Set.of());
        try (MemberFile _ = node.file()) {
            host.close();
            tasks.awaitTermination();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        } catch (InterruptedException _) {
            Thread.currentThread().interrupt();
        }
    }
}
