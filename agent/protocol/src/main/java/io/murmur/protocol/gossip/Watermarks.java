package io.murmur.protocol.gossip;

import io.murmur.protocol.expiry.KeyExpirer;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.Event;
import io.murmur.protocol.host.Extension;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.wire.DatagramReader;
import org.jspecify.annotations.Nullable;

/**
 * Decides when tombstones may be collected. Each state has a watermark, up to which its tombstones are dropped. An
 * agent raises it only after no member has been dead for a full retention period, and only if its root recently matched
 * a peer's. It moves in steps of 1/8 of the retention, so that all agents compute the same value.
 *
 * <p>An agent that returns from an outage finds a higher watermark. Entries below it that only this agent has were
 * deleted in the meantime, and {@link Repair} discards them before the watermark is adopted. Until then, the agent
 * accepts such old entries only from peers with the higher watermark. Other peers may have been away too, and would
 * resurrect what it has discarded.
 *
 * <p>Each group raises its own watermark, which covers all of its entries. Another group's watermark therefore affects
 * only swarm-scoped entries, and only if this agent could raise its own. Otherwise it is capped at the local one.
 */
final class Watermarks implements KeyExpirer.Completeness {
    private static final long NANOS_PER_MILLI = 1_000_000L;
    private static final int STEPS = 8;

    private final AgentContext local;
    private final GossipSettings settings;
    private final Extension extension;
    private long intactSinceNanos = Long.MIN_VALUE;
    private long agreedNanos = Long.MIN_VALUE / 2;
    private @Nullable Ahead ahead;

    /**
     * A watermark above the local one.
     *
     * @param seenNanos when it was last seen from a peer
     */
    private record Ahead(long watermark, long seenNanos) {}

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

    /**
     * Returns the peer's effective watermark for merging its entries. An implausible one counts as none. A higher one
     * from this group is remembered; one from another group is capped at the local watermark.
     */
    long forMerge(DatagramReader header, Scope reach) {
        return reach == Scope.GROUP
                ? observe(header)
                : Math.min(validated(header), local.state().watermark());
    }

    /**
     * Returns the peer's effective watermark for a repair. If it is higher, older entries that the peer lacks are
     * discarded.
     */
    long forRepair(DatagramReader header, Scope reach) {
        boolean follows = reach == Scope.GROUP
                || (settled() && extension.allGroupsReachable())
                || extension.followsWatermarkOf(header.group());
        return follows ? observe(header) : forMerge(header, reach);
    }

    private long observe(DatagramReader header) {
        long theirs = validated(header);
        if (theirs > local.state().watermark() && theirs >= ahead()) {
            ahead = new Ahead(theirs, local.nowNanos());
        }
        return theirs;
    }

    private long validated(DatagramReader header) {
        long theirs = header.watermark();
        if (theirs <= Version.NEVER) {
            return Version.NEVER;
        }
        long latestNanos = local.wallNanos() + settings.driftNanosMax() - settings.tombstoneNanos();
        return Version.millis(theirs) <= latestNanos / NANOS_PER_MILLI ? theirs : Version.NEVER;
    }

    /**
     * Returns whether an entry is below a higher watermark that is about to be adopted, and its sender has not reached
     * it.
     */
    boolean overtaken(Entry entry, long theirs) {
        long higher = ahead();
        return entry.version() <= higher && theirs < higher;
    }

    /**
     * Returns the highest recently seen watermark above the local one. It times out: if every agent that had it is
     * gone, what they collected is unknown, and the others must still be able to converge.
     */
    private long ahead() {
        if (ahead != null && (ahead.watermark <= local.state().watermark() || isStale(ahead.seenNanos))) {
            ahead = null;
        }
        return ahead == null ? Version.NEVER : ahead.watermark;
    }

    private boolean isStale(long nanos) {
        return local.nowNanos() - nanos > settings.quietIntervalNanosMax();
    }

    /** Adopts a peer's higher watermark if it may be followed and both sides have the same entries. */
    void adopt(DatagramReader header, Scope reach) {
        State state = local.state();
        long theirs = forRepair(header, reach);
        if (theirs > state.watermark() && header.rootIs(rootUnder(theirs, reach))) {
            local.state(state.adopt(theirs));
        }
    }

    /** Handles matching roots. A swarm root includes no watermark, so there may still be one to adopt. */
    void onSame(DatagramReader header, Scope reach) {
        if (reach == Scope.SWARM && extension.followsWatermarkOf(header.group())) {
            adopt(header, reach);
        }
    }

    /** Returns the root that the local entries would have under another watermark. The swarm root includes none. */
    private Hash rootUnder(long theirs, Scope reach) {
        Hasher hasher = local.tools().hasher();
        return reach == Scope.SWARM
                ? local.root(reach)
                : hasher.root(local.state().trie().hash(hasher), theirs);
    }

    /** Restarts the retention period after a long suspend, during which member failures went unobserved. */
    void slept(long nanos) {
        if (nanos > settings.quietIntervalNanosMax()) {
            intactSinceNanos = local.nowNanos();
        }
    }

    /**
     * Raises the watermark if there are tombstones to collect and the swarm has been intact for a retention period.
     * Before that, an agent that is back from an outage or partition may have missed deletions, and may match peers
     * that missed them too.
     */
    void raise() {
        State state = local.state();
        if (intactSinceNanos == Long.MIN_VALUE || mayLackEntries()) {
            intactSinceNanos = local.nowNanos();
        }
        if (state.tombstones() == 0 || !settled() || ahead() != Version.NEVER) {
            return;
        }
        long step = Math.max(1, settings.tombstoneNanos() / STEPS);
        long collectedNanos = (local.wallNanos() - settings.tombstoneNanos()) / step * step;
        if (collectedNanos <= 0 || Version.of(collectedNanos / NANOS_PER_MILLI, 0) <= state.watermark()) {
            return;
        }
        State collected = state.collect(Version.of(collectedNanos / NANOS_PER_MILLI, 0));
        if (collected.tombstones() < state.tombstones()) {
            local.state(collected);
            local.observe(
                    new Event.TombstonesCollected(state.tombstones() - collected.tombstones(), collected.watermark()));
        }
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
