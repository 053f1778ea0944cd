package io.murmur.client.service;

import com.fasterxml.jackson.databind.JsonNode;
import io.murmur.client.common.Coverage;
import io.murmur.client.common.Watch;
import io.murmur.client.internal.Connection;
import io.murmur.client.internal.Json;
import io.murmur.client.internal.Request;
import java.util.List;
import java.util.Optional;
import java.util.stream.Stream;

/**
 * The swarm's services. Lookups take tag conditions such as {@code role=db} or {@code role!=db}. Immutable and
 * thread-safe.
 */
public final class Services {
    private final Connection agent;
    private final String health;

    /**
     * The result of a lookup.
     *
     * @param instances up to 100, nearest first
     * @param total the number of matching instances, listed or not; empty if it is unknown
     * @param coverage the agents whose instances were searched
     */
    public record Lookup(List<Instance> instances, Optional<Integer> total, Coverage coverage) {
        private static Lookup of(JsonNode document) {
            return new Lookup(
                    Json.list(document.path("instances"), Instance::of),
                    Json.optional(document.path("total")).map(JsonNode::asInt),
                    Json.coverage(document));
        }
    }

    /**
     * A service and its size.
     *
     * @param name its name
     * @param healthy the number of healthy instances
     * @param instances the number of all instances
     */
    public record Summary(String name, int healthy, int instances) {}

    /** Use {@link io.murmur.client.MurmurClient#services} instead. */
    public Services(Connection agent) {
        this(agent, "good");
    }

    private Services(Connection agent, String health) {
        this.agent = agent;
        this.health = health;
    }

    /** Returns a view whose lookups also return unhealthy instances. */
    public Services includingUnhealthy() {
        return new Services(agent, "any");
    }

    /** Registers an instance at this agent, or replaces it. It stays registered until it is deregistered. */
    public Instance register(Registration instance) {
        return Instance.of(agent.send(Request.put("services", instance.name())
                .withBody(instance.body())
                .idempotent()));
    }

    /** Sends a heartbeat for an instance with a TTL. */
    public void heartbeat(Registration instance) {
        agent.send(Request.post("services", instance.name(), "beat")
                .with("id", instance.id())
                .idempotent());
    }

    /** Deregisters the instance with this name and id, if it is registered. */
    public void deregister(Registration instance) {
        agent.send(Request.delete("services", instance.name())
                .with("id", instance.id())
                .tolerating("not-found")
                .idempotent());
    }

    /** Returns the nearest instances. The result may be partial. */
    public Lookup find(String name, String... conditions) {
        return Lookup.of(agent.send(matching(Request.get("services", name), conditions)));
    }

    /** Watches the nearest instances: the current ones, then each change. */
    public Watch<Lookup> watch(String name, String... conditions) {
        return agent.watchState(matching(Request.get("services", name, "watch"), conditions), "service", Lookup::of);
    }

    /**
     * Lists all instances by agent id. In a tree, each page asks every group.
     *
     * @throws io.murmur.client.MurmurException of kind {@code partial} if some groups do not respond
     */
    public Stream<Instance> instances(String name, String... conditions) {
        return agent.list(matching(Request.get("services", name), conditions).with("limit", "1000"), "instances")
                .map(Instance::of);
    }

    /**
     * Lists the services by name. In a tree, each page asks every group.
     *
     * @throws io.murmur.client.MurmurException of kind {@code partial} if some groups do not respond
     */
    public Stream<Summary> list() {
        return agent.list(Request.get("services").with("limit", "1000"), "services")
                .map(one -> new Summary(
                        one.path("name").asText(),
                        one.path("healthy").asInt(),
                        one.path("instances").asInt()));
    }

    private Request matching(Request request, String... conditions) {
        return request.with("health", health).where(List.of(conditions));
    }
}
