package io.murmur.sidecar.host.node;

import io.murmur.config.Config;
import io.murmur.config.HeapShares;
import io.murmur.config.TransportConfig;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.agent.Identity;
import io.murmur.protocol.flow.WriteLag;
import io.murmur.protocol.gossip.PublicKeyContent;
import io.murmur.protocol.handover.Confirmed;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Extension;
import io.murmur.protocol.host.Host;
import io.murmur.protocol.host.SeedList;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.host.Toolkit;
import io.murmur.protocol.host.Tracer;
import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.path.Paths;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Endpoint;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.state.Kind;
import io.murmur.protocol.state.State;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.sidecar.host.store.ContentStore;
import io.murmur.sidecar.host.store.DiscardedStore;
import io.murmur.sidecar.host.store.RestoredState;
import io.murmur.sidecar.host.store.Store;
import io.murmur.sidecar.os.transport.DatagramPort;
import io.murmur.sidecar.os.transport.LoopTimers;
import io.murmur.sidecar.os.transport.WallClock;
import io.murmur.sidecar.trust.pair.Admission;
import io.murmur.sidecar.trust.pair.Channels;
import io.murmur.sidecar.trust.pair.HostChannel;
import io.murmur.sidecar.trust.pair.SecureChannel;
import io.murmur.sidecar.trust.security.Envelope;
import io.murmur.sidecar.trust.security.Keyring;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.sidecar.trust.security.SealVerifier;
import io.murmur.sidecar.trust.security.VoteSignatures;
import io.netty.channel.EventLoop;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.TimeUnit;
import java.util.function.BiFunction;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The kernel's {@link Host} on Netty: one agent's socket, timers and clock, all on one event loop. Every datagram
 * passes through its {@link Channels}. Methods run on the event loop unless noted.
 */
final class NettyHost implements Host, Channels.Kernel, DatagramPort.Receiver {
    private static final System.Logger LOG = System.getLogger("io.murmur.sidecar.node.NettyHost");

    private final Observer observer;
    private final ContentStore contents;
    private final DiscardedStore discarded;
    private final OwnerKey owner;
    private final WallClock clock = new WallClock();
    private final SecureRandom random = new SecureRandom();
    private final Channels channel;
    private final SignatureCheck statements = new VoteSignatures();
    private final byte[] plain;
    private final DatagramWriter writer = new DatagramWriter();
    private final LoopTimers timers;
    private final Timekeeper time;
    private final InputLag lag;
    private final DatagramPort port;
    private final WriteQueue writes;
    private final EventLoop loop;
    private final Protocols protocols;
    private final Traces traces;
    private final boolean hasDisk;
    final Saves saves;
    final RecentWrites recent = new RecentWrites();
    final LeadershipListeners leadership = new LeadershipListeners();
    private final ViewPublisher views = new ViewPublisher(leadership);
    private final DeferredWork deferred = new DeferredWork(clock, this::verifySeals);
    private final SealWorker seals = new SealWorker();

    /** The timers without a delay that traced commands have set. They finish those commands' work, in their traces. */
    private final Map<Long, BiFunction<Agent, Long, Boolean>> continuations = new HashMap<>();

    private @Nullable Toolkit tools;
    private int retainedSealsMax;
    private boolean draining;
    /** When the last datagram arrived. The agent ignores this time once a later input has begun. */
    private long inputNanos;

    private boolean writeTimeoutScheduled;
    private @Nullable Agent agent;
    private volatile long horizonNanos;
    private volatile WriteLag writeLag = new WriteLag(0, 0);

    /** Binds the socket. Datagrams are ignored until {@link #start}. */
    NettyHost(
            Config config,
            Keyring keyring,
            Admission admission,
            Store store,
            EventLoop loop,
            Observer observer,
            Protocols protocols,
            Traces traces)
            throws InterruptedException {
        this.protocols = protocols;
        this.traces = traces;
        TransportConfig transport = config.transport();
        int mtu = transport.mtu().intBytes();
        this.observer = observer;
        this.contents = store.contents();
        this.discarded = store.discarded();
        this.owner = store.owner();
        this.loop = loop;
        this.hasDisk = !config.store().dataDir().isEmpty();
        this.saves = new Saves(store, loop);
        this.writes = new WriteQueue(config.api().writeWait().nanos());
        this.plain = new byte[Envelope.STAMP_BYTES + mtu - Envelope.OVERHEAD_BYTES];
        this.channel = new Channels(
                config,
                new SecureChannel.Keys(keyring, owner, admission),
                new SecureChannel.Clocks(clock, clock::jumps),
                this::transmit,
                observer,
                this);
        this.timers = new LoopTimers(loop, clock, this::fire, this::afterInput);
        this.lag = new InputLag(loop);
        this.time = new Timekeeper(clock, timers::wake);
        this.port = DatagramPort.open(
                transport.sockets(),
                loop,
                AdvertisedAddress.bind(config.agent().bind()),
                transport.receiveBuffer().intBytes(),
                transport.sendBuffer().intBytes(),
                this);
    }

    /** Closing the port blocks, so that must not run on the event loop. */
    DatagramPort port() {
        return port;
    }

    /** Returns the port's interface for features. Thread-safe. */
    HostChannel channel() {
        return new HostChannel(
                channel,
                task -> loop.execute(() -> {
                    guarded(task);
                    port.flush();
                }));
    }

    /** Creates and starts an agent, replacing any previous one. */
    void start(
            Identity identity,
            Config config,
            Toolkit tools,
            State state,
            State home,
            SeedList seeds,
            AdvertisedAddress address,
            RestoredState restored,
            Extension.Factory extension) {
        Roster roster = Roster.of(List.of(identity.member()));
        Agent running = new Agent(identity, config.settings(), this, tools, roster, state, home, extension);
        agent = running;
        this.tools = tools;
        retainedSealsMax = HeapShares.of(config).seals(Integer.MAX_VALUE);
        timers.clear();
        continuations.clear();
        deferred.clear();
        saves.abandon();
        channel.direct().seeds(seeds.addresses());
        if (restored.history() != null) {
            running.sync().restore(restored.history());
        }
        running.restorePeers(restored.members());
        Paths paths = running.paths(time.now(running));
        paths.seeds(seeds);
        address.applyTo(paths);
        running.start(time.now(running), seeds);
        running.restoreDead(time.now(running), restored.dead());
        afterInput();
    }

    /** Applies the reloadable settings and keys. */
    void reload(Config config, Keyring keyring) {
        writes.waitNanosMax(config.api().writeWait().nanos());
        channel.keyring(keyring);
    }

    /** Updates the agent's seed addresses. */
    void seeds(SeedList seeds) {
        channel.direct().seeds(seeds.addresses());
        command((agent, now) -> {
            agent.seeds(now, seeds);
            return true;
        });
    }

    /** Returns the state after the agent's last input, or null before it starts. Thread-safe. */
    @Nullable
    View view() {
        return views.latest();
    }

    /** A call into the kernel. */
    interface Command<T> {
        T on(Agent agent, long nowNanos);
    }

    /** Runs a command, then publishes its effects. */
    <T> T command(Command<T> command) {
        Agent running = running();
        traces.inputStarted();
        T result = command.on(running, time.now(running));
        afterInput();
        return result;
    }

    /** Submits a write of some units. The future completes once the agent has applied or rejected it. */
    <T> void write(int lane, int units, Command<T> write, CompletableFuture<T> outcome) {
        Agent running = running();
        traces.inputStarted();
        writes.add(running, lane, units, write, outcome, time.now(running));
        afterInput();
        scheduleWriteTimeout();
    }

    /** Schedules the timeout of the queued writes, in case no input arrives before then. */
    private void scheduleWriteTimeout() {
        if (!writeTimeoutScheduled && !writes.isEmpty()) {
            writeTimeoutScheduled = true;
            long delay = Math.max(0, writes.deadlineNanos() - clock.getAsLong());
            var _ = loop.schedule(this::onWriteTimeout, delay, TimeUnit.NANOSECONDS);
        }
    }

    private void onWriteTimeout() {
        writeTimeoutScheduled = false;
        afterInput();
        scheduleWriteTimeout();
    }

    private Agent running() {
        Agent running = agent;
        if (running == null) {
            throw notRunning();
        }
        return running;
    }

    static IllegalStateException notRunning() {
        return new IllegalStateException("the agent is not running");
    }

    /** Stops the agent without notifying other members. */
    void stop() {
        agent = null;
        deferred.clear();
        seals.stop();
        writes.abandon();
        saves.abandon();
        timers.stop();
    }

    // --- inputs ----------------------------------------------------------------------------------------------------

    @Override
    public void received(InetSocketAddress from, byte[] bytes, int offset, int length) {
        if (agent != null) {
            lag.onDatagram();
            guarded(() -> {
                inputNanos = time.now(running());
                channel.receive(from, bytes, offset, length);
            });
        }
    }

    @Override
    public @Nullable Paths paths() {
        return agent == null ? null : agent.paths(inputNanos);
    }

    @Override
    public void receive(Endpoint sender, Envelope opened) {
        Agent running = running();
        long sentMillis = opened.sentMillis();
        byte[] plain = opened.plain();
        int length = opened.length();
        long arrived = clock.getAsLong();
        long lagNanos = lag.onOverdue(timers.overdueNanos(arrived));
        if (deferred.isBypassedBy(plain, Envelope.STAMP_BYTES, length)) {
            input(
                    lagNanos,
                    () -> running.receive(time.now(running), sender, sentMillis, plain, Envelope.STAMP_BYTES, length));
        } else {
            byte[] bytes = Arrays.copyOfRange(plain, Envelope.STAMP_BYTES, Envelope.STAMP_BYTES + length);
            boolean queued = deferred.add(bytes, () -> {
                long now = time.now(running);
                input(lagNanos + now - arrived, () -> running.receive(now, sender, sentMillis, bytes, 0, length));
            });
            if (!queued) {
                observer.receiveDropped(length);
            }
        }
    }

    @Override
    public boolean defer(Runnable greeting) {
        return deferred.addGreeting(() -> guarded(greeting));
    }

    /** Runs an input that has waited for some time. */
    private void input(long lagNanos, Runnable input) {
        lag.nanos(lagNanos);
        traces.inputStarted();
        guarded(input);
        traces.inputEnded();
        lag.nanos(0);
    }

    /** Verifies the seals in a window of deferred datagrams, and resumes the work if it had to wait for that. */
    private CompletableFuture<?> verifySeals(List<byte[]> datagrams) {
        CompletableFuture<Void> verified = seals.verify(datagrams, running().state(), Objects.requireNonNull(tools));
        if (!verified.isDone()) {
            var _ = verified.whenCompleteAsync((_, _) -> drained(), loop);
        }
        return verified;
    }

    /** Runs deferred work for one time slice, then yields so that the event loop can read probes. */
    private void drainDeferred() {
        draining = false; // if an Error escapes, the next read must still restart the work
        draining = deferred.runSlice();
        if (draining) {
            // a plain task would run before the event loop polls the socket; a timer runs after it
            var _ = loop.schedule(
                    () -> {
                        drainDeferred();
                        afterInput();
                    },
                    0,
                    TimeUnit.NANOSECONDS);
        }
    }

    /** Logs an exception, so that one bad input does not stop the agent's timers and socket. */
    private static void guarded(Runnable input) {
        try {
            input.run();
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.ERROR, "the agent failed to handle an input; please report this", e);
        }
    }

    @Override
    public void drained() {
        if (!draining) {
            drainDeferred();
        }
        afterInput();
    }

    private void fire(long token, long lateNanos) {
        Agent running = agent;
        if (running == null) {
            return;
        }
        var _ = lag.onOverdue(lateNanos);
        Runnable timer = () -> input(lateNanos, () -> fire(running, time.now(running), token));
        if (Timer.kind(token) == Timer.SUSPICION && !deferred.isEmpty()) {
            deferred.add(timer); // the member's response may already be in the queue
        } else {
            timer.run();
        }
    }

    private void fire(Agent running, long nowNanos, long token) {
        BiFunction<Agent, Long, Boolean> continuation = continuations.isEmpty() ? null : continuations.remove(token);
        if (continuation == null) {
            running.fire(nowNanos, token);
        } else {
            var _ = continuation.apply(running, nowNanos);
        }
    }

    /**
     * Finishes a batch of inputs: applies queued writes, publishes the view, notifies observers and writers, and
     * flushes the socket. In this order, an observer can read a change as soon as it is notified, and a leader that
     * hands over stops appearing as leader before its successor hears of it.
     */
    private void afterInput() {
        traces.inputEnded();
        Agent running = agent;
        if (running != null) {
            writes.drain(running, time.now(running));
            publishView(running);
            observer.viewPublished();
            writes.removeFinished().forEach(WriteQueue.Finished::complete);
            saves.afterInput(result -> {
                if (running.equals(agent)) {
                    input(0, () -> result.accept(running.confirmations(time.now(running))));
                    afterInput();
                }
            });
        }
        port.flush();
    }

    private void publishView(Agent running) {
        protocols.publish(running);
        View now = views.publish(running, clock.getAsLong());
        horizonNanos = running.horizonNanos();
        writeLag = running.writeLag();
        if (now != null) {
            discarded.onPublished(now.state());
        }
        if (now != null && tools != null && tools.verifier() instanceof SealVerifier verifier) {
            verifier.retainShared(now.synchronised() ? 0 : retainedSealsMax);
        }
    }

    /** Returns the longest stall of the event loop since the last call. Thread-safe. */
    long takeStallNanos() {
        return lag.takePeakNanos();
    }

    /** Returns whether any write has had to wait since the last call. Thread-safe. */
    boolean takeHasWaited() {
        return writes.takeHasWaited();
    }

    /** Thread-safe. */
    WriteLag writeLag() {
        return writeLag;
    }

    /** Thread-safe. */
    long horizonNanos() {
        return horizonNanos;
    }

    /** Returns the agent's time. Thread-safe. */
    long nowNanos() {
        return clock.getAsLong();
    }

    /** Converts the agent's time to wall-clock milliseconds. Thread-safe. */
    long wallMillis(long nanos) {
        return (nanos + clock.offsets().wallAheadNanos()) / 1_000_000;
    }

    // --- outputs ---------------------------------------------------------------------------------------------------

    @Override
    public DatagramWriter borrowBuffer(Endpoint to) {
        writer.wrap(plain, Envelope.STAMP_BYTES, plain.length - Envelope.STAMP_BYTES);
        return writer;
    }

    @Override
    public void send(Endpoint to, DatagramWriter datagram) {
        channel.send(to, datagram.bytes(), datagram.offset(), datagram.length());
    }

    private boolean transmit(InetSocketAddress to, byte[] bytes, int offset, int length) {
        return port.send(to, bytes, offset, length);
    }

    /** Thread-safe. */
    Traces traces() {
        return traces;
    }

    @Override
    public Tracer tracer() {
        return traces.tracer();
    }

    @Override
    public long lagNanos() {
        return lag.nanos();
    }

    @Override
    public Bytes callNote(long peer) {
        return recent.noteFor(peer);
    }

    @Override
    public void onCallNote(long peer, Bytes note) {
        recent.onNote(peer, note);
    }

    @Override
    public boolean provesSenders() {
        return channel.direct().provesSenders();
    }

    @Override
    public boolean needsGreeting(Address peer) {
        return channel.needsGreeting(peer);
    }

    @Override
    public void dialBack(Address to, long nonce, boolean unsolicited) {
        channel.dialBack(unsolicited ? port::sendFromOtherPort : port::send, to, nonce);
    }

    @Override
    public void schedule(long delayNanos, long token) {
        timers.add(delayNanos, token);
        if (delayNanos == 0 && traces.tracer().hasCaller()) {
            continuations.put(token, traces.bind((running, now) -> {
                running.fire(now, token);
                return true;
            }));
        }
    }

    @Override
    public boolean save(long token) {
        if (hasDisk) {
            saves.request(token);
        }
        return hasDisk;
    }

    @Override
    public @Nullable Bytes content(Hash content) {
        return content.equals(PublicKeyContent.of(owner.id())) ? owner.publicKey() : contents.get(content);
    }

    @Override
    public boolean hasRoom(long bytes) {
        return contents.hasRoom(bytes);
    }

    @Override
    public void keep(Hash content) {
        contents.keep(content);
    }

    @Override
    public void evict(Predicate<Hash> referenced) {
        Set<Hash> own = new HashSet<>();
        running().home().trie().forEach(entry -> {
            if (entry.kind() == Kind.REFERENCE) {
                own.add(entry.reference());
            }
        });
        contents.evict(referenced.or(own::contains));
    }

    @Override
    public long nonce(long fallback) {
        return random.nextLong();
    }

    @Override
    public Bytes sign(Hash statement) {
        return Bytes.of(owner.seal(statement));
    }

    @Override
    public boolean isSigned(Hash statement, long signer, Bytes signature) {
        return OwnerKey.isSeal(statement, signer, signature, statements);
    }

    @Override
    public void observe(Event event) {
        if (event instanceof Event.ContentFetched(Hash content, Bytes bytes, var _)) {
            contents.putFetched(content, bytes);
        }
        if (event instanceof Confirmed result) {
            saves.onConfirmed(result);
            return;
        }
        if (event instanceof Event.EntryWritten written) {
            recent.onWritten(written.entry());
        }
        views.onEvent(event);
        observer.event(event);
    }
}
