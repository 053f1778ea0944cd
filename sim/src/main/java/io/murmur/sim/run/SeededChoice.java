package io.murmur.sim.run;

import static io.murmur.protocol.random.SplitMix64.mix;

import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.random.SplitMix64;
import io.murmur.sim.engine.Swarm;
import io.murmur.sim.network.Area;
import io.murmur.sim.scenario.Fault;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.stream.IntStream;

/** Makes random choices. They are a function of the seed, the purpose and the round, and never depend on threads. */
final class SeededChoice {
    private static final int TRIES = 64;

    private final Swarm swarm;
    private final long seed;

    /**
     * Makes the choices of one purpose.
     *
     * @param purpose a number that no other purpose has
     */
    SeededChoice(Swarm swarm, long purpose) {
        this.swarm = swarm;
        this.seed = mix(swarm.plan().seed(), purpose);
    }

    /** Returns where a fault strikes. */
    Area area(Fault fault) {
        return Area.of(swarm.plan().conditions().regions(), fault.regions());
    }

    long luck(long round, long number) {
        return mix(seed, round, number);
    }

    static int below(long luck, int bound) {
        return (int) (SplitMix64.unit(luck) * bound);
    }

    /** Returns a running member of the swarm, or -1 if hardly any runs. */
    int member(long luck) {
        return member(luck, swarm.places());
    }

    /** Returns a running member with an index below a bound, or -1. */
    private int member(long luck, int bound) {
        for (int i = 0; i < TRIES; i++) {
            int index = below(mix(luck, i), bound);
            if (ready(index)) {
                return index;
            }
        }
        for (int index = 0; index < bound; index++) {
            if (ready(index)) {
                return index;
            }
        }
        return -1;
    }

    private boolean ready(int index) {
        Agent agent = swarm.agent(index);
        return agent != null && swarm.running(index) && !swarm.halted(index) && agent.lifecycle() == Lifecycle.READY;
    }

    /** Returns different running members. There are fewer than {@code count} if not so many run. */
    List<Integer> members(long luck, int count) {
        return members(luck, count, swarm.places());
    }

    /** Returns different running members with an index below a bound. */
    List<Integer> members(long luck, int count, int bound) {
        List<Integer> members = new ArrayList<>();
        for (int i = 0; i < TRIES && members.size() < count; i++) {
            int member = member(mix(luck, i), bound);
            if (member >= 0 && !members.contains(member)) {
                members.add(member);
            }
        }
        return members;
    }

    /** Returns that many different running members of an area, or all of them if there are not so many. */
    List<Integer> exactly(long luck, int count, Area area) {
        List<Integer> members = area.isWorld() ? members(luck, count) : new ArrayList<>();
        if (members.size() < count) {
            Set<Integer> found = new HashSet<>(members);
            IntStream.range(0, swarm.places())
                    .filter(index -> !found.contains(index) && area.contains(index) && ready(index))
                    .boxed()
                    .sorted(Comparator.comparingLong(index -> mix(luck, TRIES, index)))
                    .limit(count - members.size())
                    .forEach(members::add);
        }
        return members;
    }
}
