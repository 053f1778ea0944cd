package io.murmur.sim.engine;

import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Tracer;
import org.jspecify.annotations.Nullable;

/**
 * Observes the events of one shard's agents, for telemetry, a checker or a tracker. Called on the thread that is
 * processing the shard, so calls never overlap. Must not call back into an agent.
 */
@FunctionalInterface
public interface EventSink {
    /**
     * Called for each event.
     *
     * @param agent the agent's index in the swarm
     * @param nowNanos the agent's time, in nanoseconds since the Unix epoch
     */
    void observe(int agent, long nowNanos, Event event);

    /** Returns a sink for the agents' datagrams, or null. Called once, before the first event. */
    default @Nullable DatagramSink datagrams() {
        return null;
    }

    /** Returns what decides on the traces of the shard's agents. Called once, before the first event. */
    default Tracer tracer() {
        return Tracer.NONE;
    }

    /** Returns whether this sink needs the events of rounds and exchanges. They are the bulk of all events, and few sinks use them. */
    default boolean observesExchanges() {
        return true;
    }

    /** Returns a sink that ignores all events. */
    static EventSink none() {
        return new EventSink() {
            @Override
            public void observe(int agent, long nowNanos, Event event) {}

            @Override
            public boolean observesExchanges() {
                return false;
            }
        };
    }

    /** Creates a sink for each shard. */
    @FunctionalInterface
    interface Factory {
        /**
         * Returns the sink for a shard.
         *
         * @param first the index of the shard's first agent
         * @param count the number of agents in the shard
         */
        EventSink open(int first, int count);
    }
}
