package io.murmur.protocol.deletion;

import io.murmur.protocol.expiry.ExpiryRecord;
import io.murmur.protocol.gossip.Gossip;
import io.murmur.protocol.gossip.History;
import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.host.CollectionEvent;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.host.TreeLinks;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.OwnedKey;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.Message;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Brings a stale agent back without a merge.
 *
 * <ol>
 * <li>It requests the history of a peer with the higher watermark, which shows the values that the swarm once had.
 * <li>It gossips a <i>replica</i> with that watermark and without those values. Each one that a peer sends is put back.
 * <li>Once the replica matches a peer's, it becomes the state.
 * </ol>
 *
 * <p>Until then the state keeps its values and a lower watermark, so readers miss nothing, and a crash or a timeout only
 * repeats the rejoin. One that ends too early loses nothing either: repairs bring the rest.
 */
final class Rejoin implements Supplier<State> {
    /** How long the agent looks for a history that continues its own. Agents that began as a new swarm have none. */
    private static final long SEARCH_NANOS = 5_000_000_000L;

    private static final long STALL_NANOS = 15_000_000_000L;

    private static final int DOUBLINGS_MAX = 3;

    private final Gossip gossip;
    private final AgentContext local;
    private final Retention retention;
    private final Absence absence;
    private final long group;
    private final long token;

    private History peers = History.NONE;
    private long watermark;
    private long retryNanos = Long.MIN_VALUE;

    /** The requests before the first usable history. */
    private int unanswered;

    private long progressNanos;

    /** The last sender of a history if it is in another group, which gossip rounds do not reach. */
    private TreeLinks.@Nullable Peer remote;

    private long heardNanos;
    private boolean remoteMatches;
    private State replica;

    /** The state whose changes the replica has. */
    private State followed;

    private int published;

    /**
     * @param syncedMillis when the agent was last in sync
     * @param cutOffMillis since when its writes may not have reached the swarm
     * @param ended whether it has stopped returning. It then missed nothing if the peers were stopped too
     */
    record Absence(long syncedMillis, long cutOffMillis, boolean ended) {
        /** Returns the version up to which it has seen all tombstones. Its last peers may have lacked some too. */
        long seen() {
            return Version.of(Math.max(0, cutOffMillis - Deletions.DETECTION_MILLIS), 0);
        }
    }

    Rejoin(Gossip gossip, Retention retention, Absence absence) {
        this.gossip = gossip;
        this.local = gossip.local();
        this.retention = retention;
        this.absence = absence;
        this.group = local.group();
        this.token = Timer.token(Timer.REJOIN, local.nowNanos());
        this.progressNanos = local.nowNanos();
        this.replica = local.state();
        this.followed = local.state();
        local.schedule(gossip.settings().intervalNanos(), token);
    }

    void onHeard(DatagramReader header) {
        if (remote != null && remote.id() == header.sender() && local.isRejoining()) {
            heardNanos = local.nowNanos();
            remoteMatches |= header.rootIs(local.root(Scope.SWARM));
        }
    }

    /** Handles a watermark above the replica's. */
    void onWatermark(long theirs, Reply reply) {
        if (local.isRejoining()) {
            replica = get().collect(theirs);
        } else if (local.nowNanos() >= retryNanos) {
            // Once it has a history, the search ends in a decision, for which it should have asked many peers.
            int doublings = watermark == Version.NEVER ? Math.min(unanswered++, DOUBLINGS_MAX) : 0;
            long delayNanos = gossip.settings().intervalNanos() << doublings;
            retryNanos = local.nowNanos()
                    + (doublings == 0 ? delayNanos : local.random().jittered(delayNanos));
            local.send(reply.to(), new Message.Fetch(History.CONTENT, 0), reply.reach());
        }
    }

    /** Handles a peer's history. Returns false if it shows that the agent is not stale. */
    boolean onHistory(History theirs, DatagramReader header, Reply reply) {
        long millis = Version.millis(header.watermark());
        boolean ahead = header.watermark() > Math.max(local.state().watermark(), absence.seen());
        if (local.isRejoining() || !ahead || theirs.periods().isEmpty()) {
            return true;
        }
        if (absence.ended && theirs.endOfPeriodAt(millis) < millis) {
            retention.raise(header.watermark());
            return false;
        }
        if (watermark == Version.NEVER && unanswered > 1) { // the back-off must not shorten the search
            progressNanos = local.nowNanos();
            retryNanos = local.nowNanos();
        }
        peers = peers.union(theirs.upTo(local.wallMillis()));
        watermark = Math.max(watermark, header.watermark());
        remote = reply.reach() == Scope.GROUP ? null : new TreeLinks.Peer(header.sender(), reply.to());
        if (peers.endOfPeriodAt(absence.syncedMillis) >= absence.syncedMillis) {
            withhold();
        }
        return true;
    }

    private void withhold() {
        // makes room, but keeps the deletions that the swarm may have missed
        retention.raise(absence.seen());
        followed = local.state();
        List<Entry> kept = new ArrayList<>();
        for (Entry entry : followed.trie()) {
            boolean unseen = entry.version() <= watermark && !entry.isTombstone() && isUnseen(entry);
            published += unseen ? 1 : 0;
            if (unseen || entry.version() > watermark || isExclusive(entry)) {
                kept.add(entry);
                kept.add(Objects.requireNonNullElse(local.expiryRecord(entry), entry));
            }
        }
        replica = State.empty(followed.limits()).collect(watermark).join(State.of(kept));
        progressNanos = local.nowNanos();
        local.replica(this);
        gossip.refetch();
    }

    /**
     * Returns whether the swarm never had a value, because its writer was cut off, or the swarm was not running. Without
     * a history, the agent cannot tell whether its peers are a new swarm, or have only joined its own later.
     */
    private boolean isUnseen(Entry value) {
        long millis = Version.millis(value.version());
        return (value.owner() == local.id() && millis >= absence.cutOffMillis)
                || (gossip.sync().sharedMillis() > 0
                        && millis > peers.endOfPeriodAt(Math.max(millis, absence.syncedMillis)));
    }

    /** Returns whether only this agent may delete an entry, or the entry lasts as long as this agent. */
    private boolean isExclusive(Entry entry) {
        return entry.owner() == local.id()
                && !ExpiryRecord.is(entry)
                && (OwnedKey.isOwned(entry.keyBytes()) || gossip.expiries().expiresWithOwner(entry));
    }

    /** Returns the replica, with all changes that the state has had since the last call. */
    @SuppressWarnings("ReferenceEquality") // equals would compare the entries
    @Override
    public State get() {
        State state = local.state();
        if (state != followed) {
            List<Hash> removed = new ArrayList<>();
            List<Entry> added = new ArrayList<>();
            state.trie().forEachMissing(followed.trie(), entry -> removed.add(entry.key()));
            followed.trie().forEachMissing(state.trie(), added::add);
            replica = (removed.isEmpty() ? replica : replica.without(removed)).apply(added);
            followed = state;
        }
        return replica;
    }

    /** Handles an entry that the swarm has. Whatever its version, the swarm has not deleted a later value. */
    void onEntry(Entry entry) {
        if (!local.isRejoining() || get().get(entry.key()) != null) {
            return;
        }
        if (entry.version() <= watermark) {
            progressNanos = local.nowNanos();
            gossip.sync().onMissing();
        }
        Entry held = local.state().get(entry.key());
        if (held == null || entry.supersedes(held)) {
            return;
        }
        if (!held.isTombstone()) {
            replica = replica.apply(List.of(held));
        } else if (held.owner() == local.id()) { // no agent accepts a tombstone below its watermark
            local.writeAcknowledged(Bytes.of(held.keyBytes()), null, held.scope());
        } else {
            local.state(local.state().without(List.of(held.key())));
        }
    }

    /** Handles a timer. Returns false once the rejoin has ended. */
    boolean fire(long fired) {
        if (fired != token) {
            return true;
        }
        long idleNanos = local.nowNanos() - progressNanos;
        if (!local.isRejoining()) {
            if (idleNanos >= SEARCH_NANOS && watermark == Version.NEVER) {
                return false;
            } else if (idleNanos >= SEARCH_NANOS) {
                withhold();
            }
        } else if (gossip.full() // the deleted values take the room
                || (remoteMatches && get().size(Scope.GROUP) == followed.size(Scope.GROUP))) {
            finish(remote == null ? Scope.GROUP : Scope.SWARM);
            return false;
        } else if (idleNanos >= local.timeoutNanos(STALL_NANOS)) {
            if (local.nowNanos() - heardNanos < SEARCH_NANOS && remote != null) {
                finish(Scope.SWARM); // the whole group was away
            }
            local.replica(null);
            return false;
        } else if (remote != null) {
            local.openLink(remote.address(), remote.id());
        }
        local.schedule(gossip.settings().intervalNanos(), token);
        return true;
    }

    /**
     * Removes the values that the replica still lacks, and passes them to the host.
     *
     * @param reach what the agent shares with the peer that it has matched
     */
    void finish(Scope reach) {
        // another group never had this one's values
        Scope compared = local.group() != group && gossip.extension().hasOtherGroups() ? Scope.SWARM : reach;
        List<Hash> removed = new ArrayList<>();
        List<Entry> discarded = new ArrayList<>();
        get().trie().forEachMissing(local.state().trie(), entry -> {
            if (!entry.isTombstone() && entry.scope().reaches(compared)) {
                removed.add(entry.key());
                if (hasEffect(entry)) {
                    discarded.add(entry);
                }
            }
        });
        local.replica(null);
        local.state(local.state().without(removed));
        retention.raise(replica.watermark());
        gossip.sync().inherit(peers);
        if (published > 0 || !removed.isEmpty()) {
            local.observe(new CollectionEvent.Reconciled(published, List.copyOf(discarded)));
        }
    }

    private boolean hasEffect(Entry value) {
        return !gossip.expiries().isExpired(value)
                && !gossip.expiries().expiresWithOwner(value)
                && !ExpiryRecord.isSpent(value, local.wallMillis())
                && !gossip.extension().isObsolete(value);
    }
}
