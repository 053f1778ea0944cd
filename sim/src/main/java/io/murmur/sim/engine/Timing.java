package io.murmur.sim.engine;

import io.murmur.sim.network.NetworkConditions;

/** A time model. It advances simulated time and decides when datagrams arrive and timers fire. */
interface Timing {
    /** Returns the number of delivery slots that it needs. */
    int slots();

    /** Sets the worker pool. Called once. */
    void attach(WorkerPool workers);

    /** Sets the network conditions from now on. */
    void conditions(NetworkConditions conditions);

    NetworkConditions conditions();

    /** Called between intervals, before a command runs on an agent. */
    void command();

    /** Sends a packet of the shard's current agent after a wait. Returns false if the network loses it. */
    boolean send(Shard from, int receiver, Packet datagram, long waitNanos);

    /** Schedules a timer for the shard's current agent. */
    void schedule(Shard of, long delayNanos, long token);

    /** Returns the simulated time, in nanoseconds since the Unix epoch. */
    long nowNanos();

    /** Completes the exchanges started by commands, as far as they belong to the previous interval. */
    default void settle() {}

    /** Advances simulated time by one gossip interval. */
    void advance();

    /** Advances simulated time to the next point at which commands can run. */
    default void step() {
        advance();
    }

    /** Returns this model's state between intervals, for a checkpoint. */
    long[] snapshot();

    /** Restores the state returned by {@link #snapshot}. */
    void restore(long[] mark);

    /** Returns the number of elapsed intervals. */
    long rounds();
}
