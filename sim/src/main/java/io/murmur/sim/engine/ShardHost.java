package io.murmur.sim.engine;

import com.github.benmanes.caffeine.cache.Interner;
import io.murmur.hierarchical.tree.group.ElectionStore;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Host;
import io.murmur.protocol.host.Signer;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.host.Toolkit;
import io.murmur.protocol.host.Tracer;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Endpoint;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.DatagramWriter;
import io.murmur.sim.program.ShardPrograms;
import java.util.function.Predicate;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Host} of all agents of a shard. Every call concerns the shard's current agent, so an agent needs no host,
 * signer or buffer of its own. Nothing here is part of a checkpoint.
 */
final class ShardHost implements ShardPrograms.Shard {
    /** The kind of the timer that ends a save. It shares the agent's timers, so no agent may use this kind. */
    private static final int SAVED = 125;

    private static final long SAVE_NANOS = 2_000_000;
    private static final Interner<Bytes> VALUES = Interner.newWeakInterner();

    private final Shard shard;
    private final Environment environment;
    private final EventSink sink;
    private final Tracer tracer;
    private final boolean observesExchanges;
    private final Toolkit tools;
    private final Signer signer;
    private final ElectionStore electionStore;
    private final DatagramWriter writer = new DatagramWriter();
    private final byte[] buffer = new byte[Packet.DATAGRAM_BYTES_MAX];

    ShardHost(Shard shard, Environment environment, EventSink sink) {
        this.shard = shard;
        this.environment = environment;
        this.sink = sink;
        tracer = sink.tracer();
        observesExchanges = sink.observesExchanges();
        tools = environment.tools.forShard(environment.seals.copy());
        signer = content -> environment.seals.seal(environment.population.id(shard.current()), content);
        electionStore = environment.disks.wrap(ElectionStore.FORGETFUL, shard);
    }

    Toolkit tools() {
        return tools;
    }

    @Override
    public Agent currentAgent() {
        return shard.currentAgent();
    }

    // --- network ----------------------------------------------------------------------------------------------------

    @Override
    public DatagramWriter borrowBuffer(Endpoint to) {
        writer.wrap(buffer, 0, Packet.DATAGRAM_BYTES_MAX);
        return writer;
    }

    @Override
    public void send(Endpoint to, DatagramWriter datagram) {
        shard.network().send(to, datagram);
    }

    @Override
    public void dialBack(Address to, long nonce, boolean unsolicited) {
        shard.network().dialBack(to, nonce, unsolicited);
    }

    @Override
    public boolean provesSenders() {
        return shard.network().provesSenders();
    }

    @Override
    public boolean needsGreeting(Address peer) {
        return shard.network().needsGreeting(peer);
    }

    // --- time -------------------------------------------------------------------------------------------------------

    @Override
    public void schedule(long delayNanos, long token) {
        environment.timing.schedule(shard, delayNanos, token);
    }

    @Override
    public long lagNanos() {
        return shard.loop().lagNanos();
    }

    @Override
    public long clockAheadNanos() {
        return environment.clocks.ahead(shard.current());
    }

    // --- disk -------------------------------------------------------------------------------------------------------

    /** Returns the election store of the agents that have never restarted. */
    ElectionStore electionStore() {
        return electionStore;
    }

    @Override
    public boolean save(long token) {
        boolean hasDisk = !Swarm.isEphemeral(currentAgent());
        if (hasDisk) {
            schedule(SAVE_NANOS, Timer.token(SAVED, token));
        }
        return hasDisk;
    }

    /** Returns whether a timer is for {@link #completeSave}, not for the agent. */
    static boolean owns(long token) {
        return Timer.kind(token) == SAVED;
    }

    void completeSave(long token) {
        boolean saved = environment.disks.save(shard.current(), currentAgent());
        currentAgent().confirmations(shard.nowNanos()).onSaved(Timer.turn(token), saved);
    }

    /** Stores a large value, if it fits. All agents share one copy of its bytes. */
    void store(Hash content, Bytes value) {
        shard.contents().put(shard.current(), content, VALUES.intern(value), currentAgent()::refersTo);
    }

    @Override
    public @Nullable Bytes content(Hash content) {
        return shard.contents().get(shard.current(), content);
    }

    @Override
    public boolean hasRoom(long bytes) {
        return shard.contents().hasRoom(shard.current(), bytes);
    }

    @Override
    public void evict(Predicate<Hash> referenced) {
        shard.contents().drop(shard.current(), referenced.negate());
    }

    // --- signatures -------------------------------------------------------------------------------------------------

    Signer signer() {
        return signer;
    }

    @Override
    public Bytes sign(Hash statement) {
        return environment.seals.sign(environment.population.id(shard.current()), statement);
    }

    @Override
    public boolean isSigned(Hash statement, long author, Bytes signature) {
        return environment.seals.isSigned(statement, author, signature);
    }

    // --- events -----------------------------------------------------------------------------------------------------

    @Override
    public Tracer tracer() {
        return tracer;
    }

    @Override
    public void observe(Event event) {
        count(EventKind.of(event));
        sink.observe(shard.current(), shard.nowNanos(), event);
        if (event instanceof Event.EntryApplied) {
            shard.machines().chargeVerify();
        } else if (event instanceof Event.ContentFetched(Hash content, Bytes value, var _)) {
            store(content, value);
        }
        shard.programs().observe(shard.currentLocal(), event);
    }

    // These three are the bulk of all events, so they are allocated only for a sink that needs them.

    @Override
    public void roundStarted(int contacts, int rumours) {
        if (observesExchanges) {
            observe(new Event.RoundStarted(contacts, rumours));
        } else {
            count(EventKind.ROUND_STARTED);
        }
    }

    @Override
    public void digestHandled(int exchange, long peer, Event.Agreement agreement) {
        if (observesExchanges) {
            observe(new Event.DigestHandled(exchange, peer, agreement));
        } else {
            count(EventKind.DIGEST_HANDLED);
        }
    }

    @Override
    public void exchanged(int exchange, long peer, Event.Agreement agreement, long durationNanos) {
        if (observesExchanges) {
            observe(new Event.ExchangeCompleted(exchange, peer, agreement, durationNanos));
        } else {
            count(EventKind.EXCHANGE_COMPLETED);
        }
    }

    private void count(EventKind kind) {
        shard.counters().events[kind.index()]++;
    }
}
