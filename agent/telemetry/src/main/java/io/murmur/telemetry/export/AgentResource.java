package io.murmur.telemetry.export;

import io.murmur.schema.MurmurAttributes;
import io.murmur.schema.MurmurEntities;
import io.murmur.telemetry.vocabulary.Vocabulary;
import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.sdk.autoconfigure.ResourceConfiguration;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigurationException;
import io.opentelemetry.sdk.autoconfigure.spi.internal.DefaultConfigProperties;
import io.opentelemetry.sdk.resources.Resource;
import java.lang.System.Logger.Level;
import java.util.Map;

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

    /** Returns the SDK resource, with the attributes in the process's environment. */
    public Resource resource() {
        return resource(Inherited.ATTRIBUTES);
    }

    /** Returns the SDK resource. The attributes in the variables override all but the agent's identity. */
    Resource resource(Map<String, String> variables) {
        return resource(attributes(variables));
    }

    private static Attributes attributes(Map<String, String> variables) {
        try {
            return ResourceConfiguration.createEnvironmentResource(DefaultConfigProperties.createFromMap(variables))
                    .getAttributes();
        } catch (ConfigurationException | IllegalArgumentException _) {
            System.getLogger(AgentResource.class.getName())
                    .log(
                            Level.WARNING,
                            "ignoring the variable OTEL_RESOURCE_ATTRIBUTES: expected key=value pairs with short ASCII keys");
            return Attributes.empty();
        }
    }

    /** Parsed once, because a simulation has a resource for each agent. */
    private static final class Inherited {
        static final Attributes ATTRIBUTES = attributes(System.getenv());
    }

    private Resource resource(Attributes fromEnvironment) {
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
