package io.murmur.sim.engine;

import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.config.Copy;
import io.murmur.hierarchical.agent.Hierarchy;
import io.murmur.hierarchical.agent.TreeView;
import io.murmur.hierarchical.tree.group.FormationSettings;
import io.murmur.hierarchical.tree.group.HierarchySettings;
import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.MissingGroup;
import io.murmur.protocol.agent.Agent;
import io.murmur.protocol.host.Lifecycle;
import io.murmur.sim.facts.FactPlan;
import io.murmur.sim.network.Cut;
import io.murmur.sim.network.NetworkConditions;
import io.murmur.sim.scenario.Bootstrap;
import io.murmur.sim.scenario.Scenario;
import io.murmur.sim.scenario.Topology;
import java.util.BitSet;
import java.util.HashSet;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.Set;
import java.util.function.BooleanSupplier;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** A simulated tree that forms by itself, in groups so small that a few dozen agents give three levels. */
final class SmallTree implements AutoCloseable {
    static final int ROUNDS_PER_SECOND = 5;

    final Swarm swarm;
    private final BitSet leaving = new BitSet();
    private int started;
    private Runnable afterRound = () -> {};

    SmallTree(long seed, int capacity, int groupMax, int groupMin, EventSink events) {
        this(seed, capacity, groupMax, groupMin, TimingKind.LOCKSTEP, Boolean.getBoolean("campaign.pairKeys"), events);
    }

    private SmallTree(
            long seed,
            int capacity,
            int groupMax,
            int groupMin,
            TimingKind timing,
            boolean pairKeys,
            EventSink events) {
        Scenario scenario = Scenario.update(capacity, 0, timing, 0).withTopology(Topology.HIERARCHICAL);
        HierarchySettings lan = Objects.requireNonNull(scenario.hierarchy());
        FormationSettings groups = Copy.of(lan.formation())
                .set(FormationSettings::groupMax, groupMax)
                .set(FormationSettings::groupMin, groupMin)
                .build();
        HierarchySettings small = Copy.with(lan, HierarchySettings::formation, groups);
        NetworkConditions network = scenario.network().conditions(seed);
        Plan plan = Plans.plain(0, capacity, scenario.settings(), small, timing, seed, 1, capacity, network);
        swarm = new Swarm(Copy.with(plan, Plan::pairsMax, pairKeys ? capacity : 0), (first, count) -> events);
    }

    private SmallTree(Plan plan) {
        swarm = new Swarm(plan, (first, count) -> EventSink.none());
        started = plan.agents();
    }

    /** Returns a tree at rest with the default settings and network latencies, in groups of 100. */
    static SmallTree formed(long seed, int groups) {
        int agents = 100 * groups;
        Scenario scenario = Scenario.update(agents, 0, TimingKind.NETWORK, 0).withBootstrap(Bootstrap.ELECTED);
        return new SmallTree(new Plan(
                agents,
                agents,
                scenario.settings(),
                scenario.hierarchy(),
                TimingKind.NETWORK,
                seed,
                1,
                agents,
                scenario.network().conditions(seed),
                Plan.Start.AT_REST,
                FactPlan.NONE,
                0,
                MachinePlan.NONE,
                JobPlan.NONE,
                List.of(),
                null,
                null));
    }

    /** Returns a settled tree with network latencies, which has grown from its first agent. */
    static SmallTree grown(long seed, int agents, int spare, int groupMax, boolean pairKeys, EventSink events) {
        SmallTree tree = new SmallTree(
                seed, agents + spare, groupMax, Math.max(2, groupMax / 4), TimingKind.NETWORK, pairKeys, events);
        while (tree.started < agents) {
            tree.start(Math.min(agents - tree.started, 1 + Math.min(groupMax, tree.started) / 16));
            tree.advance();
        }
        tree.refreshSeeds();
        tree.run(10);
        assertTrue(tree.await(60, tree::isHealthy), tree::describe);
        return tree;
    }

    /** Returns a settled tree of exactly this many groups of at most four agents. */
    static SmallTree ofGroups(long seed, int groups) {
        SmallTree tree = new SmallTree(seed, 5 * groups, 4, 2, EventSink.none());
        while (tree.started == 0 || tree.groups().size() < groups) {
            tree.grow(1);
            tree.run(3);
        }
        tree.run(10);
        assertTrue(tree.isOne(), tree::describe);
        return tree;
    }

    void afterEachRound(Runnable check) {
        afterRound = check;
    }

    /** Starts new agents, one in each round. */
    void grow(int agents) {
        for (int i = 0; i < agents && started < swarm.capacity(); i++) {
            start(1);
            advance();
        }
    }

    /** Starts new agents at once. */
    void start(int agents) {
        for (int i = 0; i < agents; i++) {
            swarm.start(started, seeds(started));
            started++;
        }
    }

    /** Restarts a stopped agent with its disk. */
    void restart(int index) {
        restart(index, true);
    }

    void restart(int index, boolean withDisk) {
        leaving.clear(index);
        swarm.start(index, seeds(index), withDisk);
    }

    /** Returns the oldest and the newest ready agents, as a name that resolves to a few of them would. */
    private List<Integer> seeds(int index) {
        List<Integer> ready = running().stream()
                .filter(seed -> agent(seed).lifecycle() == Lifecycle.READY)
                .toList();
        List<Integer> running = ready.isEmpty() ? running() : ready;
        return running.isEmpty()
                ? List.of()
                : Stream.of(running.getFirst(), running.getLast())
                        .filter(seed -> seed != index)
                        .distinct()
                        .toList();
    }

    void refreshSeeds() {
        running().forEach(index -> swarm.setSeeds(index, seeds(index)));
    }

    void leave(int index) {
        leaving.set(index);
        swarm.leave(index);
    }

    void cut(Cut cut) {
        swarm.conditions(swarm.plan().conditions().with(cut));
    }

    void heal() {
        swarm.conditions(swarm.plan().conditions());
    }

    void advance() {
        swarm.advance();
        leaving.stream()
                .filter(index -> swarm.running(index) && agent(index).lifecycle() == Lifecycle.LEFT)
                .forEach(swarm::crash);
        afterRound.run();
    }

    void run(int seconds) {
        for (int round = 0; round < seconds * ROUNDS_PER_SECOND; round++) {
            advance();
        }
    }

    /** Runs until a condition holds, which is checked every second. Returns false if it does not in time. */
    boolean await(int seconds, BooleanSupplier condition) {
        for (int second = 0; second < seconds && !condition.getAsBoolean(); second++) {
            run(1);
        }
        return condition.getAsBoolean();
    }

    /** Returns the agents that run and are not leaving. */
    List<Integer> running() {
        return IntStream.range(0, started)
                .filter(index -> swarm.running(index) && !leaving.get(index))
                .boxed()
                .toList();
    }

    Agent agent(int index) {
        return Objects.requireNonNull(swarm.agent(index));
    }

    Hierarchy hierarchy(int index) {
        return (Hierarchy) agent(index).extension();
    }

    TreeView view(int index) {
        return hierarchy(index).view();
    }

    /** Returns the running members of each level-0 group. */
    Map<Long, List<Integer>> groups() {
        return running().stream()
                .collect(Collectors.groupingBy(
                        index -> hierarchy(index).persistedGroup(), LinkedHashMap::new, Collectors.toList()));
    }

    /** Returns the agents that act for the swarm. */
    List<Integer> acting() {
        long now = swarm.nowNanos();
        return running().stream()
                .filter(index -> {
                    List<Descriptor> chain = hierarchy(index).tree().chain();
                    return !chain.isEmpty()
                            && hierarchy(index)
                                    .led(now)
                                    .contains(chain.getLast().group())
                            && view(index).leader().holdsLease(now);
                })
                .toList();
    }

    /** Returns whether one agent acts for the swarm, has counted all others, and is known to all in its term. */
    boolean isOne() {
        List<Integer> acting = acting();
        if (acting.size() != 1) {
            return false;
        }
        TreeView top = view(acting.getFirst());
        return top.memberships().getLast().summary().live() == running().size()
                && running().stream()
                        .map(this::view)
                        .allMatch(view -> !view.cutOff()
                                && view.leader().leader() == top.leader().leader()
                                && view.leader().term().equals(top.leader().term()));
    }

    /** Returns whether the tree is one, lacks nothing, and lists no running agent as dead. */
    boolean isHealthy() {
        return isOne()
                && allKnowAsLost(Set.of())
                && view(acting().getFirst()).memberships().getLast().summary().missing() == 0
                && falselyDead() == 0;
    }

    /** Returns how many running agents some agent lists as dead. */
    long falselyDead() {
        Set<Long> dead = new HashSet<>();
        running()
                .forEach(index -> agent(index)
                        .dead()
                        .forEach(each -> dead.add(each.member().id())));
        return running().stream()
                .filter(index -> dead.contains(agent(index).id()))
                .count();
    }

    /** Returns whether every agent knows exactly these groups as lost. */
    boolean allKnowAsLost(Set<Long> groups) {
        return running().stream().allMatch(index -> lost(index).equals(groups));
    }

    Set<Long> lost(int index) {
        return view(index).lost().stream().map(MissingGroup::group).collect(Collectors.toSet());
    }

    void forget(int index, long group) {
        swarm.command(index, agent -> hierarchy(index).forgetGroup(swarm.nowNanos(), group));
    }

    /** Returns each agent's view, for the message of a failed assertion. */
    String describe() {
        return running().stream().map(this::describe).collect(Collectors.joining("\n", "\n", ""));
    }

    private String describe(int index) {
        TreeView view = view(index);
        return "%3d %s chain %s reach %d roles %s term %d.%d lost %s roster %d+%d"
                .formatted(
                        index,
                        agent(index).lifecycle(),
                        view.tree().chain().stream()
                                .map(unit -> hex(unit.group()))
                                .toList(),
                        view.reach(),
                        view.memberships().stream()
                                .map(role -> hex(role.group()) + (role.led() ? " " : " unled ") + role.state())
                                .toList(),
                        view.leader().term().generation(),
                        view.leader().term().term(),
                        view.lost().stream().map(lost -> hex(lost.group())).toList(),
                        agent(index).roster().live(),
                        agent(index).roster().dead());
    }

    private static String hex(long id) {
        return "%016x".formatted(id).substring(0, 4);
    }

    @Override
    public void close() {
        swarm.close();
    }
}
