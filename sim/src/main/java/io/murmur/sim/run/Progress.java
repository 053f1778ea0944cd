package io.murmur.sim.run;

import io.murmur.sim.engine.TimingKind;
import io.murmur.sim.scenario.Fault;
import io.murmur.sim.scenario.Scenario;
import io.murmur.sim.scenario.Workload;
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
     * @param growsUntil the round by which all agents have joined; 0 unless the swarm grows
     * @param places the number of agents by then
     * @param roundSeconds the simulated length of a round if time is continuous; 0 in lock-step
     * @param faultsUntil the first round after all faults
     * @param writesUntil the first round after all writes; 0 if there are none
     */
    record Schedule(
            long roundsMin,
            long roundsMax,
            long growsUntil,
            long places,
            double roundSeconds,
            long faultsUntil,
            long writesUntil) {
        static Schedule of(Scenario scenario, long roundsMax) {
            long growsUntil = scenario.faults().stream()
                    .filter(Fault.Join.class::isInstance)
                    .mapToLong(Fault::to)
                    .max()
                    .orElse(0);
            // under churn, or with few newcomers, the number of agents says nothing about progress
            boolean grows = scenario.places() >= 2L * scenario.agents()
                    && scenario.faults().stream()
                            .filter(fault -> fault instanceof Fault.Crash || fault instanceof Fault.Leave)
                            .allMatch(fault -> fault.from() >= growsUntil);
            long roundNanos = scenario.timing() == TimingKind.LOCKSTEP
                    ? 0
                    : scenario.settings().gossip().intervalNanos();
            Workload workload = scenario.workload();
            return new Schedule(
                    Math.min(scenario.quiescentFrom() + 1L, roundsMax),
                    roundsMax,
                    grows ? Math.min(growsUntil, roundsMax) : 0,
                    scenario.places(),
                    roundNanos / 1e9,
                    Math.min(scenario.faultsEnd(), roundsMax),
                    workload.writesAny() ? Math.min(workload.to() + 1L, roundsMax) : 0);
        }

        /** Returns the phase of a round, which is {@code afterwards} once nothing more is scheduled. */
        Phase phase(long round, Phase afterwards) {
            if (round < faultsUntil) {
                return round < growsUntil ? Phase.GROWTH : Phase.FAULTS;
            }
            if (round < writesUntil) {
                return round + 1 < writesUntil ? Phase.WORKLOAD : Phase.SPREADING;
            }
            return afterwards;
        }
    }

    /** Called when a phase starts, and before each of its rounds. */
    default void entered(Phase phase) {}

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

    /** Called when the result is complete. Files may still have to be written. */
    default void finishing() {}
}
