package io.murmur.sim.forecast;

import io.murmur.sim.engine.Plan;
import io.murmur.sim.engine.TimingKind;
import io.murmur.sim.network.Latency;
import io.murmur.sim.network.NetworkConditions;
import io.murmur.sim.network.Regions;
import java.util.List;

/**
 * A swarm to look at.
 *
 * @param agents that run from the start and know each other
 * @param zones that they are spread over, in equal parts
 * @param settings of a real agent
 * @param within how long a datagram takes within a zone
 * @param between how long it takes from one zone to another
 * @param loss the share of datagrams lost, 0..1
 * @param writesPerSecond writes of the whole swarm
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
                    agents + " agents in " + zones + " zones, " + writesPerSecond + " writes a second");
        }
    }

    /** Returns the same with another number of agents. */
    public SwarmSpec withAgents(int number) {
        return new SwarmSpec(number, zones, settings, within, between, loss, writesPerSecond);
    }

    /** Returns the same after one of its zones has gone. */
    public SwarmSpec withoutZone() {
        return new SwarmSpec(agents - agents / zones, zones - 1, settings, within, between, loss, writesPerSecond);
    }

    /** Returns the same with so many writes a second. */
    public SwarmSpec withWrites(double perSecond) {
        return new SwarmSpec(agents, zones, settings, within, between, loss, perSecond);
    }

    /** Returns everything that decides what happens, but the seed. */
    public String subject() {
        return new SwarmSpec(
                        agents,
                        zones,
                        new AgentSettings(settings.settings(), settings.hierarchy(), List.of()),
                        within,
                        between,
                        loss,
                        writesPerSecond)
                .toString();
    }

    /** Returns how many agents in a row are in one zone. What is left over begins anew with the first zone. */
    private int block() {
        return agents / zones;
    }

    Plan plan(long seed, int threads) {
        Regions regions = new Regions(zones, block(), zones > 1, between);
        NetworkConditions conditions = new NetworkConditions(seed, loss, 0, 0, within, regions, List.of());
        return new Plan(
                agents,
                agents,
                settings.settings(),
                settings.hierarchy(),
                TimingKind.NETWORK,
                seed,
                threads,
                Plan.shardSize(agents),
                conditions);
    }
}
