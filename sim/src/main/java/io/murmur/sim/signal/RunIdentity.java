package io.murmur.sim.signal;

import io.murmur.telemetry.export.AgentResource;
import io.murmur.telemetry.vocabulary.Build;
import io.opentelemetry.sdk.resources.Resource;
import java.util.function.IntToLongFunction;

/**
 * Identifies a run in telemetry.
 *
 * @param scenario the scenario's name
 * @param seed the seed from which span ids are derived
 * @param partitions the number of partitions
 * @param ids the agents' ids by index
 */
public record RunIdentity(String scenario, long seed, int partitions, IntToLongFunction ids) {
    private static final String SWARM = "simulation";

    /** Returns the resource for metrics: the entire swarm as one agent whose id is the seed. */
    AgentResource swarm() {
        return new AgentResource(seed, scenario, SWARM, Build.VERSION);
    }

    /** Returns the resource for an agent's spans. */
    Resource agent(int index) {
        return new AgentResource(ids.applyAsLong(index), "agent " + index, SWARM, Build.VERSION).resource();
    }
}
