package io.murmur.sim.run;

import io.murmur.sim.engine.Swarm;
import io.murmur.sim.network.Area;
import io.murmur.sim.network.Cut;
import io.murmur.sim.network.NetworkConditions;
import io.murmur.sim.scenario.Fault;
import io.murmur.sim.scenario.Scenario;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;

/** Works out what a scenario's faults do to the network. */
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

    /** Returns what the network does in a round. */
    NetworkConditions conditions(long round) {
        NetworkConditions conditions =
                scenario.network().conditions(swarm.plan().seed());
        double lost = 0; // by the worst of the faults that last, in place of what is usual
        for (int number = 0; number < scenario.faults().size(); number++) {
            Fault fault = scenario.faults().get(number);
            if (round >= fault.from() && round < fault.to()) {
                if (fault instanceof Fault.Loss loss && loss.regions().isEmpty()) {
                    lost = Math.max(lost, loss.share());
                    conditions = conditions.withLoss(lost);
                }
                conditions = worse(conditions, fault, choice.luck(fault.from(), number));
            }
        }
        return conditions;
    }

    /** Returns how many live agents a fault of the network hits: those that it cuts off, or those whose datagrams it loses. */
    int hit(int number) {
        Fault fault = scenario.faults().get(number);
        NetworkConditions usual = scenario.network().conditions(swarm.plan().seed());
        IntPredicate isHit = fault instanceof Fault.Loss
                ? choice.area(fault)::contains
                : worse(usual, fault, choice.luck(fault.from(), number)).cuts().getLast()::near;
        return (int) IntStream.range(0, swarm.places())
                .filter(index -> isHit.test(index) && UpdateTracker.live(swarm, index))
                .count();
    }

    /** Adds a fault that is not everywhere alike. */
    private NetworkConditions worse(NetworkConditions conditions, Fault fault, long luck) {
        Area area = choice.area(fault);
        return switch (fault) {
            case Fault.Partition cut -> {
                Cut.Random random = new Cut.Random(luck, cut.share(), cut.oneWay());
                yield conditions.with(area.isWorld() ? random : new Cut.Within(area, random));
            }
            case Fault.CutOff _ -> conditions.with(new Cut.Off(targets.zone(luck)));
            case Fault.Loss loss when !area.isWorld() -> conditions.withLoss(area, loss.share());
            default -> conditions;
        };
    }
}
