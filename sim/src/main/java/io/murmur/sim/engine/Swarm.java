package io.murmur.sim.engine;

import static io.murmur.protocol.random.SplitMix64.mix;

import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.agent.EntryDraft;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.host.SeedList;
import io.murmur.protocol.host.ValueInterner;
import io.murmur.protocol.membership.Departure;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sim.network.NetworkConditions;
import io.murmur.sim.network.Obstacles;
import io.murmur.sim.network.ZoneRange;
import io.murmur.sim.snapshot.ObjectGraph;
import io.murmur.sim.voting.Voting;
import java.util.ArrayList;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.function.Consumer;
import java.util.function.IntConsumer;
import java.util.function.Predicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * A simulated swarm: its agents, and the commands and faults that can be applied to them between steps. Not
 * thread-safe. The agents run on the swarm's own worker pool.
 */
public final class Swarm implements AutoCloseable {
    /** The start time of every simulation, 2026-01-01T00:00:00Z, in nanoseconds since the Unix epoch. */
    public static final long EPOCH_NANOS = 1_767_225_600_000_000_000L;

    /** How long a leaving agent may take to hand over: the sidecar's default for {@code api.drain}. */
    public static final long DRAIN_NANOS = 60_000_000_000L;

    private static final long SAVE_NANOS = 1_000_000_000L;

    private final Plan plan;
    private final Population population;
    private final Plan.Layout layout;
    private final Shard[] shards;
    private final WorkerPool workers;
    private final Timing timing;
    private final Environment environment;
    private final AgentStarter starter;

    private BitSet dishonest = new BitSet();
    private NetworkConditions conditions;
    /** The interval in which the current scenario started. */
    private long startRound;

    /** Creates a swarm without agents. */
    private Swarm(EventSink.Factory sinks, Plan plan, @Nullable Voting voting) {
        this.plan = plan;
        conditions = plan.conditions();
        population = new Population(
                plan.seed(),
                plan.conditions().regions(),
                Population.ids(plan.seed(), plan.capacity(), voting != null),
                conditions.obstacles().isSet());
        if (plan.jobs().isSet() && !plan.jobs().apart()) {
            population.scatter(plan.capacity());
        }
        layout = plan.layout();
        timing = switch (plan.timing()) {
            case LOCKSTEP -> new Lockstep(EPOCH_NANOS, intervalNanos(), plan.conditions());
            case NETWORK -> new Continuous(EPOCH_NANOS, intervalNanos(), plan);
        };
        environment = new Environment(plan, population, timing, new IdealSigner(mix(plan.seed(), 0x5EA1)));
        shards = new Shard[layout.shards()];
        workers = new WorkerPool(Math.min(plan.threads(), shards.length), shards, layout, timing.slots());
        for (int i = 0; i < shards.length; i++) {
            EventSink sink = sinks.open(layout.first(i), layout.count(i));
            shards[i] = new Shard(environment, i, sink, workers.caller());
        }
        timing.attach(workers);
        starter = new AgentStarter(environment, voting);
    }

    /** Creates a swarm and starts its initial agents. */
    public Swarm(Plan plan, EventSink.Factory sinks) {
        this(plan, plan.voting(), sinks);
    }

    /** Creates a swarm whose agents vote, whether or not they run programs. */
    public Swarm(Plan plan, @Nullable Voting voting, EventSink.Factory sinks) {
        this(sinks, plan, voting);
        populate();
    }

    /** Restores a swarm saved by {@link #write}. The plan must have the same capacity, timing, seed and shard size. */
    public Swarm(Plan plan, EventSink.Factory sinks, ObjectGraph graph, Input from) {
        this(sinks, plan, plan.voting());
        snapshot().read(graph, from);
    }

    private void populate() {
        if (plan.agents() == 0) {
            return;
        }
        FormedTree formed = starter.formedTree();
        Roster fullRoster = formed == null ? population.roster(0, plan.agents()) : Roster.empty();
        timing.command();
        workers.each(shard -> starter.populate(shard, formed, fullRoster, nowNanos()));
    }

    // --- commands and faults ----------------------------------------------------------------------------------------

    /** Writes a value at an agent. Returns null if the agent is stopped or paused. */
    public @Nullable Outcome put(int index, byte[] key, byte[] value) {
        Outcome[] outcome = new Outcome[1];
        command(index, agent -> outcome[0] = agent.put(nowNanos(), key, value, Scope.SWARM));
        return outcome[0];
    }

    /** Writes a value that may expire. Returns null if the agent is stopped or paused. */
    public @Nullable Outcome write(int index, EntryDraft draft) {
        Outcome[] outcome = new Outcome[1];
        command(index, agent -> outcome[0] = agent.write(nowNanos(), draft));
        return outcome[0];
    }

    /** Stores a large value at a running agent, and returns the reference to write, or null if it does not fit. */
    public EntryDraft.@Nullable LargeValue store(int index, Bytes value) {
        Shard shard = shardOf(index);
        Hash content = shard.host().tools().hasher().value(value.toArray(), 0, value.length());
        command(index, agent -> {
            shard.contents().makeRoom(index, value.length(), agent::refersTo);
            shard.host().store(content, value);
        });
        return stores(index, content) ? new EntryDraft.LargeValue(content, value.length()) : null;
    }

    /** Returns whether a running agent may write a large value that it stores, or must first get it to a peer. */
    public boolean upload(int index, byte[] key, EntryDraft.LargeValue value) {
        boolean[] done = {false};
        command(index, agent -> done[0] = agent.upload(nowNanos(), key, Scope.SWARM, value));
        return done[0];
    }

    /** Limits the total size of each agent's large values in turn; 0 for no limit. */
    public void limitStores(List<Integer> bytesByAgent) {
        for (Shard shard : shards) {
            shard.contents().limit(bytesByAgent);
        }
    }

    public long storeBytesMax(int index) {
        return shardOf(index).contents().bytesMax(index);
    }

    /** Removes some large values from an agent's store, without telling it. */
    public void loseValues(int index, Predicate<Hash> lost) {
        shardOf(index).contents().drop(index, lost);
    }

    /** Starts to read a large value that an agent lacks, or repeats a read that has failed. */
    public void read(int index, Entry reference) {
        shardOf(index).contents().startRead(index, reference.reference());
        command(index, agent -> {
            var _ = agent.fetch(nowNanos(), reference);
        });
    }

    /** Returns whether a read has yet to get its value. It needs no room in the store. */
    public boolean isReading(int index, Hash content) {
        return shardOf(index).contents().isReading(index, content);
    }

    /** Returns whether an agent stores the large value with this hash. */
    public boolean stores(int index, Hash content) {
        return shardOf(index).contents().get(index, content) != null;
    }

    /** Deletes a key at an agent. Returns null if the agent is stopped or paused. */
    public @Nullable Outcome delete(int index, byte[] key) {
        Outcome[] outcome = new Outcome[1];
        command(index, agent -> outcome[0] = agent.delete(nowNanos(), key, Scope.SWARM));
        return outcome[0];
    }

    /** Replaces an agent's seeds. */
    public void setSeeds(int index, List<Integer> seeds) {
        command(
                index,
                agent -> agent.seeds(
                        nowNanos(),
                        SeedList.of(seeds.stream().map(this::seedAddress).toList())));
    }

    /** An operator names no agent behind NAT as a seed, so one of the first three stands in for it. */
    private Address seedAddress(int seed) {
        return population.currentAddress(
                conditions.obstacles().router(conditions.seed(), seed) == Obstacles.Router.NONE ? seed : seed % 3);
    }

    /** Returns the seeds with which the initial agents start. Only an elected tree has any. */
    public List<Integer> initialSeeds() {
        return plan.hierarchy() != null && plan.start() == Plan.Start.AT_REST
                ? FormedTree.seedsAmong(plan.agents())
                : List.of();
    }

    public boolean isPartitioned() {
        return !conditions.cuts().isEmpty();
    }

    /** Makes an agent leave gracefully. */
    public void leave(int index) {
        command(index, agent -> agent.leave(nowNanos(), DRAIN_NANOS));
    }

    /** Timestamps all datagrams with their sender's wall clock from now on. */
    public void enableTimestamps() {
        environment.clocks.enable(capacity());
    }

    public boolean shareKey(int one, int other) {
        return environment.rings.shareKey(one, other);
    }

    /** Returns the agents' swarm keys. From the first call on, the network drops datagrams under an unknown one. */
    public KeyRings keyRings() {
        environment.rings.enable(capacity());
        return environment.rings;
    }

    /** Sets the offset of an agent's wall clock from true time. Call {@link #enableTimestamps} first. */
    public void setClockOffset(int index, long aheadNanos) {
        Clocks all = enabledClocks();
        all.set(index, aheadNanos);
        command(index, agent -> agent.clock(nowNanos(), 0, all.ahead(index)));
    }

    /** Moves true time and all wall clocks ahead, but no timer. Call {@link #enableTimestamps} first. */
    public void skip(long nanos) {
        Clocks all = enabledClocks();
        all.skip(nanos);
        IntStream.range(0, capacity())
                .forEach(index -> command(index, agent -> agent.clock(nowNanos(), 0, all.ahead(index))));
    }

    private Clocks enabledClocks() {
        if (!environment.clocks.areEnabled()) {
            throw new IllegalStateException("timestamps are not enabled");
        }
        return environment.clocks;
    }

    /** Returns how far {@link #skip} has moved true time ahead of {@link #nowNanos}. */
    public long skippedNanos() {
        return environment.clocks.skippedNanos();
    }

    /** Returns the true Unix time, which a correct wall clock shows. */
    public long trueMillis() {
        return (nowNanos() + skippedNanos()) / 1_000_000;
    }

    /**
     * Pauses an agent until it is resumed.
     *
     * @param reachable true to buffer its datagrams, as on a busy machine; false to drop them, as on a suspended one
     */
    public void pause(int index, boolean reachable) {
        shardOf(index).loop().paused().pause(localIndex(index), reachable);
    }

    /** Returns whether an agent is paused. */
    public boolean paused(int index) {
        return shardOf(index).loop().paused().isPaused(localIndex(index));
    }

    /** Returns whether an agent's machine is suspended. */
    public boolean suspended(int index) {
        return shardOf(index).loop().paused().isSuspended(localIndex(index));
    }

    /**
     * Resumes a paused agent.
     *
     * @param sleptNanos how long its machine was suspended, or 0
     */
    public void resume(int index, long sleptNanos) {
        timing.command();
        Shard shard = shardOf(index);
        shard.assign(workers.caller());
        shard.loop().resume(localIndex(index), nowNanos(), agent -> {
            shard.network().routing().checkAddress(shard, null);
            if (sleptNanos > 0 || environment.clocks.areEnabled()) {
                agent.clock(nowNanos(), sleptNanos, environment.clocks.ahead(index));
            }
        });
    }

    /** Sets the fraction of each core, below 1, that other work takes on an agent's machine. */
    public void takeCores(int index, double share) {
        shardOf(index).machines().take(localIndex(index), share);
    }

    /** Returns the load of all machines since the previous call. */
    public LoadCounters takeLoad() {
        LoadCounters sum = new LoadCounters();
        for (Shard shard : shards) {
            sum.add(shard.machines().takeLoad());
        }
        return sum;
    }

    /** Returns when agents on machines could act as leaders, since the previous call. */
    public List<Tenure> takeTenures() {
        List<Tenure> all = new ArrayList<>();
        for (Shard shard : shards) {
            all.addAll(shard.machines().takeTenures(shard, nowNanos()));
        }
        return all;
    }

    /** Makes an agent Byzantine or, with null, lets it follow the protocol again. */
    public void intercept(int index, @Nullable Interceptor interceptor) {
        shardOf(index).network().interceptors().set(localIndex(index), interceptor);
    }

    /** Lets a Byzantine agent send datagrams of its own, unless it is stopped or paused. */
    public void act(int index, Consumer<Interceptor.Port> action) {
        command(index, _ -> action.accept(new Interceptor.Port(shardOf(index))));
    }

    /** Excludes an agent from the {@linkplain #honest honest} ones, for good. */
    public void markDishonest(int index) {
        dishonest.set(index);
    }

    /** Returns whether guarantees apply to an agent. Safe to call from an event sink. */
    public boolean honest(int index) {
        return !dishonest.get(index);
    }

    public boolean allHonest() {
        return dishonest.isEmpty();
    }

    /** Fills or frees an agent's disk. Nothing is persisted while it is full. */
    public void setDiskFull(int index, boolean full) {
        Agent agent = agent(index);
        if (agent != null) {
            starter.disk(index, agent, full, running(index));
        }
    }

    public boolean isDiskFull(int index) {
        return starter.disks().isFull(index);
    }

    /** From now on, a killed agent loses what it has not saved. It saves when its kernel asks, and once a second. */
    public void trackSaves() {
        if (!starter.disks().isTracking()) {
            starter.disks().track(capacity());
            IntStream.range(0, capacity()).forEach(this::save);
        }
    }

    private void save(int index) {
        Agent agent = agent(index);
        if (agent != null && running(index) && !paused(index) && !isEphemeral(agent)) {
            starter.disks().save(index, agent);
        }
    }

    /** Returns whether an agent is a job, which has no disk. */
    public static boolean isEphemeral(Agent agent) {
        return agent.roster().isEphemeral(agent.id());
    }

    /** Returns the entries on an agent's disk, or null unless it has one and saves are tracked. */
    public @Nullable State savedState(int index) {
        return starter.disks().savedState(index);
    }

    /** Copies every agent's disk. */
    public Backup backUp() {
        Backup backup = new Backup();
        for (int index = 0; index < capacity(); index++) {
            Agent agent = agent(index);
            if (agent != null) {
                backup.disks.put(index, Disks.Saved.of(agent));
            }
        }
        return backup;
    }

    /** Replaces a stopped agent's disk with its copy, if the backup has one. */
    public void restore(int index, Backup backup) {
        Disks.Saved copy = backup.disks.get(index);
        if (copy != null) {
            starter.disks().restore(index, copy);
        }
    }

    /** Returns a number that grows whenever an agent restarts with an empty or outdated disk. */
    public int diskLosses(int index) {
        return starter.disks().losses(index);
    }

    /** Returns how often an agent has restarted with an empty disk. */
    public int diskErasures(int index) {
        return starter.disks().erasures(index);
    }

    /** Delivers a datagram that no agent sent. With pair keys it fails authentication instead. */
    public void inject(int index, int allegedSender, byte[] bytes) {
        Address from = population.currentAddress(allegedSender);
        if (plan.pairsMax() == 0) {
            command(index, agent -> agent.receive(nowNanos(), from, bytes, 0, bytes.length));
        }
    }

    /** Stops an agent without notifying its peers. */
    public void crash(int index) {
        shardOf(index).stop(localIndex(index));
    }

    /** Frees the memory of a stopped agent that never restarts. It then counts as one that has never started. */
    public void release(int index) {
        shardOf(index).release(localIndex(index));
    }

    /** Gives a stopped agent a new address. Datagrams that are sent to its old one from now on vanish. */
    public void move(int index) {
        population.move(index);
    }

    /** Gives a stopped agent a new identity, with which it must start on an empty disk. */
    public void renew(int index) {
        population.renew(index);
    }

    /** Starts an agent that knows only its seeds. A restarted agent retains only its incarnation and last version. */
    public void start(int index, List<Integer> seeds) {
        start(index, seeds, false);
    }

    /**
     * Starts an agent as {@link #start(int, List)} does.
     *
     * @param kept whether it also retains its entries, large values, members, group and election state
     */
    public void start(int index, List<Integer> seeds, boolean kept) {
        start(index, seeds, kept, isJob(index) ? plan.jobs().clockSeconds() * 1_000_000_000L : 0);
    }

    /** Starts an agent as {@link #start(int, List, boolean)} does, with a wall clock that is ahead from the start. */
    public void start(int index, List<Integer> seeds, boolean kept, long wrongNanos) {
        Shard shard = shardOf(index);
        Agent before = shard.agent(localIndex(index));
        Disks.Saved disk = before == null ? null : starter.disk(index, before, kept);
        shard.install(localIndex(index), starter.next(shard, index, disk));
        save(index);
        if (!kept) {
            shard.contents().clear(index);
        }
        if (environment.clocks.areEnabled()) {
            environment.clocks.set(index, wrongNanos);
        }
        SeedList addresses = new SeedList(
                seeds.stream().map(this::seedAddress).toList(), false, disk == null ? List.of() : disk.addresses());
        List<Departure> dead = disk == null ? List.of() : disk.dead();
        command(index, agent -> {
            if (skippedNanos() + wrongNanos != 0) {
                agent.clock(nowNanos(), 0, skippedNanos() + wrongNanos);
            }
            shard.network().routing().checkAddress(shard, addresses);
            agent.start(nowNanos(), addresses);
            agent.restoreDead(nowNanos(), dead);
            shard.startProgram();
        });
    }

    /** Runs a command on an agent, unless it is stopped or paused. */
    public void command(int index, Consumer<Agent> command) {
        timing.command();
        Shard shard = shardOf(index);
        shard.assign(workers.caller());
        shard.loop().execute(localIndex(index), nowNanos(), command);
    }

    private Shard shardOf(int index) {
        return shards[layout.shardOf(index)];
    }

    private int localIndex(int index) {
        return index % layout.shardSize();
    }

    // --- time and network -------------------------------------------------------------------------------------------

    /** Completes the exchanges started by commands, as far as they belong to the previous interval. */
    public void settle() {
        timing.settle();
    }

    /** Advances simulated time by one gossip interval. */
    public void advance() {
        if (starter.disks().isTracking() && rounds() % Math.ceilDiv(SAVE_NANOS, intervalNanos()) == 0) {
            IntStream.range(0, capacity()).forEach(this::save);
        }
        timing.advance();
    }

    /** Advances simulated time by the shortest step of its timing. Unlike {@link #advance}, it saves no disk. */
    public void step() {
        timing.step();
    }

    public NetworkConditions conditions() {
        return conditions;
    }

    public void conditions(NetworkConditions next) {
        conditions = next;
        timing.conditions(next);
    }

    public long nowNanos() {
        return timing.nowNanos();
    }

    /** Returns the number of gossip intervals since the current scenario started. */
    public long rounds() {
        return timing.rounds() - startRound;
    }

    /** Returns {@link #rounds} with the elapsed part of a continuous one. Another thread may get an earlier value. */
    public double roundsWithFraction() {
        return plan.timing() == TimingKind.LOCKSTEP
                ? (double) rounds()
                : (double) (nowNanos() - EPOCH_NANOS - startRound * intervalNanos()) / intervalNanos();
    }

    /** Returns the number of gossip intervals since the swarm was created. */
    public long age() {
        return timing.rounds();
    }

    /** Restarts the round count for a new scenario. */
    public void startScenario() {
        startRound = timing.rounds();
    }

    private long intervalNanos() {
        return plan.settings().gossip().intervalNanos();
    }

    // --- inspection -------------------------------------------------------------------------------------------------

    /** Returns the maximum number of agents. */
    public int capacity() {
        return plan.capacity();
    }

    /** Returns the number of places before those of the jobs. */
    public int lasting() {
        return plan.lasting();
    }

    public boolean isJob(int index) {
        return index >= plan.lasting();
    }

    public Plan plan() {
        return plan;
    }

    /** Returns the interner that all agents share. */
    public ValueInterner interner() {
        return starter.interner();
    }

    public Population population() {
        return population;
    }

    /** Returns an agent, running or not, or null if it has never started. */
    public @Nullable Agent agent(int index) {
        return shardOf(index).agent(localIndex(index));
    }

    /** Returns an agent's part in the tree, or null if the swarm is flat or the agent has never started. */
    public @Nullable Hierarchy hierarchy(int index) {
        Agent agent = agent(index);
        return agent != null && agent.extension() instanceof Hierarchy tree ? tree : null;
    }

    /** Passes every agent's index to an action, on all threads. The action must not change agents. */
    public void inspect(IntConsumer action) {
        workers.each(shard ->
                IntStream.range(shard.first(), shard.first() + shard.count()).forEach(action));
    }

    /** Returns whether an agent would pass its readiness probe. */
    public boolean isReady(int index) {
        Agent agent = agent(index);
        return agent != null && agent.sync().isReady() && !agent.awaitsValues();
    }

    public boolean running(int index) {
        return shardOf(index).running(localIndex(index));
    }

    /**
     * Returns a tree's zones as ranges of agents: its level-1 units or, if there is only one, tenths of its groups. A
     * tree that has formed by itself is divided as if it had been formed at the start.
     */
    public List<ZoneRange> zones() {
        GroupLayout formed =
                plan.hierarchy() == null ? null : GroupLayout.of(plan.agents() == 0 ? capacity() : plan.agents());
        return formed == null
                ? List.of()
                : IntStream.range(0, formed.units())
                        .mapToObj(unit -> new ZoneRange(
                                formed.first(formed.firstGroupOf(unit)), formed.first(formed.firstGroupOf(unit + 1))))
                        .toList();
    }

    /** Returns how many datagrams an agent has sent so far. */
    public int sent(int index) {
        return shardOf(index).network().sent(localIndex(index));
    }

    /** Returns how many datagrams with entries an agent has sent so far. */
    public int payloads(int index) {
        return shardOf(index).network().payloads(localIndex(index));
    }

    /** Returns how many bytes an agent has sent so far, modulo 2^32. */
    public int bytesSent(int index) {
        return shardOf(index).network().bytesSent(localIndex(index));
    }

    /** Returns whether an entry carries a valid seal of its owner. */
    public boolean genuine(Entry entry) {
        return environment.seals.genuine(entry);
    }

    /** Returns whether the agent with an id has signed a statement. */
    public boolean isSigned(Hash statement, long signer, Bytes signature) {
        return environment.seals.isSigned(statement, signer, signature);
    }

    public SwarmCounters counters() {
        ShardCounters sum = new ShardCounters();
        for (Shard shard : shards) {
            sum.add(shard.counters());
        }
        return new SwarmCounters(sum, workers.mailBytes());
    }

    /** Returns the CPU time of the worker threads, including spinning at barriers. It costs a system call for each. */
    public long cpuNanos() {
        return workers.cpuNanos();
    }

    /** Returns the run hash so far: a fingerprint of every agent's inputs and current state. */
    public long hash() {
        long[] sums = new long[shards.length];
        workers.each(shard -> sums[shard.index()] = fingerprint(shard));
        long hash = plan.seed();
        long sum = 0;
        for (long each : sums) {
            sum += each;
        }
        return mix(hash, sum);
    }

    private static long fingerprint(Shard shard) {
        long sum = shard.counters().fingerprint();
        for (int local = 0; local < shard.count(); local++) {
            Agent agent = shard.agent(local);
            if (agent != null) {
                long held = mix(agent.state().root().prefix(), agent.roster().digest(), agent.lastVersion());
                sum += mix(shard.first() + local, held, shard.network().sent(local));
            }
        }
        return sum;
    }

    /** Creates an object graph for saving or restoring a swarm and its run. */
    public static ObjectGraph graph() {
        return new ObjectGraph(SwarmSnapshot::isPart);
    }

    /** Saves the agents and all datagrams in flight. Must be called between intervals. */
    public void write(ObjectGraph graph, Output to) {
        snapshot().write(graph, to);
    }

    private SwarmSnapshot snapshot() {
        return new SwarmSnapshot(this, shards, workers, timing, starter);
    }

    /** The checkpointed state that belongs to no shard. */
    record Globals(
            NetworkConditions conditions,
            long startRound,
            BitSet dishonest,
            Map<Integer, Address> moved,
            Map<Integer, Long> renewed,
            Clocks clocks,
            KeyRings rings) {}

    Globals globals() {
        return new Globals(
                conditions,
                startRound,
                dishonest,
                population.moved(),
                population.renewed(),
                environment.clocks,
                environment.rings);
    }

    void globals(Globals kept) {
        conditions = kept.conditions;
        timing.conditions(conditions);
        startRound = kept.startRound;
        dishonest = kept.dishonest;
        population.moved().putAll(kept.moved);
        population.renewed().putAll(kept.renewed);
        environment.clocks = kept.clocks;
        environment.rings = kept.rings;
    }

    @Override
    public void close() {
        workers.close();
    }
}
