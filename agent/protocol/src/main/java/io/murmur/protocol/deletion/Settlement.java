package io.murmur.protocol.deletion;

import io.murmur.protocol.expiry.KeyExpirer;
import io.murmur.protocol.gossip.Gossip;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.ClockSkew;
import io.murmur.protocol.state.Version;

/**
 * Tracks up to when all members have exchanged their writes. Collection by age, the folding of counters and late expiry
 * wait for that. An absence holds it back until it is forgotten, or room is short.
 */
final class Settlement implements KeyExpirer.Completeness {
    private static final long NANOS_PER_MILLI = 1_000_000L;
    private static final long NOT_STARTED = Long.MIN_VALUE;

    private final Gossip gossip;
    private final AgentContext local;

    /** Since when the agent has been running, and since when no member or group has been absent either. */
    private long runningSinceNanos = NOT_STARTED;

    private long intactSinceNanos;

    /** Whether the last round saw an absence. It may have lasted until the next one, seconds later. */
    private boolean sawAbsence;

    /** The time of the last round that saw no absence, in Unix milliseconds. */
    private long wholeMillis;

    /** When the agent last had no room to wait for absent members, in Unix milliseconds. */
    private long pressureMillis;

    Settlement(Gossip gossip) {
        this.gossip = gossip;
        this.local = gossip.local();
    }

    private long retentionNanos() {
        return gossip.settings().tombstoneNanos();
    }

    private long retentionMillis() {
        return retentionNanos() / NANOS_PER_MILLI;
    }

    /** Starts over after a long suspend or pause, during which member failures went unobserved. */
    void slept(long nanos) {
        if (nanos > gossip.settings().quietIntervalNanosMax()) {
            restart();
        }
    }

    private void restart() {
        runningSinceNanos = local.nowNanos();
        intactSinceNanos = local.nowNanos();
        pressureMillis = 0;
    }

    /** Called in each round. */
    void observe() {
        slept(local.lagNanos());
        ClockSkew skew = local.clockSkewOrNull();
        if (runningSinceNanos == NOT_STARTED || (skew != null && skew.steppedNanos() > runningSinceNanos)) {
            restart(); // after a step, a version says nothing about its age
        } else if (sawAbsence || local.peers() == 0 || gossip.isAbsenceKnown()) {
            sawAbsence = local.peers() == 0 || gossip.isAbsenceKnown();
            intactSinceNanos = local.nowNanos();
        } else {
            wholeMillis = local.wallMillis();
        }
    }

    boolean isAbsentSince(long millis) {
        return wholeMillis < millis && gossip.isAbsenceKnown();
    }

    void onPressure() {
        pressureMillis = local.wallMillis();
    }

    /** Returns whether room was short during an absence that would still be remembered. */
    boolean isUnderPressure() {
        return pressureMillis > forgottenMillis();
    }

    /** Returns the time up to which writes are settled, or 0. It is at least a retention period ago. */
    long settledMillis() {
        if (isIntactFor(retentionNanos())) {
            boolean awaitsLeaver =
                    LeaveMarker.millis(local.state()) > Math.max(0, forgottenMillis() - retentionMillis());
            return (awaitsLeaver ? waitedMillis() : local.wallMillis()) - retentionMillis();
        }
        return mayStopWaitingAfter(retentionNanos()) ? forgottenMillis() - retentionMillis() : 0;
    }

    /** Counters also wait out a gap in the history, because a share that a base has passed is lost. */
    long foldableMillis() {
        long gapMillis = gossip.sync().gapAfter(forgottenMillis() - retentionMillis());
        return Math.min(settledMillis(), Math.max(forgottenMillis(), gapMillis) - retentionMillis());
    }

    /** An agent that is full or alone matches no peer, so it suffices that its room is short. */
    private boolean mayStopWaitingAfter(long runningNanos) {
        return isRunningFor(runningNanos)
                && ((gossip.sync().isInSync() && !gossip.sync().isReturning())
                        || Retention.isShortOfRoom(local.state()));
    }

    /** Returns the time before which no remembered absence began. A series of absences thus does not add up. */
    long forgottenMillis() {
        return local.wallMillis() - gossip.forgetNanos() / NANOS_PER_MILLI;
    }

    private long waitedMillis() {
        return Math.max(forgottenMillis(), Math.min(pressureMillis, local.wallMillis()));
    }

    /** A tombstone up to the watermark is never stored, so it supersedes no write. */
    @Override
    public boolean hasWritesUpTo(long millis) {
        long stepNanos = retentionNanos() / Retention.STEPS;
        return millis <= Version.millis(local.replica().watermark())
                || isIntactFor(stepNanos)
                || (millis <= waitedMillis() - stepNanos / NANOS_PER_MILLI && mayStopWaitingAfter(stepNanos));
    }

    @Override
    public boolean isInSync() {
        return gossip.sync().isSynchronised() && (gossip.sync().isInSync() || local.peers() == 0);
    }

    boolean isRunningFor(long nanos) {
        ClockSkew skew = local.clockSkewOrNull();
        return runningSinceNanos != NOT_STARTED
                && local.nowNanos() - Math.max(runningSinceNanos, skew == null ? 0 : skew.steppedNanos()) >= nanos;
    }

    private boolean isIntactFor(long nanos) {
        return isRunningFor(nanos)
                && !sawAbsence
                && !gossip.isAbsenceKnown()
                && local.nowNanos() - intactSinceNanos >= nanos
                && gossip.sync().isInSync();
    }
}
