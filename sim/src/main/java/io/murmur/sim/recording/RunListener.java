package io.murmur.sim.recording;

import io.murmur.protocol.host.Event;
import io.murmur.sim.engine.DatagramSink;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.scenario.Scenario;
import org.jspecify.annotations.Nullable;

/**
 * Records one aspect of a run. Worker threads call {@link #onApply} and {@link #onEvent} concurrently, but never for the same
 * agent. All other methods are called between rounds.
 */
public interface RunListener extends AutoCloseable {
    /** Called before the swarm of a run is built. */
    default void onPrepare(Scenario scenario) {}

    /** Called before the first round. */
    default void onStart(Swarm swarm) {}

    /** Called when an update is written. */
    default void onWrite(WrittenUpdate update) {}

    /**
     * Called when an agent, including the writer, applies an update. An agent that restarts without its state may apply
     * it again.
     *
     * @param from the sender's id; 0 for the writer
     */
    default void onApply(WrittenUpdate update, int agent, long from, long nowNanos) {}

    /** Called for each event of an agent, except the ends of exchanges. */
    default void onEvent(int agent, long nowNanos, Event event) {}

    /** Returns a sink for the agents' datagrams, or null if none is needed. */
    default @Nullable DatagramSink datagrams() {
        return null;
    }

    /**
     * Reports how many live agents had an update at a given time. For each update, times never decrease.
     *
     * @param sinceNanos time since the write
     */
    default void onProgress(WrittenUpdate update, long sinceNanos, long holders, long live) {}

    /** Called after each round. */
    default void onRoundEnd(Swarm swarm) {}

    /** Called after the last round. */
    default void onFinish(Swarm swarm) {}

    /** Called after the last run. */
    @Override
    default void close() {}
}
