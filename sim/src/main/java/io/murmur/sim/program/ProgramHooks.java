package io.murmur.sim.program;

import io.murmur.protocol.host.Event;

/** What the engine tells the programs of one shard. Each call names the current agent by its index in the shard. */
public interface ProgramHooks {
    /** For agents that run no program. */
    ProgramHooks NONE = new ProgramHooks() {};

    /** Starts a new instance at an agent that has just started. */
    default void start(int agent, long now) {}

    /** Passes an agent's event to its program's driver. */
    default void observe(int agent, Event event) {}

    /** Runs the callbacks that the agent's last input has caused. */
    default void afterInput(int agent, long now) {}

    /** Handles a timer that a program {@linkplain ShardPrograms#owns owns}. */
    default void fire(int agent, long now, long token) {}
}
