package io.murmur.sim.run;

import io.murmur.protocol.state.Entry;
import io.murmur.sim.engine.EventSink;
import io.murmur.sim.engine.Swarm;

/**
 * Observes a run in detail, for recordings and reports, without affecting it. Its sinks receive every event of every
 * agent. Its methods are called between rounds, on the thread that drives the run.
 */
public interface Chronicler extends EventSink.Factory {
    /** Observes nothing. */
    Chronicler NONE = new Chronicler() {
        @Override
        public EventSink open(int first, int count) {
            return EventSink.none();
        }
    };

    /** Called before the first round. The agents may already have processed inputs. */
    default void begins(Swarm swarm) {}

    /**
     * Called after each round with the number of live agents that have an update, until all or none do.
     *
     * @param live the number of live agents
     */
    default void held(Entry update, long holders, long live) {}

    /** Called after each round. */
    default void passed(Swarm swarm) {}

    /** Called when the run has finished. The agents can still be inspected. */
    default void ends(Swarm swarm) {}
}
