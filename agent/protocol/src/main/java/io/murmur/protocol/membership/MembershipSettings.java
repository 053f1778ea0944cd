package io.murmur.protocol.membership;

/**
 * The failure detector's settings, in the terms of SWIM and Lifeguard.
 *
 * @param probeIntervalNanos the protocol period: the time between two probes, each of one member
 * @param probeTimeoutNanos the timeout of the direct probe, and again of the indirect probes that follow
 * @param indirectProbes the minimum number of relays for indirect probes; large swarms use more
 * @param suspicionScale the minimum suspicion timeout is this times log10 of the swarm size, in probe intervals, and at
 *     least 0.75 intervals
 * @param suspicionFactorMax the maximum suspicion timeout, as a multiple of the minimum
 * @param confirmations the number of independent confirmations that reduce the timeout to its minimum
 * @param eagerProbes the expected number of agents that probe a suspect as soon as they learn of the suspicion
 * @param awarenessMax the maximum local health multiplier; 0 disables it
 * @param joinRetryNanos the initial delay between join attempts; doubles up to the heal interval
 * @param healIntervalNanos the time between attempts to reach dead members and missing seeds
 * @param forgetNanos how long dead members are remembered and retried
 * @param membersMax the maximum roster size
 */
public record MembershipSettings(
        long probeIntervalNanos,
        long probeTimeoutNanos,
        int indirectProbes,
        double suspicionScale,
        double suspicionFactorMax,
        int confirmations,
        int eagerProbes,
        int awarenessMax,
        long joinRetryNanos,
        long healIntervalNanos,
        long forgetNanos,
        int membersMax) {
    private static final long MILLI = 1_000_000L;
    /** The lower bound of the suspicion timeout, in probe intervals. */
    private static final double SUSPICION_FLOOR = 0.75;

    public MembershipSettings {
        if (probeIntervalNanos < MILLI || probeTimeoutNanos < MILLI || 2 * probeTimeoutNanos > probeIntervalNanos) {
            throw new IllegalArgumentException("two probe timeouts must fit a probe interval: " + probeTimeoutNanos
                    + " ns twice in " + probeIntervalNanos + " ns");
        }
        if (suspicionScale <= 0 || suspicionFactorMax < 1) {
            throw new IllegalArgumentException("suspicionScale must be positive, and suspicionFactorMax at least 1");
        }
    }

    /** Returns the defaults for a local network, with a probe every second. */
    public static MembershipSettings lan() {
        return new MembershipSettings(
                1_000 * MILLI,
                150 * MILLI,
                3,
                0.5,
                6,
                3,
                6,
                8,
                100 * MILLI,
                5_000 * MILLI,
                86_400_000 * MILLI,
                1_100_000);
    }

    /**
     * Returns the worst-case time to detect a partition at any swarm size: two probe intervals plus the maximum
     * suspicion timeout.
     */
    public long detectionNanosMax() {
        return 2 * probeIntervalNanos + (long) (suspicionFactorMax * suspicionNanosMin(membersMax));
    }

    /** Returns the minimum suspicion timeout for a swarm of this size. */
    long suspicionNanosMin(int live) {
        return (long) (probeIntervalNanos * Math.max(SUSPICION_FLOOR, suspicionScale * Math.log10(Math.max(1, live))));
    }
}
