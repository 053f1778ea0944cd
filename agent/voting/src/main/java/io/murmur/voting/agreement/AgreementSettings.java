package io.murmur.voting.agreement;

/**
 * The consensus timeouts. They grow with each round, so that they eventually exceed the network's delay.
 *
 * @param proposeNanos the propose timeout of round 0
 * @param proposeDeltaNanos its increase per round
 * @param voteNanos the prevote and precommit timeout of round 0, which starts once a quorum has voted
 * @param voteDeltaNanos its increase per round
 */
public record AgreementSettings(long proposeNanos, long proposeDeltaNanos, long voteNanos, long voteDeltaNanos) {
    /** The timeouts for a local network. */
    public static final AgreementSettings LOCAL =
            new AgreementSettings(300_000_000, 100_000_000, 100_000_000, 50_000_000);

    /** The round at which linear growth stops, so that voters decide soon after a partition of hours. */
    private static final int LONGEST = 50;

    /** Timeouts double every this many rounds, which take hours, so that the highest round is never reached. */
    private static final int DOUBLING = 4_096;

    long timeoutNanos(Step step, int round) {
        int longer = Math.min(round, LONGEST);
        long usual =
                step == Step.PROPOSE ? proposeNanos + longer * proposeDeltaNanos : voteNanos + longer * voteDeltaNanos;
        return usual << (round / DOUBLING);
    }
}
