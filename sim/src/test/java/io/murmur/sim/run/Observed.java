package io.murmur.sim.run;

import io.murmur.sim.check.Sample;
import io.murmur.sim.engine.EventSink;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.scenario.Scenario;
import io.murmur.sim.signal.OperationTracer;
import java.util.function.Consumer;

/** Runs a scenario while a test interferes with its swarm. */
final class Observed {
    private Observed() {}

    static Result run(Scenario scenario, Options.End end, Consumer<Swarm> afterRound) {
        RunObserver observer = new RunObserver() {
            @Override
            public EventSink open(int first, int count) {
                return EventSink.none();
            }

            @Override
            public void onRound(Swarm swarm) {
                afterRound.accept(swarm);
            }
        };
        Options options = new Options(1, scenario.agents() > Sample.COMPLETE_MAX ? 2 : 1, 0, end);
        return Simulation.run(
                scenario, options, Progress.NONE, OperationTracer.disabled((_, _) -> EventSink.none()), observer);
    }
}
