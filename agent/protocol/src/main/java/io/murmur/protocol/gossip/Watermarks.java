package io.murmur.protocol.gossip;

import io.murmur.protocol.expiry.KeyExpirer;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Extension;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.wire.DatagramReader;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides when tombstones may be collected. Each state has a watermark, up to which its tombstones are dropped. An
 * agent raises it only after no member has been dead for a full retention period, and only if its root recently matched
 * a peer's. It moves in steps of 1/8 of the retention, so that all agents compute the same value.
 *
 * <p>An agent that returns from an outage finds a higher watermark. Entries below it that only this agent has were
 * deleted in the meantime, so it discards them before it adopts the watermark. That destroys data if the watermark is a
 * lie, so a peer's watermark has no effect until the {@link WatermarkFollower} has confirmed it.
 *
 * <p>Each group raises its own watermark, which covers all of its entries. Another group's watermark therefore affects
 * only swarm-scoped entries, and only if this agent could raise its own.
 */
final class Watermarks implements KeyExpirer.Completeness {
    private static final long NANOS_PER_MILLI = 1_000_000L;
    private static final int STEPS = 8;
    private static final long NO_OUTAGE = Long.MAX_VALUE;

    private final AgentContext local;
    private final GossipSettings settings;
    private final Extension extension;
    private long intactSinceNanos = Long.MIN_VALUE;
    private long agreedNanos = Long.MIN_VALUE / 2;

    /** When the current or recent outage of members or groups began, in Unix milliseconds. */
    private long outageMillis = NO_OUTAGE;

    /** Null until a peer shows a higher watermark. */
    private @Nullable WatermarkFollower follower;

    Watermarks(AgentContext local, GossipSettings settings, Extension extension) {
        this.local = local;
        this.settings = settings;
        this.extension = extension;
    }

    /** Records that a group member has the same root. */
    void agreed() {
        agreedNanos = local.nowNanos();
    }

    int prefetch() {
        return (int) agreedNanos;
    }

    /** Returns the watermark of a peer that sends entries. An implausible one counts as none. */
    long forMerge(DatagramReader header, Scope reach) {
        return reach == Scope.GROUP ? observe(header) : validated(header);
    }

    /** Returns a peer's watermark in a repair. One that this agent would not follow is capped at the local one. */
    long forRepair(DatagramReader header, Reply reply) {
        if (reply.reach() == Scope.GROUP || extension.followsWatermarkOf(header.group())) {
            return observe(header);
        }
        return followsOtherGroups() || awaitsListing(header, reply)
                ? validated(header)
                : Math.min(validated(header), local.state().watermark());
    }

    /** Returns whether this agent lacks nothing of its own group, and may therefore follow the watermark of others. */
    boolean followsOtherGroups() {
        return settled() && extension.allGroupsReachable();
    }

    private long observe(DatagramReader header) {
        long theirs = validated(header);
        if (theirs > local.state().watermark()) {
            follower().onHint(theirs, header.sender());
        }
        return theirs;
    }

    private WatermarkFollower follower() {
        WatermarkFollower known = follower;
        if (known == null) {
            known = new WatermarkFollower(local, this, extension, settings.intervalNanos());
            follower = known;
        }
        return known;
    }

    private @Nullable WatermarkPoll poll() {
        return follower == null ? null : follower.poll();
    }

    private long validated(DatagramReader header) {
        long theirs = header.watermark();
        if (theirs <= Version.NEVER) {
            return Version.NEVER;
        }
        return isPlausible(theirs) ? theirs : Version.NEVER;
    }

    /** Returns whether a correct clock could have produced a watermark at this version. */
    private boolean isPlausible(long version) {
        long latestNanos = local.wallNanos() + settings.driftNanosMax() - settings.tombstoneNanos();
        return Version.millis(version) <= latestNanos / NANOS_PER_MILLI;
    }

    /**
     * Returns whether an entry is below a confirmed watermark that its sender has not reached. The sender may have been
     * away too, and would resurrect what this agent has discarded.
     */
    boolean overtaken(Entry entry, long theirs) {
        long higher = confirmed();
        return entry.version() <= higher && theirs < higher;
    }

    /**
     * Returns the confirmed watermark above the local one. It ends with its poll: if every agent that had it is gone,
     * what they collected is unknown, and the others must still be able to converge.
     */
    private long confirmed() {
        WatermarkPoll poll = poll();
        return poll == null ? Version.NEVER : poll.confirmed();
    }

    private boolean isStale(long nanos) {
        return local.nowNanos() - nanos > settings.quietIntervalNanosMax();
    }

    /** Handles a received entry that was applied. */
    void applied(Entry entry) {
        WatermarkPoll poll = poll();
        if (poll != null && isPlausible(entry.version())) {
            poll.voidMatches();
        }
    }

    /** Handles the response to a digest. Returns false unless a poll sent that digest. */
    boolean onResponse(int exchange, DatagramReader header, Reply reply) {
        return follower != null && follower.onResponse(exchange, validated(header), header, reply);
    }

    /** Handles matching roots. A swarm root includes no watermark, so there may still be one to follow. */
    void onSame(DatagramReader header, Scope reach) {
        if (reach == Scope.SWARM && extension.followsWatermarkOf(header.group())) {
            observe(header);
        }
    }

    /** Returns whether a poll needs this peer to list its entries. */
    boolean awaitsListing(DatagramReader header, Reply reply) {
        WatermarkPoll poll = poll();
        return poll != null && poll.awaitsListing(header, reply);
    }

    /** Handles entries that a peer lacks, and that its higher watermark covers. */
    void onLacking(List<Entry> entries, DatagramReader header, Reply reply) {
        observe(header);
        follower().onLacking(entries, header, reply);
    }

    /**
     * Handles the timer of the follower.
     *
     * @param deadSinceMillis the earliest time of death among the dead members
     */
    void fire(Repair repair, long deadSinceMillis) {
        outageMillis = Math.min(outageMillis, deadSinceMillis);
        follower().fire(repair);
    }

    /**
     * Returns whether a watermark may be adopted without a quorum. It must be a step, so that a liar cannot keep moving
     * it, and well before every outage, so that it covers no entry which only unreachable agents have.
     */
    boolean isHarmless(long watermark) {
        long millis = Version.millis(watermark);
        return watermark == stepBefore((millis + 1) * NANOS_PER_MILLI - 1)
                && millis <= outageMillis - settings.tombstoneNanos() / NANOS_PER_MILLI / 2;
    }

    /** Returns the latest watermark that agents compute for a time. */
    private long stepBefore(long nanos) {
        long step = Math.max(1, settings.tombstoneNanos() / STEPS);
        return nanos <= 0 ? Version.NEVER : Version.of(nanos / step * step / NANOS_PER_MILLI, 0);
    }

    /** Restarts the retention period after a long suspend, during which member failures went unobserved. */
    void slept(long nanos) {
        if (nanos > settings.quietIntervalNanosMax()) {
            intactSinceNanos = local.nowNanos();
            outageMillis = Math.min(outageMillis, local.nowMillis() - nanos / NANOS_PER_MILLI);
        }
    }

    /**
     * Raises the watermark if there are tombstones to collect and the swarm has been intact for a retention period.
     * Before that, an agent that is back from an outage or partition may have missed deletions, and may match peers
     * that missed them too.
     */
    void raise() {
        if (intactSinceNanos == Long.MIN_VALUE || mayLackEntries()) {
            intactSinceNanos = local.nowNanos();
            outageMillis = Math.min(outageMillis, local.nowMillis());
        } else if (outageMillis != NO_OUTAGE && isComplete()) {
            outageMillis = NO_OUTAGE;
        }
        if (settled() && confirmed() == Version.NEVER) {
            long retention = settings.tombstoneNanos();
            extension.onSettled(Version.millis(stepBefore(local.wallNanos() - retention)), retention / NANOS_PER_MILLI);
        }
        State state = local.state();
        State collected = state.tombstones() == 0 ? state : collected();
        if (collected.tombstones() < state.tombstones()) {
            local.state(collected);
            local.observe(
                    new Event.TombstonesCollected(state.tombstones() - collected.tombstones(), collected.watermark()));
        }
    }

    /** Raises the watermark under the same conditions, even if no tombstone is collected. */
    void raiseWithoutTombstones() {
        raise();
        local.state(collected());
    }

    /** Returns the state under the highest watermark that this agent may set by itself. */
    private State collected() {
        return settled() && confirmed() == Version.NEVER
                ? local.state().collect(stepBefore(local.wallNanos() - settings.tombstoneNanos()))
                : local.state();
    }

    /** Returns whether an unreachable agent may have entries that this one lacks. Without peers, that is unknown. */
    private boolean mayLackEntries() {
        return local.roster().dead() > 0 || local.peers() == 0 || !extension.allGroupsReachable();
    }

    /** Returns whether the group has been intact for a retention period, and this agent is in sync with it. */
    private boolean settled() {
        return intactFor(settings.tombstoneNanos());
    }

    /**
     * Requires a shorter intact period than {@link #settled}, so that an expired key is deleted before the watermark
     * passes its tombstone.
     */
    @Override
    public boolean isComplete() {
        return intactFor(settings.tombstoneNanos() / STEPS);
    }

    private boolean intactFor(long nanos) {
        return intactSinceNanos != Long.MIN_VALUE
                && local.nowNanos() - intactSinceNanos >= nanos
                && !isStale(agreedNanos);
    }
}
