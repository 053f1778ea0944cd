package io.murmur.sim.engine;

import io.murmur.protocol.agent.Agent;
import io.murmur.sim.program.ProgramHooks;
import io.murmur.sim.program.SwarmPrograms;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/**
 * A few thousand consecutive agents, of which one runs at a time: the <em>current</em> one. The {@link EventLoop}
 * selects it and gives it an input, the {@link ShardHost} serves its calls, and the {@link ShardNetwork} carries its
 * datagrams.
 *
 * <p>An agent has an index in the swarm and a <em>local</em> one in its shard. Only one thread processes a shard at a
 * time.
 */
final class Shard {
    private final Environment environment;
    private final int index;
    private final int first;
    private final @Nullable Agent[] agents;
    private final ShardHost host;
    private final ProgramHooks programs;
    private final DatagramSink traffic;

    // A checkpoint replaces these, so no part may keep a reference to one.
    private boolean[] running;
    private ShardCounters counters = new ShardCounters();
    private ContentStores contents = new ContentStores();
    private Machines machines;
    private EventLoop loop;
    private ShardNetwork network;

    private Worker worker;
    private int currentLocal;
    private long nowNanos;

    /** A shard's state between intervals, without its agents. */
    @SuppressWarnings("ArrayRecordComponent") // serialised as it is and never compared
    record Snapshot(
            boolean[] running,
            ShardCounters counters,
            ContentStores contents,
            Machines machines,
            EventLoop loop,
            ShardNetwork network) {}

    Shard(Environment environment, int index, EventSink sink, Worker worker) {
        Plan plan = environment.plan;
        int count = plan.layout().count(index);
        this.environment = environment;
        this.index = index;
        this.worker = worker;
        first = plan.layout().first(index);
        agents = new Agent[count];
        running = new boolean[count];
        traffic = Objects.requireNonNullElse(sink.datagrams(), DatagramSink.NONE);
        machines = new Machines(plan.machines(), count);
        loop = new EventLoop(this, count);
        network = new ShardNetwork(this, environment, first, count);
        host = new ShardHost(this, environment, sink);
        SwarmPrograms all = plan.programs();
        programs = all == null ? ProgramHooks.NONE : all.open(host, plan.seed(), first, count);
    }

    // --- agents -----------------------------------------------------------------------------------------------------

    int index() {
        return index;
    }

    /** Returns the index in the swarm of the shard's first agent. */
    int first() {
        return first;
    }

    int count() {
        return agents.length;
    }

    /** Returns an agent, running or not, or null if it has never started. */
    @Nullable
    Agent agent(int local) {
        return agents[local];
    }

    /** Returns whether an agent has started and not stopped. It may be paused. */
    boolean running(int local) {
        return running[local];
    }

    /** Installs a new agent, which inherits neither the inputs nor the pair keys of a predecessor. */
    void install(int local, Agent agent) {
        loop.reset(local);
        if (agents[local] != null) {
            network.forgetKeys(local);
        }
        agents[local] = agent;
        running[local] = true;
    }

    void stop(int local) {
        running[local] = false;
        machines.discard(local);
        network.discard(local);
    }

    /** Frees the memory of a stopped agent. */
    void release(int local) {
        agents[local] = null;
        contents.clear(first + local);
        network.forgetKeys(local);
    }

    // --- the current agent ------------------------------------------------------------------------------------------

    /** Makes a running agent the current one, for an input at this time. */
    void select(int local, long now) {
        currentLocal = local;
        nowNanos = now;
    }

    /** Returns the current agent's index in the swarm. */
    int current() {
        return first + currentLocal;
    }

    int currentLocal() {
        return currentLocal;
    }

    Agent currentAgent() {
        return Objects.requireNonNull(agents[currentLocal]);
    }

    /** Returns the time of the current input. */
    long nowNanos() {
        return nowNanos;
    }

    /** Starts the program of the current agent, which has just started. */
    void startProgram() {
        programs.start(currentLocal, nowNanos);
    }

    /** Runs the callbacks that the current input has caused in its agent's program. */
    void settleProgram() {
        programs.afterInput(currentLocal, nowNanos);
    }

    // --- parts ------------------------------------------------------------------------------------------------------

    Environment environment() {
        return environment;
    }

    EventLoop loop() {
        return loop;
    }

    ShardHost host() {
        return host;
    }

    ShardNetwork network() {
        return network;
    }

    Machines machines() {
        return machines;
    }

    ProgramHooks programs() {
        return programs;
    }

    ContentStores contents() {
        return contents;
    }

    ShardCounters counters() {
        return counters;
    }

    DatagramSink traffic() {
        return traffic;
    }

    Worker worker() {
        return worker;
    }

    /** Attaches the worker of the thread that is about to process this shard. */
    void assign(Worker next) {
        worker = next;
    }

    // --- checkpoints ------------------------------------------------------------------------------------------------

    Snapshot snapshot() {
        loop.timers().trim();
        return new Snapshot(running, counters, contents, machines, loop, network);
    }

    /** Restores the state of a shard with the same agents. */
    void restore(Snapshot saved) {
        running = saved.running;
        counters = saved.counters;
        contents = saved.contents;
        machines = saved.machines;
        loop = saved.loop;
        network = saved.network;
    }

    /** Restores an agent that has already started. */
    void restore(int local, @Nullable Agent agent) {
        agents[local] = agent;
    }
}
