package io.murmur.sim.run;

import io.murmur.sim.engine.TimingKind;
import io.murmur.sim.scenario.Fault;
import io.murmur.sim.scenario.Scenario;
import java.util.function.DoubleSupplier;

/** Receives a run's progress, on the thread that drives the run. */
public interface Progress {
    /** Ignores progress. */
    Progress NONE = new Progress() {};

    /**
     * What is known about a run's length. It ends as soon as its expectations are decided, so there are only bounds.
     *
     * @param roundsMin the run lasts at least until this round, which follows its last fault and write
     * @param roundsMax the round limit
     * @param growsUntil the round by which all agents have joined; 0 if none join
     * @param places the number of agents by then
     * @param roundSeconds the simulated length of a round if time is continuous; 0 in lock-step
     */
    record Schedule(long roundsMin, long roundsMax, long growsUntil, long places, double roundSeconds) {
        static Schedule of(Scenario scenario, long roundsMax) {
            long growsUntil = scenario.faults().stream()
                    .filter(Fault.Join.class::isInstance)
                    .mapToLong(Fault::to)
                    .max()
                    .orElse(0);
            long roundNanos = scenario.timing() == TimingKind.LOCKSTEP
                    ? 0
                    : scenario.settings().gossip().intervalNanos();
            return new Schedule(
                    Math.min(scenario.quiescentFrom() + 1L, roundsMax),
                    roundsMax,
                    Math.min(growsUntil, roundsMax),
                    scenario.places(),
                    roundNanos / 1e9);
        }
    }

    /** Called before the swarm is created or restored. */
    default void settingUp() {}

    /**
     * Called when the swarm is set up.
     *
     * @param rounds the elapsed rounds, with their fraction. Any thread may read it, and may get an earlier value
     */
    default void started(Schedule schedule, DoubleSupplier rounds) {}

    /**
     * Called before the first round, and after each.
     *
     * @param live the number of live agents
     * @param holders how many of them have the last tracked update; 0 before the first
     */
    default void passed(long live, long holders) {}

    /** Called after the last round. Final checks follow, and a tree may run on until it is quiet. */
    default void finishing() {}
}
