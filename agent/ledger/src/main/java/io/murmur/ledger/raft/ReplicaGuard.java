package io.murmur.ledger.raft;

import static java.util.Objects.requireNonNull;

import io.murmur.disk.DurableFiles;
import io.murmur.ledger.api.LedgerEvent;
import io.murmur.ledger.format.FramedFiles;
import io.murmur.protocol.wire.Bytes;
import java.io.Closeable;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Optional;
import java.util.function.Consumer;
import org.apache.ratis.proto.RaftProtos.AppendEntriesRequestProto;
import org.apache.ratis.proto.RaftProtos.CommitInfoProto;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.RaftServer;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.storage.RaftStorageMetadata;
import org.apache.ratis.statemachine.SnapshotInfo;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.apache.ratis.util.FileUtils;
import org.jspecify.annotations.Nullable;

/**
 * Ensures that a replica never votes with less than it has acknowledged.
 *
 * <p>Every acknowledgement raises the {@link ReplicaMark} before it is sent. A replica whose log ends below its mark
 * follows a leader as usual, but votes as if it still had the lost entries, and so not for itself. A method that cannot
 * write throws {@link UncheckedIOException} and fails the replica.
 *
 * <p>The mark rises only after the log is synced, or a torn write that nobody has seen would count as a loss.
 */
final class ReplicaGuard implements Closeable {
    private static final long SYNC_NANOS = 5_000_000_000L;

    private interface Write {
        void run() throws IOException;
    }

    private final Path directory;
    private final Path current;
    private final ReplicaAssignment assignment;
    private final MarkFiles marks;
    private final @Nullable LastEntryCopy lastEntry;
    private final Consumer<LedgerEvent> events;
    private final PeerSurvey survey = new PeerSurvey();
    private volatile RaftServer.@Nullable Division division;
    private volatile ReplicaMark mark = ReplicaMark.EMPTY;
    private volatile @Nullable String loss;
    private volatile @Nullable String failure;

    /** The latest leader's commit index at its first request. A replica that has this entry has caught up. */
    private volatile @Nullable TermIndex target;

    private @Nullable Path syncedSegment;
    private ReplicaMark syncedMark = ReplicaMark.EMPTY;
    private long syncedNanos = System.nanoTime();

    /**
     * Creates a guard, which touches no file before {@link #open}. {@code sole} means that there is no other replica.
     */
    ReplicaGuard(
            Path directory, String member, ReplicaAssignment assignment, boolean sole, Consumer<LedgerEvent> events) {
        this.directory = directory;
        this.current = directory.resolve("current");
        this.assignment = assignment;
        this.marks = new MarkFiles(directory, member, assignment);
        this.lastEntry = sole ? new LastEntryCopy(directory) : null;
        this.events = events;
    }

    /** Repairs the directory. Must be called before Ratis opens it. */
    void open() throws IOException {
        CrashRepair.Result result = CrashRepair.repair(directory, marks, lastEntry != null);
        mark = result.mark();
        result.findings().forEach(finding -> report(finding + "; the replica starts with what is intact"));
        result.loss().ifPresent(this::startHealing);
    }

    void attach(RaftServer.Division opened) {
        division = opened;
    }

    PeerSurvey survey() {
        return survey;
    }

    boolean mayVoteFor(TermIndex candidate) {
        return (loss == null || mark.compareLast(candidate) <= 0) && survey.permits(candidate);
    }

    boolean mayLead() {
        RaftServer.Division opened = division;
        return loss == null
                && opened != null
                && opened.getRaftConf().getCurrentPeers().stream()
                        .anyMatch(peer -> peer.getId().equals(opened.getId()));
    }

    /** Reads from a leader's request its commit index, and the commit index that this replica last reported. */
    void observe(AppendEntriesRequestProto append) {
        if (survey.isFinished()) {
            return;
        }
        write(() -> {
            long term = append.getLeaderTerm();
            long known = commitIndex(append, append.getServerRequest().getReplyId());
            TermIndex old = target;
            if (old == null && known > Math.max(mark.lastIndex(), assignment.index()) && term >= mark.lastTerm()) {
                startHealing("its peers saw it commit entry " + known + ", so " + directory + " is an old copy");
                update(mark.withLast(TermIndex.valueOf(term, known)));
                marks.sync();
            }
            if (old == null || old.getTerm() < term) {
                target = TermIndex.valueOf(
                        term, commitIndex(append, append.getServerRequest().getRequestorId()));
            }
        });
    }

    private static long commitIndex(AppendEntriesRequestProto append, ByteString member) {
        return append.getCommitInfosList().stream()
                .filter(info -> info.getServer().getId().equals(member))
                .mapToLong(CommitInfoProto::getCommitIndex)
                .max()
                .orElse(-1);
    }

    /** Raises the mark to an entry that is about to be applied. */
    void acknowledge(LogEntryProto entry) {
        TermIndex at = TermIndex.valueOf(entry);
        LastEntryCopy copy = lastEntry;
        if (copy != null && mark.compareLast(at) < 0) {
            write(() -> copy.write(entry));
        }
        acknowledge(at);
    }

    /** Raises the mark to an index of the log or the snapshot, as far as the log is synced. */
    void acknowledge(long index) {
        acknowledge(
                entryAt(Math.min(index, requireNonNull(division).getRaftLog().getFlushIndex())));
    }

    /** Raises the mark to an entry that is on the disk. */
    void acknowledge(TermIndex entry) {
        if (mark.compareLast(entry) >= 0 && loss == null && survey.isFinished()) {
            return;
        }
        write(() -> {
            TermIndex goal = target;
            boolean caughtUp = goal != null && entry.compareTo(goal) >= 0;
            if (mark.compareLast(entry) < 0 || (caughtUp && mark.compareLast(ReplicaMark.UNKNOWN) == 0)) {
                syncNewSegment(entry);
                update(mark.withLast(entry));
            }
            if (loss != null && mark.compareLast(entry) == 0) {
                FileUtils.deleteFully(directory.resolve(CrashRepair.DAMAGED));
                loss = null;
                events.accept(new LedgerEvent.Healed(assignment.shard()));
            }
            if (caughtUp) {
                survey.finish();
            }
        });
    }

    /** Lowers the mark before a leader replaces the uncommitted entries from an index on. */
    void truncate(long index) {
        TermIndex kept = entryAt(index - 1);
        write(() -> {
            if (loss == null && mark.lastIndex() >= index) {
                update(mark.withLast(kept));
                marks.sync();
            }
        });
    }

    /** Makes the term and the vote durable. Ratis renames their file, but does not sync its directory. */
    void recordVote() {
        write(() -> {
            RaftStorageMetadata vote =
                    requireNonNull(division).getRaftStorage().getMetadataFile().getMetadata();
            ReplicaMark voted = mark.withVote(vote.getTerm(), vote.getVotedFor().toString());
            if (!voted.equals(mark)) {
                DurableFiles.sync(current);
                update(voted);
            }
        });
    }

    /**
     * Makes the configuration durable. Ratis only logs a failure to write it, and a restart would find an older one.
     */
    void recordMembers(long index) {
        write(() -> {
            Bytes members = new RaftMetaFiles(current).readMembers();
            if (RaftMetaFiles.membersIndex(members) < index) {
                throw new IOException("the list of members is not stored");
            }
            DurableFiles.sync(current);
            update(mark.withMembers(members));
        });
    }

    /**
     * Syncs the mark every few seconds. A power failure only lowers it, which matters if the log is damaged as well.
     */
    void syncMark() throws IOException {
        ReplicaMark now = mark;
        if (System.nanoTime() - syncedNanos >= SYNC_NANOS && !now.equals(syncedMark)) {
            marks.sync();
            syncedMark = now;
            syncedNanos = System.nanoTime();
        }
    }

    /** Returns what the replica has lost, while it waits for a leader to send it again. */
    Optional<String> loss() {
        return Optional.ofNullable(loss);
    }

    /** Stops the replica. It is checked and repaired when it starts again. */
    void fail(String why) {
        failure = why;
    }

    Optional<String> failure() {
        return Optional.ofNullable(failure);
    }

    @Override
    public synchronized void close() throws IOException {
        survey.finish();
        marks.close();
    }

    private void startHealing(String what) {
        String message = "the replica has lost entries: " + what + ". It votes only for logs that have them, until a"
                + " leader has sent them again. Keep its directory and start the other members;"
                + " if they are permanently lost, see `murmur ledger recover --help`";
        loss = message;
        report(message);
    }

    /** Must not run under this object's monitor, because Ratis calls {@link #truncate} under the lock of its log. */
    private TermIndex entryAt(long index) {
        RaftServer.Division opened = requireNonNull(division);
        SnapshotInfo snapshot = opened.getStateMachine().getLatestSnapshot();
        if (snapshot != null && snapshot.getIndex() >= index) {
            return snapshot.getTermIndex();
        }
        TermIndex entry = index < 0 ? null : opened.getRaftLog().getTermIndex(index);
        return entry == null ? TermIndex.INITIAL_VALUE : entry;
    }

    /**
     * Ratis does not sync the directory entry of a new segment. It starts one when the last is full, and with each
     * term.
     */
    private void syncNewSegment(TermIndex entry) throws IOException {
        Path known = syncedSegment;
        if (known == null || entry.getTerm() != mark.lastTerm() || !Files.exists(known)) {
            syncedSegment = FramedFiles.list(current, LogSegmentFile.OPEN_PREFIX).stream()
                    .findAny()
                    .orElse(null);
            DurableFiles.sync(current);
        }
    }

    private void update(ReplicaMark next) throws IOException {
        marks.write(next);
        mark = next;
    }

    private synchronized void write(Write action) {
        try {
            action.run();
        } catch (IOException e) {
            fail("its files cannot be written: " + RaftHost.describe(e));
            throw new UncheckedIOException(e);
        }
    }

    private void report(String message) {
        events.accept(new LedgerEvent.Repaired(assignment.shard(), message));
    }
}
