package io.murmur.ledger.backup;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.ledger.api.LedgerStep;
import io.murmur.ledger.format.FramedFiles;
import io.murmur.ledger.node.LedgerCluster;
import io.murmur.ledger.placement.Charter;
import io.murmur.ledger.raft.RaftHost;
import io.murmur.ledger.state.CommandBatch;
import io.murmur.ledger.state.LogBatch;
import io.murmur.ledger.state.ShardCommand;
import io.murmur.ledger.state.SnapshotPiece;
import io.murmur.ledger.state.SteppedShard;
import java.io.ByteArrayInputStream;
import java.io.ByteArrayOutputStream;
import java.io.File;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.StateMachineLogEntryProto;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogOutputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.ByteString;
import org.junit.jupiter.api.BeforeAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each test recovers a directory whose two shards stop in the middle of one transfer. Shard 0 is its coordinator. */
class LedgerRecoveryTest {
    private static final Charter CHARTER = new Charter("0123456789abcdef", 1, 1 << 20, List.of(List.of(), List.of()));
    private static final List<Integer> SHARDS = List.of(0, 1);
    private static final long ID = 7;
    private static final ShardCommand DEBIT =
            new ShardCommand.Prepare(ID, SHARDS, List.of(new LedgerStep.Add("from", -5)));
    private static final ShardCommand CREDIT =
            new ShardCommand.Prepare(ID, SHARDS, List.of(new LedgerStep.Add("to", 5)));
    private static final ShardCommand COMMIT = new ShardCommand.Decide(ID, true);
    private static final List<String> TRANSFERRED = List.of("from=-5", "to=5");

    /** The rows of the backup, and the reported numbers of open transactions by shard. */
    private record Recovered(List<String> rows, List<Integer> completed, List<Integer> dropped) {}

    @TempDir
    private Path directory = Path.of("");

    @BeforeAll
    static void quieten() {
        LedgerCluster.quieten();
    }

    @Test
    void anUndecidedTransactionIsDroppedInEveryShard() throws IOException {
        writeLog(0, DEBIT);
        writeLog(1, CREDIT);
        assertEquals(new Recovered(List.of(), List.of(0, 0), List.of(1, 1)), recover());
    }

    @Test
    void anAbortedTransactionIsDroppedAtItsParticipant() throws IOException {
        writeLog(0, DEBIT, new ShardCommand.Decide(ID, false));
        writeLog(1, CREDIT);
        assertEquals(new Recovered(List.of(), List.of(0, 0), List.of(0, 1)), recover());
    }

    @Test
    void aCommitThatCameAfterTheAbortDoesNotCount() throws IOException {
        writeLog(0, DEBIT, new ShardCommand.Decide(ID, false), COMMIT);
        writeLog(1, CREDIT);
        assertEquals(new Recovered(List.of(), List.of(0, 0), List.of(0, 1)), recover());
    }

    @Test
    void aCommittedTransactionIsCompletedAtItsParticipant() throws IOException {
        writeSnapshot(0, DEBIT, COMMIT);
        writeSnapshot(1, CREDIT);
        assertEquals(new Recovered(TRANSFERRED, List.of(0, 1), List.of(0, 0)), recover());
    }

    @Test
    void aCommitThatTheCoordinatorHasForgottenIsFoundInItsLog() throws IOException {
        writeLog(0, DEBIT, COMMIT, new ShardCommand.Forget(ID));
        writeLog(1, CREDIT);
        assertEquals(new Recovered(TRANSFERRED, List.of(0, 1), List.of(0, 0)), recover());
    }

    @Test
    void aCommitThatTheCoordinatorsCopyLacksIsFoundInTheLogOfAParticipant() throws IOException {
        writeLog(0, DEBIT);
        writeLog(1, CREDIT, new ShardCommand.Finish(ID, true));
        assertEquals(new Recovered(TRANSFERRED, List.of(1, 0), List.of(0, 0)), recover());
    }

    private Recovered recover() throws IOException {
        ByteArrayOutputStream file = new ByteArrayOutputStream();
        List<LedgerRecovery.ShardReport> reports = new LedgerRecovery(
                        List.of(new LedgerRecovery.Survivor(directory, CHARTER, SHARDS)), List.of())
                .write(file);
        List<String> rows = new ArrayList<>();
        BackupReader.read(
                new ByteArrayInputStream(file.toByteArray()),
                frame -> frame.rows()
                        .forEach(row -> rows.add(
                                row.key() + "=" + new String(row.value().toArray(), UTF_8))));
        return new Recovered(
                rows,
                reports.stream().map(LedgerRecovery.ShardReport::completed).toList(),
                reports.stream().map(LedgerRecovery.ShardReport::dropped).toList());
    }

    private void writeSnapshot(int shard, ShardCommand... commands) throws IOException {
        SteppedShard stepped = new SteppedShard(CHARTER.shardBytesMax());
        List.of(commands).forEach(stepped::apply);
        FramedFiles.write(
                folder(shard, "sm").resolve("snapshot.1_" + commands.length),
                SnapshotPiece.FORMAT,
                stepped.state.snapshot());
    }

    private void writeLog(int shard, ShardCommand... commands) throws IOException {
        File file = folder(shard, "current").resolve("log_inprogress_0").toFile();
        try (var out = new SegmentedRaftLogOutputStream(file, false, 4096, 4096, ByteBuffer.allocateDirect(4096))) {
            for (int index = 0; index < commands.length; index++) {
                CommandBatch parcel = new CommandBatch(0, index + 1, List.of(commands[index]), List.of());
                byte[] batch = LogBatch.FORMAT.encode(new LogBatch(index, 1, 0, List.of(parcel)));
                out.write(LogEntryProto.newBuilder()
                        .setTerm(1)
                        .setIndex(index)
                        .setStateMachineLogEntry(
                                StateMachineLogEntryProto.newBuilder().setLogData(ByteString.copyFrom(batch)))
                        .build());
            }
        }
    }

    private Path folder(int shard, String name) throws IOException {
        return Files.createDirectories(
                RaftHost.replicaDirectory(directory, CHARTER, shard).resolve(name));
    }
}
