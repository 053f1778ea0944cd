package io.murmur.sidecar.service;

import io.murmur.config.Tags;
import io.murmur.hierarchical.facts.Where;
import io.murmur.protocol.choice.AgentCondition;
import io.murmur.sidecar.feature.Feature;
import io.murmur.sidecar.node.Node;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import java.util.concurrent.ThreadLocalRandom;
import org.jspecify.annotations.Nullable;

/** Looks up the services and tags of the swarm. Omits the services of agents that are dead or have left. Thread-safe. */
public final class Services implements Feature {
    /** The service under which agents advertise their metrics to Prometheus. */
    public static final String AGENTS = "murmur-agent";

    private final Catalogue catalogue;
    private final Proximity proximity;

    public Services(Node node, Catalogue catalogue) {
        this.catalogue = catalogue;
        this.proximity = new Proximity(node);
    }

    /**
     * The options of a lookup.
     *
     * @param where the conditions that the tags of an instance, or else of its agent, must meet
     * @param includeUnhealthy whether to include unhealthy instances
     * @param shuffled whether to shuffle equally near instances
     * @param limit the maximum number of instances
     */
    public record Search(List<Where> where, boolean includeUnhealthy, boolean shuffled, int limit) {}

    /** Returns the names of all services that have an instance at a live agent. */
    public List<String> names() {
        return catalogue.names();
    }

    /** Returns the instances of a service, nearest first. */
    public List<Instance> find(String service, Search search) {
        List<Instance> found = new ArrayList<>();
        for (List<Instance> rank : ranks(service, search.where, search.includeUnhealthy)) {
            if (search.shuffled) {
                Collections.shuffle(rank, ThreadLocalRandom.current());
            }
            found.addAll(rank);
        }
        return found.stream().limit(search.limit).toList();
    }

    /** Returns the healthy instances of a service grouped by distance, nearest first. */
    public List<List<Instance>> ranks(String service) {
        return ranks(service, List.of(), false);
    }

    private List<List<Instance>> ranks(String service, List<Where> where, boolean includeUnhealthy) {
        List<Instance> found = new ArrayList<>(catalogue.instances(service));
        found.removeIf(instance -> !(instance.healthy() || includeUnhealthy)
                || !Where.all(
                        where,
                        instance.spec().tags().values(),
                        catalogue.tags(instance.owner()).values()));
        return proximity.ranks(found);
    }

    /** Returns the load and latency that an agent has published, or null. */
    public @Nullable AgentCondition condition(long agent) {
        return catalogue.condition(agent);
    }

    /** Returns the tags that an agent has published. */
    public Tags tags(long agent) {
        return catalogue.tags(agent);
    }

    /** Returns a counter that increases whenever a service, a tag or a member changes. */
    public long changes() {
        return catalogue.changes();
    }

    /** Adds a listener that runs on the agent's event loop after each change. It must not block. */
    void addListener(Runnable listener) {
        catalogue.addListener(listener);
    }

    void removeListener(Runnable listener) {
        catalogue.removeListener(listener);
    }
}
