package io.murmur.hierarchical.tree.election;

import io.murmur.hierarchical.tree.wire.ElectionMessage;

/**
 * The settings of an election. All members must use the same lease: a member grants no lease longer than twice
 * its own setting, and waits that long after a restart.
 *
 * @param heartbeatNanos the heartbeat interval; at least 1 ms
 * @param leaseNanos how long a follower votes for no other member after acknowledging a heartbeat, on its own clock; at
 *     most a minute (Gray and Cheriton 1989)
 * @param clockDrift the maximum error of a clock's rate, as a fraction; 0..0.5
 * @param candidacyNanos the shortest timeout of the pre-vote, and of the vote; at least 1 ms
 * @param stepNanos the difference between the election timeouts of consecutive deputies; at least 1 ms
 * @param spreadNanos the range of the other members' random delay, and of their delay by priority; 0 or more
 *     (randomised election timeouts: Ongaro 2014, section 3.4)
 * @param handOverMargin the priority advantage that triggers a leadership transfer; at least 1
 * @param handOverAfterNanos the minimum tenure before such a transfer; 0 or more
 * @param directMax the maximum number of peers that a member contacts without relays; at least 1
 * @param collectNanos how long a relay waits for acknowledgements from its slice; at least 1 ms
 */
public record ElectionSettings(
        long heartbeatNanos,
        long leaseNanos,
        double clockDrift,
        long candidacyNanos,
        long stepNanos,
        long spreadNanos,
        int handOverMargin,
        long handOverAfterNanos,
        int directMax,
        long collectNanos) {
    private static final long MILLI = 1_000_000L;
    private static final double CLOCK_DRIFT_MAX = 0.5;

    /**
     * Validates the settings.
     *
     * @throws IllegalArgumentException if a value is out of range, or if the lease, shortened for drift, does not cover
     *     two heartbeats and the collection of their acknowledgements
     */
    public ElectionSettings {
        require(leaseNanos >= 1 && leaseNanos <= ElectionMessage.LEASE_NANOS_MAX, "a lease of up to a minute");
        require(clockDrift >= 0 && clockDrift <= CLOCK_DRIFT_MAX, "a clock drift of 0 to 0.5");
        require(heartbeatNanos >= MILLI, "a heartbeat interval of at least 1ms");
        require(collectNanos >= MILLI && directMax >= 1, "a relay timeout of at least 1ms and a direct peer");
        require(2 * (heartbeatNanos + collectNanos) <= shortened(leaseNanos, clockDrift), "a lease of two heartbeats");
        require(candidacyNanos >= MILLI && stepNanos >= MILLI && spreadNanos >= 0, "timeouts of at least 1ms");
        require(
                candidacyNanos <= leaseNanos && stepNanos <= leaseNanos && spreadNanos <= leaseNanos,
                "timeouts no longer than the lease");
        require(
                handOverMargin >= 1 && handOverAfterNanos >= 0,
                "a positive handOverMargin and a non-negative handOverAfter");
    }

    /** Returns the defaults for a local network, which replace a failed leader in about a second. */
    public static ElectionSettings lan() {
        return new ElectionSettings(
                500 * MILLI,
                1_300 * MILLI,
                0.1,
                100 * MILLI,
                50 * MILLI,
                300 * MILLI,
                10,
                5_000 * MILLI,
                8,
                25 * MILLI);
    }

    /**
     * Returns how long a leader may act after sending a heartbeat, on its own clock. In the worst case the leader's
     * clock is slow and the follower's is fast: the leader's interval d lasts d / (1 - drift), and the follower's lease
     * lasts lease / (1 + drift).
     */
    public long actingNanos() {
        return shortened(leaseNanos, clockDrift);
    }

    /** Returns how long a leader may act on a lease of any length. */
    public long actingNanos(long grantedNanos) {
        return shortened(grantedNanos, clockDrift);
    }

    /** Returns the longest lease that a leader requests when acknowledgements are slow. */
    public long leaseNanosMax() {
        return Math.min(2 * leaseNanos, ElectionMessage.LEASE_NANOS_MAX);
    }

    /** Returns the shortest lease that lets a leader act for a time, within the bounds of a lease. */
    long leaseNanos(long actingNanos) {
        return Math.clamp((long) (actingNanos * (1 + clockDrift) / (1 - clockDrift)) + 2, leaseNanos, leaseNanosMax());
    }

    private static long shortened(long leaseNanos, double drift) {
        return (long) (leaseNanos * (1 - drift) / (1 + drift));
    }

    private static void require(boolean condition, String what) {
        if (!condition) {
            throw new IllegalArgumentException("an election needs " + what);
        }
    }
}
