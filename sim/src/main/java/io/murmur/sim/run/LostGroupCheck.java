package io.murmur.sim.run;

import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.MissingGroup;
import io.murmur.sim.check.Expectation;
import io.murmur.sim.check.Violation;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.scenario.Fault;
import io.murmur.sim.scenario.Scenario;
import java.util.BitSet;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Checks, before a final {@code forget} hides it, that no group or unit is lost although all its agents are back. */
final class LostGroupCheck implements Expectation {
    private static final String FOUND = "groups whose agents are back are found";
    private static final int CALM_ROUNDS_MIN = 300;

    private final Swarm swarm;
    private final long forgetRound;

    /** The lasting agents that have ever been in each group or unit. */
    private final Map<Long, BitSet> members = new HashMap<>();

    private @Nullable Violation violation;

    private LostGroupCheck(Swarm swarm, long forgetRound) {
        this.swarm = swarm;
        this.forgetRound = forgetRound;
    }

    /** Returns null unless a tree is calm for a while, and then forgets. */
    static @Nullable LostGroupCheck of(Scenario scenario, Swarm swarm) {
        List<Fault> late = scenario.faults().stream()
                .filter(fault -> fault.to() > scenario.lastFaultEnd() - CALM_ROUNDS_MIN)
                .toList();
        return scenario.hasTree() && late.size() == 1 && late.getFirst() instanceof Fault.Forget forget
                ? new LostGroupCheck(swarm, forget.from())
                : null;
    }

    @Override
    public void check() {
        for (int index = 0; index < swarm.lasting() && swarm.rounds() <= forgetRound; index++) {
            Hierarchy hierarchy = swarm.hierarchy(index);
            if (hierarchy != null) {
                for (int level = 0; level <= hierarchy.tree().top(); level++) {
                    Descriptor unit = hierarchy.tree().unit(level);
                    long id = level == 0 ? hierarchy.persistedGroup() : unit == null ? 0 : unit.group();
                    members.computeIfAbsent(id, _ -> new BitSet()).set(index);
                }
            }
        }
        if (swarm.rounds() == forgetRound - 1 && swarm.allHonest()) {
            UpdateTracker.judged(swarm).forEach(this::checkLost);
        }
    }

    private void checkLost(int index) {
        if (Objects.requireNonNull(swarm.agent(index)).extension() instanceof Hierarchy hierarchy) {
            for (MissingGroup lost : hierarchy.view().lost()) {
                BitSet former = members.getOrDefault(lost.group(), new BitSet());
                if (former.stream().allMatch(member -> swarm.running(member) && swarm.diskLosses(member) == 0)) {
                    String what = "agent " + index + " lists the group of the agents " + former + " as lost";
                    violation = new Violation(FOUND, swarm.rounds(), what);
                }
            }
        }
    }

    @Override
    public List<Violation> violations() {
        return violation == null ? List.of() : List.of(violation);
    }
}
