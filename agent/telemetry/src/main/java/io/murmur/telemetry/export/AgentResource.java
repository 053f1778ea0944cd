package io.murmur.telemetry.export;

import io.murmur.schema.MurmurAttributes;
import io.murmur.schema.MurmurEntities;
import io.murmur.telemetry.vocabulary.Vocabulary;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.sdk.resources.Resource;

/**
 * The OpenTelemetry resource of an agent's signals. The agent is an instance of the service {@code murmur}.
 *
 * @param id the agent's id
 * @param name the agent's human-readable name
 * @param swarm the swarm's name
 * @param zone the agent's zone, or empty
 * @param version the software version
 */
public record AgentResource(long id, String name, String swarm, String zone, String version) {
    /** Creates the resource of an agent without a zone. */
    public AgentResource(long id, String name, String swarm, String version) {
        this(id, name, swarm, "", version);
    }

    /** Returns the SDK resource. Attributes from environment variables override all but the agent's identity. */
    public Resource resource() {
        return resource(ListedAttributes.FROM_ENVIRONMENT);
    }

    Resource resource(Attributes fromEnvironment) {
        return Resource.getDefault()
                .merge(Resource.create(service()))
                .merge(Resource.create(fromEnvironment))
                .merge(Resource.create(agent()));
    }

    /** Returns the attributes that identify the agent and its service. */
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
