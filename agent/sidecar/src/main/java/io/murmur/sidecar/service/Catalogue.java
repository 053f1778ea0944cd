package io.murmur.sidecar.service;

import io.murmur.config.Tags;
import io.murmur.hierarchical.facts.EntryFields;
import io.murmur.protocol.choice.AgentCondition;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.State;
import io.murmur.sidecar.node.Node;
import io.murmur.sidecar.node.Observer;
import io.murmur.sidecar.publish.Liveness;
import io.murmur.sidecar.publish.PublishedIndex;
import io.murmur.sidecar.publish.PublishedIndex.Item;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/**
 * The services, tags and load that all agents publish, indexed for lookups. A dead agent's entries stay here until they are
 * deleted. Thread-safe.
 */
public final class Catalogue implements Observer {
    static final String TAGS = OwnedName.RESERVED + "tags";
    static final String SERVICE = OwnedName.RESERVED + "service/";

    private final PublishedIndex<Instance> instances =
            new PublishedIndex<>(name -> name.startsWith(SERVICE), Catalogue::decodeInstance, this::onInstance);
    private final Map<String, Map<InstanceId, Instance>> byService = new TreeMap<>();
    private final AgentIndex<Tags> tags = new AgentIndex<>();
    private final AgentIndex<AgentCondition> conditions = new AgentIndex<>();
    private final RemoteAgents remoteAgents = new RemoteAgents(this::markChanged);
    private final List<PublishedIndex<?>> indexes = List.of(
            instances,
            new PublishedIndex<Tags>(TAGS::equals, this::decodeTags, this::onTags),
            new PublishedIndex<AgentCondition>(AgentCondition.NAME::equals, this::decodeCondition, this::onCondition),
            remoteAgents.reports());

    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private volatile @Nullable Node node;
    private boolean changed;
    private volatile long changes;

    private record InstanceId(long owner, String name) {}

    /** Returns the name of a service's entry. */
    static String entryName(String service, String id) {
        return SERVICE + service + "/" + id;
    }

    void start(Node started) {
        node = started;
        indexes.forEach(index -> index.restore(started.view().state()));
    }

    void sweep(Supplier<State> current) {
        indexes.forEach(index -> index.sweep(current));
    }

    @Override
    public void event(Event event) {
        indexes.forEach(index -> index.event(event));
        if (event instanceof Event.MemberChanged) {
            markChanged();
        }
    }

    @Override
    public void viewPublished() {
        indexes.forEach(PublishedIndex::viewPublished);
        synchronized (this) {
            if (!changed) {
                return;
            }
            changed = false;
            changes++;
        }
        listeners.forEach(Runnable::run);
    }

    private synchronized void markChanged() {
        changed = true;
    }

    private static @Nullable Instance decodeInstance(String name, Entry entry) {
        String[] parts = name.split("/", -1);
        return parts.length == 4
                ? Instance.read(entry.owner(), entry.version(), parts[2], parts[3], entry.value())
                : null;
    }

    private synchronized @Nullable Tags decodeTags(String name, Entry entry) {
        EntryFields facts = EntryFields.read(entry.value());
        try {
            return facts == null ? null : tags.intern(new Tags(facts.tags()));
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    private synchronized @Nullable AgentCondition decodeCondition(String name, Entry entry) {
        return conditions.intern(AgentCondition.read(entry));
    }

    private synchronized void onInstance(long owner, @Nullable Item<Instance> before, @Nullable Item<Instance> after) {
        if (after != null) {
            byService
                    .computeIfAbsent(after.value().spec().name(), _ -> new HashMap<>())
                    .put(new InstanceId(owner, after.name()), after.value());
        } else if (before != null) {
            byService.computeIfPresent(before.value().spec().name(), (_, service) -> {
                service.remove(new InstanceId(owner, before.name()));
                return service.isEmpty() ? null : service;
            });
        }
        changed = true;
    }

    private synchronized void onTags(long owner, @Nullable Item<Tags> before, @Nullable Item<Tags> after) {
        tags.set(owner, after == null ? null : after.value());
        changed = true;
    }

    private synchronized void onCondition(
            long owner, @Nullable Item<AgentCondition> before, @Nullable Item<AgentCondition> after) {
        conditions.set(owner, after == null ? null : after.value());
        changed = true;
    }

    /** Returns the names of all services that have an instance at a live agent, sorted. */
    public List<String> names() {
        return allNames().stream().filter(name -> !instances(name).isEmpty()).toList();
    }

    private synchronized List<String> allNames() {
        return List.copyOf(byService.keySet());
    }

    /** Returns the instances of a service at live agents, healthy or not. */
    public List<Instance> instances(String service) {
        return allInstances(service).stream().filter(this::isAlive).toList();
    }

    private boolean isAlive(Instance instance) {
        Node started = Objects.requireNonNull(node);
        return Liveness.isAlive(
                Liveness.status(started.view().roster(), instance.owner()),
                started.config().hierarchical(),
                remoteAgents.isAlive(instance));
    }

    private synchronized List<Instance> allInstances(String service) {
        return new ArrayList<>(byService.getOrDefault(service, Map.of()).values());
    }

    List<Instance> instancesAt(long agent) {
        return instances
                .items()
                .filter(item -> item.owner() == agent)
                .map(Item::value)
                .toList();
    }

    /** Returns the newest service version of each agent that has services. */
    Map<Long, Long> newestVersions() {
        return instances.items().collect(Collectors.toMap(Item::owner, Item::version, Math::max));
    }

    RemoteAgents remoteAgents() {
        return remoteAgents;
    }

    /** Returns the load and latency that an agent has published, or null. */
    public synchronized @Nullable AgentCondition condition(long agent) {
        return conditions.get(agent);
    }

    /** Returns the tags that an agent has published. */
    public synchronized Tags tags(long agent) {
        return Objects.requireNonNullElse(tags.get(agent), Tags.NONE);
    }

    /** Returns a counter that increases whenever a service, a tag or a member changes. */
    public long changes() {
        return changes;
    }

    /** Adds a listener that runs on the agent's event loop after each change. */
    public void addListener(Runnable listener) {
        listeners.add(listener);
    }

    public void removeListener(Runnable listener) {
        listeners.remove(listener);
    }
}
