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

/** Makes random choices that depend only on the seed, the purpose and the round, never on thread scheduling. */
final class SeededChoice {
    private static final int TRIES = 64;

    private final Swarm swarm;
    private final long seed;

    /**
     * Creates an independent source of choices.
     *
     * @param purpose a constant that is unique to the caller
     */
    SeededChoice(Swarm swarm, long purpose) {
        this.swarm = swarm;
        this.seed = mix(swarm.plan().seed(), purpose);
    }

    /** Returns the area that a fault affects. */
    Area area(Fault fault) {
        return Area.of(swarm.plan().conditions().regions(), fault.regions());
    }

    long randomBits(long round, long number) {
        return mix(seed, round, number);
    }

    static int below(long randomBits, int bound) {
        return (int) (SplitMix64.unit(randomBits) * bound);
    }

    /** Returns a random member that is ready and honest, or -1 if there is none. */
    int member(long randomBits) {
        return member(randomBits, swarm.capacity());
    }

    /** Returns a random ready member with an index below {@code bound}, or -1. */
    private int member(long randomBits, int bound) {
        for (int i = 0; i < TRIES; i++) {
            int index = below(mix(randomBits, i), bound);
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
        return agent != null
                && swarm.honest(index)
                && swarm.running(index)
                && !swarm.paused(index)
                && agent.lifecycle() == Lifecycle.READY;
    }

    /** Returns up to {@code count} distinct ready members that are not jobs. */
    List<Integer> members(long randomBits, int count) {
        return members(randomBits, count, swarm.lasting());
    }

    /** Returns up to {@code count} distinct ready members with indices below {@code bound}. */
    List<Integer> members(long randomBits, int count, int bound) {
        List<Integer> members = new ArrayList<>();
        for (int i = 0; i < TRIES && members.size() < count; i++) {
            int member = member(mix(randomBits, i), bound);
            if (member >= 0 && !members.contains(member)) {
                members.add(member);
            }
        }
        return members;
    }

    /** Returns {@code count} such members of an area, or all of them if there are fewer. */
    List<Integer> exactly(long randomBits, int count, Area area) {
        List<Integer> members = area.isWorld() ? members(randomBits, count) : new ArrayList<>();
        if (members.size() < count) {
            Set<Integer> found = new HashSet<>(members);
            IntStream.range(0, swarm.lasting())
                    .filter(index -> !found.contains(index) && area.contains(index) && ready(index))
                    .boxed()
                    .sorted(Comparator.comparingLong(index -> mix(randomBits, TRIES, index)))
                    .limit(count - members.size())
                    .forEach(members::add);
        }
        return members;
    }
}
