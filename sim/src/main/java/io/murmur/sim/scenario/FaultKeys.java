package io.murmur.sim.scenario;

import io.murmur.sim.liar.Behaviour;
import java.util.List;
import java.util.stream.IntStream;
import java.util.stream.Stream;

/** The keys under {@code faults}, with one group for each kind of fault. */
final class FaultKeys {
    private static final Key<Integer> AT =
            Key.integer("at", 0, "the round before which the fault happens").alwaysWritten();
    private static final Key<Integer> FROM =
            Key.integer("from", 0, "the first round with the fault").alwaysWritten();
    private static final Key<Integer> TO = Key.dependent(
            "to",
            "`from` + 1",
            0,
            ScenarioKeys.ROUNDS_MAX,
            "the first round without the fault",
            fault -> to(fault, fault.get(FROM)));
    private static final Key<Integer> EVERY = Key.integer(
                    "every",
                    0,
                    0,
                    ScenarioKeys.ROUNDS_MAX,
                    "the rounds between the starts of repetitions; 0 for no repetition")
            .notStored();
    private static final Key<Integer> TIMES = Key.integer(
                    "times", 1, 1, 10_000, "the number of occurrences; requires `every`")
            .notStored();

    /** The keys that schedule a fault. They are documented once for all kinds. */
    static final List<Key<?>> TIMING = List.of(AT, FROM, TO, EVERY, TIMES);

    static final Key<List<String>> REGION = Key.of(
                    "region",
                    KeyHelp.ofChoice("", "a name", "limits the fault to a region, or to a list of regions"),
                    fault -> fault.some(
                            "region",
                            fault.parent().get(NetworkKeys.KEY).regions().names()))
            .storedIn("regions")
            .encodedBy((_, names) -> names.size() == 1 ? names.getFirst() : names)
            .omitting(List.of());

    private static final Key<Integer> COUNT = Key.integer("count", 0, "the number of agents");
    private static final Key<Double> SHARE = Key.share("share", "the fraction of the running agents, if `count` is 0")
            .readBy(fault -> fault.has("count") ? fault.share("share") : regionalShare(fault));

    private static final Key<Behaviour> BEHAVIOUR = Key.constant(
            "behaviour",
            Behaviour.TAMPERING,
            "what they do; except with `tampering`, they lie until the run ends unless `to` is set, and are not counted as honest");

    static final List<KeyGroup<?>> KINDS = List.of(
            kind(
                    "crash",
                    Fault.Crash.class,
                    "agents stop without leaving",
                    "at: 10, count: 5",
                    AT.notStored(),
                    FROM.readBy(FaultKeys::crashFrom),
                    TO.readBy(fault -> to(fault, crashFrom(fault))),
                    SHARE,
                    Key.integer("count", 0, "the total number of agents that crash"),
                    Key.constant(
                            "of",
                            Fault.Victims.AGENTS,
                            "`agents`: any agents; `leaders`: group leaders; `zone`: one entire zone of a tree;"
                                    + " `group`: one entire group; `watched`: an agent whose instance a watch lists;"
                                    + " `watched_group`: its entire group"),
                    REGION),
            kind(
                    "restart",
                    Fault.Restart.class,
                    "agents that crashed or left restart",
                    "at: 30, kept: true",
                    AT,
                    Key.flag("kept", false, "whether agents retain the state that they had when they stopped"),
                    Key.integer("count", 0, "how many of them, drawn at random; 0 for all"),
                    Key.integer(
                            "backupAge",
                            0,
                            "with `kept`, their disks are restored from copies that are this many rounds old"),
                    Key.flag(
                            "moved",
                            false,
                            "whether they get new IP addresses, as pods do; nothing responds at the old ones"),
                    Key.flag("renewed", false, "without `kept`, whether they get new identities, as real agents do"),
                    Key.flag(
                            "staleSeeds",
                            false,
                            "whether their seeds are the first three agents, instead of running ones"),
                    Key.share(
                            "valuesLost", "with `kept`, the fraction of their large values that their disks have lost"),
                    REGION),
            kind(
                    "skip",
                    Fault.Skip.class,
                    "time passes without rounds: all wall clocks jump ahead together and stay right, and no timer moves",
                    "at: 60, seconds: 172800",
                    AT,
                    Key.integer("seconds", 3_600, 1, Integer.MAX_VALUE, "the time that passes, in s")),
            kind(
                    "forget",
                    Fault.Forget.class,
                    "an operator forgets the crashed agents and the lost groups",
                    "at: 60",
                    AT),
            kind(
                    "partition",
                    Fault.Partition.class,
                    "the swarm is split in two",
                    "from: 10, to: 60, share: 0.4",
                    FROM,
                    TO,
                    share("the probability that an agent is on one side"),
                    Key.flag("oneWay", false, "whether only the datagrams from that side are dropped"),
                    REGION),
            kind(
                    "cut",
                    Fault.CutOff.class,
                    "a zone of a tree is partitioned from all others",
                    "from: 10, to: 60",
                    FROM,
                    TO),
            kind(
                    "loss",
                    Fault.Loss.class,
                    "datagrams are lost",
                    "from: 10, to: 60, share: 0.3",
                    FROM,
                    TO,
                    share("the fraction of datagrams lost, replacing `network.loss`"),
                    REGION),
            kind(
                    "join",
                    Fault.Join.class,
                    "new agents join",
                    "from: 10, to: 15, perRound: 2",
                    FROM,
                    TO,
                    Key.integer("perRound", 1, "the number of agents that join before each round"),
                    Key.share(
                            "share", "the fraction of the running agents that join before each round, if that is more"),
                    Key.flag(
                            "first",
                            false,
                            "whether all join through the initial agents, as if they had the same seed list")),
            kind(
                    "leave",
                    Fault.Leave.class,
                    "agents leave gracefully",
                    "at: 10, share: 0.1",
                    AT,
                    SHARE,
                    Key.integer("count", 0, "the number of agents that leave"),
                    Key.flag("inTurn", false, "whether agents leave in index order instead of at random"),
                    Key.flag(
                            "kept",
                            false,
                            "whether they keep a data directory, so that the swarm keeps tombstones for them"),
                    REGION),
            kind(
                    "replace",
                    Fault.Replace.class,
                    "new agents join on empty disks, and as soon as they are ready, the oldest leave for good",
                    "from: 10, to: 310, count: 3",
                    FROM,
                    TO,
                    Key.integer("count", 1, 1, ScenarioKeys.AGENTS_MAX, "the total number of agents that are replaced"),
                    Key.integer("atOnce", 1, 1, ScenarioKeys.AGENTS_MAX, "the number in each step")),
            kind(
                    "hostile",
                    Fault.Hostile.class,
                    "a non-member sends random and mutated datagrams",
                    "from: 10, to: 60, perRound: 5",
                    FROM,
                    TO,
                    Key.integer("perRound", 1, "datagrams per round")),
            kind(
                    "clock",
                    Fault.Clock.class,
                    "clocks are set to wrong times",
                    "from: 10, to: 60, share: 0.3, seconds: 3600",
                    FROM,
                    TO,
                    share("the fraction of the running agents"),
                    Key.integer("seconds", 60, "the maximum offset of a clock in either direction, in s"),
                    Key.flag(
                            "together",
                            false,
                            "whether all are exactly that far ahead, as with one faulty time server"),
                    REGION),
            kind(
                    "sleep",
                    Fault.Sleep.class,
                    "machines are suspended and resumed",
                    "from: 10, to: 60, count: 3",
                    FROM,
                    TO,
                    SHARE,
                    COUNT,
                    Key.flag(
                            "moved",
                            false,
                            "whether they wake in another network; applies only with `network.obstacles`"),
                    REGION),
            kind(
                    "slow",
                    Fault.Slow.class,
                    "agents are slow, as on a busy machine",
                    "from: 10, to: 60, share: 0.2",
                    FROM,
                    TO,
                    SHARE,
                    COUNT,
                    Key.integer(
                            "oneRoundIn", 3, 2, ScenarioKeys.ROUNDS_MAX, "slow agents run in one of every N rounds"),
                    REGION),
            kind(
                    "pause",
                    Fault.Pause.class,
                    "agents stop running and their datagrams queue, as under SIGSTOP",
                    "from: 10, to: 25, share: 0.5",
                    FROM,
                    TO,
                    SHARE,
                    COUNT,
                    REGION),
            kind(
                    "load",
                    Fault.Load.class,
                    "other work takes CPU time from the agents; needs `machines`",
                    "from: 10, to: 60, share: 0.8",
                    FROM,
                    TO,
                    Key.decimal("share", 0.5, 1, "the fraction of every core that it takes, below 1"),
                    REGION),
            kind(
                    "disk",
                    Fault.FullDisk.class,
                    "disks are full, so a restart recovers only what was saved earlier",
                    "from: 10, to: 60, count: 3",
                    FROM,
                    TO,
                    SHARE,
                    COUNT,
                    REGION),
            kind(
                    "lie",
                    Fault.Lie.class,
                    "Byzantine members falsify liveness, their state, other agents' entries and leadership",
                    "from: 10, to: 60, share: 0.1",
                    FROM,
                    TO.readBy(fault ->
                            fault.has("to") || !fault.get(BEHAVIOUR).isDishonest() ? fault.get(TO) : Fault.Lie.NEVER),
                    SHARE,
                    COUNT,
                    BEHAVIOUR,
                    Key.constant(
                            "of",
                            Fault.Role.AGENTS,
                            "`agents`: any agents; `leaders`: group leaders; `relays`: the other nodes of groups;"
                                    + " `group`: the followers of one group"),
                    REGION));

    /** The key {@code faults} itself. Its value has one fault for each repetition. */
    static final Key<List<Fault>> KEY = Key.of(
                    "faults",
                    KeyHelp.ofNested("", "The faults to inject. Each has a kind and a time.", "", TIMING, KINDS),
                    root -> byListItem(root).stream().flatMap(List::stream).toList())
            .encodedBy((_, faults) -> faults.stream()
                    .map(fault -> KeyGroup.writeVariant(KINDS, fault))
                    .toList())
            .omitting(List.of());

    private FaultKeys() {}

    /** Reads each item under {@code faults} as the list of its repetitions. */
    static List<List<Fault>> byListItem(Section root) {
        return root.sections("faults").stream().map(FaultKeys::repetitions).toList();
    }

    private static List<Fault> repetitions(Section fault) {
        List<String> kinds = KeyGroup.names(KINDS);
        if (!fault.has(KeyGroup.KIND)) {
            throw fault.place().expected("a kind: one of " + String.join(", ", kinds));
        }
        Fault first = (Fault) KeyGroup.readVariant(KINDS, fault.word(KeyGroup.KIND, "", kinds), fault);
        int every = fault.get(EVERY);
        int times = fault.get(TIMES);
        if (every > 0 != times > 1) {
            throw fault.place().expected("every and times together, such as {every: 20, times: 5}");
        }
        return IntStream.range(0, times)
                .mapToObj(time -> first.delayedBy(time * every))
                .toList();
    }

    private static <R> KeyGroup<R> kind(String name, Class<R> type, String meaning, String example, Key<?>... keys) {
        List<Key<?>> all =
                Stream.concat(Stream.of(keys), Stream.<Key<?>>of(EVERY, TIMES)).toList();
        return new KeyGroup<>(name, type, meaning, "{kind: " + name + ", " + example + "}", all);
    }

    /** Creates the {@code share} key of a fault that has no {@code count}. */
    private static Key<Double> share(String meaning) {
        return Key.share("share", meaning).readBy(FaultKeys::regionalShare);
    }

    /** Reads {@code share}, which defaults to 1 if the fault is limited to a region. */
    private static double regionalShare(Section fault) {
        return fault.has("region") && !fault.has("share") ? 1 : fault.share("share");
    }

    /** Reads the first round of a crash, which has either {@code at}, or {@code from} and {@code to}. */
    private static int crashFrom(Section fault) {
        boolean gradual = fault.has("from") || fault.has("to");
        if (gradual && fault.has("at")) {
            throw fault.place().expected("either at, or from and to");
        }
        return fault.get(gradual ? FROM : AT);
    }

    private static int to(Section fault, int from) {
        return (int) fault.whole("to", from + 1L, from, ScenarioKeys.ROUNDS_MAX);
    }
}
