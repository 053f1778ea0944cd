package io.murmur.sim.scenario;

import static io.murmur.sim.engine.Plan.ELECTED_AGENTS_MAX;
import static io.murmur.sim.format.Key.AGENTS_MAX;

import io.murmur.config.Copy;
import io.murmur.hierarchical.agent.AgentFactory;
import io.murmur.hierarchical.tree.group.HierarchySettings;
import io.murmur.protocol.agent.Settings;
import io.murmur.sim.engine.JobPlan;
import io.murmur.sim.engine.MachinePlan;
import io.murmur.sim.engine.Plan;
import io.murmur.sim.engine.TimingKind;
import io.murmur.sim.facts.FactPlan;
import io.murmur.sim.format.Key;
import io.murmur.sim.format.Property;
import io.murmur.sim.liar.Behaviour;
import io.murmur.sim.network.Area;
import io.murmur.sim.network.Ways;
import io.murmur.sim.oracle.Theory;
import io.murmur.sim.program.ProgramPlan;
import io.murmur.sim.program.SwarmPrograms;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The definition of a simulation: the swarm, its network, the workload, the faults and the expectations.
 *
 * @param name the name or path with which the run is replayed
 */
public record Scenario(
        String name,

        @Key(
                value = "a description of the expected outcome, printed with the result",
                range = "text",
                example = "What happens, and what to expect.")
        String summary,

        @Key(
                value = "the initial number of agents",
                byDefault = "100",
                min = 1,
                max = Key.AGENTS_MAX,
                alwaysWritten = true)
        int agents,

        @Key(
                value = "the maximum number of agents, including those that join, but not jobs; required if a `join`"
                        + " has a `share`",
                byDefault = "100",
                follows = "agents",
                min = 1,
                max = Key.AGENTS_MAX,
                shownDefault = "as needed",
                example = "200")
        int places,

        @Key(
                value = "`known`: agents know their peers and are active, and a tree has yet to elect; `seeds`: all"
                        + " start at once and know a few seeds; `resting`: the swarm has long been idle; `elected`:"
                        + " a resting tree",
                byDefault = "known",
                shownDefault = "`elected` in a tree, else `known`",
                example = "known")
        Bootstrap bootstrap,

        @Key(value = "`flat`, or `hierarchical`: a tree of groups", byDefault = "flat")
        Topology topology,

        @Key(value = "peers contacted per round; 0 lets agents tune it", byDefault = "3", max = 31)
        int fanout,

        @Key(
                value = "`lockstep`: synchronous rounds of 200 ms; `network`: latencies and independent timers",
                byDefault = "lockstep")
        TimingKind timing,

        @Key(value = "the random seed", byDefault = "1", min = Long.MIN_VALUE, max = Long.MAX_VALUE)
        long seed,

        @Key(
                value = "the maximum length of the run, in rounds",
                byDefault = "100",
                min = 1,
                max = Key.ROUNDS_MAX,
                alwaysWritten = true)
        int roundsMax,

        @Key(value = "Overrides of the agents' default settings.", name = "settings")
        Tuning tuning,

        @Key("Network conditions throughout the run.") Network network,

        @Key("Machines with limited CPU, on which inputs take time and wait. Needs `timing: network`.")
        MachinePlan machines,

        @Key("What applications write. Each write goes to a random agent.")
        Workload workload,

        @Key("Members that join without a disk, register the service `job`, live briefly and never return.")
        JobPlan jobs,

        @Key("Applications that write batches as fast as their agents accept them, beside a quiet one.")
        Flood flood,

        @Key("A Java program that every agent runs.") ProgramPlan program,

        @Key("What every agent publishes in its group, or to a flat swarm. In an elected tree, it is in place at the"
                + " start.")
        FactPlan facts,

        @Key("What agents are asked to do. Each has a kind and a time.")
        List<Operation> operations,

        @Key("The faults to inject. Each has a kind and a time.")
        List<Fault> faults,

        @Key("Checks in addition to the invariants. Unless stated otherwise, rounds count from the last fault; 0"
                + " disables a check.")
        Expectations expectations) {
    /** The name of the default scenario, which has no file. */
    public static final String UPDATE = "update";

    /** What a file without keys would stand for. */
    static final Scenario DEFAULT = Property.defaults(Scenario.class, Network.LAN);

    private static final int FANOUT_DEFAULT = 3;
    /** Rounds that a preformed tree needs to elect its leaders and settle. */
    private static final int SETTLE_ROUNDS = 15;
    /** Rounds that an update may need in addition if it has to wake the swarm. */
    private static final int WAKE_ROUNDS = 15;
    /** The rounds that a flat swarm gets to join through its seeds. */
    private static final int JOIN_ROUNDS = 25;
    /** The rounds that a tree gets to form. */
    private static final int FORM_ROUNDS = 150;

    /** The queue of a slower link would hold only a datagram or two. */
    private static final int BANDWIDTH_MIN = 100_000;

    public Scenario {
        if (agents < 1 || agents > AGENTS_MAX || places < agents || places > AGENTS_MAX) {
            throw new IllegalArgumentException(agents + " agents in " + places + " places");
        }
        if (jobs.count() > AGENTS_MAX - places) {
            throw new IllegalArgumentException("agents and jobs together may be at most " + AGENTS_MAX);
        }
        if (roundsMax < 1 || fanout < 0) {
            throw new IllegalArgumentException("fanout " + fanout + ", at most " + roundsMax + " rounds");
        }
        if (topology == Topology.FLAT && faults.stream().anyMatch(Fault::needsTree)) {
            throw new IllegalArgumentException("there are no leaders or zones in a flat swarm");
        }
        if (bootstrap == Bootstrap.ELECTED && topology == Topology.FLAT) {
            throw new IllegalArgumentException(
                    "bootstrap elected needs topology hierarchical: a flat swarm has no leaders");
        }
        if (bootstrap.isAtRest() && topology == Topology.HIERARCHICAL && agents > ELECTED_AGENTS_MAX) {
            throw new IllegalArgumentException("an elected tree takes at most " + ELECTED_AGENTS_MAX + " agents");
        }
        if (network.regions().count() > Ways.REGIONS_MAX
                && faults.stream()
                        .anyMatch(fault ->
                                fault instanceof Fault.Loss && !fault.regions().isEmpty())) {
            throw new IllegalArgumentException(
                    "loss in a region needs a network of at most " + Ways.REGIONS_MAX + " regions");
        }
        if (topology == Topology.FLAT && operations.stream().anyMatch(Operation::needsTree)) {
            throw new IllegalArgumentException("count, lookup, register and publish need topology hierarchical");
        }
        if (machines.isSet() && timing != TimingKind.NETWORK) {
            throw new IllegalArgumentException("machines need timing network");
        }
        if (network.bandwidth() > 0 && (timing != TimingKind.NETWORK || network.bandwidth() < BANDWIDTH_MIN)) {
            throw new IllegalArgumentException(
                    "network.bandwidth needs timing network, and at least " + BANDWIDTH_MIN + " bytes a second");
        }
        if (!machines.isSet() && faults.stream().anyMatch(Fault.Load.class::isInstance)) {
            throw new IllegalArgumentException("a load fault needs machines.agents");
        }
        for (Operation operation : operations) {
            if (operation.agent() >= places) {
                throw new IllegalArgumentException(
                        "an operation at agent " + operation.agent() + ", but the last is " + (places - 1));
            }
        }
        faults = List.copyOf(faults);
        operations = List.copyOf(operations);
    }

    /** Returns the default scenario: a random agent writes one update, and the run ends when all agents have it. */
    public static Scenario update(int agents, int fanout, TimingKind timing, double loss) {
        return Copy.of(DEFAULT)
                .set(Scenario::name, UPDATE)
                .set(Scenario::agents, agents)
                .set(Scenario::places, agents)
                .set(Scenario::fanout, fanout)
                .set(Scenario::timing, timing)
                .set(Scenario::roundsMax, roundsMax(agents, fanout, loss))
                .set(Scenario::network, Network.LAN.withLoss(loss))
                .build();
    }

    private static int roundsMax(int agents, int fanout, double loss) {
        return Theory.roundsMax(agents, fanout > 0 ? fanout : FANOUT_DEFAULT, loss);
    }

    /** Returns the rounds to allow for one update after this scenario's start. */
    private int roundsNeeded(int size, int contacts, double loss) {
        return roundsMax(size, contacts, loss) + (bootstrap == Bootstrap.RESTING ? WAKE_ROUNDS : 0);
    }

    /**
     * Returns a copy with a different initial number of agents, and the same number of joins. If the swarm grows by a
     * share per round, {@code number} is its final size instead.
     */
    public Scenario withAgents(int number) {
        if (faults.stream().anyMatch(fault -> fault instanceof Fault.Join join && join.share() > 0)) {
            return grownTo(number);
        }
        return Copy.of(this)
                .set(Scenario::agents, number)
                .set(Scenario::places, number + places - agents)
                .set(Scenario::roundsMax, Math.max(roundsMax, roundsNeeded(number, fanout, network.loss())))
                .build();
    }

    private Scenario grownTo(int number) {
        List<Fault> longer = faults.stream()
                .map(fault -> fault instanceof Fault.Join join ? join.until(agents, number) : fault)
                .toList();
        int end = longer.stream()
                .filter(fault -> !fault.isPermanent())
                .mapToInt(Fault::to)
                .max()
                .orElse(0);
        return Copy.of(this)
                .set(Scenario::places, number)
                .set(Scenario::roundsMax, roundsMax + Math.max(0, end - quiescentFrom()))
                .set(Scenario::faults, longer)
                .build();
    }

    /** Returns a copy with other faults and another {@code roundsMax}. */
    public Scenario withFaults(List<Fault> others, int end) {
        return Copy.of(this)
                .set(Scenario::faults, others)
                .set(Scenario::roundsMax, end)
                .build();
    }

    /**
     * Returns this scenario applied to the running swarm of another, whose size, topology, timing, seed, settings,
     * latency, regions, facts and machines it adopts.
     */
    public Scenario onSwarmOf(Scenario others) {
        if (facts.perAgent() > 0 && !facts.equals(others.facts)) {
            throw new IllegalArgumentException("the saved swarm has other facts than the scenario");
        }
        if (machines.isSet() && !machines.equals(others.machines)) {
            throw new IllegalArgumentException("the saved swarm has other machines than the scenario");
        }
        if (program.isSet()) {
            throw new IllegalArgumentException("a program cannot start in a saved swarm");
        }
        if (jobs.isSet() || others.jobs.isSet()) {
            throw new IllegalArgumentException("a saved swarm cannot start another scenario if either has jobs");
        }
        Network links = Copy.of(others.network)
                .set(Network::loss, network.loss())
                .set(Network::duplication, network.duplication())
                .set(Network::reordering, network.reordering())
                .build();
        int needed = others.roundsNeeded(others.agents, fanout, network.loss());
        return Copy.of(others)
                .set(Scenario::name, name)
                .set(Scenario::summary, summary)
                .set(Scenario::bootstrap, Bootstrap.KNOWN)
                .set(Scenario::fanout, fanout)
                .set(Scenario::roundsMax, Math.max(roundsMax, needed))
                .set(Scenario::network, links)
                .set(Scenario::workload, workload)
                .set(Scenario::jobs, jobs)
                .set(Scenario::flood, flood)
                .set(Scenario::program, program)
                .set(Scenario::operations, operations)
                .set(Scenario::faults, faults)
                .set(Scenario::expectations, expectations)
                .build();
    }

    public Scenario withProgram(ProgramPlan another) {
        return Copy.with(this, Scenario::program, another);
    }

    /**
     * Loads the program for one run. Returns null if there is none.
     *
     * @throws IllegalArgumentException with one line, if it cannot run
     */
    public @Nullable SwarmPrograms loadProgram() {
        if (!program.isSet()) {
            return null;
        }
        SwarmPrograms programs = new SwarmPrograms(program, agents, facts.readings() == 0);
        if (programs.voters() != null && operations.stream().anyMatch(Operation.Census.class::isInstance)) {
            throw new IllegalArgumentException("a program with voters cannot run in a scenario with a census");
        }
        return programs;
    }

    public Scenario withSeed(long another) {
        return Copy.with(this, Scenario::seed, another);
    }

    public Scenario withFanout(int contacts) {
        return Copy.with(this, Scenario::fanout, contacts);
    }

    /** Returns a copy with another topology. If the tree has to elect its leaders, writes wait for that. */
    public Scenario withTopology(Topology kind) {
        boolean elects = kind == Topology.HIERARCHICAL && topology == Topology.FLAT && !bootstrap.isAtRest();
        int settle = elects ? SETTLE_ROUNDS : 0;
        return Copy.of(this)
                .set(Scenario::topology, kind)
                .set(Scenario::roundsMax, roundsMax + settle)
                .set(Scenario::workload, workload.delayedBy(settle))
                .build();
    }

    /** Returns a copy with another start. Elected leaders imply a tree, in which writes need not wait. */
    public Scenario withBootstrap(Bootstrap kind) {
        return Copy.of(this)
                .set(Scenario::bootstrap, kind)
                .set(
                        Scenario::roundsMax,
                        roundsMax + (kind == Bootstrap.RESTING && bootstrap != kind ? WAKE_ROUNDS : 0))
                .set(Scenario::topology, kind == Bootstrap.ELECTED ? Topology.HIERARCHICAL : topology)
                .build();
    }

    /** Returns a copy whose writes wait until a swarm has joined through its seeds, or has split its groups to size. */
    public Scenario afterForming() {
        HierarchySettings tree = hierarchy();
        boolean splits = tree != null && !Plan.startsWithinBounds(agents, tree);
        int rounds = bootstrap != Bootstrap.SEEDS && !splits ? 0 : tree == null ? JOIN_ROUNDS : FORM_ROUNDS;
        return Copy.of(this)
                .set(Scenario::roundsMax, roundsMax + rounds)
                .set(Scenario::workload, workload.delayedBy(rounds))
                .build();
    }

    public Scenario withTiming(TimingKind kind) {
        return Copy.with(this, Scenario::timing, kind);
    }

    public Scenario withLoss(double share) {
        return Copy.of(this)
                .set(Scenario::roundsMax, Math.max(roundsMax, roundsNeeded(agents, fanout, share)))
                .set(Scenario::network, network.withLoss(share))
                .build();
    }

    /** Returns the settings of all agents. In a tree, the send limit comes from the tree's settings. */
    public Settings settings() {
        return AgentFactory.of(tuning.settings(fanout), hierarchy()).settings();
    }

    public boolean hasTree() {
        return topology == Topology.HIERARCHICAL;
    }

    /** Builds the settings of the tree, which is too slow for every round. Returns null in a flat swarm. */
    public @Nullable HierarchySettings hierarchy() {
        return hasTree() ? tuning.hierarchy() : null;
    }

    /** Returns the number of places, including one for each job. */
    public int capacity() {
        return places + jobs.count();
    }

    /** Returns the most agents that can run at once. */
    public int peak() {
        return places + jobs.peak();
    }

    /** Returns whether agents publish facts, or are asked to do anything. */
    public boolean hasOperations() {
        return facts.perAgent() > 0 || jobs.isSet() || !operations.isEmpty() || expectations.omittedRoundsMax() > 0;
    }

    /** Returns whether latencies are set, but the timing ignores them. */
    public boolean latencyIsUnused() {
        return timing == TimingKind.LOCKSTEP && !network.isLocal();
    }

    /** Returns the number of rounds that one hop can take, given the latency. */
    public int hopRounds() {
        return timing == TimingKind.LOCKSTEP
                ? 1
                : (int) (1 + network.p99NanosMax() / settings().gossip().intervalNanos());
    }

    /** Returns whether the set of running agents never changes. */
    public boolean hasFixedPopulation() {
        return bootstrap != Bootstrap.SEEDS && !jobs.isSet() && faults.stream().noneMatch(Fault::changesPopulation);
    }

    /**
     * Returns whether agents may miss enough acknowledgements to doubt their own health (Lifeguard). That happens if
     * datagrams are lost or delayed, if half of the agents that stay crash, or if members are Byzantine.
     */
    public boolean degradesLocalHealth() {
        double crashes = faults.stream().mapToDouble(this::crashes).sum() + jobs.killed() * jobs.count();
        return network.lossMax() > 0
                || machines.isSet()
                || network.bandwidth() > 0
                || faults.stream().anyMatch(fault -> fault.disruptsDelivery() || fault instanceof Fault.Lie)
                || (crashes > 0
                        && 2 * crashes
                                >= agents
                                        - faults.stream()
                                                .mapToDouble(this::leaves)
                                                .sum());
    }

    private double leaves(Fault fault) {
        return fault instanceof Fault.Leave leave ? leave.count() + leave.share() * agentsIn(leave.regions()) : 0;
    }

    private double crashes(Fault fault) {
        return fault instanceof Fault.Crash crash && crash.of() == Fault.Victims.AGENTS
                ? crash.count() + crash.share() * agentsIn(crash.regions())
                : 0;
    }

    private long agentsIn(List<String> regions) {
        Area area = Area.of(network.regions(), regions);
        return area.isWorld()
                ? agents
                : IntStream.range(0, agents).filter(area::contains).count();
    }

    /** Returns the first round after all faults and jobs. */
    public int faultsEnd() {
        return Math.max(lastFaultEnd(), jobs.end());
    }

    /** Returns the first round after all faults. A permanent one counts with its start. */
    public int lastFaultEnd() {
        return faults.stream()
                .mapToInt(fault -> fault.isPermanent() ? fault.from() : fault.to())
                .max()
                .orElse(0);
    }

    /** Returns whether some members are not honest, so that expectations apply only to the others. */
    public boolean hasDishonestMembers() {
        return faults.stream()
                .anyMatch(fault ->
                        fault instanceof Fault.Lie lie && lie.behaviour().isDishonest());
    }

    /**
     * Returns a copy in which every {@code lie} fault has another share or behaviour. If there is none, agents lie
     * throughout the run.
     *
     * @param share null to keep the number of liars; 0 for none
     * @param behaviour null to keep it
     */
    public Scenario withLiars(@Nullable Double share, @Nullable Behaviour behaviour) {
        List<Fault> all = new ArrayList<>(faults);
        if (all.stream().noneMatch(Fault.Lie.class::isInstance)) {
            Rounds always = new Rounds(0, Fault.Lie.NEVER);
            all.add(new Fault.Lie(always, 0, 1, Behaviour.HIDING, Fault.Role.AGENTS, List.of()));
        }
        if (share != null) {
            all.replaceAll(fault -> fault instanceof Fault.Lie lie
                    ? Copy.of(lie)
                            .set(Fault.Lie::share, share)
                            .set(Fault.Lie::count, 0)
                            .build()
                    : fault);
        }
        if (behaviour != null) {
            all.replaceAll(
                    fault -> fault instanceof Fault.Lie lie ? Copy.with(lie, Fault.Lie::behaviour, behaviour) : fault);
        }
        return withFaults(all, roundsMax);
    }

    /** Returns a copy whose agents use pair keys, or do not. */
    public Scenario withPairKeys(boolean used) {
        return Copy.with(this, Scenario::tuning, Copy.with(tuning, Tuning::pairKeys, used));
    }

    /** Returns the longest simulated time that the run can take, with the time that it skips. */
    public long millisMax() {
        long skipped = faults.stream()
                .mapToLong(fault -> fault instanceof Fault.Skip skip ? skip.seconds() : 0)
                .sum();
        return skipped * 1_000 + roundsMax * (settings().gossip().intervalNanos() / 1_000_000);
    }

    /** Returns the round at which all writes and faults have finished. */
    public int quiescentFrom() {
        return Math.max(Math.max(faultsEnd(), flood.to()), workload.writesAny() ? workload.to() : 0);
    }
}
