package io.murmur.sim.run;

import io.murmur.sim.engine.Swarm;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/**
 * Refreshes the seeds of agents in a flat swarm. When all of an agent's seeds are gone it gets running ones, as a real
 * host does by resolving seed names again. Otherwise two parts of a swarm that know no live agent of each other would
 * never merge.
 */
final class SeedRefresher {
    private static final int SEEDS = 3;

    private final Swarm swarm;
    private final SeededChoice choice;
    private final Map<Integer, List<Integer>> seeds = new LinkedHashMap<>();

    SeedRefresher(Swarm swarm, SeededChoice choice) {
        this.swarm = swarm;
        this.choice = choice;
    }

    /** Starts an agent; see {@link Swarm#start(int, List, boolean)}. */
    void start(int index, List<Integer> initialSeeds, boolean kept) {
        swarm.start(index, initialSeeds, kept);
        if (swarm.plan().hierarchy() == null) {
            seeds.put(index, initialSeeds);
        }
    }

    /** Replaces the seeds of agents whose seeds are all gone, before a round. */
    void refresh(long round) {
        seeds.keySet().removeIf(index -> !UpdateTracker.live(swarm, index) && !swarm.paused(index));
        for (Map.Entry<Integer, List<Integer>> seeded : seeds.entrySet()) {
            if (!swarm.paused(seeded.getKey())
                    && seeded.getValue().stream().noneMatch(seed -> UpdateTracker.live(swarm, seed))) {
                List<Integer> others = choice.members(choice.randomBits(round, seeded.getKey()), SEEDS);
                if (!others.isEmpty()) {
                    seeded.setValue(others);
                    swarm.setSeeds(seeded.getKey(), others);
                }
            }
        }
    }
}
