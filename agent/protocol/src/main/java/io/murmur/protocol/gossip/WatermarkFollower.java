package io.murmur.protocol.gossip;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Extension;
import io.murmur.protocol.host.Refusal;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.roster.Roster;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.wire.DatagramReader;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Follows a higher watermark as far as a {@link WatermarkPoll} confirms it. A peer's watermark is only a hint that starts
 * a poll. Polls back off while they fail, which bounds the traffic that a false hint causes.
 */
final class WatermarkFollower {
    /** The wait for the first poll, in gossip intervals. A restarted agent learns its roster in the meantime. */
    private static final int DELAY_INTERVALS = 5;

    /** A poll fails after this many gossip intervals without progress. */
    private static final int TIMEOUT_INTERVALS = 20;

    /** The longest poll in gossip intervals, since liars can feign progress. */
    private static final int POLL_INTERVALS_MAX = 1_500;

    /** The number of failures after which the wait stops doubling. */
    private static final int DOUBLINGS_MAX = 6;

    private final AgentContext local;
    private final Watermarks watermarks;
    private final Extension extension;
    private final long intervalNanos;
    private @Nullable WatermarkPoll poll;
    private boolean scheduled;
    private long hint;
    private long hinter;
    private int steps;
    private int idleSteps;

    /** The number of failed polls since the local watermark became {@link #failedAt}. */
    private int failures;

    private long failedAt;

    WatermarkFollower(AgentContext local, Watermarks watermarks, Extension extension, long intervalNanos) {
        this.local = local;
        this.watermarks = watermarks;
        this.extension = extension;
        this.intervalNanos = intervalNanos;
    }

    /** Handles a peer's watermark that is above the local one. */
    void onHint(long watermark, long peer) {
        if (watermark >= hint || !scheduled) {
            hint = watermark;
            hinter = peer;
        }
        if (!scheduled) {
            failures = failedAt == local.state().watermark() ? failures : 0;
            schedule(DELAY_INTERVALS << Math.min(failures, DOUBLINGS_MAX));
        }
    }

    private void schedule(int intervals) {
        scheduled = true;
        local.schedule(intervals * intervalNanos, Timer.token(Timer.WATERMARK, 0));
    }

    /** Returns the running poll, or null. */
    @Nullable
    WatermarkPoll poll() {
        if (poll != null && poll.isObsolete()) {
            poll = null;
        }
        return poll;
    }

    /** Handles the timer: starts, continues or ends a poll. */
    void fire(Repair repair) {
        scheduled = false;
        WatermarkPoll running = poll();
        if (running == null) {
            watermarks.raise(); // most hints come from peers that were merely first to collect
            if (hint <= local.state().watermark()) {
                return;
            }
            running = start();
        }
        if (++idleSteps > TIMEOUT_INTERVALS || ++steps > POLL_INTERVALS_MAX) {
            fail(running);
        } else {
            running.step(repair);
            schedule(1);
        }
    }

    private WatermarkPoll start() {
        steps = 0;
        idleSteps = 0;
        WatermarkPoll started = new WatermarkPoll(local, witnesses());
        poll = started;
        return started;
    }

    /** If the group does not confirm a watermark, all of it may be behind, so every other poll goes to other groups. */
    private Witnesses witnesses() {
        Roster flat = local.flatRoster();
        if (flat != null && extension.followsWatermarkOf(0)) {
            return Witnesses.ofMembers(local, flat, Scope.SWARM);
        }
        if (failures % 2 == 1 && watermarks.followsOtherGroups()) {
            Witnesses outsiders = Witnesses.ofOutsiders(extension.links());
            if (!outsiders.peers().isEmpty()) {
                return outsiders;
            }
        }
        return Witnesses.ofMembers(local, local.roster(), Scope.GROUP);
    }

    private void fail(WatermarkPoll failed) {
        poll = null;
        failedAt = local.state().watermark();
        failures++;
        if (failed.confirmed() == Version.NEVER && failures > 1) {
            local.refuse(hinter, Refusal.WATERMARK);
        }
        if (failed.confirmed() == Version.NEVER && failures > DOUBLINGS_MAX) {
            watermarks.raiseWithoutTombstones(); // otherwise an honest minority would stay ahead for ever
        } else {
            watermarks.raise(); // a series of polls must not block collection
        }
    }

    /** Handles the response to a digest, and adopts a watermark if possible. Returns false unless a poll sent it. */
    boolean onResponse(int exchange, long watermark, DatagramReader header, Reply reply) {
        WatermarkPoll running = poll();
        if (running == null || !running.onResponse(exchange, watermark, header, reply)) {
            return false;
        }
        long unopposed =
                running.matchedByAll().filter(watermarks::isHarmless).max().orElse(Version.NEVER);
        local.state(local.state().adopt(Math.max(running.matchedByQuorum(), unopposed)));
        return true;
    }

    /** Handles entries that a peer lacks, and that its watermark covers. */
    void onLacking(List<Entry> entries, DatagramReader header, Reply reply) {
        WatermarkPoll running = poll();
        if (running != null && running.onLacking(entries, header, reply)) {
            idleSteps = 0;
        }
    }
}
