package io.murmur.telemetry.export;

import io.murmur.schema.MurmurAttributes;
import io.murmur.schema.MurmurEntities;
import io.murmur.telemetry.vocabulary.Vocabulary;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.sdk.resources.Resource;

/**
 * The resource of every signal of one agent: the agent, as an instance of the service.
 *
 * @param id the agent's id
 * @param name for humans
 * @param swarm the name of the swarm
 * @param zone the location that the agent tells; empty if it tells none
 * @param version of the software
 */
public record AgentResource(long id, String name, String swarm, String zone, String version) {
    /** Makes the resource of an agent that tells no location. */
    public AgentResource(long id, String name, String swarm, String version) {
        this(id, name, swarm, "", version);
    }

    /**
     * Returns the resource for an SDK. Attributes from the environment of the process replace all others but the
     * agent's identity.
     */
    public Resource resource() {
        return resource(ListedAttributes.OF_PROCESS);
    }

    Resource resource(Attributes ofProcess) {
        return Resource.getDefault()
                .merge(Resource.create(service()))
                .merge(Resource.create(ofProcess))
                .merge(Resource.create(agent()));
    }

    /** Returns the agent's identity, and the service that it is an instance of. */
    public Attributes identity() {
        return service().toBuilder().putAll(agent()).build();
    }

    private Attributes service() {
        return MurmurEntities.service("murmur")
                .put(MurmurAttributes.SERVICE_VERSION, version)
                .putAll(MurmurEntities.serviceInstance(Vocabulary.id(id)).build())
                .build();
    }

    private Attributes agent() {
        return MurmurEntities.agent(Vocabulary.id(id))
                .put(MurmurAttributes.AGENT_NAME, name)
                .put(MurmurAttributes.SWARM_NAME, swarm)
                .put(MurmurAttributes.AGENT_ZONE, Vocabulary.zone(zone))
                .build();
    }
}
