package io.murmur.sim.run;

import io.murmur.sim.check.Violation;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.engine.TimingKind;
import io.murmur.sim.program.ProgramFailure;
import io.murmur.sim.program.ProgramSummary;
import io.murmur.sim.program.ProgramSummary.End;
import io.murmur.sim.program.SwarmPrograms;
import io.murmur.sim.scenario.Scenario;
import java.util.List;
import java.util.function.BooleanSupplier;

/**
 * Decides how long the programs of a run last. They stop after their duration. The agents then run on until they agree,
 * so that the scenario's expectations can be checked.
 */
final class ProgramRun {
    /** Without a duration, programs stop this long after the scenario's last fault or write. */
    private static final long DEFAULT_NANOS = 60_000_000_000L;

    private static final double NANOS = 1e9;

    private final Scenario scenario;
    private final SwarmPrograms programs;
    private final Swarm swarm;
    private final long intervalNanos;
    private final boolean timed;
    private final long stopRound;
    private long writes;

    ProgramRun(Scenario scenario, SwarmPrograms programs, Swarm swarm) {
        this.scenario = scenario;
        this.programs = programs;
        this.swarm = swarm;
        this.intervalNanos = swarm.plan().settings().gossip().intervalNanos();
        this.timed = scenario.program().durationNanos() > 0;
        this.stopRound = timed
                ? Math.ceilDiv(scenario.program().durationNanos(), intervalNanos)
                : scenario.quiescentFrom() + DEFAULT_NANOS / intervalNanos;
    }

    /** Returns the limit of the run: the programs' time, and then as long as the scenario allows for settling. */
    long roundsMax() {
        return Math.max(scenario.roundsMax(), stopRound + Math.max(0, scenario.roundsMax() - scenario.quiescentFrom()));
    }

    /** Ends a round. Returns whether the programs caused a write in it. */
    boolean onRound() {
        programs.collect(swarm.rounds());
        if (isStopped()) {
            programs.stop();
        }
        long before = writes;
        writes = programs.writes();
        return writes > before;
    }

    private boolean isStopped() {
        return swarm.rounds() >= stopRound;
    }

    /**
     * Returns whether the programs have nothing more to do, and stops them if so.
     *
     * @param spread tests whether all writes have reached all agents
     */
    boolean finish(BooleanSupplier spread) {
        boolean over = (isStopped()
                        || (!timed
                                && programs.areIdle(
                                        swarm::running, Swarm.EPOCH_NANOS + swarm.rounds() * intervalNanos)))
                && (writes == 0 || spread.getAsBoolean());
        if (over) {
            programs.stop();
        }
        return over;
    }

    boolean failed() {
        return programs.failures() > 0;
    }

    /** Returns the first failure, or nothing. */
    List<Violation> violations() {
        ProgramFailure failure = programs.failure();
        int others = programs.failures() - 1;
        return failure == null
                ? List.of()
                : List.of(violation(scenario, failure, others == 0 ? "" : " (and at " + others + " more)"));
    }

    /** Names a failure's agent and round. Rounds count from 1, as in {@code sim replay}; 0 is before the first. */
    static Violation violation(Scenario scenario, ProgramFailure failure, String suffix) {
        long sinceStart = failure.nanos() - Swarm.EPOCH_NANOS;
        boolean atStart = sinceStart == 0 && scenario.timing() != TimingKind.LOCKSTEP;
        long round = Math.floorDiv(sinceStart, scenario.settings().gossip().intervalNanos()) + 1;
        return new Violation(
                "the program failed",
                atStart ? 0 : round,
                "at agent " + failure.agent() + suffix + ", " + failure.what());
    }

    ProgramSummary summary() {
        programs.collect(swarm.rounds());
        End end = failed() ? End.FAILED : timed ? End.DURATION : isStopped() ? End.LIMIT : End.IDLE;
        return programs.summary(Math.min(swarm.rounds(), stopRound) * intervalNanos / NANOS, end);
    }
}
