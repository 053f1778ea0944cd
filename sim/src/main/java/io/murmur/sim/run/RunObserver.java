package io.murmur.sim.run;

import io.murmur.protocol.state.Entry;
import io.murmur.sim.engine.EventSink;
import io.murmur.sim.engine.Swarm;

/**
 * Observes a run in detail, for recordings and reports, without affecting it. Its sinks receive every event of every
 * agent. Its methods are called between rounds, on the thread that drives the run.
 */
public interface RunObserver extends EventSink.Factory {
    /** Observes nothing. */
    RunObserver NONE = new RunObserver() {
        @Override
        public EventSink open(int first, int count) {
            return EventSink.none();
        }
    };

    /** Called before the first round. The agents may already have processed inputs. */
    default void onStart(Swarm swarm) {}

    /** Called when the workload has written an update, before any agent receives it. */
    default void onWorkloadWrite(Entry update, int writer, long nowNanos) {}

    /**
     * Called after each round with the number of live agents that have an update, until all or none do.
     *
     * @param live the number of live agents
     */
    default void onSpread(Entry update, long holders, long live) {}

    /** Called after each round. */
    default void onRound(Swarm swarm) {}

    /** Called when the run has finished. The agents can still be inspected. */
    default void onFinish(Swarm swarm) {}
}
