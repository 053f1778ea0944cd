package io.murmur.protocol.gossip;

import io.murmur.protocol.expiry.KeyExpirer;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.AwaitedMembers;
import io.murmur.protocol.host.ClockSkew;
import io.murmur.protocol.host.CollectionEvent;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Version;
import org.jspecify.annotations.Nullable;

/**
 * Decides when tombstones are collected. The agent waits for absent members, because they may have entries that it
 * lacks, and lack its tombstones. The wait ends a retention period after the latest of three times:
 *
 * <ul>
 * <li>now, if no member or group has been absent for a whole retention period, and there is no {@link LeaveMarker};
 * <li>the start of the oldest absence that may still be remembered, so that a series of absences does not add up;
 * <li>the last time at which an agent announced {@link Pressure}.
 * </ul>
 *
 * <p>The watermark moves in steps of 1/8 of the retention, so that all agents compute the same value.
 */
final class Retention implements KeyExpirer.Completeness {
    private static final long NANOS_PER_MILLI = 1_000_000L;
    private static final int STEPS = 8;
    private static final long NOT_STARTED = Long.MIN_VALUE;
    private static final long NO_OUTAGE = Long.MAX_VALUE;

    private final Gossip gossip;
    private final AgentContext local;

    /** Since when the agent has been running, and since when no member or group has been absent either. */
    private long runningSinceNanos = NOT_STARTED;

    private long intactSinceNanos;

    /** Whether the last round saw an absence. It may have lasted until the next one, seconds later. */
    private boolean sawAbsence;

    /** Whether the state has ever had a {@link LeaveMarker}. Looking for it costs a hash. */
    private boolean sawLeave;

    /** When the current or recent outage of members or groups began, in Unix milliseconds. */
    private long outageMillis = NO_OUTAGE;

    /** When the last two outages began that lasted for a retention period. The agent's start counts as one. */
    private long longOutageMillis = NO_OUTAGE;

    private long formerOutageMillis = NO_OUTAGE;

    /** The last watermark that would have collected nothing. Finding that out scans the state. */
    private long triedWatermark;

    /** Null until this or another agent is short of capacity. */
    private @Nullable Pressure pressure;

    Retention(Gossip gossip) {
        this.gossip = gossip;
        this.local = gossip.local();
    }

    private long nanos() {
        return gossip.settings().tombstoneNanos();
    }

    long millis() {
        return nanos() / NANOS_PER_MILLI;
    }

    /** Handles an entry of the state, which may be a marker. */
    void onEntry(Entry entry) {
        sawLeave |= LeaveMarker.is(entry);
        if (Pressure.isMarker(entry)) {
            pressure().onMarker(entry);
        }
    }

    private Pressure pressure() {
        if (pressure == null) {
            pressure = new Pressure(local, nanos() / STEPS);
        }
        return pressure;
    }

    /** Records that a member or a group has been absent since a time. */
    void onOutage(long sinceMillis) {
        outageMillis = Math.min(outageMillis, sinceMillis);
    }

    /** Returns when the current or recent outage began, or {@link Long#MAX_VALUE}. */
    long outageMillis() {
        return outageMillis;
    }

    /**
     * Returns when the last outage up to a time began in which the agent can have missed a tombstone. A shorter one ends
     * before any agent collects it.
     */
    long longOutageUpTo(long millis) {
        return longOutageMillis <= millis ? longOutageMillis : formerOutageMillis;
    }

    /** Restarts the retention period after a long suspend or pause, during which member failures went unobserved. */
    void slept(long nanos) {
        if (nanos > gossip.settings().quietIntervalNanosMax()) {
            restart();
            onOutage(local.nowMillis() - nanos / NANOS_PER_MILLI);
        }
    }

    private void restart() {
        longOutageMillis = local.nowMillis();
        formerOutageMillis = longOutageMillis;
        runningSinceNanos = local.nowNanos();
        intactSinceNanos = local.nowNanos();
        onOutage(local.nowMillis());
    }

    /** Raises the watermark as far as the agent may, if that collects a tombstone. */
    void collect() {
        observe();
        // counters wait out gaps and pressure: their shares are few, and one that a base has passed cannot be rescued
        long gapMillis = gossip.sync().gapAfter(forgottenMillis() - millis());
        long foldable = Math.min(limit(false), Math.max(forgottenMillis(), gapMillis) - millis());
        if (foldable > 0 && !gossip.watermarks().isFollowing()) {
            gossip.extension().onSettled(Version.millis(stepBefore(foldable)), millis());
        }
        State state = local.state();
        long watermark = state.tombstones() == 0 ? Version.NEVER : target(limit(true));
        if (watermark <= state.watermark() || watermark == triedWatermark) {
            return;
        }
        State collected = state.collect(watermark);
        if (collected.tombstones() == state.tombstones()) {
            triedWatermark = watermark;
            return;
        }
        local.state(collected);
        local.observe(new Event.TombstonesCollected(state.tombstones() - collected.tombstones(), watermark));
        if (isAbsenceKnown() && watermark > stepBefore(forgottenMillis() - millis())) {
            local.observe(new CollectionEvent.CollectedEarly());
        }
    }

    /** Raises the watermark even if no tombstone is collected. A peer that is ahead has not waited for a leaver. */
    void raise(long peerWatermark) {
        collect();
        long settled = isSettled() ? target(local.nowMillis() - millis()) : Version.NEVER;
        local.state(local.state().collect(Math.max(target(limit(true)), Math.min(settled, peerWatermark))));
    }

    private void observe() {
        slept(local.lagNanos());
        if (outageMillis > longOutageMillis && outageMillis <= local.nowMillis() - millis()) {
            formerOutageMillis = longOutageMillis;
            longOutageMillis = outageMillis;
        }
        ClockSkew skew = local.clockSkewOrNull();
        if (runningSinceNanos == NOT_STARTED || (skew != null && skew.steppedNanos() > runningSinceNanos)) {
            restart(); // after a step, a tombstone's version says nothing about its age
        } else if (sawAbsence || local.peers() == 0 || isAbsenceKnown()) {
            sawAbsence = local.peers() == 0 || isAbsenceKnown();
            intactSinceNanos = local.nowNanos();
            onOutage(local.nowMillis());
        } else if (outageMillis != NO_OUTAGE && isIntactFor(nanos() / STEPS)) {
            outageMillis = NO_OUTAGE;
        }
        if (pressure != null || Pressure.isHigh(local.state())) {
            boolean waiting =
                    local.state().tombstones() > 0 || gossip.expiries().size() > 0;
            pressure().check(waiting && (!isSettled() || awaitsLeaver()) && isRunningFor(nanos()));
        }
    }

    boolean isAbsenceKnown() {
        return local.roster().dead() > 0
                || !AwaitedMembers.list(local).isEmpty()
                || !gossip.extension().allGroupsReachable();
    }

    private boolean awaitsLeaver() {
        return sawLeave && LeaveMarker.find(local.state(), local.tools().hasher()) != null;
    }

    /** Returns the highest watermark up to a time that this agent may set by itself. */
    private long target(long limitMillis) {
        long watermark = gossip.watermarks().isFollowing() ? Version.NEVER : stepBefore(limitMillis);
        KeyExpirer expirer = gossip.expirer();
        boolean passesExpiry = expirer != null && expirer.postponedMillis() <= Version.millis(watermark);
        return passesExpiry ? Version.NEVER : watermark;
    }

    /**
     * Returns the time up to which the agent may collect, or 0. In its first retention period it may have missed
     * deletions, and may match peers that missed them too.
     */
    private long limit(boolean underPressure) {
        if (isSettled()) {
            return (awaitsLeaver() ? waitedMillis() : local.nowMillis()) - millis();
        }
        return mayStopWaitingAfter(nanos()) ? (underPressure ? waitedMillis() : forgottenMillis()) - millis() : 0;
    }

    /**
     * An agent that is full or alone matches no peer, so its own pressure suffices. One that returns to a swarm under
     * pressure must follow that swarm's watermark instead, or it would keep what was deleted.
     */
    private boolean mayStopWaitingAfter(long runningNanos) {
        return isRunningFor(runningNanos)
                && ((gossip.sync().isInSync() && !gossip.sync().isReturning())
                        || (Pressure.isHigh(local.state())
                                && !gossip.watermarks().isBehind()));
    }

    /** Returns the time before which no remembered absence began. */
    private long forgottenMillis() {
        return local.nowMillis() - gossip.forgetNanos() / NANOS_PER_MILLI;
    }

    /** Returns the time before which the swarm has stopped waiting for absent members. */
    private long waitedMillis() {
        return Math.max(forgottenMillis(), pressure == null ? 0 : Math.min(pressure.millis(), local.nowMillis()));
    }

    /** Returns the highest watermark that covers nothing that the swarm waits for. It allows for other clocks. */
    long unconditional() {
        return stepBefore(waitedMillis() - millis() / 2);
    }

    /**
     * Returns whether a watermark covers no entry that only awaited agents have. It must be a step, so that a liar
     * cannot keep moving it.
     */
    boolean isHarmless(long watermark) {
        long millis = Version.millis(watermark);
        return watermark == stepBefore(millis + 1)
                && (millis <= outageMillis - millis() / 2 || watermark <= unconditional());
    }

    /** Returns the highest watermark of another group that the agent follows. It lacks nothing of its own up to there. */
    long followable() {
        if (isSettled() && gossip.extension().allGroupsReachable()) {
            return Long.MAX_VALUE;
        }
        return Math.max(
                unconditional(), outageMillis == NO_OUTAGE ? Version.NEVER : stepBefore(outageMillis - millis() / 2));
    }

    /** Returns the latest watermark that agents compute for a time. */
    private long stepBefore(long millis) {
        long step = Math.max(1, nanos() / STEPS);
        return millis <= 0 ? Version.NEVER : Version.of(millis * NANOS_PER_MILLI / step * step / NANOS_PER_MILLI, 0);
    }

    /** Returns whether the group has been intact for a retention period, and this agent is in sync with it. */
    private boolean isSettled() {
        return isIntactFor(nanos());
    }

    /** Waits less than collection does, so that an expired key is deleted before the watermark passes its tombstone. */
    @Override
    public boolean hasWritesUpTo(long millis) {
        return isIntactFor(nanos() / STEPS)
                || (millis <= waitedMillis() - millis() / STEPS && mayStopWaitingAfter(nanos() / STEPS));
    }

    @Override
    public boolean isInSync() {
        return gossip.sync().isSynchronised() && (gossip.sync().isInSync() || local.peers() == 0);
    }

    private boolean isRunningFor(long nanos) {
        ClockSkew skew = local.clockSkewOrNull();
        return runningSinceNanos != NOT_STARTED
                && local.nowNanos() - Math.max(runningSinceNanos, skew == null ? 0 : skew.steppedNanos()) >= nanos;
    }

    private boolean isIntactFor(long nanos) {
        return isRunningFor(nanos)
                && !sawAbsence
                && !isAbsenceKnown()
                && local.nowNanos() - intactSinceNanos >= nanos
                && gossip.sync().isInSync();
    }
}
