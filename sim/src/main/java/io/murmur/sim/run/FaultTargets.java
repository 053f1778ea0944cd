package io.murmur.sim.run;

import static io.murmur.protocol.random.SplitMix64.mix;

import io.murmur.protocol.random.SplitMix64;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.network.Area;
import io.murmur.sim.network.ZoneRange;
import io.murmur.sim.scenario.Fault;
import java.util.List;
import java.util.stream.IntStream;

/** Chooses the agents that faults hit. */
final class FaultTargets {
    private static final long VICTIM = 1;
    private static final long ROUND = 2;

    private final Swarm swarm;
    private final SeededChoice choice;
    /** The agent with which the next one begins that leaves in turn. */
    private int turn;

    FaultTargets(Swarm swarm, SeededChoice choice) {
        this.swarm = swarm;
        this.choice = choice;
    }

    /** Returns the agents that crash before a round. They are drawn when the crash begins, each with its round. */
    List<Integer> crashing(Fault.Crash crash, int number, long round) {
        long luck = choice.luck(crash.from(), number);
        Area area = choice.area(crash);
        if (crash.count() > 0) {
            return choice.exactly(choice.luck(round, number), due(crash, round), area);
        }
        IntStream doomed = switch (crash.of()) {
            case AGENTS -> drawn(IntStream.range(0, swarm.places()), luck, crash.share());
            case LEADERS -> drawn(swarm.leaders().stream().mapToInt(leader -> leader), luck, crash.share());
            case ZONE -> {
                ZoneRange zone = zone(luck);
                yield IntStream.range(zone.first(), zone.end());
            }
        };
        int rounds = crash.to() - crash.from();
        return doomed.filter(index -> crash.from() + SeededChoice.below(mix(luck, index, ROUND), rounds) == round)
                .filter(index -> area.contains(index) && UpdateTracker.live(swarm, index))
                .boxed()
                .toList();
    }

    private static IntStream drawn(IntStream all, long luck, double share) {
        return all.filter(index -> SplitMix64.unit(mix(luck, index, VICTIM)) < share);
    }

    /** Returns how many of a count are due, so that the rounds so far have their share. */
    private static int due(Fault.Crash crash, long round) {
        long rounds = (long) crash.to() - crash.from();
        long passed = round - crash.from();
        return (int) (crash.count() * (passed + 1) / rounds - crash.count() * passed / rounds);
    }

    /** Returns so many of the agents that a fault may hit; a share of them if the count is 0. */
    List<Integer> struck(Fault fault, long luck, double share, int count) {
        Area area = choice.area(fault);
        return count > 0
                ? choice.exactly(luck, count, area)
                : IntStream.range(0, swarm.places())
                        .filter(index ->
                                area.contains(index) && awake(index) && SplitMix64.unit(mix(luck, index)) < share)
                        .boxed()
                        .toList();
    }

    /** Returns the agents that leave. */
    List<Integer> leaving(Fault.Leave leave, long luck) {
        if (!leave.inTurn()) {
            return struck(leave, luck, leave.share(), leave.count());
        }
        Area area = choice.area(leave);
        List<Integer> next = IntStream.range(turn, turn + swarm.places())
                .map(index -> index % swarm.places())
                .filter(index -> area.contains(index) && awake(index))
                .limit(leave.count())
                .boxed()
                .toList();
        turn = next.isEmpty() ? turn : next.getLast() + 1;
        return next;
    }

    /** Returns whether an agent runs, means to stay, and can be told something. */
    private boolean awake(int index) {
        return UpdateTracker.live(swarm, index) && !swarm.halted(index);
    }

    /** Returns the zone that a fault hits. */
    ZoneRange zone(long luck) {
        List<ZoneRange> zones = swarm.zones();
        return zones.get(SeededChoice.below(luck, zones.size()));
    }
}
