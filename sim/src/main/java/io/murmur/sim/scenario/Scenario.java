package io.murmur.sim.scenario;

import static io.murmur.sim.scenario.ScenarioKeys.AGENTS_MAX;

import io.murmur.hierarchical.group.HierarchySettings;
import io.murmur.protocol.agent.Settings;
import io.murmur.protocol.gossip.GossipSettings;
import io.murmur.protocol.host.Allowance;
import io.murmur.sim.engine.TimingKind;
import io.murmur.sim.network.Area;
import io.murmur.sim.network.Ways;
import io.murmur.sim.oracle.Theory;
import java.util.List;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * Everything about a run but its luck and its threads.
 *
 * @param name by which it is replayed
 * @param agents that run from the start
 * @param places agents that can ever be, those that join later included; at least {@code agents}
 * @param topology whether all agents know each other, or form a tree of groups
 * @param fanout contacts per round; 0 for tuned by the agents
 * @param seed of all luck, unless an option names another one
 * @param roundsMax rounds after which it ends at the latest
 * @param summary what to expect, in words; may be empty
 */
public record Scenario(
        String name,
        int agents,
        int places,
        Bootstrap bootstrap,
        Topology topology,
        int fanout,
        TimingKind timing,
        long seed,
        int roundsMax,
        Tuning tuning,
        Network network,
        Workload workload,
        List<Fault> faults,
        Expectations expectations,
        String summary) {
    /** The name of the scenario without a file. */
    public static final String UPDATE = "update";

    private static final int FANOUT_USUAL = 3;
    /** Rounds after which a tree that has formed has elected its leaders, and is quiet. */
    private static final int SETTLE_ROUNDS = 15;
    /** The time between two comparisons of states, if updates spread along a tree. */
    private static final long QUIET_NANOS = 8_000_000_000L;


    public Scenario {
        if (agents < 1 || agents > AGENTS_MAX || places < agents || places > AGENTS_MAX) {
            throw new IllegalArgumentException(agents + " agents in " + places + " places");
        }
        if (roundsMax < 1 || fanout < 0) {
            throw new IllegalArgumentException("fanout " + fanout + ", at most " + roundsMax + " rounds");
        }
        if (topology == Topology.FLAT && faults.stream().anyMatch(Fault::needsTree)) {
            throw new IllegalArgumentException("leaders or zones in a flat swarm");
        }
        if (network.regions().count() > Ways.REGIONS_MAX
                && faults.stream()
                        .anyMatch(fault ->
                                fault instanceof Fault.Loss && !fault.regions().isEmpty())) {
            throw new IllegalArgumentException(
                    "loss in a region, and more than " + Ways.REGIONS_MAX + " regions in the network");
        }
        faults = List.copyOf(faults);
    }

    /** Makes a scenario without a summary. */
    public Scenario(
            String name,
            int agents,
            int places,
            Bootstrap bootstrap,
            Topology topology,
            int fanout,
            TimingKind timing,
            long seed,
            int roundsMax,
            Tuning tuning,
            Network network,
            Workload workload,
            List<Fault> faults,
            Expectations expectations) {
        this(
                name,
                agents,
                places,
                bootstrap,
                topology,
                fanout,
                timing,
                seed,
                roundsMax,
                tuning,
                network,
                workload,
                faults,
                expectations,
                "");
    }

    /** One update of a random agent, followed until all agents hold it. */
    public static Scenario update(int agents, int fanout, TimingKind timing, double loss) {
        return new Scenario(
                UPDATE,
                agents,
                agents,
                Bootstrap.KNOWN,
                Topology.FLAT,
                fanout,
                timing,
                1,
                roundsMax(agents, fanout, loss),
                Tuning.NONE,
                Network.LAN.withLoss(loss),
                Workload.ONE_UPDATE,
                List.of(),
                Expectations.ARRIVAL,
                "");
    }

    private static int roundsMax(int agents, int fanout, double loss) {
        return Theory.roundsMax(agents, fanout > 0 ? fanout : FANOUT_USUAL, loss);
    }

    /**
     * Returns the scenario with another number of agents. As many join as before. If a share of the running agents
     * joins in each round, the number is that at the end.
     */
    public Scenario withAgents(int number) {
        if (faults.stream().anyMatch(fault -> fault instanceof Fault.Join join && join.share() > 0)) {
            return grownTo(number);
        }
        ScenarioBuilder copy = new ScenarioBuilder(this);
        copy.agents = number;
        copy.places = number + places - agents;
        copy.roundsMax = Math.max(roundsMax, roundsMax(number, fanout, network.loss()));
        return copy.build();
    }

    private Scenario grownTo(int number) {
        List<Fault> longer = faults.stream()
                .map(fault -> fault instanceof Fault.Join join ? join.until(agents, number) : fault)
                .toList();
        int end = longer.stream().mapToInt(Fault::to).max().orElse(0);
        ScenarioBuilder copy = new ScenarioBuilder(this);
        copy.places = number;
        copy.roundsMax = roundsMax + Math.max(0, end - calmFrom());
        copy.faults = longer;
        return copy.build();
    }

    /** Returns the scenario with these faults only, and with another end. */
    public Scenario withFaults(List<Fault> others, int end) {
        ScenarioBuilder copy = new ScenarioBuilder(this);
        copy.faults = others;
        copy.roundsMax = end;
        return copy.build();
    }

    /** Returns what happens in this scenario among the agents of another one, which have run for a while. */
    public Scenario among(Scenario others) {
        Network ways = others.network;
        return new Scenario(
                name,
                others.agents,
                others.places,
                Bootstrap.KNOWN,
                others.topology,
                fanout,
                others.timing,
                others.seed,
                Math.max(roundsMax, roundsMax(others.agents, fanout, network.loss())),
                others.tuning,
                new Network(
                        network.loss(), network.duplication(), network.reordering(), ways.latency(), ways.regions()),
                workload,
                faults,
                expectations,
                summary);
    }

    public Scenario withSeed(long another) {
        ScenarioBuilder copy = new ScenarioBuilder(this);
        copy.seed = another;
        return copy.build();
    }

    public Scenario withFanout(int contacts) {
        ScenarioBuilder copy = new ScenarioBuilder(this);
        copy.fanout = contacts;
        return copy.build();
    }

    /** Returns the scenario in another topology. In a tree, writes begin when the leaders are elected. */
    public Scenario withTopology(Topology kind) {
        int settle = kind == Topology.HIERARCHICAL && topology == Topology.FLAT ? SETTLE_ROUNDS : 0;
        ScenarioBuilder copy = new ScenarioBuilder(this);
        copy.topology = kind;
        copy.roundsMax = roundsMax + settle;
        copy.workload = workload.later(settle);
        return copy.build();
    }

    public Scenario withTiming(TimingKind kind) {
        ScenarioBuilder copy = new ScenarioBuilder(this);
        copy.timing = kind;
        return copy.build();
    }

    public Scenario withLoss(double share) {
        ScenarioBuilder copy = new ScenarioBuilder(this);
        copy.roundsMax = Math.max(roundsMax, roundsMax(agents, fanout, share));
        copy.network = network.withLoss(share);
        return copy.build();
    }

    /** Returns the settings of all agents. In a tree, the tree's settings limit what each of them may send. */
    public Settings settings() {
        Settings tuned = tuning.settings(fanout);
        HierarchySettings tree = hierarchy();
        if (tree == null) {
            return tuned;
        }
        GossipSettings gossip = tuned.gossip().withQuiet(0, QUIET_NANOS);
        Allowance allowance = tree.spread().allowance(gossip.intervalNanos());
        return new Settings(gossip, tuned.membership(), tuned.limits(), allowance, tuned.leaveNanos());
    }

    /** Returns the settings of the tree, or null in a flat swarm. */
    public @Nullable HierarchySettings hierarchy() {
        return topology == Topology.FLAT ? null : tuning.hierarchy();
    }

    /** Returns whether latencies are set, but the timing ignores them. */
    public boolean latencyIsUnused() {
        return timing == TimingKind.LOCKSTEP && !network.isLocal();
    }

    /** Returns how many rounds an update may need for one hop, since the way takes time. */
    public int hopRounds() {
        return timing == TimingKind.LOCKSTEP
                ? 1
                : (int) (1 + network.usualMostNanos() / settings().gossip().intervalNanos());
    }

    /** Returns whether the same agents run all the time. */
    public boolean steady() {
        return bootstrap == Bootstrap.KNOWN && faults.stream().noneMatch(Fault::changesPopulation);
    }

    /**
     * Returns whether agents at some time miss so many answers that they doubt themselves. That happens if datagrams
     * are lost, if half of all agents crash, or if members lie.
     */
    public boolean doubted() {
        double crashes = faults.stream().mapToDouble(this::crashes).sum();
        return network.lossMost() > 0
                || faults.stream().anyMatch(fault -> fault.severs() || fault instanceof Fault.Lie)
                || 2 * crashes >= agents;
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

    /** Returns the first round from which on there are no more faults. */
    public int faultsOver() {
        return faults.stream().mapToInt(Fault::to).max().orElse(0);
    }

    /** Returns the first round from which on there are neither writes nor faults. */
    public int calmFrom() {
        return Math.max(faultsOver(), workload.writesAny() ? workload.to() : 0);
    }
}
