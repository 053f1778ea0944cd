package io.murmur.sidecar.service;

import io.murmur.config.Tags;
import io.murmur.protocol.choice.AgentCondition;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Kind;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Writer;
import io.murmur.sidecar.node.Observer;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The services, tags and loads that the agents of the swarm tell, each agent in entries that only it can write. Agents that are gone
 * stay in here until their entries are deleted. For any thread.
 */
public final class Catalogue implements Observer {
    static final String TAGS = OwnedName.RESERVED + "tags";
    static final String SERVICE = OwnedName.RESERVED + "service/";

    private static final String CONDITION = AgentCondition.NAME;
    static final String ABSENT = OwnedName.RESERVED + "absent";

    private final Map<Place, Told> told = new HashMap<>();
    private final Map<String, Map<Place, Instance>> services = new TreeMap<>();
    /** Since when agents of other groups are dead, as versions. */
    private final Map<Long, Long> absent = new HashMap<>();

    private final AgentIndex<Tags> tags = new AgentIndex<>();
    private final AgentIndex<AgentCondition> conditions = new AgentIndex<>();

    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    /** Deletions are remembered until then, because the restored state may still have what was deleted. */
    private boolean restored;

    private Set<Long> silent = Set.of();
    private boolean changed;
    private volatile long changes;

    /** Names an entry: its owner, and the name that it chose. */
    private record Place(long owner, String name) {}

    /**
     * What an entry says; all are null if it was deleted, or makes no sense.
     *
     * @param key the entry's place in the state
     * @param learnt how many changes had been shown when the entry came
     * @param absent the ids of dead members of the writer's group
     */
    private record Told(
            Hash key,
            long learnt,
            long version,
            @Nullable Instance service,
            @Nullable Tags tags,
            @Nullable AgentCondition condition,
            @Nullable Set<Long> absent) {
        boolean saysNothing() {
            return service == null && tags == null && condition == null && absent == null;
        }
    }

    static byte[] key(Writer agent, String name) {
        return OwnedName.of(List.of(agent), name.getBytes(StandardCharsets.UTF_8))
                .key();
    }

    /** Returns the name of the entry about a service. */
    static String name(String service, String id) {
        return SERVICE + service + "/" + id;
    }

    /** Learns what an agent has restored from its disk. */
    void learn(State state) {
        state.forEach(Scope.SWARM, this::learn);
        synchronized (this) {
            restored = true;
            told.values().removeIf(Told::saysNothing);
        }
    }

    @Override
    public void event(Event event) {
        switch (event) {
            case Event.EntryWritten written -> learn(written.entry());
            case Event.EntryApplied applied -> learn(applied.entry());
            case Event.MemberChanged _ -> change();
            default -> {}
        }
    }

    private synchronized void change() {
        changed = true;
    }

    @Override
    public void shown() {
        synchronized (this) {
            if (!changed) {
                return;
            }
            changed = false;
            changes++;
        }
        listeners.forEach(Runnable::run);
    }

    private void learn(Entry entry) {
        OwnedName owned = entry.scope() == Scope.SWARM ? OwnedName.read(entry.keyBytes()) : null;
        if (owned != null && owned.isReserved() && owned.writers().size() == 1) {
            String name = new String(owned.name(), StandardCharsets.UTF_8);
            if (name.equals(TAGS) || name.equals(CONDITION) || name.equals(ABSENT) || name.startsWith(SERVICE)) {
                learn(new Place(entry.owner(), name), entry);
            }
        }
    }

    private synchronized void learn(Place place, Entry entry) {
        Told before = told.get(place);
        if (before != null && before.version >= entry.version()) {
            return; // what was restored is read while newer entries arrive
        }
        Told now = read(place, entry);
        if (now.saysNothing() && restored) {
            told.remove(place);
        } else {
            told.put(place, now);
        }
        list(place, before == null ? null : before.service, now.service);
        index(place, now);
        if (place.name.equals(ABSENT)) {
            countAbsent();
        }
        changed = true;
    }

    private Told read(Place place, Entry entry) {
        long version = entry.version();
        byte[] value = entry.kind() == Kind.INLINE ? entry.value() : new byte[0];
        Facts facts = place.name.equals(CONDITION) ? null : Facts.read(value);
        return new Told(
                entry.key(),
                changes,
                version,
                service(place, version, value),
                place.name.equals(TAGS) && facts != null ? tags.share(facts.tags()) : null,
                conditions.share(AgentCondition.read(entry)),
                place.name.equals(ABSENT) && facts != null ? DeadMemberReports.read(facts) : null);
    }

    /**
     * Forgets what the state no longer holds. An agent deletes entries that have ended without an event.
     *
     * @param shown returns the state that readers see; entries that came after it are kept
     */
    synchronized void sweep(Supplier<State> shown) {
        State state = shown.get();
        boolean swept = told.entrySet().removeIf(one -> {
            Entry held = state.get(one.getValue().key);
            boolean gone = one.getValue().learnt < changes && (held == null || held.isTombstone());
            if (gone) {
                list(one.getKey(), one.getValue().service, null);
                index(one.getKey(), null);
            }
            return gone;
        });
        if (swept) {
            countAbsent();
            changed = true;
        }
    }

    private void list(Place place, @Nullable Instance before, @Nullable Instance now) {
        if (before != null) {
            services.computeIfPresent(before.spec().name(), (_, same) -> {
                same.remove(place);
                return same.isEmpty() ? null : same;
            });
        }
        if (now != null) {
            services.computeIfAbsent(now.spec().name(), _ -> new HashMap<>()).put(place, now);
        }
    }

    private void index(Place place, @Nullable Told now) {
        if (place.name.equals(TAGS)) {
            tags.set(place.owner, now == null ? null : now.tags);
        } else if (place.name.equals(CONDITION)) {
            conditions.set(place.owner, now == null ? null : now.condition);
        }
    }

    private void countAbsent() {
        absent.clear();
        told.values().stream()
                .filter(one -> one.absent != null)
                .forEach(one -> one.absent.forEach(agent -> absent.merge(agent, one.version, Math::max)));
    }

    private static @Nullable Instance service(Place place, long version, byte[] value) {
        String[] parts = place.name.split("/", -1);
        return parts.length == 4 && value.length > 0
                ? Instance.read(place.owner, version, parts[2], parts[3], value)
                : null;
    }

    /** Returns the names of all services, in their order. */
    synchronized List<String> names() {
        return List.copyOf(services.keySet());
    }

    /** Returns all that is told of a service. */
    synchronized List<Instance> instances(String service) {
        return new ArrayList<>(services.getOrDefault(service, Map.of()).values());
    }

    /** Returns what an agent tells of its own services. */
    synchronized List<Instance> of(long agent) {
        return told.entrySet().stream()
                .filter(one -> one.getKey().owner == agent && one.getValue().service != null)
                .map(one -> one.getValue().service)
                .toList();
    }

    /** Returns the agents that tell services, each with the version of what it told last. */
    synchronized Map<Long, Long> owners() {
        Map<Long, Long> owners = new HashMap<>();
        told.values().stream()
                .filter(one -> one.service != null)
                .forEach(one -> owners.merge(one.service.owner(), one.version, Math::max));
        return owners;
    }

    /** Takes the agents of a tree that give no sign of life. */
    synchronized void silence(Set<Long> agents) {
        changed |= !agents.equals(silent);
        silent = agents;
    }

    /** Returns whether an agent of a tree is silent, or its group says that it died after it told something. */
    synchronized boolean isAbsent(long agent, long version) {
        return silent.contains(agent) || absent.getOrDefault(agent, Long.MIN_VALUE) > version;
    }

    /** Returns which members an agent says are dead, and the version of that; null if it says nothing. */
    synchronized Map.@Nullable Entry<Long, Set<Long>> absentBy(long agent) {
        Told one = told.get(new Place(agent, ABSENT));
        return one == null || one.absent == null ? null : Map.entry(one.version, one.absent);
    }

    /** Returns the load and latency that an agent has told, or null. */
    public synchronized @Nullable AgentCondition condition(long agent) {
        return conditions.get(agent);
    }

    /** Returns the tags that an agent has told. */
    public synchronized Tags tags(long agent) {
        return Objects.requireNonNullElse(tags.get(agent), Tags.NONE);
    }

    /** Returns a number that changes whenever a service, a tag or a member has changed. */
    long changes() {
        return changes;
    }

    /** Adds a listener that is called after changes, on the agent's loop. */
    void listen(Runnable listener) {
        listeners.add(listener);
    }

    void forget(Runnable listener) {
        listeners.remove(listener);
    }
}
