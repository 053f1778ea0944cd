package io.murmur.protocol.gossip;

import io.murmur.protocol.ending.EndingKeys;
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
 * Decides when deleted keys may be forgotten. Every state has a watermark, and tombstones behind it are collected. An
 * agent raises its watermark only after the swarm has been whole for a retention. That means that nobody was dead, and
 * that the agent agreed with a peer a moment ago. It raises the watermark in steps of an eighth of the retention, so
 * that all agents arrive at the same one.
 *
 * <p>An agent that was away meets a higher watermark when it returns. Entries behind it that only this agent holds were
 * deleted in the meantime. {@link Repair} drops them before the agent takes over the watermark. Until then it takes
 * such old entries only from peers that have the higher watermark. Others may have been away too, and would bring back
 * what it has dropped.
 *
 * <p>Each group raises its own watermark, which covers all entries of the group. So the watermark of another group has
 * an effect on entries of the whole swarm only, and only if this agent could raise its own. Otherwise it counts as no
 * higher than the own.
 */
final class Watermarks implements EndingKeys.Completeness {
    private static final long NANOS_PER_MILLI = 1_000_000L;
    private static final int STEPS = 8;

    private final AgentContext local;
    private final GossipSettings settings;
    private final Extension extension;
    private long wholeNanos = Long.MIN_VALUE;
    private long agreedNanos = Long.MIN_VALUE / 2;
    private @Nullable Ahead ahead;

    /**
     * A watermark above this agent's.
     *
     * @param metNanos when a peer with this watermark was last met
     */
    private record Ahead(long watermark, long metNanos) {}

    Watermarks(AgentContext local, GossipSettings settings, Extension extension) {
        this.local = local;
        this.settings = settings;
        this.extension = extension;
    }

    /** Notes that a member of the group holds the same state. */
    void agreed() {
        agreedNanos = local.nowNanos();
    }

    int prefetch() {
        return (int) agreedNanos;
    }

    /**
     * Returns the watermark up to which old entries of a peer are refused. It is none if no honest clock would have set
     * it. A higher watermark of this agent's group is remembered. One of another group counts as no higher than this
     * agent's own.
     */
    long meet(DatagramReader header, Scope reach) {
        return reach == Scope.GROUP
                ? met(header)
                : Math.min(believed(header), local.state().watermark());
    }

    /**
     * Returns the watermark up to which a repair drops what the peer does not hold, if it is higher than this agent's.
     */
    long follow(DatagramReader header, Scope reach) {
        return reach == Scope.GROUP || (settled() && extension.isWhole()) ? met(header) : meet(header, reach);
    }

    private long met(DatagramReader header) {
        long theirs = believed(header);
        if (theirs > local.state().watermark() && theirs >= ahead()) {
            ahead = new Ahead(theirs, local.nowNanos());
        }
        return theirs;
    }

    private long believed(DatagramReader header) {
        long theirs = header.watermark();
        if (theirs <= Version.NEVER) {
            return Version.NEVER;
        }
        long latestNanos = local.wallNanos() + settings.driftNanosMax() - settings.tombstoneNanos();
        return Version.millis(theirs) <= latestNanos / NANOS_PER_MILLI ? theirs : Version.NEVER;
    }

    /**
     * Returns whether an entry is behind a higher watermark that this agent is about to take over, and its sender is
     * not as far.
     */
    boolean overtaken(Entry entry, long theirs) {
        long higher = ahead();
        return entry.version() <= higher && theirs < higher;
    }

    /**
     * Returns the highest watermark above this agent's that it met lately. It is forgotten after a while: if all agents
     * with it are gone, nobody knows what they collected, and the others must be able to agree without them.
     */
    private long ahead() {
        if (ahead != null && (ahead.watermark <= local.state().watermark() || late(ahead.metNanos))) {
            ahead = null;
        }
        return ahead == null ? Version.NEVER : ahead.watermark;
    }

    private boolean late(long nanos) {
        return local.nowNanos() - nanos > settings.quietIntervalNanosMax();
    }

    /** Takes over the watermark of a peer if it is to be followed and the entries are the same. */
    void adopt(DatagramReader header, Scope reach) {
        State state = local.state();
        long theirs = follow(header, reach);
        if (theirs > state.watermark() && header.rootIs(under(theirs, reach))) {
            local.state(state.adopt(theirs));
        }
    }

    /**
     * Returns the root that this agent's entries have with another watermark. The root of the swarm's entries has none.
     */
    private Hash under(long theirs, Scope reach) {
        Hasher hasher = local.tools().hasher();
        return reach == Scope.SWARM
                ? local.root(reach)
                : hasher.root(local.state().trie().hash(hasher), theirs);
    }

    /** Begins a new retention if the agent's machine slept for long, since it did not see which members were away. */
    void slept(long nanos) {
        if (nanos > settings.quietIntervalNanosMax()) {
            wholeNanos = local.nowNanos();
        }
    }

    /**
     * Raises the watermark if there is something to collect and the swarm has been whole for a retention. Before that,
     * an agent that returned from an outage or a partition may have missed deletions, and may agree with others that
     * missed them too.
     */
    void raise() {
        State state = local.state();
        if (wholeNanos == Long.MIN_VALUE || misses()) {
            wholeNanos = local.nowNanos();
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

    /**
     * Returns whether some agent may hold entries that this one has not heard of. An agent without peers cannot know of
     * dead members.
     */
    private boolean misses() {
        return local.roster().dead() > 0 || local.peers() == 0 || !extension.isWhole();
    }

    /**
     * Returns whether this agent's group has been whole for a retention, and this agent holds the same as the others.
     */
    private boolean settled() {
        return wholeFor(settings.tombstoneNanos());
    }

    /**
     * Returns whether this agent holds everything that any member wrote until a moment ago. It takes a shorter time for
     * that than {@link #settled}, so that a key that has ended is deleted before a watermark passes its tombstone.
     */
    @Override
    public boolean isComplete() {
        return wholeFor(settings.tombstoneNanos() / STEPS);
    }

    private boolean wholeFor(long nanos) {
        return wholeNanos != Long.MIN_VALUE && local.nowNanos() - wholeNanos >= nanos && !late(agreedNanos);
    }
}
