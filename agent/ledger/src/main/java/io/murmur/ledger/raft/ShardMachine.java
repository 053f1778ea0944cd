package io.murmur.ledger.raft;

import static java.util.Objects.requireNonNull;

import io.murmur.ledger.api.LedgerEvent;
import io.murmur.ledger.placement.LedgerPeer;
import io.murmur.ledger.state.CommandBatch;
import io.murmur.ledger.state.LogBatch;
import io.murmur.ledger.state.ShardAnswer;
import io.murmur.ledger.state.ShardSizes;
import io.murmur.ledger.state.ShardState;
import io.murmur.ledger.state.SnapshotPiece;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Path;
import java.time.Duration;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.function.Consumer;
import java.util.function.Function;
import java.util.function.Predicate;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.protocol.Message;
import org.apache.ratis.protocol.RaftGroupId;
import org.apache.ratis.protocol.RaftGroupMemberId;
import org.apache.ratis.protocol.RaftPeerId;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorage;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.statemachine.TransactionContext;
import org.apache.ratis.statemachine.impl.BaseStateMachine;
import org.apache.ratis.util.LifeCycle;
import org.jspecify.annotations.Nullable;

/** Applies committed Ratis entries to a {@link ShardState}, which this object's monitor guards. */
final class ShardMachine extends BaseStateMachine {

    /** The result of applying a batch. */
    record Outcome(long term, long index, List<List<ShardAnswer>> answers) {}

    private final Function<List<SnapshotPiece>, ShardState> restore;
    private final Consumer<LedgerEvent> events;
    private final ShardSnapshots snapshots;
    private final Map<Long, CompletableFuture<Outcome>> awaited = new ConcurrentHashMap<>();
    private final AtomicLong reportedTerm = new AtomicLong();
    private final ReplicaAssignment assignment;
    private final ReplicaGuard guard;
    private volatile @Nullable String failure;
    private volatile @Nullable RaftStorage storage;
    private volatile boolean loading;
    private volatile long replayIndex = Long.MAX_VALUE;
    private volatile RaftServer.@Nullable Division division;
    private ShardState state;
    private long logBytes;

    /** Stays true if a batch throws. The state then matches no index, and must not become a snapshot. */
    private volatile boolean midBatch;

    private volatile long batchNanos;
    private volatile ShardSizes sizes;

    ShardMachine(
            ReplicaAssignment assignment,
            Path directory,
            ReplicaGuard guard,
            Function<List<SnapshotPiece>, ShardState> restore,
            Consumer<LedgerEvent> events) {
        this.assignment = assignment;
        this.guard = guard;
        this.restore = restore;
        this.events = events;
        this.snapshots = new ShardSnapshots(directory);
        this.state = restore.apply(List.of());
        this.sizes = state.sizes();
    }

    static ShardMachine of(RaftServer.Division division) {
        return (ShardMachine) division.getStateMachine();
    }

    @Override
    public void initialize(RaftServer server, RaftGroupId group, RaftStorage storage) throws IOException {
        super.initialize(server, group, storage);
        this.storage = storage;
        RaftServer.Division opened = server.getDivision(group);
        division = opened;
        guard.attach(opened);
        load();
    }

    @Override
    public CompletableFuture<Message> applyTransaction(TransactionContext transaction) {
        try {
            apply(transaction.getLogEntry());
            return CompletableFuture.completedFuture(Message.EMPTY);
        } catch (RuntimeException | Error e) {
            failure = RaftHost.describe(e);
            throw e;
        }
    }

    private void apply(LogEntryProto entry) {
        long began = System.nanoTime();
        guard.acknowledge(entry);
        byte[] bytes = entry.getStateMachineLogEntry().getLogData().toByteArray();
        LogBatch batch = LogBatch.FORMAT.decode(bytes);
        List<List<ShardAnswer>> answers = advance(batch, entry, bytes.length);
        List<String> traces = batch.traces();
        if (!traces.isEmpty() && entry.getIndex() > replayIndex) {
            events.accept(new LedgerEvent.Applied(
                    assignment.shard(), entry.getTerm(), entry.getIndex(), System.nanoTime() - began, traces));
        }
        CompletableFuture<Outcome> proposer = awaited.get(batch.id());
        if (proposer != null) {
            proposer.complete(new Outcome(entry.getTerm(), entry.getIndex(), answers));
        }
    }

    private synchronized List<List<ShardAnswer>> advance(LogBatch batch, LogEntryProto entry, int bytes) {
        long position = state.position();
        long lockRevision = state.lockRevision();
        batchNanos = System.nanoTime();
        midBatch = true;
        List<List<ShardAnswer>> answers = state.apply(batch, entry.getTerm());
        midBatch = false;
        sizes = state.sizes();
        updateLastAppliedTermIndex(entry.getTerm(), entry.getIndex());
        logBytes += bytes;
        if (state.position() != position || state.lockRevision() != lockRevision) {
            notifyAll();
        }
        return answers;
    }

    /** Returns a future for the outcome of a batch. The caller fails it if the batch is lost. */
    CompletableFuture<Outcome> expect(long batch) {
        CompletableFuture<Outcome> outcome = new CompletableFuture<>();
        awaited.put(batch, outcome);
        var _ = outcome.whenComplete((_, _) -> awaited.remove(batch, outcome));
        return outcome;
    }

    ShardSizes sizes() {
        return sizes;
    }

    /** Returns how long the current batch has been running. */
    Duration running() {
        return Duration.ofNanos(midBatch ? System.nanoTime() - batchNanos : 0);
    }

    synchronized <T> T read(Function<ShardState, T> reader) {
        return reader.apply(state);
    }

    /** See {@link ShardState#query}. Empty if a batch has thrown, and left a part of its writes. */
    synchronized Optional<List<ShardAnswer>> query(CommandBatch batch, long term) {
        return midBatch ? Optional.empty() : state.query(batch, term, BatchProposer.stampMillis());
    }

    /** Waits until a condition on the position or the lock revision holds, or until the deadline. */
    synchronized void await(Predicate<ShardState> condition, long endNanos) throws InterruptedException {
        while (!condition.test(state) && endNanos - System.nanoTime() > 0) {
            TimeUnit.NANOSECONDS.timedWait(this, endNanos - System.nanoTime());
        }
    }

    /** Drafts a snapshot if the log has grown by this many entries or bytes since the last. Returns whether it did. */
    boolean draftSnapshot(int entries, long bytes) throws IOException {
        TermIndex at;
        List<SnapshotPiece> pieces;
        long covered;
        synchronized (this) {
            at = getLastAppliedTermIndex();
            boolean due = at.getIndex() - snapshots.index() >= entries || logBytes > bytes;
            if (!due || loading || midBatch || failure != null) {
                return false;
            }
            pieces = state.snapshot();
            covered = logBytes;
        }
        snapshots.draft(at, pieces);
        synchronized (this) {
            logBytes = Math.max(0, logBytes - covered);
        }
        return true;
    }

    @Override
    public long takeSnapshot() throws IOException {
        return snapshots.publish();
    }

    @Override
    public void pause() {
        loading = true;
        try {
            snapshots.beginInstall();
        } catch (IOException e) {
            failure = RaftHost.describe(e);
            throw new UncheckedIOException(e);
        }
    }

    @Override
    public void reinitialize() throws IOException {
        long began = System.nanoTime();
        load();
        snapshots.endInstall();
        guard.acknowledge(getLastAppliedTermIndex());
        events.accept(new LedgerEvent.SnapshotInstalled(
                assignment.shard(), snapshots.index(), snapshots.bytes(), System.nanoTime() - began));
        loading = false;
    }

    private void load() throws IOException {
        ShardState loaded = restore.apply(snapshots.load());
        SnapshotInfo snapshot = snapshots.getLatestSnapshot();
        synchronized (this) {
            state = loaded;
            sizes = loaded.sizes();
            logBytes = 0;
            if (snapshot != null) {
                setLastAppliedTermIndex(snapshot.getTermIndex());
            }
        }
    }

    @Override
    public LifeCycle.State getLifeCycleState() {
        return loading ? LifeCycle.State.PAUSED : LifeCycle.State.RUNNING;
    }

    @Override
    public ShardSnapshots getStateMachineStorage() {
        return snapshots;
    }

    @Override
    public void notifyLogFailed(Throwable cause, @Nullable LogEntryProto entry) {
        failure = "its log cannot be written: " + RaftHost.describe(cause);
    }

    @Override
    public CompletableFuture<Void> truncate(long index) {
        guard.truncate(index);
        return CompletableFuture.completedFuture(null);
    }

    @Override
    public void notifyLeaderChanged(RaftGroupMemberId member, @Nullable RaftPeerId leader) {
        guard.recordVote();
        if (member.getPeerId().equals(leader)) {
            guard.survey().finish();
        }
        // Ratis reports the same leader again after each failed pre-vote.
        long now = requireNonNull(division).getInfo().getCurrentTerm();
        if (leader != null && reportedTerm.getAndSet(now) != now) {
            events.accept(new LedgerEvent.LeaderChanged(assignment.shard(), now, LedgerPeer.nameOf(leader.toString())));
        }
    }

    @Override
    public void notifyConfigurationChanged(long term, long index, RaftConfigurationProto members) {
        guard.recordMembers(index);
    }

    /** Ratis calls this just before it closes the log, also when it closes a replica by itself. */
    @Override
    public void close() {
        CacheEviction.stop(requireNonNull(division).getRaftLog());
    }

    /** Unlocks the directory, which Ratis leaves locked after a failed start. */
    void unlock() throws IOException {
        RaftStorage locked = storage;
        if (locked != null) {
            locked.close();
        }
    }

    void replaysUpTo(long index) {
        replayIndex = index;
    }

    ReplicaAssignment assignment() {
        return assignment;
    }

    ReplicaGuard guard() {
        return guard;
    }

    boolean isLoading() {
        return loading;
    }

    Optional<String> failure() {
        return Optional.ofNullable(failure).or(guard::failure);
    }
}
