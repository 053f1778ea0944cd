package io.murmur.voting.census;

import io.murmur.protocol.host.AgentContext;

/**
 * Paces signature checks by their estimated cost, so that they run in short slices and leave a quarter of the time to
 * the rest of the agent. The pauses make a simulated agent as slow as a real one.
 */
final class WorkBudget {
    /** Verifying one sum, apart from its keys and signatures. */
    private static final long PAIRING_NANOS = 1_200_000;

    private static final long KEY_NANOS = 560;

    /** Decoding and adding one signature; also making or verifying one in the agents' own scheme. */
    private static final long SIGNATURE_NANOS = 100_000;

    private static final long SLICE_NANOS = 10_000_000;

    private final AgentContext local;
    private long busyUntilNanos;

    WorkBudget(AgentContext local) {
        this.local = local;
    }

    boolean isAvailable() {
        return busyUntilNanos < local.nowNanos() + SLICE_NANOS;
    }

    /** Returns when work may continue: not before the end of a full slice, or of an exhausted send limit. */
    long resumeNanos() {
        long sendNanos = local.limiter().hasBudget()
                ? 0
                : local.nowNanos() + local.limiter().remainingNanos();
        return Math.max(sendNanos, isAvailable() ? 0 : busyUntilNanos);
    }

    void chargeSum(int keys) {
        charge(PAIRING_NANOS + keys * KEY_NANOS);
    }

    void chargeSignatures(int count) {
        charge(count * SIGNATURE_NANOS);
    }

    private void charge(long nanos) {
        busyUntilNanos = Math.max(busyUntilNanos, local.nowNanos()) + nanos * 4 / 3;
    }
}
