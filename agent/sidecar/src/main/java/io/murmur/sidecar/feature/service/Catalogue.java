package io.murmur.sidecar.feature.service;

import io.murmur.config.CheckSpec;
import io.murmur.config.Tags;
import io.murmur.hierarchical.query.facts.FactIndex;
import io.murmur.hierarchical.query.facts.FactNames;
import io.murmur.hierarchical.query.facts.Facts;
import io.murmur.hierarchical.query.facts.MemberFacts;
import io.murmur.protocol.choice.AgentCondition;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.ValueInterner;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.Observer;
import io.murmur.sidecar.host.node.View;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.TreeMap;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.concurrent.atomic.AtomicBoolean;
import java.util.function.BiPredicate;
import org.jspecify.annotations.Nullable;

/**
 * The {@link Facts} in this agent's state, indexed for lookups: those of a whole flat swarm, or those of the agent's
 * group and of agents that publish under scope {@code swarm}. Every read reflects the current view. Thread-safe.
 */
public final class Catalogue implements Observer {
    private final FactIndex index = new FactIndex(ValueInterner.NONE);
    private final Map<String, Map<Long, List<Published>>> byService = new TreeMap<>();
    private final AgentIndex<Tags> tags = new AgentIndex<>();
    private final AgentIndex<AgentCondition> conditions = new AgentIndex<>();
    private final Returns returns = new Returns();
    private Facts facts = Facts.NONE;

    private final List<Runnable> listeners = new CopyOnWriteArrayList<>();
    private final AtomicBoolean changed = new AtomicBoolean();
    private volatile @Nullable Node node;
    private volatile BiPredicate<View, Entry> remotelyAlive = (_, _) -> false;
    /** Written only on the event loop. */
    private volatile long changes;

    private @Nullable Roster notified;

    /**
     * An instance and its entry.
     *
     * @param newest false if the other scope has a newer entry for the instance
     */
    private record Published(Instance instance, Entry entry, boolean newest) {}

    void start(Node started) {
        node = started;
    }

    /** Sets the test of whether the agent behind a swarm-scoped entry is alive, for agents of other groups. */
    public void remoteLiveness(BiPredicate<View, Entry> isAlive) {
        remotelyAlive = isAlive;
    }

    @Override
    public void event(Event event) {
        if (event instanceof Event.MemberChanged(Member member, Status before)
                && member.status().live()
                && before != null
                && !before.live()) {
            returns.add(member.id(), facts().get(member.id()).entries());
        }
        Entry entry = switch (event) {
            case Event.EntryWritten written -> written.entry();
            case Event.EntryApplied applied -> applied.entry();
            default -> null;
        };
        if (entry != null && FactNames.of(entry) != null) {
            markChanged();
        }
    }

    @Override
    @SuppressWarnings({"ReferenceEquality", "NonAtomicVolatileUpdate"}) // rosters are immutable
    public void viewPublished() {
        Node started = node;
        Roster roster = started == null ? null : started.view().roster();
        if (changed.getAndSet(false) || roster != notified) {
            notified = roster;
            changes++;
            listeners.forEach(Runnable::run);
        }
    }

    /** Notifies the listeners after the agent's next input. */
    public void markChanged() {
        changed.set(true);
    }

    /** Returns the facts of all agents that have any, live or not. */
    public synchronized Facts facts() {
        refresh();
        return facts;
    }

    private void refresh() {
        Node started = node;
        if (started != null) {
            update(started.view().state());
        }
    }

    /** Indexes a state. The catalogue of a running agent does this by itself. */
    @SuppressWarnings("ReferenceEquality") // facts are immutable
    public synchronized void update(State state) {
        Facts before = facts;
        facts = index.current(state);
        if (facts == before) {
            return;
        }
        for (MemberFacts member : before.members()) {
            if (facts.get(member.owner()) != member) {
                remove(member);
            }
        }
        for (MemberFacts member : facts.members()) {
            if (before.get(member.owner()) != member) {
                add(member);
            }
        }
        markChanged(); // entries can leave a state without an event
    }

    private void remove(MemberFacts member) {
        tags.set(member.owner(), null);
        conditions.set(member.owner(), null);
        for (Entry entry : member.entries()) {
            byService.computeIfPresent(nameAndId(entry).getFirst(), (_, owners) -> {
                owners.remove(member.owner());
                return owners.isEmpty() ? null : owners;
            });
        }
    }

    private void add(MemberFacts member) {
        tags.set(member.owner(), tags.intern(validTags(member)));
        conditions.set(member.owner(), conditions.intern(member.condition()));
        for (Published published : decode(member)) {
            byService
                    .computeIfAbsent(published.instance.spec().name(), _ -> new HashMap<>())
                    .computeIfAbsent(member.owner(), _ -> new ArrayList<>(1))
                    .add(published);
        }
    }

    private static @Nullable Tags validTags(MemberFacts member) {
        try {
            return new Tags(member.tags());
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    private static List<Published> decode(MemberFacts member) {
        List<Published> all = new ArrayList<>();
        for (Entry entry : member.entries()) {
            List<String> parts = nameAndId(entry);
            Instance instance = parts.size() == 2
                    ? Instance.read(entry.owner(), entry.version(), parts.getFirst(), parts.getLast(), entry.value())
                    : null;
            if (instance != null) {
                boolean newest = member.services().stream().anyMatch(service -> service.version() == entry.version());
                all.add(new Published(instance, entry, newest));
            }
        }
        return all;
    }

    /** Returns the parts of a service entry's name, or one empty string for any other fact. */
    private static List<String> nameAndId(Entry entry) {
        String name = Objects.requireNonNull(FactNames.of(entry));
        return name.startsWith(FactNames.SERVICE)
                ? List.of(name.substring(FactNames.SERVICE.length()).split("/", -1))
                : List.of("");
    }

    /** Returns the names of all services that have an instance at a live agent, sorted. */
    public List<String> names() {
        return allNames().stream().filter(name -> !instances(name).isEmpty()).toList();
    }

    private synchronized List<String> allNames() {
        refresh();
        return List.copyOf(byService.keySet());
    }

    /** Returns the instances of a service at live agents, healthy or not. */
    public List<Instance> instances(String service) {
        Node started = Objects.requireNonNull(node);
        View view = started.view();
        boolean hierarchical = started.config().hierarchical();
        List<Instance> live = new ArrayList<>();
        for (Published published : allInstances(service)) {
            if (isAlive(published, view, hierarchical) && !mayBeStale(published)) {
                live.add(published.instance);
            }
        }
        return live;
    }

    private boolean mayBeStale(Published published) {
        return published.instance.healthy()
                && !published.instance.spec().check().equals(CheckSpec.NONE)
                && returns.mayBeStale(published.entry);
    }

    /** Runs once a second. Notices expired entries, and releases the previous state. */
    void tick() {
        var _ = facts();
        if (returns.tick()) {
            markChanged();
        }
    }

    private synchronized List<Published> allInstances(String service) {
        refresh();
        List<Published> all = new ArrayList<>();
        byService.getOrDefault(service, Map.of()).values().forEach(all::addAll);
        return all;
    }

    private boolean isAlive(Published published, View view, boolean hierarchical) {
        Member owner = view.roster().find(published.entry.owner());
        boolean everywhere = published.entry.scope() == Scope.SWARM;
        if (owner == null || owner.status() == Status.LEFT) { // in a tree it may have moved to another group
            return everywhere && remotelyAlive.test(view, published.entry);
        }
        return owner.status().live() && (hierarchical ? published.newest : everywhere);
    }

    /** Returns an agent's instances, whether or not it is alive. */
    List<Instance> instancesAt(long agent) {
        return decode(facts().get(agent)).stream()
                .filter(Published::newest)
                .map(Published::instance)
                .toList();
    }

    /** Returns the load and latency that an agent has published, or null. */
    public synchronized @Nullable AgentCondition condition(long agent) {
        refresh();
        return conditions.get(agent);
    }

    /** Returns the tags that an agent has published. */
    public synchronized Tags tags(long agent) {
        refresh();
        return Objects.requireNonNullElse(tags.get(agent), Tags.NONE);
    }

    /** Returns a counter that increases whenever a fact or a member changes. */
    public long changes() {
        return changes;
    }

    /** Adds a listener that runs on the agent's event loop after each change. It must not block. */
    public void addListener(Runnable listener) {
        listeners.add(listener);
    }

    public void removeListener(Runnable listener) {
        listeners.remove(listener);
    }
}
