package io.murmur.sidecar.feature.service;

import io.murmur.config.CheckSpec;
import io.murmur.sidecar.api.gather.CoverageDocuments.CoverageDocument;
import io.murmur.sidecar.api.http.Encodings;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** The JSON documents for services and tags. As in {@link Encodings}, their comments become the API's descriptions. */
public final class ServiceDocuments {
    private ServiceDocuments() {}

    /**
     * The services of the swarm.
     *
     * @param services the services, sorted by name
     * @param next the value of {@code after} for the next page; absent on the last page
     * @param coverage the agents whose services are listed
     */
    public record ServicesDocument(
            List<ServiceDocument> services,
            @Nullable String next,
            @Nullable CoverageDocument coverage) {}

    /**
     * A summary of one service.
     *
     * @param name the service's name
     * @param healthy the number of healthy instances
     * @param instances the total number of instances
     */
    public record ServiceDocument(String name, int healthy, int instances) {}

    /**
     * The instances of a service.
     *
     * @param name the service's name
     * @param instances the instances, nearest first; in a page, by agent id
     * @param total the number of matching instances, listed or not; absent if it is unknown
     * @param next the value of {@code after} for the next page; absent on the last page, and without paging
     * @param coverage the agents whose instances were searched
     */
    public record InstancesDocument(
            String name,
            List<InstanceDocument> instances,
            @Nullable Integer total,
            @Nullable String next,
            @Nullable CoverageDocument coverage) {
        static InstancesDocument of(String name, Found found, Search search) {
            List<InstanceDocument> nearest =
                    found.instances(search).stream().map(InstanceDocument::of).toList();
            return new InstancesDocument(name, nearest, found.total(), null, found.coverage());
        }
    }

    /**
     * One instance of a service.
     *
     * @param id distinguishes instances of one service at the same agent
     * @param address its IP address; empty for a worker at a relayed agent
     * @param port the port that it listens on; 0 for a worker, which serves only calls
     * @param healthy whether its last check passed
     * @param reason why it is unhealthy; absent if it is healthy
     * @param agent the old name of {@code agentId}
     * @param agentId its agent's id
     * @param agentName its agent's name
     * @param zone its agent's zone; empty if that has none
     * @param check its health check; absent if it has none
     * @param tags its tags, with lists as comma-separated text; absent if it has none
     */
    public record InstanceDocument(
            String id,
            String address,
            int port,
            boolean healthy,
            @Nullable String reason,
            String agent,
            String agentId,
            String agentName,
            String zone,
            @Nullable String check,
            @Nullable Map<String, String> tags) {
        static InstanceDocument of(Instance instance) {
            return new InstanceDocument(
                    instance.spec().effectiveId(),
                    instance.isRelayed() ? "" : instance.spec().address(),
                    instance.spec().port(),
                    instance.healthy(),
                    instance.healthy() ? null : instance.health().reason(),
                    Encodings.hex(instance.owner()),
                    Encodings.hex(instance.owner()),
                    instance.agent(),
                    instance.zone().label(),
                    instance.spec().check().equals(CheckSpec.NONE)
                            ? null
                            : instance.spec().check().toString(),
                    instance.spec().tags().isEmpty()
                            ? null
                            : instance.spec().tags().values());
        }
    }

    /**
     * A service to register.
     *
     * @param port the port that it listens on
     * @param id distinguishes instances of one service at the same agent; defaults to the service's name
     * @param address its IP address; defaults to the agent's
     * @param tags its tags; a list is comma-separated text, or an array of strings
     * @param check its health check; without one, the service is healthy while its agent is alive
     */
    public record RegistrationDocument(
            int port,
            @Nullable String id,
            @Nullable String address,
            @Nullable Map<String, String> tags,
            @Nullable CheckDocument check) {}

    /**
     * A health check. Specify one of {@code http}, {@code tcp} and {@code ttl}.
     *
     * @param http healthy if this URL responds with a status from 200 to 299
     * @param tcp healthy if this host:port accepts a connection
     * @param ttl healthy for this long after each heartbeat
     * @param every the interval between checks; defaults to 10s
     * @param within the timeout of a check; defaults to 2s
     */
    public record CheckDocument(
            @Nullable String http,
            @Nullable String tcp,
            @Nullable String ttl,
            @Nullable String every,
            @Nullable String within) {}

    /**
     * A scrape target, in the format of Prometheus's HTTP service discovery.
     *
     * @param targets a single host:port
     * @param labels the target's labels
     */
    public record TargetDocument(List<String> targets, Map<String, String> labels) {}

    /**
     * The tags of an agent.
     *
     * @param tags the values by tag name
     */
    public record TagsDocument(Map<String, String> tags) {}
}
