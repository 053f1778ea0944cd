package io.murmur.sim.forecast;

import io.murmur.config.Copy;
import io.murmur.hierarchical.tree.group.HierarchySettings;
import io.murmur.sim.engine.JobPlan;
import io.murmur.sim.engine.MachinePlan;
import io.murmur.sim.engine.Plan;
import io.murmur.sim.engine.TimingKind;
import io.murmur.sim.facts.FactPlan;
import io.murmur.sim.network.Latency;
import io.murmur.sim.network.NetworkConditions;
import io.murmur.sim.network.Obstacles;
import io.murmur.sim.network.Regions;
import java.util.List;

/**
 * The swarm to forecast.
 *
 * @param agents the number of agents, all of which run and know each other from the start
 * @param zones the number of equally sized zones
 * @param settings the settings of a real agent
 * @param within the one-way latency within a zone
 * @param between the one-way latency between zones
 * @param loss the fraction of datagrams lost, 0..1
 * @param writesPerSecond the write rate of the entire swarm
 */
public record SwarmSpec(
        int agents,
        int zones,
        AgentSettings settings,
        Latency within,
        Latency between,
        double loss,
        double writesPerSecond) {
    public SwarmSpec {
        if (agents < 2 || zones < 1 || zones > agents || !(writesPerSecond >= 0)) {
            throw new IllegalArgumentException(
                    agents + " agents in " + zones + " zones, " + writesPerSecond + " writes per second");
        }
    }

    /** Returns a copy with a different number of agents. */
    public SwarmSpec withAgents(int number) {
        return Copy.with(this, SwarmSpec::agents, number);
    }

    /** Returns a copy without one zone and its agents. */
    public SwarmSpec withoutZone() {
        return Copy.of(this)
                .set(SwarmSpec::agents, agents - agents / zones)
                .set(SwarmSpec::zones, zones - 1)
                .build();
    }

    /** Returns a copy with a different write rate. */
    public SwarmSpec withWrites(double perSecond) {
        return Copy.with(this, SwarmSpec::writesPerSecond, perSecond);
    }

    /** Describes everything that determines the outcome, except the seed. */
    public String subject() {
        AgentSettings effective = Copy.with(settings, AgentSettings::leftOut, List.of());
        return Copy.with(this, SwarmSpec::settings, effective).toString();
    }

    /** Returns the number of consecutive agents per zone. The remainder wraps around to the first zone. */
    private int block() {
        return agents / zones;
    }

    Plan plan(long seed, int threads) {
        Regions regions = new Regions(zones, block(), zones > 1, between);
        NetworkConditions conditions =
                new NetworkConditions(seed, loss, 0, 0, within, regions, List.of(), Obstacles.NONE, 0);
        HierarchySettings tree = settings.hierarchy();
        boolean elected = tree != null && Plan.canStartElected(agents, tree);
        return new Plan(
                agents,
                agents,
                settings.settings(),
                tree,
                TimingKind.NETWORK,
                seed,
                threads,
                Plan.shardSize(agents, TimingKind.NETWORK),
                conditions,
                elected ? Plan.Start.AT_REST : Plan.Start.FORMED,
                FactPlan.NONE,
                settings.pairsMax(),
                MachinePlan.NONE,
                JobPlan.NONE,
                List.of(),
                null,
                null);
    }
}
