package io.murmur.sim.signal;

import io.murmur.sim.engine.Population;
import io.murmur.telemetry.export.AgentResource;
import io.murmur.telemetry.vocabulary.Build;
import io.opentelemetry.sdk.resources.Resource;

/**
 * Identifies a run in telemetry.
 *
 * @param scenario the scenario's name
 * @param seed the seed from which agent and span ids are derived
 * @param partitions the number of partitions
 */
public record RunIdentity(String scenario, long seed, int partitions) {
    private static final String SWARM = "simulation";

    /** Returns the resource for metrics: the entire swarm as one agent whose id is the seed. */
    AgentResource swarm() {
        return new AgentResource(seed, scenario, SWARM, Build.VERSION);
    }

    /** Returns the resource for an agent's spans. */
    Resource agent(int index) {
        return new AgentResource(Population.id(seed, index), "agent " + index, SWARM, Build.VERSION).resource();
    }
}
