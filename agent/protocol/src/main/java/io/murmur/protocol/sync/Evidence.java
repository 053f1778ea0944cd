package io.murmur.protocol.sync;

import static io.murmur.protocol.state.Millis.NANOS_PER_MILLI;

/** What an agent's matches and the ages of its received entries show about the entries that it may still lack. */
final class Evidence {
    static final long SECOND = 1_000 * NANOS_PER_MILLI;

    /** A time so early that every timeout has elapsed since, but whose distance from the present does not overflow. */
    static final long NEVER = Long.MIN_VALUE / 2;

    /** An agent that finds no entry missing for this long assumes that its peers have no more to send. */
    static final long QUIET_NANOS = 30 * SECOND;

    /** An entry that arrives younger than this was in flight. An older one was missing. */
    private static final long IN_FLIGHT_NANOS = 3 * SECOND;

    /** How long overdue entries may take to reach every peer. */
    private static final long SPREAD_NANOS = 10 * SECOND;

    /** When the agent last matched a peer. */
    private long matchedNanos = NEVER;

    /** When it last received an entry that was in flight. */
    private long inFlightNanos = NEVER;

    /** When it last found an entry missing, or was unable to find out. */
    private long missingNanos = NEVER;

    /** When it last received an entry whose age neither a slow link nor a lagging clock explains. */
    private long overdueNanos = NEVER;

    /**
     * When the oldest entry was written that was missing or refused since the last match, or {@link Long#MAX_VALUE}.
     * More entries from that time on may be missing.
     */
    private long oldestMissedMillis = Long.MAX_VALUE;

    void onApplied(long ageNanos, long nowNanos, long nowMillis) {
        if (ageNanos < IN_FLIGHT_NANOS) {
            inFlightNanos = nowNanos;
        } else {
            onMissing(nowNanos);
            lowerOldestMissed(nowMillis - ageNanos / NANOS_PER_MILLI);
            overdueNanos = ageNanos < QUIET_NANOS ? overdueNanos : nowNanos;
        }
    }

    /** Restarts the wait until the agent {@link #isQuiet}. */
    void onMissing(long nowNanos) {
        missingNanos = nowNanos;
    }

    /** Records that the agent has lacked an entry that was written at a time. */
    void lowerOldestMissed(long writtenMillis) {
        oldestMissedMillis = Math.min(oldestMissedMillis, writtenMillis);
    }

    void onMatch(long nowNanos, boolean incomplete) {
        matchedNanos = nowNanos;
        // After a partition, the other peers may still lack old deletions, which must not be collected yet.
        if (!incomplete && nowNanos - overdueNanos >= SPREAD_NANOS) {
            oldestMissedMillis = Long.MAX_VALUE;
        }
    }

    /**
     * Handles a response to a current agent. A newcomer among incomplete peers becomes current without a match. If only
     * a match cleared what it has missed, it could collect no later tombstone.
     */
    void onResponse(long nowNanos) {
        if (isQuiet(nowNanos)) {
            oldestMissedMillis = Long.MAX_VALUE;
        }
    }

    long matchedNanos() {
        return matchedNanos;
    }

    long missingNanos() {
        return missingNanos;
    }

    long oldestMissedMillis() {
        return oldestMissedMillis;
    }

    /** Returns whether no entry has been found missing for {@link #QUIET_NANOS}. */
    boolean isQuiet(long nowNanos) {
        return nowNanos - missingNanos >= QUIET_NANOS;
    }

    /**
     * Returns whether entries keep arriving, and for a while all were in flight. That counts as a match, because roots
     * never match during a stream of writes.
     */
    boolean lacksOnlyInFlight(long nowNanos, boolean incomplete) {
        return nowNanos - inFlightNanos < SECOND
                && nowNanos - missingNanos >= (incomplete ? QUIET_NANOS : IN_FLIGHT_NANOS);
    }
}
