package io.murmur.sim.scenario;

/**
 * What a run must achieve, in addition to the invariants. Unless stated otherwise, rounds count from the write or from
 * the end of the last fault, whichever is later. A bound of 0 disables its check.
 *
 * @param heldByAllLive at the end, every write that any live agent has is on all live agents
 * @param convergedWithinRounds until all live agents have an update
 * @param heldWithinRounds from each write, regardless of faults, until all live agents have it; also fails if an update
 *     is lost with the agents that had it
 * @param noLiveDeclaredDead no agent is declared dead unless it has stopped, or has restarted just now or elsewhere
 * @param deadKnownWithinRounds until no live agent considers a crashed one alive
 * @param allKnownWithinRounds until all live agents consider each other alive
 * @param keysGoneWithinRounds until no live agent stores a deleted key or its tombstone
 * @param keysStayGoneForRounds until then, and for this many further rounds, a deleted key never reappears on an agent
 *     that has dropped it or adopted a watermark above its deletion; an agent that restarts with the key may keep it
 *     until it has synchronised
 * @param groupsWithinRounds until all live agents are in groups within the size bounds, each with one active leader
 * @param oneTreeWithinRounds until those groups also form one tree, and all live agents hear from its top leader
 * @param nearbyMates the minimum mean fraction of an agent's group that is in its region at the end, 0 to 1
 * @param noWriteLost every rejected write is reported to its writer and as an event, and is accepted on retry
 * @param recoveredWithinRounds from the end of each fault until all live agents have all earlier writes and a correct
 *     view of membership
 * @param writesSurvive at the end, live agents have every accepted write
 * @param patterns the only kind of pattern that the first agent may detect, {@link #NO_PATTERN} or {@link #ANY}
 * @param noGroupDivided every honest agent stays in its group and units, unless a liar leads one of them
 * @param leaderlessRoundsMax the total rounds for which such a group or unit may lack an acting leader
 * @param datagramsPerSecondMax on machines, the datagrams per running agent in any second of the run
 * @param healthyWithinRounds from the last fault or write until the swarm is as good as new
 * @param deletionsSurvive at the end, no live agent has a value whose deletion has reached the disk of a live agent
 * @param collectsWithinRounds until no absence holds the collection of tombstones back
 * @param omittedRoundsMax in a row, for which whole answers may omit a running member without listing it as dead
 * @param dataIsSafe writes, deletions and merging values survive unless the run meets a stated limit, and tombstones are
 *     collected when due
 */
public record Expectations(
        boolean heldByAllLive,
        int convergedWithinRounds,
        int heldWithinRounds,
        boolean noLiveDeclaredDead,
        int deadKnownWithinRounds,
        int allKnownWithinRounds,
        int keysGoneWithinRounds,
        int keysStayGoneForRounds,
        int groupsWithinRounds,
        int oneTreeWithinRounds,
        double nearbyMates,
        boolean noWriteLost,
        int recoveredWithinRounds,
        boolean writesSurvive,
        String patterns,
        boolean noGroupDivided,
        int leaderlessRoundsMax,
        int datagramsPerSecondMax,
        int healthyWithinRounds,
        boolean deletionsSurvive,
        int collectsWithinRounds,
        int omittedRoundsMax,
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

    /** Creates expectations that do not check recovery, write survival or patterns. */
    public Expectations(
            boolean heldByAllLive,
            int convergedWithinRounds,
            int heldWithinRounds,
            boolean noLiveDeclaredDead,
            int deadKnownWithinRounds,
            int allKnownWithinRounds,
            int keysGoneWithinRounds,
            int keysStayGoneForRounds,
            int groupsWithinRounds,
            int oneTreeWithinRounds,
            double nearbyMates,
            boolean noWriteLost) {
        this(
                heldByAllLive,
                convergedWithinRounds,
                heldWithinRounds,
                noLiveDeclaredDead,
                deadKnownWithinRounds,
                allKnownWithinRounds,
                keysGoneWithinRounds,
                keysStayGoneForRounds,
                groupsWithinRounds,
                oneTreeWithinRounds,
                nearbyMates,
                noWriteLost,
                0,
                false,
                ANY,
                false,
                0,
                0,
                0,
                false,
                0,
                0,
                false);
    }

    /** Expects only that all writes reach all live agents. */
    public static final Expectations ARRIVAL = new Expectations(true, 0, 0, false, 0, 0, 0, 0, 0, 0, 0, false);
}
