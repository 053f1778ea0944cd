package io.murmur.protocol.deletion;

import static io.murmur.protocol.state.Millis.NANOS_PER_MILLI;

import io.murmur.protocol.gossip.Gossip;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.ClockSkew;
import io.murmur.protocol.sync.AbsentMembers;
import io.murmur.protocol.sync.Synchronisation;

/**
 * Tracks the time up to which all members have exchanged their writes. Collection by age and the folding of counters
 * wait for that time. An absent member delays it until the member is forgotten, and one that has left until room is short.
 */
final class Settlement {
    private static final long NOT_STARTED = Long.MIN_VALUE;
    private static final long DELIVERY_NANOS = 60_000_000_000L;

    private final Gossip gossip;
    private final AgentContext local;

    /** Since when the agent has been running, and since when no member or group has been absent either. */
    private long runningSinceNanos = NOT_STARTED;

    private long intactSinceNanos;

    /** Whether the last round saw an absence. The absence counts until the next round, which may be seconds later. */
    private boolean sawAbsence;

    /** When a round last saw a member or a group missing. Being alone does not count. */
    private long absentNanos;

    /** The time up to which every lasting member has had time to receive the deletions, in Unix milliseconds. */
    private long deliveredMillis;

    /** When the agent last had no room to wait for members that have left, in Unix milliseconds. */
    private long pressureMillis;

    private boolean shortOfRoom;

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
        deliveredMillis = 0;
    }

    /** Records whether a member is absent, and whether room is short. Called in each round. */
    void observe(boolean shortOfRoom) {
        this.shortOfRoom = shortOfRoom;
        slept(local.lagNanos());
        absentNanos = AbsentMembers.exist(local, gossip.extension()) ? local.nowNanos() : absentNanos;
        ClockSkew skew = local.clockSkewOrNull();
        if (runningSinceNanos == NOT_STARTED || (skew != null && skew.steppedNanos() > runningSinceNanos)) {
            // After a step of the clock, a version no longer gives an entry's age, so the wait starts again.
            restart();
        } else if (sawAbsence || local.peers() == 0 || AbsentMembers.exist(local, gossip.extension())) {
            sawAbsence = local.peers() == 0 || AbsentMembers.exist(local, gossip.extension());
            intactSinceNanos = local.nowNanos();
        }
        long nanos = deliveryNanos();
        if (isRunningFor(nanos)
                && Math.max(local.nowNanos() - absentNanos, gossip.extension().connectedNanos()) >= nanos) {
            deliveredMillis = local.wallMillis() - nanos / NANOS_PER_MILLI;
        }
    }

    /** Covers the detection of an absence, and the repair of a member that has returned. */
    private long deliveryNanos() {
        return Math.min(gossip.settings().tombstoneNanosMin(), DELIVERY_NANOS);
    }

    /**
     * Returns the time up to which no lasting member lacks a tombstone, unless it is forgotten or has left. One that
     * has left is not awaited: if it returns, it is stale, and rejoins.
     */
    long deliveredMillis() {
        return Math.max(deliveredMillis, forgottenMillis() - deliveryNanos() / NANOS_PER_MILLI);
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
        return mayStopWaiting() ? forgottenMillis() - retentionMillis() : 0;
    }

    /**
     * Returns the time up to which counters may be folded. A gap in the history delays it like an absence, because an
     * agent's additions are lost if they arrive after their period was folded.
     */
    long foldableMillis() {
        long gapMillis = gossip.sync().gapAfter(forgottenMillis() - retentionMillis());
        return Math.min(settledMillis(), Math.max(forgottenMillis(), gapMillis) - retentionMillis());
    }

    /**
     * Returns whether no lasting member has been absent for some time, so that none has an older write that the others
     * lack.
     */
    private boolean isIntactFor(long nanos) {
        return isRunningFor(nanos)
                && !sawAbsence
                && !AbsentMembers.exist(local, gossip.extension())
                && local.nowNanos() - intactSinceNanos >= nanos
                && gossip.sync().isInSync();
    }

    /**
     * Like {@link #isIntactFor}, but ignores the brief absences of groups that split or merge, and does not require the
     * swarm's only lasting member to have a peer. A tree beside jobs is always splitting or merging a group, so short
     * shares would otherwise never be folded.
     */
    boolean isConnectedFor(long nanos) {
        Synchronisation sync = gossip.sync();
        if (gossip.extension().formsGroups()) {
            return isRunningFor(nanos)
                    && gossip.extension().connectedNanos() >= nanos
                    && (sync.isInSync() || sync.isOnlyLasting());
        }
        return isIntactFor(nanos)
                || (sync.isOnlyLasting() && isRunningFor(nanos) && local.nowNanos() - absentNanos >= nanos);
    }

    /** Returns whether this lasting agent is the whole swarm, and has missed nobody for some time. */
    boolean isAloneFor(long nanos) {
        return local.peers() == 0
                && !local.isEphemeral()
                && !gossip.extension().hasOtherGroups()
                && isRunningFor(nanos)
                && local.nowNanos() - absentNanos >= nanos;
    }

    /**
     * Returns whether old writes may settle although a member is absent. The agent must be in sync. One without peers
     * never is, so it may stop waiting when its room is short.
     */
    private boolean mayStopWaiting() {
        return isRunningFor(retentionNanos())
                && ((gossip.sync().isInSync() && gossip.sync().isCurrent()) || (local.peers() == 0 && shortOfRoom));
    }

    /**
     * Returns the time before which absences are forgotten. It depends only on the clock, so that a series of absences
     * cannot delay settlement for ever.
     */
    long forgottenMillis() {
        return local.wallMillis() - gossip.forgetNanos() / NANOS_PER_MILLI;
    }

    private long waitedMillis() {
        return Math.max(forgottenMillis(), Math.min(pressureMillis, local.wallMillis()));
    }

    boolean isRunningFor(long nanos) {
        ClockSkew skew = local.clockSkewOrNull();
        return runningSinceNanos != NOT_STARTED
                && local.nowNanos() - Math.max(runningSinceNanos, skew == null ? 0 : skew.steppedNanos()) >= nanos;
    }
}
