package io.murmur.sim.scenario;

import io.murmur.sim.format.Key;
import io.murmur.sim.format.Property;

/**
 * What a run must achieve, in addition to the invariants. Unless stated otherwise, rounds count from the write or from
 * the end of the last fault, whichever is later. A bound of 0 disables its check.
 *
 * @param heldWithinRounds from each write, regardless of faults, until all live agents have it; also fails if an update
 *     is lost with the agents that had it
 * @param keysStayGoneForRounds until then, and for this many further rounds, a deleted key never reappears on an agent
 *     that has dropped it or adopted a watermark above its deletion; an agent that restarts with the key may keep it
 *     until it has synchronised
 * @param oneTreeWithinRounds until those groups also form one tree, and all live agents hear from its top leader
 */
public record Expectations(
        @Key(value = "at the end, every write that any live agent has is on all live agents", byDefault = "true")
        boolean heldByAllLive,

        @Key("each update reaches all live agents, counted from the write or the last fault")
        int convergedWithinRounds,

        @Key("each update reaches all live agents, counted from the write regardless of faults")
        int heldWithinRounds,

        @Key("no agent is declared dead unless it has stopped, or restarted within 1 s or at a new address")
        boolean noLiveDeclaredDead,

        @Key("no live agent considers a crashed one alive") int deadKnownWithinRounds,
        @Key("all live agents consider each other alive") int allKnownWithinRounds,

        @Key("deleted keys and their tombstones are collected")
        int keysGoneWithinRounds,

        @Key("deleted keys do not reappear for this many further rounds")
        int keysStayGoneForRounds,

        @Key("every group of a tree is within its size bounds and has one leader")
        int groupsWithinRounds,

        @Key("as `groupsWithinRounds`, and all agents form one tree")
        int oneTreeWithinRounds,

        @Key("the minimum mean fraction of an agent's group that is in its region")
        double nearbyMates,

        @Key("every rejected write is reported to its writer, and accepted on retry")
        boolean noWriteLost,

        @Key("after each fault, all live agents have all earlier writes and know which members are alive")
        int recoveredWithinRounds,

        @Key("at the end, live agents have every accepted write")
        boolean writesSurvive,

        @Key(
                value = "the only pattern that the first agent may detect, or `none`; `any` disables the check",
                byDefault = Expectations.ANY,
                words = {"any", "none", "lockstep", "cascade", "convergence", "split", "anomaly", "herding"})
        String patterns,

        @Key("every honest agent stays in its group and units, unless a liar leads one of them")
        boolean noGroupDivided,

        @Key("the total rounds for which such a group or unit may lack an acting leader")
        int leaderlessRoundsMax,

        @Key("with `machines`, the datagrams that the mean agent may send in any second of the run")
        int datagramsPerSecondMax,

        @Key("from the last fault or write: for 50 rounds, all agents are ready, know their members, form one tree"
                + " without a lost group and are idle; they then agree, and one of two writes spreads as in a new"
                + " swarm")
        int healthyWithinRounds,

        @Key("at the end, no live agent has a value whose deletion has reached the disk of a live agent")
        boolean deletionsSurvive,

        @Key("no dead member or lost group holds the collection of tombstones back")
        int collectsWithinRounds,

        @Key("every acting leader of the swarm is asked for its members each second; the rounds in a row for which"
                + " whole answers may omit a running member without listing it as dead")
        int omittedRoundsMax,

        @Key("no write is lost, no deletion is undone and values that merge are exact, except where the run has met"
                + " a [stated limit](../guides/simulator-testing.md#limits-that-a-run-can-meet); tombstones are"
                + " collected when due")
        boolean dataIsSafe) {
    /** Disables the check of patterns. */
    public static final String ANY = "any";

    /** Expects the first agent to detect no pattern. */
    public static final String NO_PATTERN = "none";

    public Expectations {
        if (keysStayGoneForRounds > 0 && keysGoneWithinRounds == 0) {
            throw new IllegalArgumentException("keysStayGoneForRounds needs keysGoneWithinRounds");
        }
    }

    /** Expects only that all writes reach all live agents. */
    public static final Expectations ARRIVAL = Property.defaults(Expectations.class);
}
