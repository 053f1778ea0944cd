package io.murmur.sim.scenario;

import io.murmur.sim.engine.JobPlan;
import io.murmur.sim.engine.MachinePlan;
import io.murmur.sim.merging.MergingPlan;
import io.murmur.sim.network.Regions;
import java.util.ArrayList;
import java.util.List;

/**
 * Finds the parts of a scenario that have no effect: a fault after the last round, a join without free places, an
 * expectation with nothing to check. Such a run would pass without testing anything.
 */
final class ScenarioValidator {
    private final Scenario scenario;
    private final List<String> problems = new ArrayList<>();

    private ScenarioValidator(Scenario scenario) {
        this.scenario = scenario;
    }

    /**
     * Returns a message for each part that has no effect.
     *
     * @param listed the repetitions of each item under {@code faults}
     */
    static List<String> problems(Scenario scenario, List<List<Fault>> listed) {
        ScenarioValidator validator = new ScenarioValidator(scenario);
        validator.faults(listed);
        validator.machines();
        validator.workload();
        validator.jobs();
        validator.flood();
        validator.expectations();
        validator.problems.addAll(OperationValidator.problems(scenario));
        return List.copyOf(validator.problems);
    }

    private void faults(List<List<Fault>> listed) {
        for (int i = 0; i < listed.size(); i++) {
            Fault fault = listed.get(i).getLast();
            if (fault.from() >= scenario.roundsMax()) {
                String last = listed.get(i).size() > 1 ? " for the last time" : "";
                problems.add("faults[" + i + "] begins" + last + " at round " + fault.from() + ", but " + end());
            }
            if (affectsNoAgent(fault)) {
                problems.add("faults[" + i + "] hits no agent: give it a share or a count");
            }
            for (String region : fault.regions()) {
                if (!isPopulated(region)) {
                    problems.add("faults[" + i + "] affects " + region + ", which has no agents");
                }
            }
            if (fault.addsAgents() && scenario.places() == scenario.agents()) {
                problems.add("faults[" + i + "] has agents join, but places leaves no room for any: leave places out,"
                        + " or make it larger than agents");
            }
        }
    }

    /** Returns whether a fault selects no agents. */
    private static boolean affectsNoAgent(Fault fault) {
        return switch (fault) {
            case Fault.Crash crash -> !crash.of().isOne() && crash.share() == 0 && crash.count() == 0;
            case Fault.Leave leave -> leave.share() == 0 && leave.count() == 0;
            case Fault.Partition cut -> cut.share() == 0;
            case Fault.Clock clock -> clock.share() == 0;
            case Fault.Sleep sleep -> sleep.share() == 0 && sleep.count() == 0;
            case Fault.Slow slow -> slow.share() == 0 && slow.count() == 0;
            case Fault.Pause pause -> pause.share() == 0 && pause.count() == 0;
            case Fault.FullDisk disk -> disk.share() == 0 && disk.count() == 0;
            case Fault.Lie lie -> lie.share() == 0 && lie.count() == 0;
            case Fault.CutOff _,
                    Fault.Restart _,
                    Fault.Forget _,
                    Fault.Skip _,
                    Fault.Loss _,
                    Fault.Join _,
                    Fault.Replace _,
                    Fault.Hostile _,
                    Fault.Load _ -> false;
        };
    }

    /** Returns whether a region has agents, or can get some through joins. */
    private boolean isPopulated(String region) {
        Regions regions = scenario.network().regions();
        return (long) regions.names().indexOf(region) * regions.block() < scenario.places();
    }

    private void machines() {
        if (!scenario.machines().isSet() && !scenario.machines().equals(MachinePlan.NONE)) {
            problems.add("machines limits nothing: give it agents");
        }
    }

    private void workload() {
        MergingPlan merging = scenario.workload().merging();
        if (merging.perRound() == 0 && !merging.equals(MergingPlan.NONE)) {
            problems.add("workload.merging changes nothing: give it perRound");
        }
        if ((writes() || merging.perRound() > 0) && scenario.workload().from() >= scenario.roundsMax()) {
            problems.add("workload begins at round " + scenario.workload().from() + ", but " + end());
        }
    }

    private void jobs() {
        JobPlan jobs = scenario.jobs();
        int needed = scenario.faultsEnd() + JobPlan.FORGET_ROUNDS;
        if (!jobs.isSet() && !jobs.equals(JobPlan.NONE)) {
            problems.add("jobs starts none: give it perRound");
        } else if (jobs.isSet() && needed > scenario.roundsMax()) {
            problems.add("jobs are checked until round " + needed + ", but " + end());
        }
    }

    private void flood() {
        Flood flood = scenario.flood();
        int needed = flood.to() + flood.lagRoundsMax();
        if (!flood.isSet() && !flood.equals(Flood.NONE)) {
            problems.add("flood writes nothing: give it agents");
        } else if (flood.isSet() && needed > scenario.roundsMax()) {
            problems.add("flood is checked until round " + needed + ", but " + end());
        }
    }

    private String end() {
        return "the run ends at round " + scenario.roundsMax() + " (roundsMax)";
    }

    private boolean writes() {
        return scenario.workload().perRound() > 0;
    }

    private void expectations() {
        Expectations expected = scenario.expectations();
        boolean crashes = scenario.faults().stream().anyMatch(Fault.Crash.class::isInstance);
        boolean deletes = writes() && scenario.workload().deletes() > 0;
        boolean tree = scenario.topology() == Topology.HIERARCHICAL;
        require(expected.deadKnownWithinRounds() > 0, "deadKnownWithinRounds", crashes, "no fault crashes an agent");
        require(expected.keysGoneWithinRounds() > 0, "keysGoneWithinRounds", deletes, "workload deletes nothing");
        require(expected.deletionsSurvive(), "deletionsSurvive", deletes, "workload deletes nothing");
        require(expected.convergedWithinRounds() > 0, "convergedWithinRounds", writes(), "workload writes nothing");
        require(expected.heldWithinRounds() > 0, "heldWithinRounds", writes(), "workload writes nothing");
        boolean faults = !scenario.faults().isEmpty();
        require(expected.recoveredWithinRounds() > 0, "recoveredWithinRounds", faults, "there are no faults");
        require(expected.writesSurvive(), "writesSurvive", writes(), "workload writes nothing");
        require(expected.noWriteLost(), "noWriteLost", writes(), "workload writes nothing");
        require(expected.groupsWithinRounds() > 0, "groupsWithinRounds", tree, "the swarm is flat");
        require(expected.oneTreeWithinRounds() > 0, "oneTreeWithinRounds", tree, "the swarm is flat");
        require(expected.noGroupDivided(), "noGroupDivided", tree, "the swarm is flat");
        require(expected.leaderlessRoundsMax() > 0, "leaderlessRoundsMax", tree, "the swarm is flat");
        require(
                expected.datagramsPerSecondMax() > 0,
                "datagramsPerSecondMax",
                scenario.machines().isSet(),
                "there are no machines");
        require(expected.nearbyMates() > 0, "nearbyMates", tree, "the swarm is flat");
    }

    private void require(boolean expected, String expectation, boolean applicable, String reason) {
        if (expected && !applicable) {
            problems.add("expectations." + expectation + " has nothing to check: " + reason);
        }
    }
}
