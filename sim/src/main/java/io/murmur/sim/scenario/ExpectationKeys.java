package io.murmur.sim.scenario;

import io.murmur.protocol.pattern.PatternKind;
import java.util.List;
import java.util.stream.Stream;

/** The keys under {@code expectations}. */
final class ExpectationKeys {
    private static final List<String> PATTERNS = Stream.concat(
                    Stream.of(Expectations.ANY, Expectations.NO_PATTERN),
                    Stream.of(PatternKind.values()).map(PatternKind::word))
            .toList();

    static final KeyGroup<Expectations> EXPECTATIONS = KeyGroup.of(
            "expectations",
            Expectations.class,
            "Checks in addition to the invariants. Unless stated otherwise, rounds count from the last fault; 0 disables a check.",
            "",
            Key.flag("heldByAllLive", true, "at the end, every write that any live agent has is on all live agents"),
            Key.integer(
                    "convergedWithinRounds",
                    0,
                    "each update reaches all live agents, counted from the write or the last fault"),
            Key.integer(
                    "heldWithinRounds",
                    0,
                    "each update reaches all live agents, counted from the write regardless of faults"),
            Key.flag(
                    "noLiveDeclaredDead",
                    false,
                    "no agent is declared dead unless it has stopped, or restarted within 1 s or at a new address"),
            Key.integer("deadKnownWithinRounds", 0, "no live agent considers a crashed one alive"),
            Key.integer("allKnownWithinRounds", 0, "all live agents consider each other alive"),
            Key.integer("keysGoneWithinRounds", 0, "deleted keys and their tombstones are collected"),
            Key.integer("keysStayGoneForRounds", 0, "deleted keys do not reappear for this many further rounds"),
            Key.integer("groupsWithinRounds", 0, "every group of a tree is within its size bounds and has one leader"),
            Key.integer("oneTreeWithinRounds", 0, "as `groupsWithinRounds`, and all agents form one tree"),
            Key.share("nearbyMates", "the minimum mean fraction of an agent's group that is in its region"),
            Key.flag("noWriteLost", false, "every rejected write is reported to its writer, and accepted on retry"),
            Key.integer(
                    "recoveredWithinRounds",
                    0,
                    "after each fault, all live agents have all earlier writes and know which members are alive"),
            Key.flag("writesSurvive", false, "at the end, live agents have every accepted write"),
            Key.word(
                    "patterns",
                    Expectations.ANY,
                    PATTERNS,
                    "the only pattern that the first agent may detect, or `none`; `any` disables the check"),
            Key.flag(
                    "noGroupDivided",
                    false,
                    "every honest agent stays in its group and units, unless a liar leads one of them"),
            Key.integer(
                    "leaderlessRoundsMax",
                    0,
                    "the total rounds for which such a group or unit may lack an acting leader"),
            Key.integer(
                    "datagramsPerSecondMax",
                    0,
                    "with `machines`, the datagrams that the mean agent may send in any second of the run"),
            Key.integer(
                    "healthyWithinRounds",
                    0,
                    "from the last fault or write: for 50 rounds, all agents are ready, know their members, form one tree without a lost group and are idle; they then agree, and one of two writes spreads as in a new swarm"),
            Key.flag(
                    "deletionsSurvive",
                    false,
                    "at the end, no live agent has a value whose deletion has reached the disk of a live agent"),
            Key.integer(
                    "collectsWithinRounds", 0, "no dead member or lost group holds the collection of tombstones back"),
            Key.integer(
                    "omittedRoundsMax",
                    0,
                    "every acting leader of the swarm is asked for its members each second; the rounds in a row for which whole answers may omit a running member without listing it as dead"),
            Key.flag(
                    "dataIsSafe",
                    false,
                    "no write is lost, no deletion is undone and values that merge are exact, except where the run has met a [stated limit](../guides/simulator-testing.md#limits-that-a-run-can-meet); tombstones are collected when due"));

    private ExpectationKeys() {}
}
