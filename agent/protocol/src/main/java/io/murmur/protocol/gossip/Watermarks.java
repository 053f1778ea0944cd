package io.murmur.protocol.gossip;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.CollectionEvent;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.DatagramReader;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Judges the watermarks of peers. Each state has one, up to which its tombstones are dropped. Each group raises its
 * own, so another group's affects only swarm-scoped entries, and only if this agent lacks nothing of its own group up
 * to it.
 *
 * <p><b>States.</b> A deleted key is a <i>tombstone</i>, and is <i>collected</i> when the watermark passes it. A peer's
 * higher watermark is a <i>hint</i>, is <i>confirmed</i> by a poll of the {@link WatermarkFollower}, and is
 * <i>adopted</i> once the agent has set aside the older entries that the witnesses lack.
 *
 * <p><b>Invariants.</b>
 * <ol>
 * <li>A tombstone waits for absent members: {@link Retention} collects only after a whole retention period without an
 *     absence ({@code TombstonesTest}). The wait ends early when the absence is forgotten, or under {@link Pressure}
 *     ({@code RetentionTest}).
 * <li>A collected key does not return: a merge refuses entries up to the watermark from a peer with a lower one, and
 *     that peer removes them before it adopts the watermark ({@code TombstonesTest}).
 * <li>A false watermark destroys nothing: an entry is removed only if a quorum of {@link Witnesses} lacks it, and the
 *     agent selects them itself ({@code FalseWatermarkTest}).
 * <li>A write that the swarm never saw is not taken for deleted: {@link Rescue} puts back what is newer than the
 *     {@link History} that both share ({@code RescueTest}).
 * </ol>
 *
 * <p><b>Assumptions.</b> At most a third of the agents lie; where the witnesses are a sample, 3 holds only with high
 * probability. Rescue judges by time, so 2 and 4 rely on clocks within the drift limit.
 */
final class Watermarks {
    private static final long NANOS_PER_MILLI = 1_000_000L;

    private final Gossip gossip;
    private final AgentContext local;

    /** Null until a peer shows a higher watermark, polls this agent's, or sends an entry below it. */
    private @Nullable WatermarkFollower follower;

    Watermarks(Gossip gossip) {
        this.gossip = gossip;
        this.local = gossip.local();
    }

    /** Returns the watermark of a peer that sends entries. An implausible one counts as none. */
    long forMerge(DatagramReader header, Scope reach) {
        return reach == Scope.GROUP ? observe(header) : validated(header);
    }

    /** Returns a peer's watermark in a repair. One that this agent would not follow is capped at the local one. */
    long forRepair(DatagramReader header, Reply reply) {
        if (reply.reach() == Scope.GROUP || gossip.extension().followsWatermarkOf(header.group())) {
            return observe(header);
        }
        long theirs = validated(header);
        return theirs <= local.state().watermark()
                        || theirs <= gossip.retention().followable()
                        || awaitsListing(header, reply)
                ? theirs
                : local.state().watermark();
    }

    private long observe(DatagramReader header) {
        long theirs = validated(header);
        if (theirs > local.state().watermark()) {
            follower().onHint(theirs, header.sender());
        }
        return theirs;
    }

    WatermarkFollower follower() {
        WatermarkFollower known = follower;
        if (known == null) {
            known = new WatermarkFollower(gossip);
            follower = known;
        }
        return known;
    }

    private @Nullable WatermarkPoll poll() {
        return follower == null ? null : follower.poll();
    }

    private long validated(DatagramReader header) {
        long theirs = header.watermark();
        return theirs > Version.NEVER && isPlausible(theirs) ? theirs : Version.NEVER;
    }

    /** Returns whether a correct clock could have produced a watermark at this version. */
    private boolean isPlausible(long version) {
        GossipSettings settings = gossip.settings();
        long latestNanos = local.wallNanos() + settings.driftNanosMax() - settings.tombstoneNanos();
        return Version.millis(version) <= latestNanos / NANOS_PER_MILLI;
    }

    /** Drops the agent's own watermark if it is implausible. Peers ignore it, and it may be above new writes. */
    void checkOwn() {
        long own = local.state().watermark();
        if (own != Version.NEVER && !isPlausible(own)) {
            local.state(local.state().carried());
            local.observe(new CollectionEvent.WatermarkReset(own));
        }
    }

    /**
     * Returns whether an entry is below a confirmed watermark that its sender has not reached. The sender may have been
     * away too, and would resurrect what this agent has discarded.
     */
    boolean overtaken(Entry entry, long theirs) {
        long higher = confirmed();
        return entry.version() <= higher && theirs < higher;
    }

    /** Returns whether a peer has shown a higher watermark that may yet be confirmed. */
    boolean isBehind() {
        return follower != null && follower.isBehind();
    }

    /** Returns whether a quorum has confirmed a higher watermark, which the agent has yet to adopt. */
    boolean isFollowing() {
        return confirmed() != Version.NEVER;
    }

    /**
     * Returns the confirmed watermark above the local one. It ends with its poll: if every agent that had it is gone,
     * what they collected is unknown, and the others must still be able to converge.
     */
    private long confirmed() {
        WatermarkPoll poll = poll();
        return poll == null ? Version.NEVER : poll.confirmed();
    }

    /** Returns the entries that are missing from the state until the current poll ends, or null. */
    @Nullable
    State setAside() {
        return follower == null ? null : follower.setAside();
    }

    /** Handles an entry that was received or put back. */
    void applied(Entry entry) {
        if (entry.version() <= local.state().watermark()) {
            follower().onRescued(entry);
        }
        WatermarkPoll poll = poll();
        if (poll != null && isPlausible(entry.version())) {
            poll.voidMatches();
        }
    }

    /** Handles the response to a digest. Returns false unless a poll sent that digest. */
    boolean onResponse(int exchange, DatagramReader header, Reply reply) {
        return follower != null && follower.onResponse(exchange, validated(header), header, reply);
    }

    /** Handles a peer's history, which a poll may have requested. */
    void onHistory(History history, DatagramReader header, Reply reply) {
        WatermarkPoll poll = poll();
        if (poll != null) {
            poll.onHistory(history, header.sender(), reply);
        }
    }

    void onChecksums(Bytes encoded, DatagramReader header, Reply reply) {
        WatermarkPoll poll = poll();
        if (poll != null) {
            poll.onChecksums(encoded, header, reply);
        }
    }

    /** Handles matching roots. A swarm root includes no watermark, so there may still be one to follow. */
    void onSame(DatagramReader header, Scope reach) {
        if (reach == Scope.SWARM && gossip.extension().followsWatermarkOf(header.group())) {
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

    /** Handles the timer of the follower. */
    void fire() {
        follower().fire();
    }
}
