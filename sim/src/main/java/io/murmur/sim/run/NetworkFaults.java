package io.murmur.sim.run;

import io.murmur.sim.engine.Swarm;
import io.murmur.sim.network.Area;
import io.murmur.sim.network.Cut;
import io.murmur.sim.network.NetworkConditions;
import io.murmur.sim.scenario.Fault;
import io.murmur.sim.scenario.Scenario;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** Translates a scenario's faults into network conditions. */
final class NetworkFaults {
    private final Scenario scenario;
    private final Swarm swarm;
    private final SeededChoice choice;
    private final FaultTargets targets;

    NetworkFaults(Scenario scenario, Swarm swarm, SeededChoice choice, FaultTargets targets) {
        this.scenario = scenario;
        this.swarm = swarm;
        this.choice = choice;
        this.targets = targets;
    }

    /** Returns the network conditions for a round. */
    NetworkConditions conditions(long round) {
        NetworkConditions conditions =
                scenario.network().conditions(swarm.plan().seed());
        double lost = 0; // the highest active loss fault replaces the baseline loss
        for (int number = 0; number < scenario.faults().size(); number++) {
            Fault fault = scenario.faults().get(number);
            if (round >= fault.from() && round < fault.to()) {
                if (fault instanceof Fault.Loss loss && loss.regions().isEmpty()) {
                    lost = Math.max(lost, loss.share());
                    conditions = conditions.withLoss(lost);
                }
                conditions = withFault(conditions, fault, choice.randomBits(fault.from(), number));
            }
        }
        return conditions;
    }

    /** Returns how many live agents a network fault isolates or exposes to loss. */
    int hit(int number) {
        Fault fault = scenario.faults().get(number);
        NetworkConditions baseline = scenario.network().conditions(swarm.plan().seed());
        IntPredicate isHit = fault instanceof Fault.Loss
                ? choice.area(fault)::contains
                : withFault(baseline, fault, choice.randomBits(fault.from(), number))
                        .cuts()
                        .getLast()::near;
        return (int) IntStream.range(0, swarm.capacity())
                .filter(index -> isHit.test(index) && UpdateTracker.live(swarm, index))
                .count();
    }

    /** Applies a partition or a regional loss fault. */
    private NetworkConditions withFault(NetworkConditions conditions, Fault fault, long randomBits) {
        Area area = choice.area(fault);
        return switch (fault) {
            case Fault.Partition cut -> {
                Cut.Random random = new Cut.Random(randomBits, cut.share(), cut.oneWay());
                yield conditions.with(area.isWorld() ? random : new Cut.Within(area, random));
            }
            case Fault.CutOff _ -> conditions.with(new Cut.Off(targets.zone(randomBits)));
            case Fault.Loss loss when !area.isWorld() -> conditions.withLoss(area, loss.share());
            default -> conditions;
        };
    }
}
