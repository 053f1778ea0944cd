package io.murmur.sim.run;

import static io.murmur.protocol.random.SplitMix64.mix;

import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.protocol.roster.Status;
import io.murmur.sim.engine.Population;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.network.Area;
import io.murmur.sim.network.ZoneRange;
import io.murmur.sim.operation.Operations;
import io.murmur.sim.scenario.Fault;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** Selects the agents that faults affect. */
final class FaultTargets {
    private static final long VICTIM = 1;
    private static final long ROUND = 2;
    /** Keeps a product such as 0.29 * 100 from being rounded down to 28. */
    private static final double ROUNDING = 1e-6;

    private final Swarm swarm;
    private final SeededChoice choice;
    private final @Nullable Operations operations;
    /** The leaders of groups at the start of each crash of leaders, by fault number. */
    private final Map<Integer, int[]> leaders = new HashMap<>();

    /** The index at which a rolling leave continues. */
    private int turn;

    FaultTargets(Swarm swarm, SeededChoice choice, @Nullable Operations operations) {
        this.operations = operations;
        this.swarm = swarm;
        this.choice = choice;
    }

    /** Returns the agents that crash before a round. Victims and their rounds are fixed when the fault starts. */
    List<Integer> crashing(Fault.Crash crash, int number, long round) {
        long randomBits = choice.randomBits(crash.from(), number);
        Area area = choice.area(crash);
        if (crash.count() > 0) {
            return choice.exactly(choice.randomBits(round, number), due(crash, round), area);
        }
        IntStream victims = switch (crash.of()) {
            case AGENTS -> drawn(IntStream.range(0, swarm.capacity()), randomBits, crash.share());
            case LEADERS ->
                drawn(IntStream.of(leaders.computeIfAbsent(number, _ -> leaders())), randomBits, crash.share());
            case ZONE -> {
                ZoneRange zone = zone(randomBits);
                yield IntStream.range(zone.first(), zone.end());
            }
            case GROUP -> groupOf(choice.member(randomBits));
            case WATCHED -> IntStream.of(watched(randomBits)).filter(index -> index >= 0);
            case WATCHED_GROUP -> groupOf(watched(randomBits));
        };
        int rounds = crash.to() - crash.from();
        return victims.filter(
                        index -> crash.from() + SeededChoice.below(mix(randomBits, index, ROUND), rounds) == round)
                .filter(index -> area.contains(index) && UpdateTracker.live(swarm, index))
                .boxed()
                .toList();
    }

    private int[] leaders() {
        return IntStream.range(0, swarm.capacity())
                .filter(index -> hasRole(index, Fault.Role.LEADERS))
                .toArray();
    }

    private int watched(long randomBits) {
        return operations == null ? -1 : operations.watchedAgent(randomBits);
    }

    /** Returns the members of an agent's group, or none if the index is -1. */
    private IntStream groupOf(int index) {
        IntStream.Builder members = IntStream.builder();
        Agent agent = index < 0 ? null : swarm.agent(index);
        if (agent != null) {
            agent.roster().forEach(member -> {
                if (member.status() != Status.LEFT) {
                    members.add(Population.indexOf(member));
                }
            });
        }
        return members.build()
                .filter(member -> member >= 0 && member < swarm.capacity())
                .distinct()
                .sorted(); // liars invent some
    }

    private static IntStream drawn(IntStream all, long randomBits, double share) {
        return all.filter(index -> SplitMix64.unit(mix(randomBits, index, VICTIM)) < share);
    }

    /** Returns the number of crashes in this round, spreading the count evenly over the fault's duration. */
    private static int due(Fault.Crash crash, long round) {
        long rounds = (long) crash.to() - crash.from();
        long passed = round - crash.from();
        return (int) (crash.count() * (passed + 1) / rounds - crash.count() * passed / rounds);
    }

    /** Returns {@code count} eligible agents or, if it is 0, a random {@code share} of them. */
    List<Integer> select(Fault fault, long randomBits, double share, int count) {
        Area area = choice.area(fault);
        return count > 0
                ? choice.exactly(randomBits, count, area)
                : IntStream.range(0, swarm.capacity())
                        .filter(index ->
                                area.contains(index) && awake(index) && SplitMix64.unit(mix(randomBits, index)) < share)
                        .boxed()
                        .toList();
    }

    /** Returns all places in a fault's regions, whether or not their agents run. */
    List<Integer> all(Fault fault) {
        return IntStream.range(0, swarm.capacity())
                .filter(choice.area(fault)::contains)
                .boxed()
                .toList();
    }

    /** Returns the agents that lie. Unless any agents merely tamper, their share is exact, rounded down. */
    List<Integer> liars(Fault.Lie lie, long randomBits) {
        if (!lie.behaviour().isDishonest() && lie.of() == Fault.Role.AGENTS) {
            return select(lie, randomBits, lie.share(), lie.count());
        }
        Area area = choice.area(lie);
        IntStream all = lie.of() == Fault.Role.GROUP
                ? groupOf(choice.member(randomBits))
                : IntStream.range(0, swarm.capacity());
        int[] present =
                all.filter(index -> area.contains(index) && awake(index)).toArray();
        int[] eligible =
                IntStream.of(present).filter(index -> hasRole(index, lie.of())).toArray();
        int size = lie.of() == Fault.Role.GROUP ? present.length : eligible.length;
        int count = Math.min(eligible.length, lie.count() > 0 ? lie.count() : (int) (lie.share() * size + ROUNDING));
        for (int i = 0; i < count; i++) { // a partial Fisher-Yates shuffle
            int other = i + SeededChoice.below(mix(randomBits, i, VICTIM), eligible.length - i);
            int drawn = eligible[other];
            eligible[other] = eligible[i];
            eligible[i] = drawn;
        }
        return IntStream.of(eligible).limit(count).boxed().toList();
    }

    private boolean hasRole(int index, Fault.Role role) {
        Hierarchy hierarchy = swarm.hierarchy(index);
        Descriptor group = hierarchy != null ? hierarchy.tree().unit(0) : null;
        int node = group == null ? -1 : group.numberOf(swarm.population().id(index));
        return switch (role) {
            case AGENTS -> true;
            case LEADERS -> node == 0;
            case RELAYS -> node > 0;
            case GROUP -> node != 0;
        };
    }

    /** Returns the agents that leave. */
    List<Integer> leaving(Fault.Leave leave, long randomBits) {
        if (!leave.inTurn()) {
            return select(leave, randomBits, leave.share(), leave.count());
        }
        Area area = choice.area(leave);
        List<Integer> next = IntStream.range(turn, turn + swarm.capacity())
                .map(index -> index % swarm.capacity())
                .filter(index -> area.contains(index) && awake(index))
                .limit(leave.count())
                .boxed()
                .toList();
        turn = next.isEmpty() ? turn : next.getLast() + 1;
        return next;
    }

    /** Returns whether an agent is running, not leaving and not paused. */
    private boolean awake(int index) {
        return UpdateTracker.live(swarm, index) && !swarm.paused(index);
    }

    /** Returns the zone that a fault affects. */
    ZoneRange zone(long randomBits) {
        List<ZoneRange> zones = swarm.zones();
        return zones.get(SeededChoice.below(randomBits, zones.size()));
    }
}
