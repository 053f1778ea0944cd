package io.murmur.sim.engine;

import com.github.benmanes.caffeine.cache.Interner;
import io.murmur.hierarchical.agent.AgentFactory;
import io.murmur.hierarchical.tree.group.ElectionStore;
import io.murmur.hierarchical.tree.group.HierarchySettings;
import io.murmur.hierarchical.tree.model.KnownTree;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.agent.Identity;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.host.Extension;
import io.murmur.protocol.host.SeedList;
import io.murmur.protocol.host.ValueInterner;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.sync.History;
import io.murmur.sim.facts.FactEntries;
import io.murmur.sim.facts.FactEntries.Fact;
import io.murmur.sim.snapshot.ObjectGraph;
import io.murmur.sim.store.InMemoryElectionStore;
import io.murmur.sim.voting.Voting;
import java.lang.reflect.RecordComponent;
import java.util.ArrayList;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Starts a swarm's agents: the initial ones, those that join and those that restart. */
final class AgentStarter {
    private static final String PACKAGE_PREFIX = "io.murmur.";
    private static final SeedList NO_SEEDS = SeedList.of(List.of());

    /** The latest version of a fact that is in place at the start: a minute earlier. */
    private static final long FACTS_VERSION = Version.of(Swarm.EPOCH_NANOS / 1_000_000 - 60_000, 0);

    private final Environment environment;
    private final Plan plan;
    private final AgentFactory factory;
    private final Population population;
    private final IdealSigner seals;
    private final State empty;
    /** Null unless the agents vote. */
    private final @Nullable Voting voting;
    /** The state of a new agent: empty, or with the founding epoch. */
    private final State initial;

    private final ValueInterner interner = new WeakInterner();
    /** The election stores of restarted agents, by agent index. Agents that never restart need none. */
    private final Map<Integer, InMemoryElectionStore> restartedStores = new HashMap<>();

    private final Disks disks;

    /** Interns equal values for as long as an agent references them. */
    private static final class WeakInterner implements ValueInterner {
        private final Interner<Object> values = Interner.newWeakInterner();

        @Override
        @SuppressWarnings("unchecked") // the interner returns an object equal to its argument
        public <T> T intern(T value) {
            return (T) values.intern(value);
        }
    }

    AgentStarter(Environment environment, @Nullable Voting voting) {
        this.environment = environment;
        this.plan = environment.plan;
        this.factory = plan.factory();
        this.population = environment.population;
        this.seals = environment.seals;
        this.disks = environment.disks;
        this.empty = State.empty(plan.settings().limits());
        this.voting = voting;
        List<Entry> founding = voting == null ? List.of() : voting.founding(plan.seed(), FACTS_VERSION);
        this.initial = founding.isEmpty()
                ? empty
                : empty.apply(founding.stream().map(this::sealed).toList()).without(List.of());
    }

    private Entry sealed(Entry entry) {
        return entry.sealed(seals.seal(entry.owner(), entry.contentHash()));
    }

    ValueInterner interner() {
        return interner;
    }

    /** Registers the objects that a checkpoint omits, because a swarm with the same plan creates its own. */
    void registerExternals(Shard[] shards, ObjectGraph graph) {
        List<Object> shared = new ArrayList<>(
                List.of(plan, plan.conditions(), population, seals, interner, disks, this, ElectionStore.FORGETFUL));
        shared.add(environment);
        components(plan.settings(), shared);
        components(factory, shared);
        for (Shard shard : shards) {
            ShardHost host = shard.host();
            shared.addAll(List.of(shard, host, host.signer(), host.electionStore()));
            components(host.tools(), shared);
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
                : new FormedTree(population, hierarchy, GroupLayout.of(plan.agents()), plan.start());
    }

    Disks disks() {
        return disks;
    }

    /** Fills or frees an agent's disk. */
    void disk(int index, Agent agent, boolean full, boolean running) {
        if (full) {
            disks.fill(index, agent);
        } else {
            disks.free(index, running);
        }
    }

    /**
     * Creates and starts a shard's initial agents, which already know their peers.
     *
     * @param formed null for a flat swarm, in which every agent has the roster {@code all}
     */
    @SuppressWarnings("ReferenceEquality") // the agents of a group share one roster
    void populate(Shard shard, @Nullable FormedTree formed, Roster all, long nowNanos) {
        ShardHost host = shard.host();
        boolean atRest = plan.start() == Plan.Start.AT_REST;
        Roster last = null;
        State state = initial;
        for (int local = 0; local < shard.count() && shard.first() + local < plan.agents(); local++) {
            int index = shard.first() + local;
            Roster roster = formed == null ? all : formed.roster(index);
            state = atRest && formed != null && roster != last
                    ? factsOf(roster, host.tools().hasher())
                    : state;
            last = roster;
            Extension.Factory extension =
                    extension(index, formed == null ? KnownTree.NONE : formed.view(index), host.electionStore());
            long version = state.size() == 0 ? Version.NEVER : FACTS_VERSION;
            shard.install(local, agent(shard, index, 0, version, roster, state, extension));
            shard.loop().execute(local, nowNanos, agent -> {
                shard.network().routing().checkAddress(shard, null);
                if (!atRest) {
                    agent.start(nowNanos, NO_SEEDS);
                } else if (formed == null) {
                    agent.startIdle(nowNanos, NO_SEEDS);
                } else {
                    formed.enterElected(agent, index, nowNanos);
                    agent.startIdle(nowNanos, formed.seeds());
                }
                shard.startProgram();
            });
        }
    }

    /** Returns the state of a group whose members published their facts long ago. */
    private State factsOf(Roster group, Hasher hasher) {
        List<Entry> entries = new ArrayList<>();
        group.forEach(member -> {
            long version = FACTS_VERSION;
            for (Fact fact : FactEntries.initial(plan.facts(), plan.seed(), Population.indexOf(member))) {
                Origin origin = new Origin(version--, member.id(), Scope.GROUP);
                entries.add(sealed(
                        Entry.put(origin, fact.key(member.id()), fact.value().toArray(), hasher)));
            }
        });
        return entries.isEmpty() ? initial : initial.apply(entries).without(List.of()); // without their history
    }

    /**
     * Returns what a stopped agent finds on its disk.
     *
     * @param kept whether its entries, members, group and election state survive
     */
    Disks.Saved disk(int index, Agent before, boolean kept) {
        Disks.Saved saved = disks.saved(index, before);
        if (kept) {
            return saved;
        }
        Disks.Saved erased = saved.erased(initial);
        disks.replace(index, erased);
        restartedStores.remove(index);
        return erased;
    }

    /** Creates an agent that restarts from a disk, or joins without one. */
    Agent next(Shard shard, int index, Disks.@Nullable Saved disk) {
        boolean ephemeral = index >= plan.lasting() && plan.jobs().ephemeral();
        long incarnation = disk == null ? Member.following(-1, ephemeral) : Member.following(disk.incarnation());
        ElectionStore store = disk == null ? shard.host().electionStore() : disks.wrap(store(index, disk), shard);
        Agent agent = agent(
                shard,
                index,
                incarnation,
                disk == null ? Version.NEVER : disk.lastVersion(),
                Roster.of(List.of(population.member(index, incarnation))),
                disk == null ? initial : disk.state(),
                extension(index, KnownTree.NONE, store));
        agent.sync().restore(disk == null ? History.NONE : disk.history());
        if (disk != null) {
            agent.restorePeers(disk.peers());
        }
        return agent;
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
                shard.host().signer(),
                population.randomSeed(index, incarnation),
                lastVersion);
        Settings own = plan.limitsByAgent().isEmpty() && plan.jobs().entries() == 0
                ? factory.settings()
                : plan.settings(index);
        State limited = state.limits().equals(own.limits())
                ? state
                : State.empty(own.limits()).join(state);
        Agent agent = new Agent(identity, own, shard.host(), shard.host().tools(), roster, limited, empty, extension);
        if (plan.swarmCapacity() != null) {
            agent.capacity(0, plan.swarmCapacity());
        }
        return agent;
    }

    /** Returns a store with an agent's persisted group and election state. */
    private ElectionStore store(int index, Disks.Saved saved) {
        if (plan.hierarchy() == null) {
            return ElectionStore.FORGETFUL;
        }
        InMemoryElectionStore memory = restartedStores.computeIfAbsent(index, first -> new InMemoryElectionStore());
        memory.restore(saved.elections(), saved.group(), saved.term(), saved.tree());
        return memory;
    }

    private Extension.Factory extension(int index, KnownTree known, ElectionStore store) {
        return local -> factory.extension(
                local, known, store, interner, voting == null ? null : voting.decisions(local, index));
    }
}
