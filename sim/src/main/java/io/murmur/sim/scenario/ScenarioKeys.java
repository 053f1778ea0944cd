package io.murmur.sim.scenario;

import io.murmur.crdt.ValueWriter;
import io.murmur.crdt.counter.CounterWriter;
import io.murmur.hierarchical.tree.wire.Ids;
import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.state.Limits;
import io.murmur.sim.engine.TimingKind;
import io.murmur.sim.merging.MergingPlan;
import java.util.List;
import java.util.stream.Stream;

/** The top-level keys of a scenario, and those under {@code settings} and {@code workload}. */
final class ScenarioKeys {
    static final int AGENTS_MAX = 1 << 24;
    static final int ROUNDS_MAX = 1_000_000;
    private static final int VALUE_BYTES_MAX = 1 << 20;
    private static final int FANOUT_MAX = 31;

    static final Key<String> SUMMARY = Key.of(
                    "summary",
                    KeyHelp.of(
                            "",
                            "text",
                            "a description of the expected outcome, printed with the result",
                            "What happens, and what to expect."),
                    section -> section.text("summary"))
            .omitting("");
    static final Key<Integer> AGENTS = Key.integer("agents", 100, 1, AGENTS_MAX, "the initial number of agents")
            .alwaysWritten();
    static final Key<Integer> PLACES = Key.dependent(
                    "places",
                    "as needed",
                    1,
                    AGENTS_MAX,
                    "the maximum number of agents, including those that join, but not jobs; required if a `join` has a `share`",
                    ScenarioKeys::places)
            .omittedIf(Scenario.class, scenario -> scenario.places() == scenario.agents());
    static final Key<Integer> ROUNDS = Key.integer(
                    "roundsMax", 100, 1, ROUNDS_MAX, "the maximum length of the run, in rounds")
            .alwaysWritten();

    private static final Key<Topology> TOPOLOGY =
            Key.constant("topology", Topology.FLAT, "`flat`, or `hierarchical`: a tree of groups");
    static final Key<Bootstrap> BOOTSTRAP = Key.dependentConstant(
                    "bootstrap",
                    "`elected` in a tree, else `known`",
                    Bootstrap.KNOWN,
                    "`known`: agents know their peers and are active, and a tree has yet to elect; `seeds`: all"
                            + " start at once and know a few seeds; `resting`: the swarm has long been idle;"
                            + " `elected`: a resting tree",
                    ScenarioKeys::defaultBootstrap)
            .omittedIf(
                    Scenario.class,
                    scenario -> scenario.bootstrap()
                            == Bootstrap.defaultFor(scenario.topology(), scenario.agents(), scenario.tuning()));

    /** The top-level keys with scalar values. */
    static final List<Key<?>> SWARM = List.of(
            SUMMARY,
            AGENTS,
            PLACES,
            BOOTSTRAP,
            TOPOLOGY,
            Key.integer("fanout", 3, 0, FANOUT_MAX, "peers contacted per round; 0 lets agents tune it"),
            Key.constant(
                    "timing",
                    TimingKind.LOCKSTEP,
                    "`lockstep`: synchronous rounds of 200 ms; `network`: latencies and independent timers"),
            Key.longInteger("seed", 1, Long.MIN_VALUE, Long.MAX_VALUE, "the random seed"),
            ROUNDS);

    static final KeyGroup<Tuning> SETTINGS = KeyGroup.of(
            "settings",
            Tuning.class,
            "Overrides of the agents' default settings.",
            "",
            Key.longInteger(
                    "tombstoneMillis",
                    0,
                    0,
                    Integer.MAX_VALUE,
                    "how long tombstones are retained, in ms; if this and `forgetMillis` are 0, they stay for 30 days or until room is short"),
            Key.integer(
                    "newsMax",
                    0,
                    "the maximum number of unsent writes before an agent rejects more; 0 for the agent's default"),
            Key.integer(
                    "payloadsMax",
                    0,
                    "in a tree, a further send limit per round for datagrams with entries; 0 for none"),
            Key.integer("datagramsMax", 0, "in a tree, a further send limit per round for all datagrams; 0 for none"),
            Key.integer("groupMax", 0, 0, Ids.MAX, "the maximum size of a group; 0 for the agent's default"),
            Key.integer(
                    "bandwidth",
                    0,
                    "in a tree, the send limit in bytes per second, at least 262144; 0 for the agent's default"),
            Key.flag(
                    "pairKeys",
                    false,
                    "whether pair keys prove the sender of each datagram, as with `security.envelopeMin: 3`"),
            Key.integer(
                    "slowdown",
                    1,
                    1,
                    Tuning.SLOWDOWN_MAX,
                    "multiplies `membership.probeInterval`, and `report`, `heartbeat`, `lease`, `vanished` and `orphan` of `tree`, so that an idle swarm costs less to simulate"),
            Key.longInteger(
                    "forgetMillis",
                    0,
                    0,
                    Integer.MAX_VALUE,
                    "how long dead members and lost groups are remembered, in ms; 0 for the agent's default"),
            Key.integer(
                    "entriesMax",
                    0,
                    0,
                    Limits.ENTRIES_CEILING,
                    "the number of entries, including tombstones, at which writes stop; 0 for the agent's default"),
            byAgent(
                    "entriesByAgent",
                    Limits.ENTRIES_CEILING,
                    "[0, 0, 120]",
                    "a list with the `entriesMax` of each agent, which repeats if it is too short; 0 for `entriesMax`"),
            byAgent(
                    "memoryByAgent",
                    Integer.MAX_VALUE,
                    "[0, 0, 50000]",
                    "such a list with the memory for each agent's entries, in bytes, of which an entry takes its length and 256; 0 for no limit"),
            Key.integer(
                    "capacityBytes",
                    0,
                    0,
                    Integer.MAX_VALUE,
                    "the swarm's capacity, counted as in `memoryByAgent`: writes stop there instead of at each agent's own limits; 0 for none"),
            Key.integer(
                    "eagerBytesMax",
                    0,
                    "`gossip.contentMax`: the size up to which large values are fetched without a read, in bytes; 0 for the agent's default"),
            byAgent(
                    "storeByAgent",
                    Integer.MAX_VALUE,
                    "[0, 0, 500000]",
                    "such a list as `entriesByAgent` with the total size of the large values that each agent can store, in bytes; a write that does not fit is given up; 0 for no limit"));

    private static final Key<Integer> WRITES_FROM =
            Key.integer("from", 0, "the first round that is preceded by writes");
    private static final Key<Double> ENDING = Key.share("ending", "the fraction of values that expire");
    private static final Key<Integer> TTL = Key.integer(
            "ttlMillis",
            Workload.TTL_MILLIS,
            (int) Lifetime.MILLIS_MIN,
            Integer.MAX_VALUE,
            "the TTL of expiring values, in ms");

    static final KeyGroup<MergingPlan> MERGING = KeyGroup.of(
            "merging",
            MergingPlan.class,
            "Changes to counters, sets, maps, maxima and minima. At the end, all live agents must read the same values.",
            "{perRound: 5}",
            Key.integer("perRound", 0, "changes before each round of the workload, each to a random value"),
            Key.integer(
                    "names",
                    MergingPlan.NONE.names(),
                    1,
                    CounterWriter.COUNTERS_MAX,
                    "the number of values of each kind"),
            Key.integer(
                    "elements",
                    MergingPlan.NONE.elements(),
                    1,
                    ValueWriter.ELEMENTS_MAX,
                    "the number of possible elements of a set, and fields of a map"),
            Key.flag(
                    "exact",
                    true,
                    "at the end, the values include every accepted change; turn it off if faults destroy unreplicated writes"),
            Key.flag(
                    "compact",
                    false,
                    "the run continues until each counter is one entry, and no superseded part is left"));

    static final KeyGroup<Workload> WORKLOAD = KeyGroup.of(
            "workload",
            Workload.class,
            "What applications write. Each write goes to a random agent.",
            "",
            WRITES_FROM,
            Key.dependent(
                            "to",
                            "as `from`",
                            0,
                            ROUNDS_MAX,
                            "the last round that is preceded by writes",
                            ScenarioKeys::writesTo)
                    .omittedIf(Workload.class, workload -> workload.to() == workload.from()),
            Key.integer("perRound", 1, "writes before each of these rounds"),
            Key.integer(
                    "valueBytes",
                    Workload.VALUE_BYTES,
                    0,
                    VALUE_BYTES_MAX,
                    "the size of a value, in bytes; above 16,384 it is a large value"),
            Key.integer(
                    "valueBytesMax",
                    0,
                    0,
                    VALUE_BYTES_MAX,
                    "if above `valueBytes`, each size is drawn uniformly between the two"),
            Key.integer("keys", 0, "the number of distinct keys, which are overwritten; 0 for a new key on each write"),
            Key.share("deletes", "the fraction of writes that delete an earlier key"),
            ENDING,
            TTL.readBy(ScenarioKeys::ttlMillis).omittedIf(Workload.class, workload -> workload.ending() == 0),
            Key.longInteger(
                    "ttlMillisMax",
                    0,
                    0,
                    Lifetime.MILLIS_MAX,
                    "if above `ttlMillis`, each TTL is drawn between the two, with a uniform logarithm"),
            Key.share("ephemeral", "the fraction of values that end with their owner"),
            Key.integer(
                    "lasting",
                    0,
                    "the number of keys that are written first, and never changed; they are not among `keys`"),
            Key.share(
                    "churn",
                    "the fraction of writes that create a further key and delete it at once, which leaves only a tombstone"),
            Key.integer("deletesFrom", 0, "the first round to which `deletes` and `churn` apply"),
            Key.integer("burstRounds", 1, 1, ROUNDS_MAX, "the rounds with writes before each pause"),
            Key.integer("pauseRounds", 0, 0, ROUNDS_MAX, "the rounds without writes after each burst"),
            Key.constant(
                    "opinions",
                    Opinions.NONE,
                    "what each agent also writes to its own key about every 10 s, to produce a pattern"),
            Key.nested(MERGING, ""));

    private static final Key<Tuning> TUNING = Key.nested(SETTINGS, "").storedIn("tuning");

    private static final List<Key<?>> SECTIONS = List.of(
            TUNING,
            NetworkKeys.KEY,
            Key.nested(MachineKeys.MACHINES, ""),
            Key.nested(WORKLOAD, ""),
            Key.nested(JobKeys.JOBS, ""),
            Key.nested(FloodKeys.FLOOD, ""),
            Key.nested(ProgramKeys.PROGRAM, ""),
            OperationKeys.FACTS_KEY,
            OperationKeys.KEY,
            FaultKeys.KEY,
            Key.nested(ExpectationKeys.EXPECTATIONS, ""));

    /** The entire file. The scenario's name has no key. */
    static final KeyGroup<Scenario> ROOT = new KeyGroup<>(
            "",
            Scenario.class,
            "",
            "",
            Stream.concat(SWARM.stream(), SECTIONS.stream()).toList());

    private ScenarioKeys() {}

    private static Key<List<Integer>> byAgent(String name, int max, String example, String meaning) {
        return Key.of(name, KeyHelp.of("0", "numbers", meaning, example), settings -> settings.wholes(name, 0, 0, max))
                .omitting(List.of(0));
    }

    /** Reads {@code places}, which defaults to the initial agents plus those that join later. */
    private static int places(Section root) {
        int agents = root.get(AGENTS);
        if (root.has("places")) {
            return (int) root.whole("places", agents, agents, AGENTS_MAX);
        }
        long places = agents;
        for (Fault fault : root.get(FaultKeys.KEY)) {
            if (fault instanceof Fault.Join join) {
                if (join.share() > 0) {
                    throw root.place()
                            .expected("places, the maximum number of agents, because a join fault has a share");
                }
                places += (long) join.perRound() * (join.to() - join.from());
            } else if (fault instanceof Fault.Replace replace) {
                places += replace.count();
            }
        }
        return (int) Math.min(places, AGENTS_MAX);
    }

    private static Bootstrap defaultBootstrap(Section root) {
        return Bootstrap.defaultFor(root.get(TOPOLOGY), root.get(AGENTS), root.get(TUNING));
    }

    private static int writesTo(Section workload) {
        int from = workload.get(WRITES_FROM);
        return (int) workload.whole("to", from, from, ROUNDS_MAX);
    }

    private static int ttlMillis(Section workload) {
        int millis = workload.get(TTL);
        if (workload.get(ENDING) == 0 && millis != Workload.TTL_MILLIS) {
            throw workload.place().expected("ending, the share of expiring values: ttlMillis has no effect without it");
        }
        return millis;
    }
}
