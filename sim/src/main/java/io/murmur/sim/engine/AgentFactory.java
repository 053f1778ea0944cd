package io.murmur.sim.engine;

import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.hierarchical.group.ElectionStore;
import io.murmur.hierarchical.group.HierarchySettings;
import io.murmur.hierarchical.group.ValueInterner;
import io.murmur.hierarchical.tree.KnownTree;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.agent.Identity;
import io.murmur.protocol.host.Extension;
import io.murmur.protocol.host.Signer;
import io.murmur.protocol.host.Toolkit;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Version;
import io.murmur.sim.snapshot.ObjectGraph;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import org.jspecify.annotations.Nullable;

/** Creates a swarm's agents: the initial ones, those that join and those that restart. */
final class AgentFactory {
    private static final String PACKAGE_PREFIX = "io.murmur.";

    private final Plan plan;
    private final Population population;
    private final IdealSigner seals;
    private final State empty;
    private final ValueInterner interner = new WeakInterner();
    /** The election stores of restarted agents, by agent index. */
    private final Map<Integer, InMemoryElectionStore> restartedStores = new HashMap<>();

    private final Disks disks = new Disks();
    /** The election store of agents that have never restarted, by shard. */
    private final Map<Integer, ElectionStore> stores = new HashMap<>();

    AgentFactory(Plan plan, Population population, IdealSigner seals) {
        this.plan = plan;
        this.population = population;
        this.seals = seals;
        this.empty = State.empty(plan.settings().limits());
    }

    /** Gives each shard the toolkit and signer that its agents share. */
    void equip(Shard[] shards) {
        SharedEntries.GlobalCache entries = new SharedEntries.GlobalCache();
        SharedTransitions transitions = new SharedTransitions(plan.capacity());
        SharedMembers members = new SharedMembers(plan.capacity());
        for (Shard shard : shards) {
            stores.put(shard.index(), disks.wrap(ElectionStore.FORGETFUL, shard));
            Hasher hasher = new Hasher();
            SharedEntries decoder =
                    new SharedEntries(entries, hasher, plan.settings().limits());
            Signer signer = content -> seals.seal(population.id(shard.current()), content);
            shard.equip(new Toolkit(hasher, decoder, transitions, seals, members), signer);
        }
    }

    /** Registers the objects that a checkpoint omits, because a swarm with the same plan creates its own. */
    void registerExternals(Shard[] shards, ObjectGraph graph) {
        List<Object> shared = new ArrayList<>(
                List.of(plan, plan.conditions(), population, seals, interner, disks, this, ElectionStore.FORGETFUL));
        components(plan.settings(), shared);
        components(plan.hierarchy(), shared);
        for (Shard shard : shards) {
            shared.addAll(List.of(shard, shard.signer(), store(shard)));
            components(shard.tools(), shared);
        }
        shared.forEach(graph::registerExternal);
    }

    /** Adds an object of a Murmur class and, if it is a record, its components, recursively. */
    private static void components(@Nullable Object value, List<Object> to) {
        if (value == null || !value.getClass().getName().startsWith(PACKAGE_PREFIX)) {
            return;
        }
        to.add(value);
        if (value instanceof Record) {
            for (RecordComponent component : value.getClass().getRecordComponents()) {
                try {
                    components(component.getAccessor().invoke(value), to);
                } catch (ReflectiveOperationException e) {
                    throw new IllegalStateException("cannot read " + component, e);
                }
            }
        }
    }

    /** The checkpointed state: the election stores of restarted agents, and the full disks. */
    record Snapshot(Map<Integer, InMemoryElectionStore> restartedStores, Disks.Content disks) {}

    Snapshot snapshot() {
        return new Snapshot(restartedStores, disks.content());
    }

    void restore(Snapshot kept) {
        restartedStores.putAll(kept.restartedStores);
        disks.restore(kept.disks);
    }

    /** Returns the initial tree, or null for a flat swarm. */
    @Nullable
    FormedTree formedTree() {
        HierarchySettings hierarchy = plan.hierarchy();
        return hierarchy == null
                ? null
                : new FormedTree(population, hierarchy, interner, GroupLayout.of(plan.agents()), plan.start());
    }

    /** Returns the election store of a shard's initial agents. */
    ElectionStore store(Shard shard) {
        return Objects.requireNonNull(stores.get(shard.index()));
    }

    /** Fills or frees an agent's disk. */
    void disk(int index, Agent agent, boolean full, boolean running) {
        if (full) {
            disks.fill(index, agent);
        } else {
            disks.free(index, running);
        }
    }

    /** Creates an initial agent, which already knows its peers. */
    Agent first(Shard shard, int index, Roster roster, Extension.Factory extension) {
        return agent(shard, index, 0, Version.NEVER, roster, empty, extension);
    }

    /**
     * Creates an agent that joins or restarts.
     *
     * @param before the agent before the restart, or null if it never ran
     * @param kept whether its entries, group and election state survive
     */
    Agent next(Shard shard, int index, @Nullable Agent before, boolean kept) {
        long incarnation = 0;
        long lastVersion = Version.NEVER;
        State state = empty;
        ElectionStore store = store(shard);
        if (before != null) {
            Disks.Saved saved = disks.saved(index, before);
            incarnation = Member.following(saved.incarnation());
            lastVersion = saved.lastVersion();
            if (kept) {
                state = saved.state();
                store = disks.wrap(store(index, before, saved), shard);
            }
        }
        Roster alone = Roster.of(List.of(population.member(index, incarnation)));
        return agent(shard, index, incarnation, lastVersion, alone, state, newcomer(store));
    }

    private Agent agent(
            Shard shard,
            int index,
            long incarnation,
            long lastVersion,
            Roster roster,
            State state,
            Extension.Factory extension) {
        Identity identity = new Identity(
                population.member(index, incarnation),
                shard.signer(),
                population.randomSeed(index, incarnation),
                lastVersion);
        return new Agent(identity, plan.settings(), shard, shard.tools(), roster, state, empty, extension);
    }

    /** Returns a store with an agent's persisted group and election state. */
    private ElectionStore store(int index, Agent before, Disks.Saved saved) {
        if (!(before.extension() instanceof Hierarchy)) {
            return ElectionStore.FORGETFUL;
        }
        InMemoryElectionStore memory = restartedStores.computeIfAbsent(index, first -> new InMemoryElectionStore());
        memory.restore(saved);
        return memory;
    }

    /** Returns the extension for an agent that does not know the tree yet. */
    private Extension.Factory newcomer(ElectionStore store) {
        HierarchySettings hierarchy = plan.hierarchy();
        return hierarchy == null
                ? Extension.Factory.NONE
                : local -> new Hierarchy(local, hierarchy, KnownTree.NONE, store, interner);
    }
}
