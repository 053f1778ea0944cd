package io.murmur.sim.chronicle;

import io.murmur.protocol.host.Event;
import io.murmur.sim.engine.DatagramSink;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.scenario.Scenario;
import org.jspecify.annotations.Nullable;

/**
 * Writes down one side of a run. The threads that work on the agents call {@link #took} and {@link #saw}, one thread at
 * a time for one agent. All other methods are called between two rounds.
 */
public interface RunListener extends AutoCloseable {
    /** Learns that a run is being prepared. */
    default void prepares(Scenario scenario) {}

    /** Takes the swarm of that run, before its first round. */
    default void begins(Swarm swarm) {}

    /** Learns that an update was written. */
    default void wrote(WrittenUpdate update) {}

    /**
     * Learns that an agent takes in an update. The writer does so, too. An agent that started again without its state
     * may do so again.
     *
     * @param from the id of the agent that sent it; 0 at the writer
     */
    default void took(WrittenUpdate update, int agent, long from, long nowNanos) {}

    /** Takes an event of an agent. The ends of exchanges are left out. */
    default void saw(int agent, long nowNanos, Event event) {}

    /** Returns what watches the agents' datagrams, or null. */
    default @Nullable DatagramSink datagrams() {
        return null;
    }

    /**
     * Learns how many live agents held an update at a time. The times of an update never go back.
     *
     * @param sinceNanos from the write on
     */
    default void held(WrittenUpdate update, long sinceNanos, long holders, long live) {}

    /** Learns that a round has passed. */
    default void passed(Swarm swarm) {}

    /** Learns that the run is over. */
    default void ends(Swarm swarm) {}

    /** Learns that no more runs follow. */
    @Override
    default void close() {}
}
