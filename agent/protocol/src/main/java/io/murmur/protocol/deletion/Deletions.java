package io.murmur.protocol.deletion;

import io.murmur.protocol.gossip.DeletionPolicy;
import io.murmur.protocol.gossip.Gossip;
import io.murmur.protocol.host.CollectionEvent;
import io.murmur.protocol.host.LastingMembers;
import io.murmur.protocol.host.MutableContext;
import io.murmur.protocol.host.Refusal;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.sync.AbsentMembers;
import io.murmur.protocol.sync.History;
import io.murmur.protocol.wire.DatagramLayout;
import io.murmur.protocol.wire.DatagramReader;
import org.jspecify.annotations.Nullable;

/** Follows the watermarks of peers: at once, or through a {@link Rejoin} if the agent is stale. */
public final class Deletions implements DeletionPolicy {
    /**
     * How late a deletion may reach the peers that an agent is in sync with. An agent that was in sync this long after
     * a deletion has seen its tombstone. Any other receives the tombstone, or meets a watermark above it and is stale,
     * so its return undoes no deletion.
     */
    static final long DETECTION_MILLIS = 30_000;

    private final Gossip gossip;
    private final MutableContext local;
    private final Settlement settlement;
    private final Retention retention;

    /** Null unless the agent is stale. */
    private @Nullable Rejoin rejoin;

    public Deletions(MutableContext local, Gossip gossip) {
        this.gossip = gossip;
        this.local = local;
        this.settlement = new Settlement(gossip);
        this.retention = new Retention(local, gossip, settlement);
    }

    /** Handles the watermark of a datagram, before its messages. */
    public void onDatagram(DatagramReader header, Reply reply) {
        long theirs = header.watermark();
        if (rejoin != null) {
            rejoin.onHeard(header);
        }
        if (theirs <= Version.NEVER || theirs <= local.gossipedState().watermark()) {
            gossip.sync().onHeard();
            return;
        }
        if (!retention.isPlausible(theirs)) {
            if (header.contains(DatagramLayout.NODES)) {
                local.refuse(header.sender(), Refusal.WATERMARK);
            }
            return;
        }
        if (rejoin == null) {
            rejoin = rejoinFor(theirs);
        }
        if (rejoin != null) {
            rejoin.onWatermark(theirs, reply);
        } else if (mayAdopt(theirs, header.sender())) {
            retention.raise(theirs);
        }
    }

    /**
     * An ephemeral member may pass a watermark on, as when it has outlasted all the others. It must not cost a lasting
     * agent the tombstones that an absent one lacks.
     */
    private boolean mayAdopt(long watermark, long sender) {
        return local.isEphemeral()
                || !AbsentMembers.exist(local, gossip.extension())
                || !gossip.sync().isCurrent()
                || Version.millis(watermark) <= settlement.deliveredMillis()
                || LastingMembers.contains(local, gossip.extension(), sender);
    }

    /**
     * Starts a rejoin if the agent may lack tombstones up to a watermark, and has an entry that they could delete.
     * Returns null otherwise.
     */
    private @Nullable Rejoin rejoinFor(long watermark) {
        long millis = Version.millis(watermark);
        History history = gossip.sync().history();
        boolean away = !gossip.sync().isCurrent();
        // Agents that return together are soon in sync with each other, although all have missed the same deletions.
        // The gap in their history still shows that.
        long syncedMillis =
                Math.min(history.gapAfter(millis), away ? gossip.sync().completeMillis() : Long.MAX_VALUE);
        if (!away && (syncedMillis >= millis || !AbsentMembers.exist(local, gossip.extension()))) {
            return null;
        } else if (!local.clock().accepts(Version.of(syncedMillis, 0), local.wallNanos())) {
            // The agent stopped while the clocks were ahead, so its history would understate its absence.
            syncedMillis = Version.millis(local.state().watermark());
        }
        Rejoin.Absence absence = new Rejoin.Absence(syncedMillis, gossip.sync().heardVersion(), !away);
        return watermark > absence.seen() && hasEntryUpTo(watermark)
                ? new Rejoin(local, gossip, retention, absence)
                : null;
    }

    private boolean hasEntryUpTo(long version) {
        for (Entry entry : local.state().trie()) {
            if (entry.version() <= version) {
                return true;
            }
        }
        return false;
    }

    @Override
    public boolean admit(Entry entry, long senderWatermark) {
        long watermark = local.gossipedState().watermark();
        // A sender with a lower watermark may have missed the deletion of this value. A tombstone this old would only
        // be collected again.
        if (entry.version() <= watermark && (senderWatermark < watermark || entry.isTombstone())) {
            return false;
        }
        if (rejoin != null && senderWatermark >= watermark) {
            rejoin.onEntry(entry);
        }
        return true;
    }

    @Override
    public void onHistory(@Nullable History history, DatagramReader header, Reply reply) {
        if (rejoin != null && retention.isPlausible(header.watermark()) && !rejoin.onHistory(history, header, reply)) {
            rejoin = null;
        }
    }

    @Override
    public void onMatched() {
        if (rejoin != null && local.isRejoining()) {
            rejoin.finish(Scope.GROUP);
            rejoin = null;
        }
    }

    /** Handles the room of a full peer, which is null if its message is malformed. Returns whether it is not. */
    public boolean onRoom(long peer, @Nullable Limits room) {
        if (room != null && LastingMembers.decides(local, gossip.extension(), peer)) {
            retention.onFullPeer(peer, room);
        }
        return room != null;
    }

    /** Handles the timer of a rejoin. */
    public void fire(long token) {
        if (rejoin != null && !rejoin.fire(token)) {
            rejoin = null;
            // Collect now. A liar could otherwise prevent all collection, by starting a rejoin before each round.
            onRound();
        }
    }

    @Override
    public void onRound() {
        assert rejoin != null || !local.isRejoining() : "withholds values without a rejoin";
        checkWatermark();
        // A stale agent must not raise its own watermark. Peers would then accept the values that they have deleted.
        if (rejoin == null) {
            retention.collect();
        }
    }

    /**
     * Drops this agent's watermark if it is too recent for the clock, as after the clock was set back. Peers ignore
     * such a watermark, and it would make this agent refuse new tombstones.
     */
    public void checkWatermark() {
        long own = local.gossipedState().watermark();
        if (own != Version.NEVER && !retention.isPlausible(own)) {
            if (rejoin != null) {
                rejoin.abandon();
            }
            rejoin = null;
            local.state(local.state().withoutWatermark());
            local.observe(new CollectionEvent.WatermarkReset(own));
        }
    }

    /** Records a system suspend. */
    public void slept(long nanos) {
        settlement.slept(nanos);
    }

    /** Returns how long an agent may now be away without becoming stale. */
    public long horizonMillis() {
        return retention.horizonMillis();
    }
}
