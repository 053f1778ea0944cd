package io.murmur.sim.engine;

import static io.murmur.protocol.random.SplitMix64.mix;

import com.esotericsoftware.kryo.io.Input;
import com.esotericsoftware.kryo.io.Output;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.agent.EntryDraft;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.host.Extension;
import io.murmur.protocol.host.SeedList;
import io.murmur.protocol.membership.Departure;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.sim.network.NetworkConditions;
import io.murmur.sim.network.ZoneRange;
import io.murmur.sim.snapshot.ObjectGraph;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Objects;
import java.util.function.Consumer;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * All agents, and the commands that act on them between two intervals. One thread may call it. It has threads of its
 * own for the agents' work.
 */
public final class Swarm implements AutoCloseable {
    /** The time at which every simulation begins, in nanoseconds since the Unix epoch: 2026-01-01T00:00:00Z. */
    public static final long EPOCH_NANOS = 1_767_225_600_000_000_000L;

    private final Plan plan;
    private final Population population;
    private final Shard.Layout layout;
    private final Shard[] shards;
    private final ChunkPool chunks = new ChunkPool();
    private final WorkerPool workers;
    private final Timing timing;
    private final Seals seals;
    private final AgentFactory factory;
    /** Null in a flat swarm. */
    private final @Nullable GroupLayout tree;
    /** Null unless datagrams tell the time. */
    private @Nullable Clocks clocks;

    private NetworkConditions conditions;
    private boolean whole = true;
    private long disturbed;
    /** The interval in which the scenario began. */
    private long begun;

    /** Makes a swarm without agents. */
    private Swarm(EventSink.Factory sinks, Plan plan) {
        this.plan = plan;
        conditions = plan.conditions();
        population = new Population(plan.seed(), plan.conditions().regions());
        layout = new Shard.Layout(plan.places(), plan.shardSize());
        timing = switch (plan.timing()) {
            case LOCKSTEP -> new Lockstep(EPOCH_NANOS, intervalNanos(), plan.conditions());
            case NETWORK -> new Continuous(EPOCH_NANOS, intervalNanos(), plan.conditions());
        };
        shards = new Shard[layout.shards()];
        workers = new WorkerPool(Math.min(plan.threads(), shards.length), shards, chunks);
        for (int i = 0; i < shards.length; i++) {
            EventSink sink = sinks.open(layout.first(i), layout.count(i));
            shards[i] = new Shard(layout, i, timing.slots(), timing, sink, workers.caller());
        }
        timing.begin(shards, workers);
        seals = new Seals(mix(plan.seed(), 0x5EA1));
        factory = new AgentFactory(plan, population, seals);
        factory.equip(shards);
        tree = plan.hierarchy() == null || plan.agents() == 0 ? null : GroupLayout.of(plan.agents());
    }

    /** Makes and starts the agents. */
    public Swarm(Plan plan, EventSink.Factory sinks) {
        this(sinks, plan);
        populate();
    }

    /**
     * Takes up a swarm that {@link #write} has written. The plan must have the same places, timing, seed and shard size.
     */
    public Swarm(Plan plan, EventSink.Factory sinks, ObjectGraph graph, Input from) {
        this(sinks, plan);
        image().read(graph, from);
    }

    private void populate() {
        if (plan.agents() == 0) {
            return;
        }
        FormedTree formed = factory.formedTree();
        Roster everybody = formed == null ? population.roster(0, plan.agents()) : Roster.empty();
        timing.command();
        workers.each(shard -> {
            for (int place = 0; place < shard.count(); place++) {
                int index = shard.first() + place;
                if (index < plan.agents()) {
                    Roster roster = formed == null ? everybody : formed.roster(index);
                    Extension.Factory extension =
                            formed == null ? Extension.Factory.NONE : formed.of(index, factory.store(shard));
                    shard.settle(place, factory.first(shard, index, roster, extension));
                    shard.act(place, nowNanos(), agent -> agent.start(nowNanos(), SeedList.of(List.of())));
                }
            }
        });
    }

    // --- what can be done to an agent ------------------------------------------------------------------------------

    /** Lets an agent write a value. Returns null if it does not run. */
    public @Nullable Outcome put(int index, byte[] key, byte[] value) {
        Outcome[] outcome = new Outcome[1];
        command(index, agent -> outcome[0] = agent.put(nowNanos(), key, value, Scope.SWARM));
        return outcome[0];
    }

    /** Lets an agent write a value that may end by itself. Returns null if it does not run. */
    public @Nullable Outcome write(int index, EntryDraft draft) {
        Outcome[] outcome = new Outcome[1];
        command(index, agent -> outcome[0] = agent.write(nowNanos(), draft, null));
        return outcome[0];
    }

    /** Lets an agent delete a key. Returns null if it does not run. */
    public @Nullable Outcome delete(int index, byte[] key) {
        Outcome[] outcome = new Outcome[1];
        command(index, agent -> outcome[0] = agent.delete(nowNanos(), key, Scope.SWARM));
        return outcome[0];
    }

    /** Tells an agent its seeds, in place of those that it knows. */
    public void tell(int index, List<Integer> seeds) {
        command(
                index,
                agent -> agent.seeds(
                        nowNanos(),
                        SeedList.of(seeds.stream().map(Population::address).toList())));
    }

    /** Lets an agent leave gracefully. */
    public void leave(int index) {
        command(index, agent -> agent.leave(nowNanos()));
    }

    /** Has all datagrams tell what their sender's wall clock shows. */
    public void tellTime() {
        Clocks all = new Clocks(places());
        clocks = all;
        for (Shard shard : shards) {
            shard.tell(all);
        }
    }

    /**
     * Sets the wall clock of an agent's machine so far ahead of true time. This has an effect only if datagrams tell
     * the time.
     */
    public void clock(int index, long aheadNanos) {
        Objects.requireNonNull(clocks, "nobody tells the time").set(index, aheadNanos);
        command(index, agent -> agent.clock(nowNanos(), 0, aheadNanos));
    }

    /**
     * Has an agent stand still until it resumes: nothing happens to it, and it does nothing.
     *
     * @param reachable whether datagrams wait for it, as if its machine were busy; otherwise they are lost, as if it slept
     */
    public void halt(int index, boolean reachable) {
        shardOf(index).halt(placeOf(index), reachable);
    }

    /** Returns whether an agent stands still. */
    public boolean halted(int index) {
        return shardOf(index).halted(placeOf(index));
    }

    /** Returns whether an agent's machine sleeps. */
    public boolean asleep(int index) {
        return shardOf(index).asleep(placeOf(index));
    }

    /**
     * Lets an agent go on that stood still.
     *
     * @param sleptNanos how long its machine slept, or 0
     */
    public void resume(int index, long sleptNanos) {
        disturbed = rounds();
        timing.command();
        Shard shard = shardOf(index);
        shard.lend(workers.caller());
        shard.resume(placeOf(index), nowNanos(), agent -> {
            if (sleptNanos > 0 || clocks != null) {
                agent.clock(nowNanos(), sleptNanos, clocks == null ? 0 : clocks.ahead(index));
            }
        });
    }

    /** Has an agent lie from now on, or no longer. Its host then changes what the agent sends. */
    public void lie(int index, boolean lies) {
        shardOf(index).lie(placeOf(index), lies, mix(plan.seed(), 0x11E5));
    }

    /** Returns how many lies agents have told. */
    public long lies() {
        return Arrays.stream(shards).mapToLong(Shard::lies).sum();
    }

    /** Says whether an agent's disk is full. If it is, nothing is kept of the agent until it is no longer. */
    public void disk(int index, boolean full) {
        Agent agent = agent(index);
        if (agent != null) {
            factory.disk(index, agent, full, running(index));
        }
    }

    /** Gives an agent a datagram that no agent sent. */
    public void inject(int index, int allegedSender, byte[] bytes) {
        Address from = Population.address(allegedSender);
        command(index, agent -> agent.receive(nowNanos(), from, bytes, 0, bytes.length));
    }

    /** Stops an agent without a farewell. */
    public void crash(int index) {
        disturbed = rounds();
        shardOf(index).stop(placeOf(index));
    }

    /**
     * Starts an agent that knows only seeds. If it ran before, its host has kept its incarnation and its last version,
     * and nothing else.
     */
    public void enter(int index, List<Integer> seeds) {
        enter(index, seeds, false);
    }

    /**
     * Starts an agent as {@link #enter(int, List)} does.
     *
     * @param kept whether its host also kept its entries, its members, its group and its elections
     */
    public void enter(int index, List<Integer> seeds, boolean kept) {
        Shard shard = shardOf(index);
        Agent before = shard.agent(placeOf(index));
        Agent resumed = kept ? before : null;
        shard.settle(placeOf(index), factory.next(shard, index, before, kept));
        if (clocks != null) {
            clocks.set(index, 0);
        }
        List<Address> addresses = new ArrayList<>();
        seeds.forEach(seed -> addresses.add(Population.address(seed)));
        if (resumed != null) {
            addresses.addAll(Memory.peers(resumed));
        }
        List<Departure> dead = resumed == null ? List.of() : resumed.dead();
        command(index, agent -> {
            agent.start(nowNanos(), SeedList.of(addresses));
            agent.await(nowNanos(), dead);
        });
    }

    /** Lets a command act on an agent, if it runs. */
    void command(int index, Consumer<Agent> deed) {
        disturbed = rounds();
        timing.command();
        Shard shard = shardOf(index);
        shard.lend(workers.caller());
        shard.act(placeOf(index), nowNanos(), deed);
    }

    private Shard shardOf(int index) {
        return shards[layout.shardOf(index)];
    }

    private int placeOf(int index) {
        return index % layout.shardSize();
    }

    // --- time and network ------------------------------------------------------------------------------------------

    /** Finishes the exchanges that commands have begun, as far as they belong to the last interval. */
    public void settle() {
        timing.settle();
    }

    /** Lets one gossip interval pass. */
    public void advance() {
        timing.advance();
    }

    public void conditions(NetworkConditions next) {
        disturbed = rounds();
        conditions = next;
        whole = next.cuts().isEmpty();
        timing.conditions(next);
    }

    public long nowNanos() {
        return timing.nowNanos();
    }

    /** Returns how many gossip intervals have passed since the scenario began. */
    public long rounds() {
        return timing.rounds() - begun;
    }

    /** Returns how many gossip intervals have passed since the swarm began. */
    public long age() {
        return timing.rounds();
    }

    /** Counts intervals from now on, for another scenario that begins. */
    public void begin() {
        begun = timing.rounds();
        disturbed = 0;
    }

    private long intervalNanos() {
        return plan.settings().gossip().intervalNanos();
    }

    // --- what is to be seen ----------------------------------------------------------------------------------------

    /** Returns the number of places for agents. */
    public int places() {
        return plan.places();
    }

    public Plan plan() {
        return plan;
    }

    public Population population() {
        return population;
    }

    /** Returns the agent with an index in its present or last life, or null before its first. */
    public @Nullable Agent agent(int index) {
        return shardOf(index).agent(placeOf(index));
    }

    public boolean running(int index) {
        return shardOf(index).running(placeOf(index));
    }

    /** Returns how many lives the agent with an index has begun, modulo 256. */
    public int life(int index) {
        return shardOf(index).life(placeOf(index));
    }

    /** Returns the first leaders of a tree's groups. There are none in a flat swarm. */
    public List<Integer> leaders() {
        GroupLayout formed = tree;
        return formed == null
                ? List.of()
                : IntStream.range(0, formed.groups()).map(formed::first).boxed().toList();
    }

    /**
     * Returns the zones of a tree, each of neighbouring agents. They are the units of level 1, or tenths of the groups
     * if there is only one unit.
     */
    public List<ZoneRange> zones() {
        GroupLayout formed = tree;
        return formed == null
                ? List.of()
                : IntStream.range(0, formed.units())
                        .mapToObj(unit -> new ZoneRange(
                                formed.first(formed.firstGroupOf(unit)), formed.first(formed.firstGroupOf(unit + 1))))
                        .toList();
    }

    /** Returns whether the network is free of partitions. */
    public boolean whole() {
        return whole;
    }

    /** Returns the round in which a command or a fault last acted on an agent or on the network. */
    public long disturbed() {
        return disturbed;
    }

    /** Returns the longest queue of any step: datagrams that waited for one agent, or timers per agent in a shard. */
    public long longestQueue() {
        long longest = 0;
        for (Shard shard : shards) {
            longest = Math.max(longest, shard.tally().longestQueue);
            longest = Math.max(longest, shard.timers().size() / shard.count());
        }
        return longest;
    }

    /** Returns how many datagrams an agent has sent so far. */
    public int sent(int index) {
        return shardOf(index).sent(placeOf(index));
    }

    /** Returns how many datagrams with entries an agent has sent so far. */
    public int payloads(int index) {
        return shardOf(index).payloads(placeOf(index));
    }

    /** Returns whether an entry is sealed by the owner that it names. */
    public boolean genuine(Entry entry) {
        return seals.genuine(entry);
    }

    public Figures figures() {
        ShardTally sum = new ShardTally();
        for (Shard shard : shards) {
            sum.add(shard.tally());
        }
        return new Figures(sum, chunks.bytes(), workers.cpuNanos());
    }

    /**
     * Returns a fingerprint of the whole run up to now: of every input of every agent, and of what each agent holds.
     */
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
        long sum = shard.tally().fingerprint();
        for (int place = 0; place < shard.count(); place++) {
            Agent agent = shard.agent(place);
            if (agent != null) {
                long held = mix(agent.state().root().prefix(), agent.roster().digest(), agent.lastVersion());
                sum += mix(shard.first() + place, held, shard.sent(place));
            }
        }
        return sum;
    }

    /** Begins the objects of a swarm that is to be written or read, with what is around it. */
    public static ObjectGraph graph() {
        return new ObjectGraph(SwarmImage::isPart);
    }

    /** Writes the agents between two intervals, with all that is under way between them. */
    public void write(ObjectGraph graph, Output to) {
        image().write(graph, to);
    }

    private SwarmImage image() {
        return new SwarmImage(this, shards, timing, factory);
    }

    /** What is to be kept of the swarm beside its shards. */
    record Course(
            NetworkConditions conditions,
            boolean whole,
            long disturbed,
            long begun,
            @Nullable Clocks clocks) {}

    Course course() {
        return new Course(conditions, whole, disturbed, begun, clocks);
    }

    void course(Course kept) {
        conditions = kept.conditions;
        timing.conditions(conditions);
        whole = kept.whole;
        disturbed = kept.disturbed;
        begun = kept.begun;
        clocks = kept.clocks;
        for (Shard shard : shards) {
            shard.tell(kept.clocks);
        }
    }

    @Override
    public void close() {
        workers.close();
    }
}
