package io.murmur.sim.scenario;

import io.murmur.hierarchical.wire.Ids;
import io.murmur.protocol.ending.Lifetime;
import io.murmur.sim.engine.TimingKind;
import java.util.List;
import java.util.stream.Stream;

/** The top-level keys of a scenario, and those under {@code settings} and {@code workload}. */
final class ScenarioKeys {
    static final int AGENTS_MAX = 1 << 24;
    static final int ROUNDS_MAX = 1_000_000;
    private static final int VALUE_BYTES_MAX = 16 * 1_024;
    private static final int FANOUT_MAX = 31;

    static final Key<String> SUMMARY = Key.of(
                    "summary",
                    KeyHelp.of(
                            "",
                            "any words",
                            "what to expect, in words; printed with the result",
                            "What happens, and what should come of it."),
                    section -> section.text("summary"))
            .omitting("");
    static final Key<Integer> AGENTS = Key.integer("agents", 100, 1, AGENTS_MAX, "agents that run from the start")
            .alwaysWritten();
    static final Key<Integer> PLACES = Key.dependent(
                    "places",
                    "as needed",
                    1,
                    AGENTS_MAX,
                    "the most agents that there may be, with those that join later; needed where a share of them joins",
                    ScenarioKeys::places)
            .omittedIf(Scenario.class, scenario -> scenario.places() == scenario.agents());
    static final Key<Integer> ROUNDS = Key.integer("roundsMax", 100, 1, ROUNDS_MAX, "the run ends there at the latest")
            .alwaysWritten();

    /** The top-level keys with scalar values. */
    static final List<Key<?>> SWARM = List.of(
            SUMMARY,
            AGENTS,
            PLACES,
            Key.constant(
                    "bootstrap", Bootstrap.KNOWN, "`known`: all know all; `seeds`: all start at once and know a few"),
            Key.constant("topology", Topology.FLAT, "`flat`, or `hierarchical`: a tree of groups"),
            Key.integer("fanout", 3, 0, FANOUT_MAX, "contacts a round; 0 lets agents tune it"),
            Key.constant(
                    "timing", TimingKind.LOCKSTEP, "`lockstep`: rounds of 200 ms; `network`: latencies and timers"),
            Key.longInteger("seed", 1, Long.MIN_VALUE, Long.MAX_VALUE, "of all luck"),
            ROUNDS);

    static final KeyGroup<Tuning> SETTINGS = KeyGroup.of(
            "settings",
            Tuning.class,
            "Settings of all agents that differ from those for a local network.",
            "",
            Key.longInteger(
                    "tombstoneMillis",
                    0,
                    0,
                    Integer.MAX_VALUE,
                    "how long a deleted key is remembered, in ms; 0 for the agent's default"),
            Key.integer(
                    "newsMax",
                    0,
                    "writes that may wait to be passed on before an agent refuses more; 0 for the agent's default"),
            Key.integer(
                    "payloadsMax",
                    0,
                    "datagrams with entries that an agent of a tree may send in a round; 0 for the agent's default"),
            Key.integer(
                    "datagramsMax",
                    0,
                    "datagrams of any kind that an agent of a tree may send in a round; 0 for the agent's default"),
            Key.integer(
                    "groupMax", 0, 0, Ids.MAX, "members that a group of a tree may have; 0 for the agent's default"));

    private static final Key<Integer> WRITES_FROM =
            Key.integer("from", 0, "the first round before which applications write");
    private static final Key<Double> ENDING = Key.share("ending", "the share of written values that end by themselves");
    private static final Key<Integer> TTL = Key.integer(
            "ttlMillis",
            Workload.TTL_MILLIS,
            (int) Lifetime.MILLIS_MIN,
            Integer.MAX_VALUE,
            "how long these stay, in ms");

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
                            "the last round before which they write",
                            ScenarioKeys::writesTo)
                    .omittedIf(Workload.class, workload -> workload.to() == workload.from()),
            Key.integer("perRound", 1, "writes before each of these rounds"),
            Key.integer("valueBytes", Workload.VALUE_BYTES, 0, VALUE_BYTES_MAX, "bytes of a value"),
            Key.integer("keys", 0, "different keys, written again and again; 0 for a new one each time"),
            Key.share("deletes", "the share of writes that delete a key written before"),
            ENDING,
            TTL.readBy(ScenarioKeys::ttlMillis).omittedIf(Workload.class, workload -> workload.ending() == 0),
            Key.constant(
                    "opinions",
                    Opinions.NONE,
                    "what each agent says beside that about once in 10 s, under a name of its own, to make a pattern of the swarm"));

    private static final List<Key<?>> SECTIONS = List.of(
            Key.nested(SETTINGS, "").storedIn("tuning"),
            NetworkKeys.KEY,
            Key.nested(WORKLOAD, ""),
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
            }
        }
        return (int) Math.min(places, AGENTS_MAX);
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
