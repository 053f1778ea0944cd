package io.murmur.sim.engine;

import com.github.benmanes.caffeine.cache.Interner;
import io.murmur.hierarchical.tree.wire.ElectionMessage;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Refusal;
import io.murmur.protocol.host.Refused;
import io.murmur.protocol.host.SeedList;
import io.murmur.protocol.host.Signer;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.host.Toolkit;
import io.murmur.protocol.host.Tracer;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.path.Paths;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Endpoint;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.DatagramLayout;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.sim.network.PairKeys;
import io.murmur.sim.program.ShardPrograms;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * Hosts a few thousand consecutive agents. It delivers their datagrams and timers, one agent at a time, and passes what
 * they send to the network. Within a shard, an agent is addressed by its local index. Only one thread processes a
 * shard at a time.
 */
final class Shard implements ShardPrograms.Shard {
    /** The maximum datagram size, as at a deployed agent with the default MTU. */
    static final int DATAGRAM_BYTES_MAX = DatagramLayout.DATAGRAM_BYTES;

    /** The kind of the timer that ends a save, and the time that it takes. */
    private static final int SAVED = 125;

    private static final long SAVE_NANOS = 2_000_000;

    private static final int GENERATION_SHIFT = 24;
    private static final int LOCAL_MASK = (1 << GENERATION_SHIFT) - 1;
    private static final Interner<Bytes> VALUES = Interner.newWeakInterner();

    private final Population population;
    private final Plan.Layout layout;
    private final int index;
    private final int first;
    private final Timing timing;
    private final EventSink sink;
    private final Tracer tracer;
    private final boolean followsExchanges;
    private final @Nullable DatagramSink datagrams;
    private final @Nullable Agent[] agents;
    private final byte[] generations;
    private final boolean[] running;
    private final int[] sent;
    private final int[] payloads;
    private final int[] bytesSent;
    private final DatagramWriter writer = new DatagramWriter();
    private final Population.Sender source;
    private final Packet packet = new Packet();
    private final byte[] scratch = new byte[DATAGRAM_BYTES_MAX];
    private ShardCounters counters = new ShardCounters();
    private ContentStores contents = new ContentStores();
    private TimingWheel timers = new TimingWheel();
    private final PendingTimers pending = new PendingTimers();
    private @Nullable Toolkit tools;
    private @Nullable Clocks clocks;
    private @Nullable KeyRings rings;
    private @Nullable Signer signer;
    private @Nullable Disks disks;
    /** Null until an agent in this shard is paused. */
    private @Nullable PausedAgents pausedAgents;
    /** Null unless agents have limited CPU. */
    private @Nullable Machines machines;
    /** Null until an agent in this shard becomes Byzantine. */
    private @Nullable Interceptor @Nullable [] interceptors;

    /** Null unless agents use pair keys. */
    private @Nullable PairKeys pairs;
    /** Null unless the network has obstacles. */
    private @Nullable ShardPaths paths;
    /** Null unless links have a limited bandwidth. */
    private @Nullable Uplinks uplinks;

    private final Plan plan;
    /** Null unless agents run a program. */
    private final @Nullable ShardPrograms programs;

    private Worker worker;
    private int current;
    private long nowNanos;
    private long lagNanos;

    Shard(Plan plan, Population population, int index, Timing timing, EventSink sink, Worker worker) {
        this.population = population;
        this.source = population.new Sender();
        this.layout = plan.layout();
        this.index = index;
        this.first = layout.first(index);
        this.timing = timing;
        this.sink = sink;
        this.tracer = sink.tracer();
        this.followsExchanges = sink.observesExchanges();
        this.datagrams = sink.datagrams();
        this.worker = worker;
        int count = layout.count(index);
        agents = new Agent[count];
        generations = new byte[count];
        running = new boolean[count];
        sent = new int[count];
        payloads = new int[count];
        bytesSent = new int[count];
        pairs = plan.pairKeys(first, count);
        paths = plan.conditions().obstacles().isSet() ? new ShardPaths(plan.conditions(), population, count) : null;
        machines = plan.machines().isSet() ? new Machines(plan.machines(), count) : null;
        this.plan = plan;
        uplinks = plan.limitsBandwidth() ? new Uplinks(count) : null;
        programs = plan.programs() == null ? null : plan.programs().open(this, plan.seed(), first, count);
    }

    /** Timestamps datagrams with their sender's wall clock from now on. */
    void setClocks(@Nullable Clocks of) {
        clocks = of;
    }

    /** Drops datagrams under a key that their receiver lacks from now on. */
    void setKeyRings(@Nullable KeyRings of) {
        rings = of;
    }

    /** Returns the shard's state between intervals, without its agents. */
    ShardSnapshot snapshot() {
        timers.trim();
        return new ShardSnapshot(
                generations,
                running,
                sent,
                payloads,
                bytesSent,
                counters,
                timers,
                pausedAgents,
                interceptors,
                pairs,
                paths,
                machines,
                uplinks,
                contents);
    }

    /** Restores the state of a shard with the same agents. */
    void restore(ShardSnapshot image) {
        System.arraycopy(image.generations(), 0, generations, 0, generations.length);
        System.arraycopy(image.running(), 0, running, 0, running.length);
        System.arraycopy(image.sent(), 0, sent, 0, sent.length);
        System.arraycopy(image.payloads(), 0, payloads, 0, payloads.length);
        System.arraycopy(image.bytesSent(), 0, bytesSent, 0, bytesSent.length);
        counters = image.counters();
        timers = image.timers();
        pausedAgents = image.paused();
        interceptors = image.interceptors();
        pairs = image.pairs();
        paths = image.paths();
        machines = image.machines();
        uplinks = image.uplinks();
        contents = image.contents();
    }

    /** Restores an agent that has already started. */
    void restore(int local, @Nullable Agent agent) {
        agents[local] = agent;
    }

    int first() {
        return first;
    }

    int count() {
        return agents.length;
    }

    int index() {
        return index;
    }

    ShardCounters counters() {
        return counters;
    }

    TimingWheel timers() {
        return timers;
    }

    @Nullable
    Machines machines() {
        return machines;
    }

    ContentStores contents() {
        return contents;
    }

    /** Stores a large value at the current agent, if it fits. All agents share one copy of its bytes. */
    void store(Hash content, Bytes value) {
        contents.put(current(), content, VALUES.intern(value), currentAgent()::refersTo);
    }

    Worker worker() {
        return worker;
    }

    /** Attaches the worker of the thread that is about to process this shard. */
    void assign(Worker next) {
        worker = next;
    }

    /** Sets what the shard's agents share: a toolkit, a signer that signs for the current agent, and the disks. */
    void equip(Toolkit toolkit, Signer each, Disks all) {
        disks = all;
        tools = toolkit;
        signer = each;
    }

    Toolkit tools() {
        return Objects.requireNonNull(tools, "shard has no toolkit");
    }

    Signer signer() {
        return Objects.requireNonNull(signer, "shard has no signer");
    }

    // --- agents -----------------------------------------------------------------------------------------------------

    /** Returns an agent, running or not, or null if it has never started. */
    @Nullable
    Agent agent(int local) {
        return agents[local];
    }

    boolean running(int local) {
        return running[local];
    }

    /** Installs a new agent in the next generation, which invalidates its predecessor's timers. */
    void install(int local, Agent agent) {
        if (pausedAgents != null) {
            pausedAgents.discard(local); // the predecessor's buffered inputs
        }
        if (pairs != null && agents[local] != null) {
            pairs.forget(first + local);
        }
        agents[local] = agent;
        generations[local]++;
        running[local] = true;
    }

    void stop(int local) {
        running[local] = false;
        if (machines != null) {
            machines.discard(local);
            machines.greetings.discard(first + local);
        }
    }

    void release(int local) {
        agents[local] = null;
        contents.clear(first + local);
        if (pairs != null) {
            pairs.forget(first + local);
        }
    }

    /** Returns how many datagrams an agent has sent so far, within its send budget. */
    int sent(int local) {
        return sent[local]
                - (paths == null ? 0 : paths.served(local))
                - (machines == null ? 0 : machines.greetings.posted(local));
    }

    /** Returns how many datagrams with entries an agent has sent so far. */
    int payloads(int local) {
        return payloads[local];
    }

    /** Returns how many bytes an agent has sent so far, modulo 2^32. */
    int bytesSent(int local) {
        return bytesSent[local];
    }

    /** Runs a command on an agent, unless it is stopped or paused. */
    void execute(int local, long now, Consumer<Agent> command) {
        Agent agent = agents[local];
        if (agent != null && running[local] && !paused(local)) {
            select(local, now);
            counters.commands++;
            command.accept(agent);
            settleProgram();
            if (machines != null) {
                machines.tenures.update(this, local, now);
            }
        }
    }

    /** Returns the swarm-wide index of the current agent. */
    int current() {
        return first + current;
    }

    /** Returns how many datagrams the current agent has sent so far. */
    int sequence() {
        return sent[current];
    }

    /** Returns the time of the current input. */
    long nowNanos() {
        return nowNanos;
    }

    private void select(int local, long now) {
        current = local;
        nowNanos = now;
    }

    // --- inputs -----------------------------------------------------------------------------------------------------

    /** Schedules a timer of the current agent in the given step. */
    void addTimer(long step, long token, int timeNanos) {
        timers.add(step, timerAgent(), token, timeNanos);
    }

    /** Returns the current agent's timer handle, which packs its generation and local index. */
    int timerAgent() {
        return (generations[current] & 0xFF) << GENERATION_SHIFT | current;
    }

    /** Returns the current agent's timers that are due in this step. */
    PendingTimers pending() {
        return pending;
    }

    /** Returns the local index in a timer handle. */
    static int localIndex(int timerAgent) {
        return timerAgent & LOCAL_MASK;
    }

    /** Delivers a timer that is due. */
    void fire(int timerAgent, long token, long now) {
        int local = localIndex(timerAgent);
        if (machines == null && !paused(local)) {
            expire(local, timerAgent, token, now);
        } else if (running[local]) {
            buffer(local, new WaitingInput.Timer(now, timerAgent, token));
        }
    }

    /** Passes a timer to its agent, unless that has stopped or restarted since. */
    private void expire(int local, int timerAgent, long token, long now) {
        Agent agent = agents[local];
        if (agent != null && running[local] && (generations[local] & 0xFF) == timerAgent >>> GENERATION_SHIFT) {
            select(local, now);
            counters.timer(first + local, token, now);
            if (programs != null && ShardPrograms.owns(token)) {
                programs.fire(local, now, token);
            } else if (Timer.kind(token) == SAVED) {
                boolean saved = Objects.requireNonNull(disks).save(current(), agent);
                agent.confirmations(now).onSaved(Timer.turn(token), saved);
            } else {
                agent.fire(now, token);
                settleProgram();
            }
        }
    }

    /** Delivers one of the collected datagrams. */
    void deliver(int local, int record, long now) {
        Agent agent = agents[local];
        if (agent == null || !running[local]) {
            return;
        }
        byte[] bytes = worker.inbox.datagram();
        int length = worker.inbox.read(record);
        int sender = worker.inbox.sender(record);
        if (paths != null && !paths.admits(first + local, sender, bytes, length, now)) {
            return;
        }
        long sentMillis = clocks == null
                ? Agent.NO_TIMESTAMP
                : clocks.millis(paths == null ? sender : ShardPaths.author(sender, bytes, length), now);
        if (machines == null && !paused(local)) {
            receive(local, sender, sentMillis, bytes, length, now);
        } else if (!suspended(local)) {
            buffer(local, new WaitingInput.Datagram(now, sender, sentMillis, Bytes.of(Arrays.copyOf(bytes, length))));
        }
    }

    private void buffer(int local, WaitingInput input) {
        if (machines != null) {
            machines.add(local, input);
        } else {
            Objects.requireNonNull(pausedAgents).buffer(local, input);
        }
    }

    /** Passes an input that has waited to its agent. */
    void handle(int local, WaitingInput input, long now) {
        Agent agent = agents[local];
        lagNanos = Math.max(0, now - input.sinceNanos());
        if (input instanceof WaitingInput.Timer timer) {
            expire(local, timer.agent(), timer.token(), now);
        } else if (input instanceof WaitingInput.Datagram datagram && agent != null && running[local]) {
            byte[] bytes = datagram.bytes().toArray();
            receive(local, datagram.sender(), datagram.sentMillis(), bytes, bytes.length, now);
        }
        lagNanos = 0;
    }

    private void receive(int local, int sender, long sentMillis, byte[] bytes, int length, long now) {
        select(local, now);
        if (machines != null && Greetings.isGreeting(bytes, length)) {
            machines.greetings.receive(this, sender, length);
            return;
        }
        counters.datagram(first + local, sender, bytes, 0, length);
        if (datagrams != null) {
            datagrams.received(first + local, length);
        }
        pair(sender);
        if (paths == null) {
            pass(sender, source.of(sender), sentMillis, bytes, length);
        } else {
            paths.receive(this, sender, sentMillis, bytes, length);
        }
    }

    /** Gives the current agent a key for a peer, if it needs one. */
    void pair(int peer) {
        if (pairs != null && pairs.onReceived(current(), peer) && machines != null) {
            machines.chargeGreeting();
            machines.greetings.release(this, peer);
        }
    }

    /** Passes a datagram to the current agent, if it is authentic. */
    void pass(int author, Endpoint from, long sentMillis, byte[] bytes, int length) {
        if (pairs != null && !population.hasHad(author, DatagramLayout.sender(bytes, 0))) {
            observe(new Refused(population.id(author), Refusal.IMPERSONATION));
            return;
        }
        Agent agent = currentAgent();
        Interceptor interceptor = interceptor();
        if (interceptor != null) {
            interceptor.onReceive(new Interceptor.Port(this, agent), from.address(), bytes, 0, length);
        }
        agent.receive(nowNanos, from, sentMillis, bytes, 0, length);
        settleProgram();
    }

    @Nullable
    Interceptor interceptor() {
        return interceptors == null ? null : interceptors[current];
    }

    /** Gives the current agent its machine's address and any new seeds, if the network has obstacles. */
    void checkAddress(@Nullable SeedList seeds) {
        if (paths != null) {
            Paths own = currentAgent().paths(nowNanos);
            if (seeds != null) {
                own.seeds(seeds);
            }
            own.addresses(List.of(population.currentAddress(current())), false);
        }
    }

    // --- programs ---------------------------------------------------------------------------------------------------

    /** Starts the program of the current agent, which has just started. */
    void startProgram() {
        if (programs != null) {
            programs.start(current, nowNanos);
        }
    }

    private void settleProgram() {
        if (programs != null) {
            programs.afterInput(current, nowNanos);
        }
    }

    @Override
    public Agent currentAgent() {
        return Objects.requireNonNull(agents[current]);
    }

    @Override
    public long clockAheadNanos() {
        return clocks == null ? 0 : clocks.ahead(current());
    }

    // --- faults -----------------------------------------------------------------------------------------------------

    /**
     * Pauses an agent until it is resumed.
     *
     * @param reachable whether its datagrams are buffered rather than dropped
     */
    void pause(int local, boolean reachable) {
        pausedAgents = pausedAgents == null ? new PausedAgents() : pausedAgents;
        pausedAgents.pause(local, reachable);
    }

    boolean paused(int local) {
        return pausedAgents != null && pausedAgents.isPaused(local);
    }

    boolean suspended(int local) {
        return pausedAgents != null && pausedAgents.isSuspended(local);
    }

    /**
     * Resumes an agent and delivers its buffered inputs, immediately unless they need a core.
     *
     * @param onResume runs before the inputs are delivered
     */
    void resume(int local, long now, Consumer<Agent> onResume) {
        if (pausedAgents != null) {
            pausedAgents.resume(this, local, now, onResume);
        }
        if (machines != null) {
            machines.resume(local);
        }
    }

    /** Passes an agent's datagrams through an interceptor, or through none again. */
    void intercept(int local, @Nullable Interceptor interceptor) {
        interceptors = interceptors == null ? new Interceptor[agents.length] : interceptors;
        interceptors[local] = interceptor;
    }

    // --- outputs ----------------------------------------------------------------------------------------------------

    @Override
    public DatagramWriter borrowBuffer(Endpoint to) {
        writer.wrap(scratch, 0, DATAGRAM_BYTES_MAX);
        return writer;
    }

    @Override
    public void send(Endpoint to, DatagramWriter datagram) {
        bytesSent[current] += paths != null && ShardPaths.isPathMessage(datagram) ? 0 : datagram.length();
        Interceptor interceptor = interceptor();
        if (interceptor == null) {
            transmit(to, datagram);
        } else {
            interceptor.onSend(new Interceptor.Port(this, currentAgent(), to), to.address(), datagram);
        }
    }

    /** Passes a datagram of the current agent to the network. */
    void transmit(Endpoint to, DatagramWriter datagram) {
        byte[] bytes = datagram.bytes();
        int offset = datagram.offset();
        count(DatagramLayout.extensionFamily(bytes, offset, datagram.length()), datagram.length());
        if (paths == null) {
            post(
                    population.receiver(to),
                    bytes,
                    offset,
                    datagram.length(),
                    DatagramLayout.carriesUpdates(bytes, offset));
        } else {
            paths.send(this, to, datagram);
        }
        payloads[current] += datagram.carriesEntries() ? 1 : 0;
        counters.entryDatagrams += datagram.namesEntries() ? 1 : 0;
    }

    void count(int family, int length) {
        counters.sent++;
        counters.families[family]++;
        counters.bytesSent += length;
        if (datagrams != null) {
            datagrams.sent(current(), length);
        }
    }

    /** Sends a packet of the current agent, or loses it if there is no such receiver. */
    void post(int receiver, byte[] bytes, int offset, int length, boolean hasUpdates) {
        boolean exists = receiver >= 0 && receiver < layout.agents();
        if (exists && rings != null && !rings.decrypts(current(), receiver)) {
            lose(receiver);
            sent[current]++;
            return;
        }
        if (machines != null && pairs != null && exists && !pairs.has(current(), receiver)) {
            machines.greetings.await(this, receiver, Bytes.copyOf(bytes, offset, length));
            sent[current]++;
            return;
        }
        long waitNanos = machines == null ? 0 : machines.chargeSend();
        long queuedNanos =
                uplinks == null ? 0 : uplinks.enqueue(current, plan.bandwidth(first + current), length, nowNanos);
        if (exists && queuedNanos < 0) {
            lose(receiver);
        } else if (exists) {
            PairKeys.Handshake handshake =
                    pairs == null ? null : pairs.greet(current(), receiver, sequence(), timing.conditions());
            if (handshake == null || counters.handshake(handshake)) {
                timing.send(
                        this,
                        receiver,
                        packet.of(bytes, offset, length, hasUpdates),
                        waitNanos + queuedNanos + (handshake == null ? 0 : handshake.roundTripNanos()));
            } else {
                lose(receiver);
            }
        }
        sent[current]++;
    }

    /** Sends a packet of the current agent on a machine, whether or not it has a key for the receiver. */
    void postAtOnce(int receiver, byte[] bytes, int length) {
        long waitNanos = Objects.requireNonNull(machines).chargeSend();
        timing.send(this, receiver, packet.of(bytes, 0, length, false), waitNanos);
        sent[current]++;
    }

    @Override
    public void dialBack(Address to, long nonce, boolean unsolicited) {
        Interceptor liar = interceptor();
        if (paths != null && (liar == null || liar.dialsBack())) {
            paths.dialBack(this, to, nonce, unsolicited);
        }
    }

    /** Records that the network dropped a datagram of the current agent. */
    void lose(int receiver) {
        counters.lost++;
        if (datagrams != null) {
            datagrams.lost(current(), receiver, nowNanos);
        }
    }

    @Override
    public void schedule(long delayNanos, long token) {
        timing.schedule(this, delayNanos, token);
    }

    @Override
    public long lagNanos() {
        return lagNanos;
    }

    @Override
    public boolean save(long token) {
        boolean hasDisk = !Swarm.isEphemeral(currentAgent());
        if (hasDisk) {
            schedule(SAVE_NANOS, Timer.token(SAVED, token));
        }
        return hasDisk;
    }

    @Override
    public @Nullable Bytes content(Hash content) {
        return contents.get(current(), content);
    }

    @Override
    public boolean hasRoom(long bytes) {
        return contents.hasRoom(current(), bytes);
    }

    @Override
    public void evict(Predicate<Hash> referenced) {
        contents.drop(current(), referenced.negate());
    }

    @Override
    public boolean provesSenders() {
        return pairs != null;
    }

    @Override
    public boolean needsGreeting(Address peer) {
        return pairs != null && !peer.isRelayed() && !pairs.has(current(), population.receiver(peer));
    }

    @Override
    public Bytes sign(Hash statement) {
        return padded(signer().seal(statement));
    }

    @Override
    public boolean isSigned(Hash statement, long signer, Bytes signature) {
        return tools().verifier() instanceof IdealSigner seals
                && signature.equals(padded(seals.seal(signer, statement)));
    }

    /** A deployed agent's signature includes its public key. */
    private static Bytes padded(byte[] seal) {
        return Bytes.of(Arrays.copyOf(seal, ElectionMessage.SIGNATURE_BYTES_MAX));
    }

    @Override
    public Tracer tracer() {
        return tracer;
    }

    @Override
    public void observe(Event event) {
        counters.events[EventKind.of(event).index()]++;
        sink.observe(current(), nowNanos, event);
        if (machines != null && event instanceof Event.EntryApplied) {
            machines.chargeVerify();
        }
        if (event instanceof Event.ContentFetched(Hash content, Bytes value, var _)) {
            store(content, value);
        }
        if (programs != null) {
            programs.observe(current, event);
        }
    }

    @Override
    public void roundStarted(int contacts, int rumours) {
        if (followsExchanges) {
            ShardPrograms.Shard.super.roundStarted(contacts, rumours);
        } else {
            counters.events[EventKind.ROUND_STARTED.index()]++;
        }
    }

    @Override
    public void digestHandled(int exchange, long peer, Event.Agreement agreement) {
        if (followsExchanges) {
            ShardPrograms.Shard.super.digestHandled(exchange, peer, agreement);
        } else {
            counters.events[EventKind.DIGEST_HANDLED.index()]++;
        }
    }

    @Override
    public void exchanged(int exchange, long peer, Event.Agreement agreement, long durationNanos) {
        if (followsExchanges) {
            ShardPrograms.Shard.super.exchanged(exchange, peer, agreement, durationNanos);
        } else {
            counters.events[EventKind.EXCHANGE_COMPLETED.index()]++;
        }
    }
}
