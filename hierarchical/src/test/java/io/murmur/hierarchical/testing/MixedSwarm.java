package io.murmur.hierarchical.testing;

import static io.murmur.protocol.testing.Swarm.SECOND;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.agent.Bridged;
import io.murmur.hierarchical.agent.FlatSwarm;
import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.hierarchical.agent.TreeView;
import io.murmur.hierarchical.tree.group.HierarchySettings;
import io.murmur.hierarchical.tree.model.KnownTree;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.protocol.host.MutableContext;
import io.murmur.protocol.host.ValueInterner;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.testing.Swarm;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.function.BooleanSupplier;
import java.util.function.IntPredicate;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/** A simulated swarm whose agents differ in topology, and restart with their data. */
public final class MixedSwarm {
    public final Swarm swarm;

    private final Settings settings;
    private final HierarchySettings tree;
    private final long seed;
    private final Map<Integer, Kind> kinds = new HashMap<>();
    private final Map<Integer, MemoryStore> stores = new HashMap<>();
    private final Map<Integer, Hierarchy> hierarchies = new HashMap<>();

    /** How an agent runs. */
    public enum Kind {
        FLAT,
        TREE
    }

    public MixedSwarm(Settings settings, int groupMax, long seed) {
        this.settings = settings;
        this.seed = seed;
        this.tree = TreeSettings.withGroups(groupMax, groupMax / 4 + 1);
        this.swarm = new Swarm(settings, seed);
    }

    /** Starts another agent, and waits until it is ready. Returns its index. */
    public int join(Kind kind, int... seeds) {
        int index = swarm.size();
        prepare(index, kind);
        swarm.join(seeds);
        awaitReady(index);
        return index;
    }

    /** Starts an ephemeral agent, and waits until it is ready. Returns its index. */
    public int joinEphemeral(Kind kind, int... seeds) {
        prepare(swarm.size(), kind);
        int index = swarm.joinEphemeral(seeds);
        awaitReady(index);
        return index;
    }

    /** Starts a tree agent with a new identity, and the name and address of a stopped one. */
    public void replace(int stopped, int... seeds) {
        int index = swarm.size();
        Member before = Swarm.member(stopped);
        prepare(index, Kind.TREE);
        swarm.join(
                new Member(Scene.id(index), before.address(), 0, Status.ALIVE, before.name()), before.address(), seeds);
        awaitReady(index);
    }

    /** Stops an agent after it has left. */
    public void leave(int index) {
        swarm.act(index, agent -> agent.leave(swarm.nowNanos(), 0));
        await("agent " + index + " leaves", 10, () -> swarm.agent(index).lifecycle() == Lifecycle.LEFT);
        swarm.crash(index);
    }

    /** Starts a stopped agent with its data. */
    public void resume(int index, Kind kind, int... seeds) {
        long incarnation = Objects.requireNonNull(swarm.agent(index).roster().find(Scene.id(index)))
                .incarnation();
        prepare(index, kind);
        swarm.resume(index, incarnation + 1, seeds);
    }

    /** One step of a rolling restart. */
    public void restart(int index, Kind kind, int... seeds) {
        leave(index);
        swarm.run(SECOND);
        resume(index, kind, seeds);
        awaitReady(index);
    }

    public void awaitReady(int index) {
        await("agent " + index + " is ready", 90, () -> swarm.agent(index).lifecycle() == Lifecycle.READY);
    }

    private void prepare(int index, Kind kind) {
        kinds.put(index, kind);
        swarm.extending(local -> switch (kind) {
            case FLAT -> new FlatSwarm(local, tree.formation(), null);
            case TREE -> hierarchy(index, local).bridging(settings);
        });
    }

    private Hierarchy hierarchy(int index, MutableContext local) {
        MemoryStore store = stores.computeIfAbsent(index, _ -> new MemoryStore());
        hierarchies.put(index, new Hierarchy(local, tree, KnownTree.NONE, store, ValueInterner.NONE, null));
        return hierarchy(index);
    }

    public Kind kind(int index) {
        return Objects.requireNonNull(kinds.get(index));
    }

    public Hierarchy hierarchy(int index) {
        return Objects.requireNonNull(hierarchies.get(index));
    }

    /** Returns the running agents. */
    public IntStream running() {
        return IntStream.range(0, swarm.size()).filter(swarm::runs);
    }

    /** Returns whether an agent knows of flat agents. */
    public boolean hasFlatAgents(int index) {
        return swarm.agent(index).extension() instanceof Bridged aware && aware.hasFlatAgents();
    }

    /** Returns whether readers at an agent see a swarm-scoped key. */
    public boolean has(int index, String key) {
        Entry entry = entry(index, key);
        return entry != null
                && !entry.isTombstone()
                && !swarm.agent(index).expiries().isExpired(entry);
    }

    public @Nullable Entry entry(int index, String key) {
        return swarm.agent(index)
                .state()
                .get(Scope.SWARM.position(Swarm.bytes(key), swarm.tools().hasher()));
    }

    /** Returns whether the running agents that are not flat form one tree, whose top counts them all. */
    public boolean isOneTree() {
        List<TreeView> views = running()
                .filter(index -> kind(index) == Kind.TREE)
                .mapToObj(index -> hierarchy(index).view())
                .toList();
        return views.stream().allMatch(view -> !view.tree().chain().isEmpty() && !view.cutOff())
                && views.stream()
                                .map(view -> view.group(view.tree().top()).group())
                                .distinct()
                                .count()
                        == 1
                && views.stream()
                        .flatMap(view -> view.memberships().stream())
                        .anyMatch(group -> group.summary().live() == views.size());
    }

    /** Advances time until a condition holds, and fails if it does not. */
    public void await(String what, int secondsMax, BooleanSupplier condition) {
        for (int step = 0; step < 10 * secondsMax && !condition.getAsBoolean(); step++) {
            swarm.run(SECOND / 10);
            swarm.history().clear();
        }
        assertTrue(condition.getAsBoolean(), "not within " + secondsMax + " s, with seed " + seed + ": " + what);
    }

    public void awaitAll(String what, int secondsMax, IntPredicate condition) {
        await(what, secondsMax, () -> running().allMatch(condition));
    }

    /** Advances time, and fails if a condition is ever false at a running agent. */
    public void holds(String what, int seconds, IntPredicate condition) {
        for (int step = 0; step < 4 * seconds; step++) {
            swarm.run(SECOND / 4);
            swarm.history().clear();
            running()
                    .forEach(index ->
                            assertTrue(condition.test(index), "agent " + index + ", seed " + seed + ": " + what));
        }
    }
}
