package io.murmur.hierarchical.voting.agreement;

/**
 * How long a voter waits in a round. Each round waits longer than the one before, so that at last the messages of a slow network
 * arrive in time.
 *
 * @param proposeNanos for the proposal, in round 0
 * @param proposeMoreNanos more in each further round
 * @param voteNanos for further votes once a quorum has voted, but not for the same, in round 0
 * @param voteMoreNanos more in each further round
 */
public record AgreementSettings(long proposeNanos, long proposeMoreNanos, long voteNanos, long voteMoreNanos) {
    /** For a local network. */
    public static final AgreementSettings LOCAL =
            new AgreementSettings(300_000_000, 100_000_000, 100_000_000, 50_000_000);

    /** From this round on a voter waits no longer than in it: a swarm that was cut for hours decides soon afterwards. */
    private static final int LONGEST = 50;

    /** Behind so many more rounds, which take hours, the time doubles: the last round must never come. */
    private static final int DOUBLING = 4_096;

    long nanos(Step step, int round) {
        int longer = Math.min(round, LONGEST);
        long usual =
                step == Step.PROPOSE ? proposeNanos + longer * proposeMoreNanos : voteNanos + longer * voteMoreNanos;
        return usual << (round / DOUBLING);
    }
}
