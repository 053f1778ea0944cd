package io.murmur.sidecar.service;

import io.murmur.config.CheckSpec;
import io.murmur.sidecar.http.Documents;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The documents about services and tags. Their comments are descriptions as well, as in {@link Documents}. */
public final class ServiceDocuments {
    private ServiceDocuments() {}

    /**
     * The services of the swarm.
     *
     * @param services in the order of their names
     */
    public record ServicesDocument(List<ServiceDocument> services) {}

    /**
     * A service.
     *
     * @param name by which others find it
     * @param healthy at how many agents it is healthy
     * @param instances at how many agents it is
     */
    public record ServiceDocument(String name, int healthy, int instances) {}

    /**
     * Where a service is.
     *
     * @param name of the service
     * @param instances the nearest first
     */
    public record InstancesDocument(String name, List<InstanceDocument> instances) {}

    /**
     * A service at one agent.
     *
     * @param id tells it from others with that name at the same agent
     * @param address where it is
     * @param port where it listens
     * @param healthy whether its last check found it so
     * @param reason why it is not healthy; absent if it is
     * @param agent the id of its agent
     * @param agentName the name of its agent
     * @param zone where its agent is; empty if it does not say
     * @param check how its agent checks it; absent if it does not
     * @param tags what else is said of it, by name; absent if there is nothing
     */
    public record InstanceDocument(
            String id,
            String address,
            int port,
            boolean healthy,
            @Nullable String reason,
            String agent,
            String agentName,
            String zone,
            @Nullable String check,
            @Nullable Map<String, String> tags) {
        static InstanceDocument of(Instance one) {
            return new InstanceDocument(
                    one.spec().ownId(),
                    one.spec().address(),
                    one.spec().port(),
                    one.healthy(),
                    one.healthy() ? null : one.health().reason(),
                    Documents.hex(one.owner()),
                    one.agent(),
                    one.zone().label(),
                    one.spec().check().equals(CheckSpec.NONE)
                            ? null
                            : one.spec().check().toString(),
                    one.spec().tags().isEmpty() ? null : one.spec().tags().values());
        }
    }

    /**
     * A service to register.
     *
     * @param port where it listens
     * @param id tells it from others with that name at the same agent; its name if absent
     * @param address where it is; that of the agent if absent
     * @param tags what else is said of it, by name
     * @param check how the agent learns whether it is healthy; without it, the service is as healthy as the agent
     */
    public record RegistrationDocument(
            int port,
            @Nullable String id,
            @Nullable String address,
            @Nullable Map<String, String> tags,
            @Nullable CheckDocument check) {}

    /**
     * How an agent learns whether a service is healthy, by one of the first three.
     *
     * @param http healthy if this address answers with a status from 200 to 299
     * @param tcp healthy if this place accepts a connection, host:port
     * @param ttl healthy for so long after each heartbeat
     * @param every the time between two checks; 10s if absent
     * @param within how long a check may take; 2s if absent
     */
    public record CheckDocument(
            @Nullable String http,
            @Nullable String tcp,
            @Nullable String ttl,
            @Nullable String every,
            @Nullable String within) {}

    /**
     * Something for Prometheus to scrape, as its http_sd_config reads it.
     *
     * @param targets one place, host:port
     * @param labels what is known of it, by name
     */
    public record TargetDocument(List<String> targets, Map<String, String> labels) {}

    /**
     * The tags of an agent.
     *
     * @param tags by name
     */
    public record TagsDocument(Map<String, String> tags) {}
}
