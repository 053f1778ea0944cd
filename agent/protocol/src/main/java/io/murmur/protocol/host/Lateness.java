package io.murmur.protocol.host;

/**
 * How late an agent runs: the longest recent lag of its inputs. Its peers often share the cause, so a late agent waits
 * longer for them, and admits newcomers more slowly.
 *
 * <p><b>Invariant.</b> An agent never sends more because it or its peers are late. Retries would otherwise prolong an
 * overload beyond its cause (Bronson et al., HotOS 2021).
 */
final class Lateness {
    /** A shorter lag is the scheduler's usual one. */
    static final long NEGLIGIBLE_NANOS = 10_000_000L;

    private static final long HALF_LIFE_NANOS = 2_000_000_000L;

    /** A lateness up to this, as from a garbage collection, delays no failover. */
    private static final long PATIENCE_FROM_NANOS = 40_000_000L;

    /** About the hops of an election in which each new pair must greet first. */
    private static final int PATIENCE_FACTOR = 32;

    private static final long PATIENCE_NANOS_MAX = 8_000_000_000L;

    /** The lateness that heartbeats and probes tolerate. */
    private static final long PACE_FROM_NANOS = 100_000_000L;

    private static final int PACE_FACTOR = 4;

    /** Where patience has reached its limit, and leases begin to lapse. */
    private static final long BACKOFF_FROM_NANOS = 300_000_000L;

    private static final long BACKOFF_STEP_NANOS = 100_000_000L;

    /** A smaller group cannot cause enough work to keep itself late. */
    private static final int BACKOFF_MEMBERS_MIN = 32;

    private long peakNanos;
    private long peakedNanos;
    private long arrivedNanos = Long.MIN_VALUE / 2;

    /** Records the lag of an input. A long pause says no more about the next seconds than a short one. */
    void onLag(long lagNanos, long nowNanos) {
        long cappedNanos = Math.min(lagNanos, AgentContext.LATE_NANOS);
        if (cappedNanos >= nanos(nowNanos)) {
            peakNanos = cappedNanos;
            peakedNanos = nowNanos;
        }
    }

    long nanos(long nowNanos) {
        long nanos = peakNanos >> Math.min((nowNanos - peakedNanos) / HALF_LIFE_NANOS, Long.SIZE - 1);
        return nanos < NEGLIGIBLE_NANOS ? 0 : nanos;
    }

    /**
     * Returns the extra wait before silence counts as a failure. A false verdict costs far more than waiting: the
     * election or move that follows involves new peers, each of which needs a greeting. Patience must never lengthen
     * the time for which a leader acts, so that safety does not depend on it.
     */
    static long patienceNanos(long latenessNanos) {
        return Math.clamp(PATIENCE_FACTOR * (latenessNanos - PATIENCE_FROM_NANOS), 0, PATIENCE_NANOS_MAX);
    }

    /**
     * Returns the factor that slows probes and campaigns. Once patience is exhausted, those of a large group can
     * themselves cause so much load that none succeeds.
     */
    static int backoff(long latenessNanos, int members) {
        return members < BACKOFF_MEMBERS_MIN
                ? 1
                : 1 + (int) (Math.max(0, latenessNanos - BACKOFF_FROM_NANOS) / BACKOFF_STEP_NANOS);
    }

    void onArrival(long nowNanos) {
        arrivedNanos = nowNanos;
    }

    /** Each arrival costs every member work, so load slows admission, and slower admission lowers the load. */
    boolean mayAdmit(long nowNanos, int backoff, boolean strict) {
        long toleratedNanos = strict ? 0 : PACE_FROM_NANOS;
        return nowNanos - arrivedNanos >= PACE_FACTOR * (nanos(nowNanos) - toleratedNanos) * backoff;
    }
}
