package io.murmur.ledger.raft;

import io.murmur.ledger.api.LedgerEvent;
import io.murmur.ledger.api.LedgerStatus;
import io.murmur.ledger.link.PeerReply;
import io.murmur.ledger.placement.Charter;
import io.murmur.ledger.placement.LedgerPeer;
import io.murmur.ledger.state.ChangeFeed;
import io.murmur.ledger.state.CommandBatch;
import io.murmur.ledger.state.KeyTree;
import io.murmur.ledger.state.LockQuery;
import io.murmur.ledger.state.ShardAnswer;
import io.murmur.ledger.state.ShardSizes;
import io.murmur.ledger.state.ShardState;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Consumer;
import java.util.function.Function;
import org.apache.ratis.protocol.ClientId;
import org.apache.ratis.protocol.SnapshotManagementRequest;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;

/** One running replica of a shard. */
public final class ShardReplica {
    private static final long FOLLOW_NANOS = 1_000_000_000;

    /** Other keys may change with every batch, so a waiting reader rescans only this often. */
    private static final long POLL_NANOS = 5_000_000;

    private static final long LOG_BYTES_MIN = 16 << 20;

    private final Object compacting = new Object();
    private final RaftServer.Division division;
    private final ShardMachine machine;
    private final Consumer<LedgerEvent> events;
    private final BatchProposer proposer;
    private final ShardGroup group;
    private final Charter charter;
    private @Nullable KeyTree tree;

    ShardReplica(RaftServer.Division division, ShardMachine machine, Charter charter, Consumer<LedgerEvent> events) {
        this.division = division;
        this.machine = machine;
        this.charter = charter;
        this.events = events;
        this.proposer = new BatchProposer(division, machine, events);
        this.group = new ShardGroup(division);
        machine.replaysUpTo(division.getRaftLog().getNextIndex() - 1);
    }

    public int shard() {
        return machine.assignment().shard();
    }

    public ShardGroup group() {
        return group;
    }

    public CompletableFuture<PeerReply> submit(CommandBatch batch) {
        return proposer.offer(batch);
    }

    /** Returns this replica's claim to lead. Empty if it has none, and during a membership change. */
    public Optional<Leadership> leadership() {
        return group.leadership(machine.getLastAppliedTermIndex().getTerm())
                .filter(_ -> failure().isEmpty());
    }

    /**
     * Executes reads under a confirmed claim. Empty if they must go through the log. A former leader may have applied a
     * committed entry first, and shown it to a watch or a read, so this replica must have applied it too.
     */
    public Optional<List<ShardAnswer>> query(CommandBatch batch, Leadership claim) {
        return appliedIndex() < claim.commitIndex() ? Optional.empty() : machine.query(batch, claim.term());
    }

    /** Returns whether this leader should commit an entry, to advance the clock that expires sessions. */
    public boolean needsTick() {
        long term = group.term();
        return read(state -> state.needsTick(term, BatchProposer.stampMillis()));
    }

    /** Returns whether an entry has waited to be applied for longer than this. */
    public boolean isStalled(Duration limit) {
        return proposer.waited().compareTo(limit) > 0 || machine.running().compareTo(limit) > 0;
    }

    /**
     * Returns the sizes after the last batch. Never blocks, so health and metrics work even if a state machine hangs.
     */
    public ShardSizes sizes() {
        return machine.sizes();
    }

    /** Reads this replica's applied state, which may be stale. Blocks the shard meanwhile. */
    public <T> T read(Function<ShardState, T> reader) {
        return machine.read(reader);
    }

    /** Returns the next changes under a prefix, waiting at most a second for the first. */
    public ChangeFeed.Stretch follow(String prefix, long after) throws InterruptedException {
        long end = System.nanoTime() + FOLLOW_NANOS;
        ChangeFeed.Stretch stretch = new ChangeFeed.Stretch(List.of(), after);
        while (true) {
            long from = stretch.position();
            machine.await(state -> state.position() > from, end);
            stretch = read(state -> state.changes(prefix, from));
            if (!stretch.changes().isEmpty() || System.nanoTime() - end >= 0) {
                return stretch;
            }
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    /** Returns the next locks whose holders change, waiting at most a second for the first. */
    public LockQuery.Result follow(LockQuery.Changed query) throws InterruptedException {
        long end = System.nanoTime() + FOLLOW_NANOS;
        long revision = query.after();
        while (true) {
            long from = revision;
            machine.await(state -> state.lockRevision() > from, end);
            LockQuery.Result result = read(state -> state.locks(new LockQuery.Changed(query.names(), from)));
            if (!result.locks().isEmpty() || System.nanoTime() - end >= 0) {
                return result;
            }
            revision = result.revision();
            LockSupport.parkNanos(POLL_NANOS);
        }
    }

    /** Reads the Merkle trie, first hashing the latest changes if the trie is behind {@code position}. */
    public synchronized <T> T readTree(long position, Function<KeyTree, T> reader) {
        KeyTree current = tree == null ? new KeyTree(charter.ledger(), shard(), charter.shards()) : tree;
        tree = current;
        if (current.position() < position) {
            current.advance(read(state -> state.deltaSince(current.position())));
        }
        return reader.apply(current);
    }

    /** Frees the trie, which only a leader needs. */
    public synchronized void dropTree() {
        tree = null;
    }

    /**
     * Takes a snapshot if the log has this many entries, or is larger than the last snapshot. The shard keeps running.
     *
     * <p>The threshold grows with the snapshot, so that a large shard is not rewritten for every few entries.
     */
    public void compact(int entries) throws IOException {
        synchronized (compacting) {
            machine.guard().syncMark();
            machine.getStateMachineStorage().dropBrokenTransfers();
            takeSnapshot(
                    entries,
                    Math.max(LOG_BYTES_MIN, machine.getStateMachineStorage().bytes()));
        }
    }

    /** Takes a snapshot unless the log is short. A learner loads a snapshot much faster than it replays a log. */
    public void prepareTransfer() throws IOException {
        synchronized (compacting) {
            takeSnapshot(
                    Integer.MAX_VALUE,
                    Math.max(1 << 20, machine.getStateMachineStorage().bytes() / 16));
        }
    }

    private void takeSnapshot(int entries, long bytes) throws IOException {
        long began = System.nanoTime();
        if (division.getInfo().getLifeCycleState() != LifeCycle.State.RUNNING
                || !machine.draftSnapshot(entries, bytes)) {
            return;
        }
        RaftHost.require(division.getRaftServer()
                .snapshotManagement(SnapshotManagementRequest.newCreate(
                        ClientId.randomId(),
                        division.getId(),
                        division.getMemberId().getGroupId(),
                        0,
                        10_000,
                        1)));
        ShardSnapshots snapshots = machine.getStateMachineStorage();
        events.accept(new LedgerEvent.SnapshotTaken(
                shard(), snapshots.index(), snapshots.bytes(), System.nanoTime() - began));
    }

    /** Returns why this replica has failed, if it has. */
    public Optional<String> failure() {
        return machine.failure();
    }

    /** Returns what this replica has lost from its disk, until a leader has sent it again. */
    public Optional<String> damage() {
        return machine.guard().loss();
    }

    /** Returns whether Ratis has closed this replica, as it does after removing it from the group. */
    public boolean isClosed() {
        return !division.getInfo().isAlive();
    }

    public long appliedIndex() {
        return Math.max(0, machine.getLastAppliedTermIndex().getIndex());
    }

    public LedgerStatus.OfShard status() {
        LedgerStatus.Part part = group.role();
        String leader = group.leader().map(LedgerPeer::name).orElse("");
        List<String> members = group.members().stream().map(LedgerPeer::name).toList();
        long applied = appliedIndex();
        long committed = Math.max(applied, group.commitIndex());
        ShardSizes sizes = sizes();
        return new LedgerStatus.OfShard(
                shard(),
                part,
                leader,
                members,
                group.term(),
                committed,
                applied,
                sizes.keys(),
                sizes.bytes(),
                machine.getStateMachineStorage().bytes(),
                sizes.sessions(),
                sizes.transactions());
    }
}
