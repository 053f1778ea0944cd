package io.murmur.sidecar.run;

import io.murmur.config.Config;
import io.murmur.config.HeapShares;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.ApiServer;
import io.murmur.sidecar.api.Feed;
import io.murmur.sidecar.api.Servers;
import io.murmur.sidecar.authority.AuthorityKey;
import io.murmur.sidecar.authority.OwnPassport;
import io.murmur.sidecar.authority.Request;
import io.murmur.sidecar.authority.SwarmFileException;
import io.murmur.sidecar.dns.DnsServer;
import io.murmur.sidecar.handler.Handlers;
import io.murmur.sidecar.health.Troubles;
import io.murmur.sidecar.ledger.LedgerGossip;
import io.murmur.sidecar.ledger.LedgerHost;
import io.murmur.sidecar.log.IsolationWatch;
import io.murmur.sidecar.node.MemoryTrouble;
import io.murmur.sidecar.node.Node;
import io.murmur.sidecar.node.Observer;
import io.murmur.sidecar.node.QuorumTrouble;
import io.murmur.sidecar.operation.ConfigSource;
import io.murmur.sidecar.operation.KeyEntries;
import io.murmur.sidecar.operation.Operations;
import io.murmur.sidecar.security.Keyring;
import io.murmur.sidecar.service.Catalogue;
import io.murmur.sidecar.service.TagRule;
import io.murmur.sidecar.store.DiskStore;
import io.murmur.sidecar.store.EphemeralStore;
import io.murmur.sidecar.store.Store;
import io.murmur.sidecar.store.StoreException;
import io.murmur.sidecar.transport.EventLoops;
import io.murmur.telemetry.RequestSignals;
import io.netty.channel.EventLoopGroup;
import java.lang.System.Logger;
import java.net.UnknownHostException;
import java.nio.file.Path;
import java.security.SecureRandom;
import java.time.Duration;
import java.time.InstantSource;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/** One agent with everything around it: event loop, memory, API. */
public final class Sidecar implements AutoCloseable {
    private static final Logger LOG = System.getLogger(Sidecar.class.getName());

    /** The time between two looks at files that people change while the agent runs. */
    private static final int LOOK_SECONDS = 5;

    /** The least time between two entries about the agent's load. */
    private static final int CONDITION_SECONDS = 10;

    private final EventLoopGroup loop;
    private final Node node;
    private final Servers servers;
    private final @Nullable LedgerHost ledger;
    private final Operations operations;
    private final @Nullable Signals signals;
    private final @Nullable DnsServer dns;
    private final Handlers handlers;
    private final ScheduledExecutorService watch = Executors.newSingleThreadScheduledExecutor(
            Thread.ofVirtual().name("murmur-watch").factory());

    private Sidecar(
            EventLoopGroup loop,
            Node node,
            Servers servers,
            @Nullable LedgerHost ledger,
            Operations operations,
            @Nullable Signals signals,
            @Nullable DnsServer dns,
            Handlers handlers) {
        this.dns = dns;
        this.handlers = handlers;
        this.operations = operations;
        this.signals = signals;
        this.loop = loop;
        this.node = node;
        this.servers = servers;
        this.ledger = ledger;
    }

    /**
     * Starts an agent whose configuration never changes.
     *
     * @param version what the API says this is
     * @throws StoreException if the data directory cannot be used
     * @throws IllegalArgumentException if this machine cannot do what the configuration asks for
     */
    public static Sidecar start(Config config, Keyring keyring, String version, List<Observer> observers)
            throws StoreException, UnknownHostException, InterruptedException {
        return start(config, keyring, ConfigSource.of(config, keyring), version, observers);
    }

    /**
     * Starts an agent. When this returns, the agent looks for its swarm and the API answers.
     *
     * @param source where the configuration and the keys come from, to read them again
     * @param version what the API says this is
     * @throws StoreException if the data directory cannot be used
     * @throws IllegalArgumentException if this machine cannot do what the configuration asks for
     */
    public static Sidecar start(
            Config config, Keyring keyring, ConfigSource source, String version, List<Observer> observers)
            throws StoreException, UnknownHostException, InterruptedException {
        Preflight.check(config);
        Troubles troubles = new Troubles();
        HeapShares room = room(config);
        Store store = memory(config, room, troubles);
        EventLoopGroup loop = EventLoops.of(config.transport().sockets(), 1, "murmur-agent");
        Feed feed = new Feed(new SecureRandom().nextLong(), config.api().watchHistory(), room.historyBytes());
        IsolationWatch contact = new IsolationWatch(config.agent().join(), troubles, System::nanoTime);
        MemoryTrouble fullness = new MemoryTrouble(room, troubles);
        KeyEntries keys = new KeyEntries();
        Catalogue catalogue = new Catalogue();
        Handlers handlers = new Handlers();
        List<Observer> all = new ArrayList<>(observers);
        all.addAll(List.of(feed, contact, fullness, keys, catalogue, handlers));
        LedgerGossip cards = config.ledger().enabled() ? LedgerGossip.among(all) : null;
        @Nullable LedgerHost ledger = null;
        @Nullable Signals signals = null;
        @Nullable Node node = null;
        @Nullable DnsServer dns = null;
        @Nullable Sidecar sidecar = null;
        try {
            if (config.telemetry().told()) {
                signals = new Signals(config, store.owner().id(), version, troubles);
                all.add(signals);
            }
            node = Node.start(config, keyring, store, loop.next(), all, troubles);
            RequestSignals requests = signals == null ? null : signals.requests();
            Operations operations = Operations.of(node, keyring, source, keys, catalogue, Preflight::check);
            dns = config.dns().bind().isEmpty() ? null : new DnsServer(node, operations.services());
            ledger = cards == null ? null : joinLedger(node, cards, operations, signals);
            Servers servers = Servers.start(node, feed, operations, ledger, version, requests);
            if (signals != null) {
                signals.serves(operations.services(), handlers, dns);
                signals.begin(node);
            }
            sidecar = new Sidecar(loop, node, servers, ledger, operations, signals, dns, handlers);
            handlers.begin(node, new TagRule(operations.services()).inbox(node));
            askForPassport(config, store);
            Node started = node;
            sidecar.followPassports(config, store.owner().publicKey(), troubles);
            sidecar.everySecond(() -> contact.look(started.config().agent().join()));
            sidecar.everySecond(operations.keys()::look);
            operations.services().look();
            sidecar.everySecond(operations.services()::look);
            sidecar.everySecond(() -> fullness.look(started.view()));
            sidecar.every(LOOK_SECONDS, servers::look);
            sidecar.followLedger();
            sidecar.followQuorum();
            sidecar.every(CONDITION_SECONDS, new ConditionEntry(node)::look);
            return sidecar;
        } finally {
            // Netty throws a BindException although no signature declares it
            if (sidecar == null) {
                abandon(node, store, loop, signals, dns, ledger);
            }
        }
    }

    private static HeapShares room(Config config) {
        HeapShares room = HeapShares.of(config);
        if (room.isShort(config)) {
            LOG.log(Logger.Level.INFO, "the configured limits do not all hold: " + room);
        }
        return room;
    }

    private static LedgerHost joinLedger(
            Node node, LedgerGossip cards, Operations operations, @Nullable Signals signals) {
        return new LedgerHost(
                node,
                cards,
                operations.keys()::ring,
                signals == null ? null : signals.ledger(node.config().telemetry()));
    }

    private void followQuorum() {
        QuorumTrouble quorum = new QuorumTrouble(node.troubles());
        everySecond(() -> quorum.look(node.view(), node.decisions().view(), System.currentTimeMillis()));
    }

    private void followLedger() {
        if (ledger != null) {
            everySecond(ledger::look);
        }
    }

    private void everySecond(Runnable look) {
        every(1, look);
    }

    private void every(int seconds, Runnable look) {
        Runnable guarded = () -> {
            try {
                look.run();
            } catch (RuntimeException e) {
                LOG.log(Logger.Level.ERROR, "a look at the agent failed, and will be tried again", e);
            }
        };
        // Looks that a pause has missed are not made up, because some parts count them as time.
        var _ = watch.scheduleWithFixedDelay(guarded, 1, seconds, TimeUnit.SECONDS);
    }

    /** An agent that may vote leaves a request for its authority beside its store. An agent without a store cannot be a voter. */
    private static void askForPassport(Config config, Store store) {
        String folder = config.store().dataDir();
        if (folder.isEmpty() || config.security().authority().isEmpty()) {
            return;
        }
        try {
            Path file = Request.of(store.owner(), Node.name(config)).write(Path.of(folder));
            LOG.log(Logger.Level.INFO, "the agent''s request for a passport is {0}", file);
        } catch (SwarmFileException e) {
            LOG.log(Logger.Level.WARNING, "no request for a passport could be written: {0}", e.getMessage());
        }
    }

    /** Reads the agent's passport now and whenever its file changes, and tells the swarm what it says. */
    private void followPassports(Config config, Bytes self, Troubles troubles) {
        if (config.security().authority().isEmpty()) {
            return;
        }
        OldRevocations old = new OldRevocations(node, InstantSource.system());
        var _ = watch.scheduleAtFixedRate(old::look, 1, 1, TimeUnit.HOURS);
        if (config.security().passport().isEmpty()) {
            return;
        }
        Bytes authority = AuthorityKey.read(config.security().authority());
        Path file = Path.of(config.security().passport());
        OwnPassport passport = new OwnPassport(file, authority, self, troubles, InstantSource.system());
        PassportEntry entry = new PassportEntry(node);
        var _ = watch.scheduleAtFixedRate(() -> entry.tell(passport.look()), 0, LOOK_SECONDS, TimeUnit.SECONDS);
        if (signals != null) {
            signals.passport(passport::secondsLeft);
        }
    }

    private static Store memory(Config config, HeapShares room, Troubles troubles) throws StoreException {
        long contentBytesMax = room.contentBytes();
        return config.store().dataDir().isEmpty()
                ? new EphemeralStore(contentBytesMax)
                : DiskStore.open(
                        Path.of(config.store().dataDir()),
                        contentBytesMax,
                        Duration.ofNanos(config.store().eraseAfter().nanos()),
                        troubles);
    }

    private static void abandon(
            @Nullable Node node,
            Store store,
            EventLoopGroup loop,
            @Nullable Signals signals,
            @Nullable DnsServer dns,
            @Nullable LedgerHost ledger) {
        if (ledger != null) {
            ledger.close();
        }
        if (dns != null) {
            dns.close();
        }
        if (signals != null) {
            signals.close();
        }
        if (node == null) {
            store.close();
        } else {
            node.close();
        }
        var _ = loop.shutdownGracefully(0, 1, TimeUnit.SECONDS);
    }

    public Node node() {
        return node;
    }

    /** Returns what an operator can change while the agent runs. */
    public Operations operations() {
        return operations;
    }

    /** Returns the API's server. Null if the configuration does not want one. */
    public @Nullable ApiServer api() {
        return servers.api();
    }

    /** Returns the server that tells only the agent's health. Null if the configuration does not want one. */
    public @Nullable ApiServer health() {
        return servers.health();
    }

    /** Returns what answers questions of DNS. Null if the configuration does not want it. */
    public @Nullable DnsServer dns() {
        return dns;
    }

    /** Returns the agent's part in the ledger. Null if the configuration does not want one. */
    public @Nullable LedgerHost ledger() {
        return ledger;
    }

    /** Leaves the swarm, then stops. */
    public void leave() {
        long patience =
                (Agent.LEAVE_ATTEMPTS + 1) * node.config().agent().leave().nanos() + TimeUnit.SECONDS.toNanos(1);
        operations.services().leave();
        node.leave()
                .orTimeout(patience, TimeUnit.NANOSECONDS)
                .exceptionally(late -> null)
                .join();
        close();
    }

    /**
     * Stops without telling the other members. Whatever fails, the agent is saved first, and its telemetry is sent after that.
     */
    @Override
    public void close() {
        watch.shutdownNow();
        end("API", servers::close);
        if (ledger != null) {
            end("ledger", ledger::close);
        }
        if (dns != null) {
            end("DNS", dns::close);
        }
        end("services", operations.services()::close);
        end("agent", node::close);
        end("handlers", handlers::close);
        if (signals != null) {
            end("telemetry", signals::close);
        }
        loop.shutdownGracefully(0, 1, TimeUnit.SECONDS).syncUninterruptibly();
    }

    private static void end(String part, Runnable ending) {
        try {
            ending.run();
        } catch (RuntimeException e) {
            LOG.log(Logger.Level.ERROR, "the " + part + " did not end as it should", e);
        }
    }
}
