package io.murmur.protocol.deletion;

import io.murmur.protocol.expiry.ExpiryRecord;
import io.murmur.protocol.gossip.Gossip;
import io.murmur.protocol.host.CollectionEvent;
import io.murmur.protocol.host.MutableContext;
import io.murmur.protocol.host.Reply;
import io.murmur.protocol.host.Timer;
import io.murmur.protocol.host.TreeLinks;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.OwnedKey;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.State;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.sync.History;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.DatagramReader;
import io.murmur.protocol.wire.Message;
import java.util.ArrayList;
import java.util.HashSet;
import java.util.List;
import java.util.Set;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Brings a stale agent up to date. Merging its state would bring back values that the swarm has deleted.
 *
 * <ol>
 * <li>The agent requests the history of a peer with the higher watermark. That shows which values the swarm once had.
 * <li>It withholds those values: its <i>gossiped state</i> has the peer's watermark, and lacks them. Each one that a
 *     peer sends is put back.
 * <li>Once the gossiped state matches a peer's, it becomes the state.
 * </ol>
 *
 * <p>Until then the state keeps its values and a lower watermark, so readers miss nothing, and a crash or a timeout only
 * repeats the rejoin. An incomplete agent has no readers, and may need the room of the withheld values for a match, so
 * its rejoin ends once peers confirm no more of them.
 *
 * <p>The agent cannot tell a deleted value from one that the swarm never received. It therefore neither spreads nor
 * destroys the values that stay withheld: the host saves them for the operator.
 */
final class Rejoin implements Supplier<State> {
    /** How long the agent looks for a history that continues its own. Peers that began as a new swarm have none. */
    private static final long SEARCH_NANOS = 5_000_000_000L;

    /** A rejoin ends after this long without progress. */
    private static final long STALL_NANOS = 15_000_000_000L;

    /** An agent merges if its peers serve no history for this long. They are incomplete, and may be waiting for it. */
    private static final long MERGE_NANOS = 60_000_000_000L;

    private static final int DOUBLINGS_MAX = 3;

    private final Gossip gossip;
    private final MutableContext local;
    private final Retention retention;
    private final Absence absence;
    private final long group;
    private final long token;
    private final long startedNanos;

    private History peers = History.NONE;
    private long watermark;

    private long retryNanos = Long.MIN_VALUE;

    /** The number of requests that were sent before the first usable history arrived. */
    private int unanswered;

    private long progressNanos;

    /** The last sender of a history if it is in another group, which gossip rounds do not reach. */
    private TreeLinks.@Nullable Peer remote;

    /**
     * When the agent last heard from a peer that it may never match, because the agent's whole group was away or
     * because it lacks room.
     */
    private long heardNanos;

    private boolean remoteMatches;
    private State gossipedState;

    /** The agent's state when its changes were last applied to the gossiped state. */
    private State followed;

    /** The number of old values that were not withheld, because the swarm never had them. */
    private int published;

    /** When the gossiped state last had none of the old values. */
    private long withheldMillis;

    /**
     * @param syncedMillis when the agent was last in sync
     * @param heardVersion the version above which no peer has its writes
     * @param ended whether the agent is current again. If the peers were stopped too, it has then missed nothing
     */
    record Absence(long syncedMillis, long heardVersion, boolean ended) {
        /**
         * Returns the version up to which the agent has seen all tombstones. That is before its last match, because the
         * latest deletions may not have reached its peers yet.
         */
        long seen() {
            return Version.of(Math.max(0, syncedMillis - Deletions.DETECTION_MILLIS), 0);
        }
    }

    Rejoin(MutableContext local, Gossip gossip, Retention retention, Absence absence) {
        this.gossip = gossip;
        this.local = local;
        this.retention = retention;
        this.absence = absence;
        this.group = local.group();
        this.token = Timer.token(Timer.REJOIN, local.nowNanos());
        this.startedNanos = local.nowNanos();
        this.progressNanos = local.nowNanos();
        this.gossipedState = local.state();
        this.followed = local.state();
        local.schedule(gossip.settings().intervalNanos(), token);
    }

    void onHeard(DatagramReader header) {
        if (remote != null && remote.id() == header.sender() && local.isRejoining()) {
            heardNanos = local.nowNanos();
            remoteMatches |= header.rootIs(local.root(Scope.SWARM));
        } else if (remote == null && gossip.sync().isIncomplete() && header.watermark() == watermark) {
            heardNanos = local.nowNanos();
        }
    }

    /** Handles a watermark above the gossiped state's. */
    void onWatermark(long theirs, Reply reply) {
        if (local.isRejoining()) {
            advance(theirs);
        } else if (local.nowNanos() >= retryNanos) {
            // Requests back off only until a history arrives. The agent then has a few seconds to decide what to
            // withhold, and should ask many peers in that time.
            int doublings = watermark == Version.NEVER ? Math.min(unanswered++, DOUBLINGS_MAX) : 0;
            long delayNanos = gossip.settings().intervalNanos() << doublings;
            retryNanos = local.nowNanos()
                    + (doublings == 0 ? delayNanos : local.random().jittered(delayNanos));
            // The peer whose datagrams arrive first may never serve a history, so some requests go to a random one.
            Member other = doublings > 1 && unanswered % 2 == 1 ? local.randomPeer() : null;
            local.send(
                    other == null ? reply.to() : other.address(),
                    new Message.Fetch(History.CONTENT, 0),
                    other == null ? reply.reach() : Scope.GROUP);
        }
    }

    /** Handles a peer's history. Returns false if the agent merges instead of rejoining. */
    boolean onHistory(@Nullable History theirs, DatagramReader header, Reply reply) {
        long millis = Version.millis(header.watermark());
        if (theirs == null
                && watermark == Version.NEVER
                && header.watermark() > local.state().watermark()) {
            progressNanos = local.nowNanos();
            if (progressNanos - startedNanos < MERGE_NANOS) {
                return true;
            }
            retention.raise(header.watermark());
            return false;
        }
        boolean ahead = header.watermark() > Math.max(local.state().watermark(), absence.seen());
        if (theirs == null || local.isRejoining() || !ahead || theirs.periods().isEmpty()) {
            return true;
        }
        // The peer's history has a gap at the watermark too, so the agent has missed no deletion, and can merge.
        if (absence.ended && theirs.endOfPeriodAt(millis) < millis) {
            retention.raise(header.watermark());
            return false;
        }
        // The search starts again, so that the time spent in back-off does not count against it.
        if (watermark == Version.NEVER && unanswered > 1) {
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

    /** Starts to gossip a state without the values that the swarm may have deleted. */
    private void withhold() {
        assert !local.isRejoining() && watermark != Version.NEVER : "withholds twice, or without a history";
        // Collecting the tombstones from before the absence makes room. Later ones stay, because the swarm may have
        // missed those deletions.
        retention.raise(absence.seen());
        followed = local.state();
        gossipedState = followed.withoutWatermark();
        progressNanos = local.nowNanos();
        local.gossipedState(this);
        advance(watermark);
        gossip.refetch();
    }

    /** Raises the gossiped state's watermark, and withholds the values that it passes. */
    private void advance(long next) {
        assert local.isRejoining() : "withholds values while it gossips the whole state";
        // An incomplete agent may have missed the deletion of a value that it has already put back. It then withholds
        // all old values again, or it would spread the deleted one.
        long knownMillis = withheldMillis - Deletions.DETECTION_MILLIS;
        long from =
                gossip.sync().isIncomplete() && Version.millis(next) > knownMillis ? Version.NEVER : get().watermark();
        withheldMillis = from == Version.NEVER ? local.wallMillis() : withheldMillis;
        List<Entry> withheld = new ArrayList<>();
        List<Hash> collected = new ArrayList<>();
        Set<@Nullable Entry> records = new HashSet<>();
        for (Entry entry : get().trie()) {
            boolean passed = entry.version() > from && entry.version() <= next;
            if (entry.isTombstone()) {
                if (passed && !isOwnAndUnseen(entry)) {
                    collected.add(entry.key());
                }
            } else if (passed && !isUnseen(entry) && !isExclusive(entry)) {
                withheld.add(entry);
            } else {
                published += passed && entry.version() > gossipedState.watermark() && isUnseen(entry) ? 1 : 0;
                records.add(local.expiryRecord(entry));
            }
        }
        // A value that is still gossiped keeps its expiry record, or peers would never expire it.
        withheld.removeIf(records::contains);
        // An earlier match must not end the rejoin, which would discard these values before peers could confirm them.
        if (!withheld.isEmpty()) {
            remoteMatches = false;
            gossip.refetch();
        }
        watermark = next;
        gossipedState = gossipedState
                .without(withheld.stream().map(Entry::key).toList())
                .collect(next);
        State rest = local.state().without(collected);
        assert Retention.values(rest) == Retention.values(local.state()) : "removes a value before the rejoin ends";
        local.state(rest);
    }

    /**
     * Returns whether the swarm never had a value, and so cannot have deleted it. Either this agent wrote it offline,
     * or the peers' history does not cover its time. The second test needs a history of the agent's own: without one,
     * it cannot tell whether the peers are a new swarm, or joined its swarm later.
     */
    private boolean isUnseen(Entry value) {
        long millis = Version.millis(value.version());
        return isOwnAndUnseen(value)
                || (gossip.sync().sharedMillis() > 0
                        && millis > peers.endOfPeriodAt(Math.max(millis, absence.syncedMillis)));
    }

    private boolean isOwnAndUnseen(Entry entry) {
        return entry.owner() == local.id() && entry.version() > absence.heardVersion;
    }

    /** Returns whether only this agent may delete an entry, or the entry lasts as long as this agent. */
    private boolean isExclusive(Entry entry) {
        return entry.owner() == local.id()
                && !ExpiryRecord.is(entry)
                && (OwnedKey.isOwned(entry.keyBytes()) || gossip.expiries().expiresWithOwner(entry));
    }

    /** Returns the gossiped state, with all changes that the state has had since the last call. */
    @SuppressWarnings("ReferenceEquality") // equals would compare the entries
    @Override
    public State get() {
        State state = local.state();
        if (state != followed) {
            List<Hash> removed = new ArrayList<>();
            List<Entry> added = new ArrayList<>();
            state.trie().forEachMissing(followed.trie(), entry -> removed.add(entry.key()));
            followed.trie().forEachMissing(state.trie(), added::add);
            gossipedState = (removed.isEmpty() ? gossipedState : gossipedState.without(removed)).join(State.of(added));
            followed = state;
        }
        return gossipedState;
    }

    /**
     * Handles a peer's entry, and puts the withheld value of its key back unless the entry supersedes it. An older
     * entry also confirms the value, because deleting the value would have removed that entry too.
     */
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
        if (held.isTombstone()) {
            // This agent deleted the key offline. Peers refuse a tombstone below their watermark, so it deletes the key
            // again with a new version.
            local.writeAcknowledged(Bytes.of(held.keyBytes()), null, held.scope());
        } else {
            gossipedState = gossipedState.join(State.of(List.of(held)));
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
        } else if (remoteMatches && get().size(Scope.GROUP) == followed.size(Scope.GROUP)) {
            finish(Scope.SWARM);
            return false;
        } else if (idleNanos >= local.timeoutNanos(STALL_NANOS)) {
            // The agent gives up on a match. It removes the unconfirmed values only if its peer still responds, because
            // a silent peer may have them.
            if (local.nowNanos() - heardNanos < SEARCH_NANOS) {
                finish(remote == null ? Scope.GROUP : Scope.SWARM);
            }
            abandon();
            return false;
        } else if (remote != null) {
            local.openLink(remote.address(), remote.id());
        }
        local.schedule(gossip.settings().intervalNanos(), token);
        return true;
    }

    /** Gossips the whole state again. */
    void abandon() {
        local.gossipedState(null);
        gossip.sync().onRejoinEnded();
    }

    /**
     * Removes the values that the gossiped state still lacks, and passes them to the host.
     *
     * @param reach what the agent shares with the peer that it has matched
     */
    void finish(Scope reach) {
        assert local.isRejoining() : "ends a rejoin that has compared nothing";
        // If the agent has changed groups, its new peers never had the former group's values. Their lack of one is no
        // sign of a deletion, so only swarm-scoped values are removed.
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
        abandon();
        local.state(local.state().without(removed));
        retention.raise(gossipedState.watermark());
        // An incomplete agent may lack later deletions. With the peers' history it would not be stale at the next
        // watermark, and would spread the deleted values.
        if (!gossip.sync().isIncomplete()) {
            gossip.sync().inherit(peers);
        }
        assert local.state().watermark() >= watermark : "still stale after a rejoin";
        if (published > 0 || !removed.isEmpty()) {
            local.observe(new CollectionEvent.Reconciled(published, List.copyOf(discarded)));
        }
    }

    /** Returns whether a removed value still matters, so that the host should save it for the operator. */
    private boolean hasEffect(Entry value) {
        return !gossip.expiries().isExpired(value)
                && !gossip.expiries().expiresWithOwner(value)
                && !ExpiryRecord.isSpent(value, local.wallMillis())
                && !gossip.extension().isObsolete(value);
    }
}
