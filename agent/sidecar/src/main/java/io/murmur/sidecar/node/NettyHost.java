package io.murmur.sidecar.node;

import io.murmur.config.Config;
import io.murmur.hierarchical.agent.TreeView;
import io.murmur.hierarchical.group.TreeEvent;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.agent.Identity;
import io.murmur.protocol.gossip.PublicKeyContent;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Extension;
import io.murmur.protocol.host.Host;
import io.murmur.protocol.host.SeedList;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.host.Toolkit;
import io.murmur.protocol.membership.Departure;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.state.State;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.protocol.wire.Glance;
import io.murmur.sidecar.security.Envelope;
import io.murmur.sidecar.security.Keyring;
import io.murmur.sidecar.security.Opening;
import io.murmur.sidecar.security.OwnerKey;
import io.murmur.sidecar.store.ContentStore;
import io.murmur.sidecar.store.Store;
import io.murmur.sidecar.transport.Addresses;
import io.murmur.sidecar.transport.DatagramPort;
import io.murmur.sidecar.transport.LoopTimers;
import io.murmur.sidecar.transport.WallClock;
import io.netty.channel.EventLoop;
import java.net.InetSocketAddress;
import java.security.SecureRandom;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * The kernel's {@link Host} on Netty: gives one agent a socket, timers and a clock, all on the thread of one event loop. It
 * opens every datagram before the agent sees it, and seals every datagram that the agent sends.
 */
final class NettyHost implements Host, DatagramPort.Receiver {
    private static final System.Logger LOG = System.getLogger(NettyHost.class.getName());
    private static final long NANOS_PER_MILLI = 1_000_000;

    private final Observer observer;
    private final ContentStore contents;
    private final OwnerKey owner;
    private final WallClock clock = new WallClock();
    private final Envelope envelope;
    private final Peers peers;
    private final byte[] plain;
    private final byte[] sealed;
    private final DatagramWriter writer = new DatagramWriter();
    private final LoopTimers timers;
    private final Timekeeper time;
    private final DatagramPort port;
    private final WriteQueue writes;
    private final EventLoop loop;
    private final TreeViewCache treeCache = new TreeViewCache();
    private final DecisionBoard decisions = new DecisionBoard();
    private final List<Runnable> onLeadership = new CopyOnWriteArrayList<>();
    private final WaitingWork waiting = new WaitingWork(clock);
    private boolean working;
    private boolean timingQueue;
    private @Nullable Agent agent;
    private volatile @Nullable View view;

    /** Binds the socket. Datagrams are ignored until {@link #start}. */
    NettyHost(Config config, Keyring keyring, Store store, EventLoop loop, Observer observer)
            throws InterruptedException {
        Config.Transport transport = config.transport();
        int mtu = transport.mtu().intBytes();
        this.observer = observer;
        this.contents = store.contents();
        this.owner = store.owner();
        this.loop = loop;
        this.writes = new WriteQueue(config.api().writeWait().nanos());
        this.plain = new byte[Envelope.STAMP_BYTES + mtu - Envelope.OVERHEAD_BYTES];
        this.sealed = new byte[mtu];
        Config.Security security = config.security();
        Envelope.Terms terms = new Envelope.Terms(security.envelopeMin(), mtu, security.sendersMax());
        this.envelope = new Envelope(keyring, terms, new SecureRandom(), System::currentTimeMillis);
        this.peers = new Peers(config.caches().peers(), security.envelopeMin());
        this.timers = new LoopTimers(loop, clock, this::fire, this::settle);
        this.time = new Timekeeper(clock, timers::wake);
        this.port = DatagramPort.open(
                transport.sockets(),
                loop,
                new InetSocketAddress(
                        config.agent().bind().host(), config.agent().bind().port()),
                transport.receiveBuffer().intBytes(),
                transport.sendBuffer().intBytes(),
                this);
    }

    /** Returns the address of the socket. */
    InetSocketAddress bound() {
        return port.bound();
    }

    /** Creates an agent and starts it, in place of an earlier one. On the loop. */
    void start(
            Identity identity,
            Config config,
            Toolkit tools,
            State state,
            State home,
            SeedList seeds,
            List<Departure> dead,
            Extension.Factory extension) {
        Roster roster = Roster.of(List.of(identity.member()));
        Agent running = new Agent(identity, config.settings(), this, tools, roster, state, home, extension);
        agent = running;
        timers.clear();
        waiting.clear();
        peers.seeds(seeds.addresses());
        running.start(time.now(running), seeds);
        running.await(time.now(running), dead);
        time.begin(loop, this::settle);
        settle();
    }

    /** Takes the settings and keys that may change while the agent runs. On the loop. */
    void take(Config config, Keyring keyring) {
        writes.waitNanosMax(config.api().writeWait().nanos());
        envelope.keyring(keyring);
    }

    /** Gives the agent the addresses of its seeds. On the loop. */
    void seeds(SeedList seeds) {
        peers.seeds(seeds.addresses());
        command((agent, now) -> {
            agent.seeds(now, seeds);
            return true;
        });
    }

    /** Returns what the agent held after its last input. Null until it is started. For any thread. */
    @Nullable
    View view() {
        return view;
    }

    /** Returns what the agent knows of questions and results. For any thread. */
    DecisionBoard decisions() {
        return decisions;
    }

    /** A call of the agent. */
    interface Command<T> {
        T on(Agent agent, long nowNanos);
    }

    /** Runs a command. On the loop. */
    <T> T command(Command<T> command) {
        Agent running = running();
        T result = command.on(running, time.now(running));
        settle();
        return result;
    }

    /** Hands the agent a write. The outcome comes when the agent has taken or refused it. On the loop. */
    <T> void write(Command<T> write, CompletableFuture<T> outcome) {
        Agent running = running();
        writes.add(running, write, outcome, time.now(running));
        settle();
        timeQueue();
    }

    /** Sets a timer for the writes that wait, in case the agent gets no input meanwhile. */
    private void timeQueue() {
        if (!timingQueue && !writes.isEmpty()) {
            timingQueue = true;
            long delay = Math.max(0, writes.waitEndsNanos() - clock.getAsLong());
            var _ = loop.schedule(this::endWaits, delay, TimeUnit.NANOSECONDS);
        }
    }

    private void endWaits() {
        timingQueue = false;
        settle();
        timeQueue();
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

    /** Stops the agent without telling the others. On the loop. */
    void stop() {
        agent = null;
        waiting.clear();
        writes.abandon();
        timers.stop();
        time.end();
    }

    /** Closes the socket. Not for the loop's thread. */
    void closePort() {
        port.close();
    }

    // --- inputs of the agent ----------------------------------------------------------------------------------------

    @Override
    public void received(InetSocketAddress from, byte[] bytes, int offset, int length) {
        Agent running = agent;
        if (running == null) {
            return;
        }
        Opening opening = envelope.open(bytes, offset, length);
        observer.received(opening, length);
        if (opening == Opening.OPENED) {
            Address sender = Addresses.of(from);
            peers.heard(sender, envelope.version());
            peers.at(sender).heardUnder(envelope.keyNumber());
            receive(running, sender, envelope.sentMillis(), envelope.plain(), envelope.length());
        } else if (peers.isStranger(Addresses.of(from))) {
            observer.unopened(opening, from);
        }
    }

    private void receive(Agent running, Address sender, long sentMillis, byte[] plain, int length) {
        if (Glance.probes(plain, Envelope.STAMP_BYTES, length)) {
            guarded(() -> running.receive(time.now(running), sender, sentMillis, plain, Envelope.STAMP_BYTES, length));
        } else if (waiting.isFull()) {
            observer.overrun(length);
        } else {
            byte[] bytes = Arrays.copyOfRange(plain, Envelope.STAMP_BYTES, Envelope.STAMP_BYTES + length);
            long arrived = clock.getAsLong();
            waiting.add(() -> guarded(() -> {
                long now = time.now(running);
                // as if it had just arrived, because the agent compares clocks by it
                long sent = sentMillis > 0 ? sentMillis + (now - arrived) / NANOS_PER_MILLI : sentMillis;
                running.receive(now, sender, sent, bytes, 0, length);
            }));
        }
    }

    /** Does what waits, for a short while. The loop looks for probes before it goes on. */
    private void work() {
        working = false; // an error leaves this method, and must not keep it from being called again
        working = waiting.turn();
        if (working) {
            // a task would run again before the loop has looked at the socket, a timer does not
            var _ = loop.schedule(
                    () -> {
                        work();
                        settle();
                    },
                    0,
                    TimeUnit.NANOSECONDS);
        }
    }

    /** Logs a failure of the kernel, so that one bad input does not end the agent's timers and socket. */
    private static void guarded(Runnable input) {
        try {
            input.run();
        } catch (RuntimeException e) {
            LOG.log(System.Logger.Level.ERROR, "the kernel failed; please report this", e);
        }
    }

    @Override
    public void drained() {
        if (!working) {
            work();
        }
        settle();
    }

    private void fire(long token) {
        Agent running = agent;
        if (running == null) {
            return;
        }
        Runnable timer = () -> guarded(() -> running.fire(time.now(running), token));
        if (Timer.kind(token) == Timer.SUSPICION && !waiting.isEmpty()) {
            waiting.add(timer); // the member may have answered already, in what has arrived
        } else {
            timer.run();
        }
    }

    /**
     * Ends a batch of inputs, in this order: makes the writes that waited, shows what changed, tells observers and writers, and
     * sends the datagrams. An observer that hears of a change can so read it at once. A leader that hands over is no longer
     * seen to act when its successor hears of it.
     */
    private void settle() {
        Agent running = agent;
        if (running != null) {
            writes.drain(running, time.now(running));
            show(running);
            observer.shown();
            writes.takeMade().forEach(WriteQueue.Made::tell);
        }
        port.flush();
    }

    private void show(Agent running) {
        decisions.look(running);
        View shown = view;
        TreeView tree = treeCache.get(running, clock.getAsLong());
        if (shown == null || !shown.shows(running, tree)) {
            View now = View.of(running, tree);
            view = now;
            if (tree != null && shown != null && !Objects.equals(now.leadership(), shown.leadership())) {
                onLeadership.forEach(Runnable::run);
            }
        }
    }

    /** Adds a listener for every new {@link Leadership}, even if only the lease is longer. It is called on the loop. For any thread. */
    void listen(Runnable listener) {
        onLeadership.add(listener);
    }

    void forget(Runnable listener) {
        onLeadership.remove(listener);
    }

    /** Returns the agent's time. For any thread. */
    long nowNanos() {
        return clock.getAsLong();
    }

    /** Turns a moment of the agent's time into that of the wall clock. For any thread. */
    long wallMillis(long nanos) {
        return (nanos + clock.reckoning().wallAheadNanos()) / 1_000_000;
    }

    // --- outputs of the agent ---------------------------------------------------------------------------------------

    @Override
    public DatagramWriter lend(Address to) {
        writer.lend(plain, Envelope.STAMP_BYTES, plain.length - Envelope.STAMP_BYTES);
        return writer;
    }

    @Override
    public void send(Address to, DatagramWriter datagram) {
        Peers.Peer peer = peers.at(to);
        Peers.Speech speech = peers.speech(to, peer, envelope.oneIsSpoken());
        // while the swarm changes its key, an agent with the old key alone must not be cut off
        int keys = peer.sealsUnder(envelope.firstKeyNumber()) ? 1 : envelope.keyCount();
        for (int key = 0; key < keys; key++) {
            if (speech != Peers.Speech.TWO) {
                send(peer, 1, key, datagram);
            }
            if (speech != Peers.Speech.ONE) {
                send(peer, 2, key, datagram);
            }
        }
    }

    private void send(Peers.Peer peer, int version, int key, DatagramWriter datagram) {
        int length = envelope.seal(version, key, datagram.bytes(), datagram.offset(), datagram.length(), sealed);
        if (port.send(peer.socket(), sealed, 0, length)) {
            observer.sent(length);
        } else {
            observer.unsent(length);
        }
    }

    @Override
    public void schedule(long delayNanos, long token) {
        timers.add(delayNanos, token);
    }

    @Override
    public @Nullable Bytes content(Hash content) {
        return content.equals(PublicKeyContent.of(owner.id())) ? owner.publicKey() : contents.get(content);
    }

    @Override
    public void observe(Event event) {
        if (event instanceof Event.ContentFetched(Hash content, Bytes bytes)) {
            contents.keep(content, bytes);
        }
        if (event instanceof TreeEvent) {
            treeCache.invalidate();
        }
        observer.event(event);
    }
}
