package io.murmur.sim.run;

import io.murmur.sim.engine.Swarm;
import java.util.EnumMap;
import java.util.Map;

/** Attributes all of a run's wall-clock time to phases, and reports each to its {@link Progress}. */
final class PhaseTimer {
    private static final double NANOS = 1e9;

    private final Progress progress;
    private final Map<Phase, Double> seconds = new EnumMap<>(Phase.class);
    private Phase phase = Phase.SETUP;
    private long sinceNanos = System.nanoTime();

    PhaseTimer(Progress progress) {
        this.progress = progress;
        progress.entered(phase);
    }

    void enter(Phase next) {
        long now = System.nanoTime();
        seconds.merge(phase, (now - sinceNanos) / NANOS, Double::sum);
        sinceNanos = now;
        phase = next;
        progress.entered(next);
    }

    RunTimes finish(Swarm swarm) {
        enter(Phase.CHECKS);
        progress.finishing();
        long roundNanos = swarm.plan().settings().gossip().intervalNanos();
        return new RunTimes(swarm.rounds(), swarm.rounds() * roundNanos / NANOS, seconds);
    }
}
