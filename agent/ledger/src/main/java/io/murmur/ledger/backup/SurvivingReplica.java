package io.murmur.ledger.backup;

import io.murmur.ledger.api.LedgerMachine;
import io.murmur.ledger.format.FramedFiles;
import io.murmur.ledger.raft.LogSegmentFile;
import io.murmur.ledger.raft.RaftHost;
import io.murmur.ledger.state.LogBatch;
import io.murmur.ledger.state.ShardCommand;
import io.murmur.ledger.state.ShardState;
import io.murmur.ledger.state.SnapshotPiece;
import java.io.IOException;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.Optional;
import java.util.function.LongConsumer;
import java.util.function.ObjLongConsumer;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;

/** The readable state of a stopped replica: its snapshot, and its log up to the first damage. */
final class SurvivingReplica {
    private final Path directory;
    private final Optional<ReplicaFiles.Snapshot> snapshot;
    private final List<LogSegmentFile> segments;
    private long term;
    private long index;
    private long writtenMillis;
    private String damage = "";

    /**
     * Scans the directory to find the end of the log.
     *
     * @param commits receives the id of each cross-shard transaction that the log shows to have committed
     * @throws IOException if nothing is usable
     */
    SurvivingReplica(Path directory, LongConsumer commits) throws IOException {
        this.directory = directory;
        snapshot = ReplicaFiles.snapshots(directory).stream().findFirst();
        segments = ReplicaFiles.segments(directory);
        if (snapshot.isPresent()) {
            FramedFiles.read(snapshot.get().file(), SnapshotPiece.FORMAT);
            writtenMillis = snapshot.get().file().toFile().lastModified();
        }
        walk((batch, _) -> batch.batches().stream()
                .flatMap(commands -> commands.commands().stream())
                .forEach(command -> {
                    if (command instanceof ShardCommand.Finish(long id, boolean commit) && commit) {
                        commits.accept(id);
                    } else if (command instanceof ShardCommand.Forget(long id)) {
                        commits.accept(id);
                    }
                }));
        if (index < 0) {
            throw new IOException(directory + " has no snapshot, and its log does not begin with the first entry");
        }
    }

    /** Applies every entry. The last ones may never have been committed, but any of them may have been acknowledged. */
    ShardState replay(List<LedgerMachine> machines, long bytesMax) throws IOException {
        ShardState state = new ShardState(
                machines,
                bytesMax,
                snapshot.isEmpty() ? List.of() : FramedFiles.read(snapshot.get().file(), SnapshotPiece.FORMAT));
        try {
            walk(state::apply);
        } catch (IllegalStateException e) {
            throw new IOException(directory + ": " + e.getMessage() + "; name its jar with --machine");
        }
        return state;
    }

    private void walk(ObjLongConsumer<LogBatch> batches) throws IOException {
        term = snapshot.map(ReplicaFiles.Snapshot::term).orElse(0L);
        index = snapshot.map(ReplicaFiles.Snapshot::index).orElse(-1L);
        damage = "";
        for (LogSegmentFile segment : segments) {
            if (segment.start() > index + 1) {
                damage = "its log lacks the entries " + (index + 1) + " to " + (segment.start() - 1);
                return;
            }
            writtenMillis = Math.max(writtenMillis, segment.file().toFile().lastModified());
            String name = segment.file().toFile().getName();
            try {
                damage = switch (segment.scan(entry -> onEntry(entry, batches)).tail()) {
                    case CLEAN -> "";
                    case TORN -> name + " ends in an unfinished write";
                    case DAMAGED -> name + " is damaged";
                };
            } catch (IllegalArgumentException _) {
                damage = name + " has an entry of a newer release";
                return;
            }
        }
        long acknowledged = RaftHost.acknowledgedIndex(directory);
        if (index < acknowledged && acknowledged != Long.MAX_VALUE) {
            damage += (damage.isEmpty() ? "" : "; ") + "it had acknowledged entries up to " + acknowledged;
        } else if (damage.isEmpty() && Files.exists(directory.resolve("damaged"))) {
            damage = "its agent has cut a damaged log, so acknowledged writes may be missing";
        }
    }

    private void onEntry(LogEntryProto entry, ObjLongConsumer<LogBatch> batches) {
        if (entry.getIndex() == index + 1 && entry.getTerm() >= term) {
            if (entry.hasStateMachineLogEntry()) {
                byte[] data = entry.getStateMachineLogEntry().getLogData().toByteArray();
                batches.accept(LogBatch.FORMAT.decode(data), entry.getTerm());
            }
            term = entry.getTerm();
            index = entry.getIndex();
        }
    }

    long term() {
        return term;
    }

    long index() {
        return index;
    }

    long writtenMillis() {
        return writtenMillis;
    }

    /** Returns why the log may be incomplete, or empty. */
    String damage() {
        return damage;
    }
}
