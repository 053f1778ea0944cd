package io.murmur.sim.run;

import io.murmur.sim.engine.Swarm;
import java.util.LinkedHashMap;
import java.util.LinkedHashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/**
 * Refreshes the seeds of agents in a flat swarm, or one whose agents are replaced. When all of an agent's seeds are gone it gets running ones, as a real
 * host does by resolving seed names again. Otherwise two parts of a swarm that know no live agent of each other would
 * never merge. In any swarm, the name of a seed that has moved resolves to its new address.
 */
final class SeedRefresher {
    private static final int SEEDS = 3;

    private final Swarm swarm;
    private final SeededChoice choice;
    private final Map<Integer, List<Integer>> seeds = new LinkedHashMap<>();
    /** The agents that have a former address of a seed. */
    private final Set<Integer> outdated = new LinkedHashSet<>();

    /** Whether seeds that are gone are replaced. */
    private final boolean follows;

    /** Whether agents are replaced. Their seeds are then those of a service, which also lists unready agents. */
    private final boolean replaces;

    /** Whether agents may move or be replaced. Only then are the seeds of all agents worth their memory. */
    private final boolean moves;

    SeedRefresher(Swarm swarm, SeededChoice choice, boolean moves, boolean replaces) {
        this.swarm = swarm;
        this.choice = choice;
        this.follows = replaces || swarm.plan().hierarchy() == null;
        this.replaces = replaces;
        this.moves = moves || replaces;
        track(swarm.plan().agents(), swarm.initialSeeds());
    }

    /** Records the seeds of the initial agents. */
    void track(int agents, List<Integer> initialSeeds) {
        if (moves && !initialSeeds.isEmpty()) {
            IntStream.range(0, agents).forEach(index -> seeds.put(index, initialSeeds));
        }
    }

    /** Gives stopped agents new addresses. */
    void move(Set<Integer> agents) {
        agents.forEach(swarm::move);
        boolean standIns = swarm.plan().conditions().obstacles().isSet();
        seeds.forEach((index, its) -> {
            if (swarm.running(index) && (standIns || its.stream().anyMatch(agents::contains))) {
                outdated.add(index);
            }
        });
    }

    /** Adds seeds to those of all running agents. */
    void share(List<Integer> common) {
        IntStream.range(0, swarm.capacity()).filter(swarm::running).forEach(index -> {
            if (common.equals(List.of(index))) {
                return; // as its own live seed, it would never get new ones
            }
            seeds.merge(
                    index,
                    common,
                    (own, more) -> Stream.concat(own.stream(), more.stream())
                            .distinct()
                            .toList());
            outdated.add(index);
        });
    }

    /** A service lists the restarted agents too. Replacements that started meanwhile may know no other address of them. */
    void onRestarted(List<Integer> agents) {
        if (replaces && !agents.isEmpty()) {
            share(agents.subList(0, 1));
        }
    }

    /** Starts an agent; see {@link Swarm#start(int, List, boolean)}. */
    void start(int index, List<Integer> initialSeeds, boolean kept) {
        swarm.start(index, initialSeeds, kept);
        if (follows || moves) {
            seeds.put(index, initialSeeds);
        }
    }

    /** Returns whether every running agent has a running seed. Those that are not tracked have the usual ones. */
    boolean seedsRun(List<Integer> usual) {
        return IntStream.range(0, swarm.capacity())
                .filter(swarm::running)
                .allMatch(index -> seeds.getOrDefault(index, usual).stream().anyMatch(swarm::running));
    }

    private List<Integer> others(long round, int index) {
        List<Integer> ready = choice.members(choice.randomBits(round, index), SEEDS);
        return ready.isEmpty() && replaces
                ? UpdateTracker.judged(swarm).limit(SEEDS).boxed().toList()
                : ready;
    }

    /** Replaces the seeds of agents whose seeds are all gone or have moved, before a round. */
    void refresh(long round) {
        seeds.keySet().removeIf(index -> !UpdateTracker.live(swarm, index) && !swarm.paused(index));
        for (Map.Entry<Integer, List<Integer>> seeded : seeds.entrySet()) {
            if (swarm.paused(seeded.getKey())) {
                continue;
            }
            if (outdated.remove(seeded.getKey())) {
                swarm.setSeeds(seeded.getKey(), seeded.getValue());
            }
            if (follows && seeded.getValue().stream().noneMatch(seed -> UpdateTracker.live(swarm, seed))) {
                List<Integer> others = others(round, seeded.getKey());
                if (!others.isEmpty()) {
                    seeded.setValue(others);
                    swarm.setSeeds(seeded.getKey(), others);
                }
            }
        }
    }
}
