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
            "What must hold, beside the invariants. Rounds count from the last fault unless it says otherwise; 0 checks nothing.",
            "",
            Key.flag(
                    "heldByAllLive", true, "at the end all live agents hold everything written that any of them holds"),
            Key.integer(
                    "convergedWithinRounds",
                    0,
                    "all live agents hold an update, so many rounds after it or after the last fault"),
            Key.integer("heldWithinRounds", 0, "the same from each write on, whatever goes wrong meanwhile"),
            Key.flag("noLiveDeclaredDead", false, "no agent that never crashed is ever believed dead"),
            Key.integer("deadKnownWithinRounds", 0, "no live agent believes a crashed one alive"),
            Key.integer("allKnownWithinRounds", 0, "all live agents believe all live agents alive"),
            Key.integer("keysGoneWithinRounds", 0, "deleted keys are forgotten"),
            Key.integer("keysStayGoneForRounds", 0, "deleted keys do not return for so many rounds after that"),
            Key.integer("groupsWithinRounds", 0, "every group of a tree is within its bounds and has one leader"),
            Key.integer("oneTreeWithinRounds", 0, "the same, and all agents are of one tree"),
            Key.share("nearbyMates", "the share of a group's members that are of one region, at least"),
            Key.flag("noWriteLost", false, "every refused write was told to its writer, and taken later"),
            Key.integer(
                    "recoveredWithinRounds",
                    0,
                    "after each fault, all live agents hold everything written before it ended, and know who lives"),
            Key.flag("writesSurvive", false, "at the end live agents hold every write that an agent accepted"),
            Key.word(
                    "patterns",
                    Expectations.ANY,
                    PATTERNS,
                    "the only pattern that the first agent sees in the swarm, or `none`; `any` checks nothing"));

    private ExpectationKeys() {}
}
