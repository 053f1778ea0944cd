package io.murmur.sim.engine;

import io.murmur.hierarchical.tree.group.HierarchySettings;
import io.murmur.protocol.agent.Settings;
import io.murmur.sim.facts.FactPlan;
import io.murmur.sim.network.NetworkConditions;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Plans for tests. */
public final class Plans {
    private Plans() {}

    /** Returns the plan of a formed swarm without facts, pair keys, machines, jobs or programs. */
    public static Plan plain(
            int agents,
            int capacity,
            Settings settings,
            @Nullable HierarchySettings hierarchy,
            TimingKind timing,
            long seed,
            int threads,
            int shardSize,
            NetworkConditions conditions) {
        return new Plan(
                agents,
                capacity,
                settings,
                hierarchy,
                timing,
                seed,
                threads,
                shardSize,
                conditions,
                Plan.Start.FORMED,
                FactPlan.NONE,
                0,
                MachinePlan.NONE,
                JobPlan.NONE,
                List.of(),
                null,
                null);
    }
}
