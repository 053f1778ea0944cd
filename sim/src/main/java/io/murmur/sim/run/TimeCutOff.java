package io.murmur.sim.run;

import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.engine.TimingKind;
import io.murmur.sim.scenario.Fault;
import io.murmur.sim.scenario.Scenario;
import java.util.stream.IntStream;

/**
 * How long the live members of a tree could not reach the leader of the swarm.
 *
 * @param share the fraction of their time
 * @param peak the largest fraction of them in one round
 * @param overstated whether the run has loss in lockstep timing, which costs leases that network timing keeps
 */
public record TimeCutOff(double share, double peak, boolean overstated) {
    /** Adds up the rounds of a run. */
    static final class Meter {
        private long memberRounds;
        private long cutOffRounds;
        private double peak;

        void onRound(Swarm swarm, IntStream agents) {
            int members = 0;
            int cutOff = 0;
            for (int index : agents.toArray()) {
                Hierarchy tree = UpdateTracker.judged(swarm, index) ? swarm.hierarchy(index) : null;
                if (tree != null && tree.persistedGroup() != 0) {
                    members++;
                    cutOff += tree.isCutOff() ? 1 : 0;
                }
            }
            memberRounds += members;
            cutOffRounds += cutOff;
            peak = Math.max(peak, (double) cutOff / Math.max(1, members));
        }

        TimeCutOff result(Scenario scenario) {
            boolean lossy = scenario.network().lossMax() > 0
                    || scenario.faults().stream().anyMatch(Fault.Loss.class::isInstance);
            return new TimeCutOff(
                    (double) cutOffRounds / Math.max(1, memberRounds),
                    peak,
                    lossy && scenario.timing() == TimingKind.LOCKSTEP);
        }
    }
}
