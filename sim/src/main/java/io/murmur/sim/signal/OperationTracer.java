package io.murmur.sim.signal;

import io.murmur.sim.engine.EventSink;
import io.murmur.sim.engine.Swarm;

/** Observes every operation of a run and accounts for them at the end. */
public interface OperationTracer extends EventSink.Factory {
    /**
     * Returns the accounting. Call after the last operation.
     *
     * @param operations the number of operations that the engine counted
     */
    TracingResult account(long operations);

    /** Called after each round, on the thread that drives the run. */
    default void onRound(Swarm swarm) {}

    /** Returns a tracer that produces no telemetry and only forwards events to {@code sinks}. */
    static OperationTracer disabled(EventSink.Factory sinks) {
        return new OperationTracer() {
            @Override
            public EventSink open(int first, int count) {
                return sinks.open(first, count);
            }

            @Override
            public TracingResult account(long operations) {
                return TracingResult.off(operations);
            }
        };
    }
}
