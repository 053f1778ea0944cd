package io.murmur.sim.forecast;

import io.murmur.hierarchical.tree.group.HierarchySettings;
import io.murmur.sim.engine.Plan;
import io.murmur.sim.engine.TimingKind;
import io.murmur.sim.network.Latency;
import io.murmur.sim.network.NetworkConditions;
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
        return new SwarmSpec(number, zones, settings, within, between, loss, writesPerSecond);
    }

    /** Returns a copy without one zone and its agents. */
    public SwarmSpec withoutZone() {
        return new SwarmSpec(agents - agents / zones, zones - 1, settings, within, between, loss, writesPerSecond);
    }

    /** Returns a copy with a different write rate. */
    public SwarmSpec withWrites(double perSecond) {
        return new SwarmSpec(agents, zones, settings, within, between, loss, perSecond);
    }

    /** Describes everything that determines the outcome, except the seed. */
    public String subject() {
        return new SwarmSpec(
                        agents,
                        zones,
                        new AgentSettings(settings.settings(), settings.hierarchy(), settings.pairsMax(), List.of()),
                        within,
                        between,
                        loss,
                        writesPerSecond)
                .toString();
    }

    /** Returns the number of consecutive agents per zone. The remainder wraps around to the first zone. */
    private int block() {
        return agents / zones;
    }

    Plan plan(long seed, int threads) {
        Regions regions = new Regions(zones, block(), zones > 1, between);
        NetworkConditions conditions = new NetworkConditions(seed, loss, 0, 0, within, regions, List.of());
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
                        conditions)
                .withStart(elected ? Plan.Start.AT_REST : Plan.Start.FORMED)
                .withPairs(settings.pairsMax());
    }
}
