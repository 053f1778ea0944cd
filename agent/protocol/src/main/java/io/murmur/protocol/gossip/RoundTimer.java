package io.murmur.protocol.gossip;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Timer;

/**
 * Schedules gossip rounds on a single timer. Fresh updates expedite the next round, so a write is sent immediately.
 * While no differences are seen, the interval backs off exponentially.
 */
final class RoundTimer {
    private static final int DOUBLINGS_MAX = 16;

    private final AgentContext local;
    private final GossipSettings settings;
    private int turn;
    private long dueNanos = Long.MAX_VALUE;
    private long roundNanos = Long.MIN_VALUE;
    private int quiet;
    private boolean active = true;
    /**
     * The quiet-round count before a root mismatch ended the back-off; 0 if something else did, or while backed off.
     */
    private int quietBefore;

    private long resumedNanos = Long.MIN_VALUE;

    RoundTimer(AgentContext local, GossipSettings settings) {
        this.local = local;
        this.settings = settings;
    }

    /** Schedules the first round at a random offset within the current interval. */
    void start() {
        schedule((long) (local.random().nextDouble() * idleNanos()));
    }

    /** Backs off fully, as after a long time without differences. */
    void backOff() {
        quiet = settings.quietRounds() + DOUBLINGS_MAX;
        active = false;
    }

    /** Returns whether the timer that fired is the latest one, and if so consumes it. */
    boolean isDue(long firedTurn) {
        if ((int) firedTurn != turn) {
            return false;
        }
        dueNanos = Long.MAX_VALUE;
        return true;
    }

    /** Records that a round is starting. */
    void roundStarted() {
        roundNanos = local.nowNanos();
    }

    /**
     * Expedites the next round and marks the agent as active.
     *
     * @param spacingNanos the minimum time between two rounds
     */
    void expedite(long spacingNanos) {
        quietBefore = 0;
        active = true;
        bringForward(spacingNanos, 0);
    }

    /**
     * Expedites the next round. Back-off continues.
     *
     * @param spacingNanos the minimum time since the previous round
     * @param delayNanos the minimum time from now
     */
    void bringForward(long spacingNanos, long delayNanos) {
        if (local.peers() == 0) {
            return;
        }
        long since = roundNanos == Long.MIN_VALUE ? Long.MAX_VALUE : local.nowNanos() - roundNanos;
        long delay = Math.max(delayNanos, spacingNanos - since);
        if (local.nowNanos() + delay < dueNanos) {
            schedule(delay);
        }
    }

    /** Ends the back-off after a root mismatch. */
    void wake() {
        active = true;
        if (backedOff()) {
            quietBefore = quiet;
            quiet = settings.quietRounds();
            bringForward(settings.newsIntervalNanos(), 0);
        }
    }

    /**
     * Resumes the back-off if only a root mismatch ended it; the caller knows that updates are in flight. Returns false
     * if something else ended it, or if it was already resumed within {@code travelNanos}, because the mismatch may then
     * have another cause.
     *
     * @param travelNanos the time for an entry to reach all agents
     */
    boolean resumeBackOff(long travelNanos) {
        boolean again = resumedNanos != Long.MIN_VALUE && local.nowNanos() - resumedNanos < travelNanos;
        if (quietBefore == 0 || again) {
            return false;
        }
        quiet = quietBefore;
        quietBefore = 0;
        active = false;
        resumedNanos = local.nowNanos();
        return true;
    }

    /**
     * Completes a round, which counts as quiet if nothing happened since the previous one.
     *
     * @param roundsAwake the minimum number of rounds between any activity and back-off
     */
    void roundCompleted(int roundsAwake) {
        quiet = active ? Math.min(quiet, Math.max(0, settings.quietRounds() - roundsAwake)) : quiet + 1;
        quietBefore = backedOff() ? 0 : quietBefore;
        active = false;
    }

    /** Completes a round of an agent without peers. */
    void roundSkipped() {
        quiet++;
    }

    /** Returns whether the agent has backed off to infrequent rounds with a single peer. */
    boolean backedOff() {
        return quiet > settings.quietRounds();
    }

    /** Schedules the next round when unsent updates remain. */
    void scheduleSoon(long spacingNanos) {
        schedule(spacingNanos);
    }

    /** Schedules the next round when updates need retransmission: no sooner than the responses can arrive. */
    void scheduleHot() {
        schedule(local.random().jittered(local.memberTimeoutNanos(settings.hotIntervalNanos())));
    }

    /** Schedules the next round when nothing is pending. */
    void scheduleIdle() {
        schedule(local.random().jittered(local.memberTimeoutNanos(idleNanos())));
    }

    private long idleNanos() {
        int doublings = Math.clamp(quiet - settings.quietRounds(), 0, DOUBLINGS_MAX);
        return Math.min(settings.intervalNanos() << doublings, settings.quietIntervalNanosMax());
    }

    private void schedule(long delayNanos) {
        turn++;
        dueNanos = local.nowNanos() + delayNanos;
        local.schedule(delayNanos, Timer.token(Timer.ROUND, turn));
    }
}
