package io.murmur.protocol.deletion;

import io.murmur.protocol.expiry.KeyExpirer;
import io.murmur.protocol.gossip.DeletionPolicy;
import io.murmur.protocol.gossip.Gossip;
import io.murmur.protocol.gossip.History;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.AwaitedMembers;
import io.murmur.protocol.host.CollectionEvent;
import io.murmur.protocol.host.Refusal;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.membership.Departure;
import io.murmur.protocol.membership.Membership;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.wire.DatagramLayout;
import io.murmur.protocol.wire.DatagramReader;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Follows the watermarks of peers: at once, or through a {@link Rejoin} if the agent is stale. */
public final class Deletions implements DeletionPolicy {
    /** The time from the start of a partition until most members of the other side are listed as dead. */
    static final long DETECTION_MILLIS = 30_000;

    private final Gossip gossip;
    private final AgentContext local;
    private final Membership membership;
    private final Settlement settlement;
    private final Retention retention;

    /** Null unless the agent has restarted with a disk. */
    private @Nullable Restart restart;

    /** Null unless the agent is stale. */
    private @Nullable Rejoin rejoin;

    /** When the agent restarted, and when it had been cut off. A companion's history may later cover that time. */
    private record Restart(long millis, long cutOffMillis) {}

    public Deletions(Gossip gossip, Membership membership) {
        this.gossip = gossip;
        this.local = gossip.local();
        this.membership = membership;
        this.settlement = new Settlement(gossip);
        this.retention = new Retention(gossip, settlement);
    }

    /** Handles the watermark of a datagram, before its messages. */
    public void onDatagram(DatagramReader header, Reply reply) {
        long theirs = header.watermark();
        if (rejoin != null) {
            rejoin.onHeard(header);
        }
        if (theirs <= Version.NEVER || theirs <= local.replica().watermark()) {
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
        if (rejoin == null) {
            retention.raise(theirs);
        } else {
            rejoin.onWatermark(theirs, reply);
        }
    }

    /** Returns null unless the agent may lack tombstones up to a watermark, and has a value that they could delete. */
    private @Nullable Rejoin rejoinFor(long watermark) {
        long millis = Version.millis(watermark);
        History history = gossip.sync().history();
        boolean away = gossip.sync().isReturning();
        // agents that return together are soon in sync with each other, but keep the gap in their history
        long syncedMillis = Math.min(history.gapAfter(millis), away ? history.endMillis() : Long.MAX_VALUE);
        if (!away && (syncedMillis >= millis || !gossip.isAbsenceKnown())) {
            return null;
        } else if (!local.clock().accepts(Version.of(syncedMillis, 0), local.wallNanos())) {
            syncedMillis = Version.millis(local.state().watermark()); // it stopped while the clocks were ahead
        }
        long cutOffMillis = restart != null && syncedMillis <= restart.millis
                ? Math.min(syncedMillis, restart.cutOffMillis)
                : cutOffMillis(syncedMillis, membership.discovery().dead(), local.peers());
        Rejoin.Absence absence = new Rejoin.Absence(syncedMillis, cutOffMillis, !away);
        return watermark > absence.seen() && hasEntryUpTo(watermark) ? new Rejoin(gossip, retention, absence) : null;
    }

    private boolean hasEntryUpTo(long version) {
        for (Entry entry : local.state().trie()) {
            if (entry.version() <= version) {
                return true;
            }
        }
        return false;
    }

    /** Returns when the agent was cut off. In the smaller side of a partition, it stayed in sync after that. */
    private static long cutOffMillis(long syncedMillis, List<Departure> dead, int peers) {
        if (dead.size() <= peers) {
            return syncedMillis;
        }
        long median = dead.stream().mapToLong(Departure::sinceMillis).sorted().toArray()[(dead.size() - 1) / 2];
        return peers == 0 && median > syncedMillis ? syncedMillis : Math.min(syncedMillis, median - DETECTION_MILLIS);
    }

    /** Handles the members that were dead when the agent stopped. */
    public void onRestart(List<Departure> dead) {
        int peers = AwaitedMembers.list(local).size();
        restart = new Restart(local.wallMillis(), cutOffMillis(gossip.sync().sharedMillis(), dead, peers));
    }

    @Override
    public boolean admit(Entry entry, long senderWatermark) {
        long watermark = local.replica().watermark();
        if (entry.version() <= watermark && (senderWatermark < watermark || entry.isTombstone())) {
            return false;
        }
        if (rejoin != null && senderWatermark >= watermark) {
            rejoin.onEntry(entry);
        }
        return true;
    }

    @Override
    public void onHistory(History history, DatagramReader header, Reply reply) {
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

    /** Handles the timer of a rejoin. */
    public void fire(long token) {
        if (rejoin != null && !rejoin.fire(token)) {
            rejoin = null;
            onRound(); // a liar may start the next one before any round
        }
    }

    @Override
    public void onRound() {
        checkWatermark();
        if (rejoin == null) { // a stale agent that raised its own watermark would merge
            retention.collect();
        }
    }

    /** Drops a watermark that the clock has not reached. Peers ignore it, and it may be above new tombstones. */
    public void checkWatermark() {
        long own = local.replica().watermark();
        if (own != Version.NEVER && !retention.isPlausible(own)) {
            rejoin = null;
            local.replica(null);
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

    @Override
    public KeyExpirer.Completeness completeness() {
        return settlement;
    }
}
