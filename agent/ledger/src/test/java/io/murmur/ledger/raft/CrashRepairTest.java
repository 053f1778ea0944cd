package io.murmur.ledger.raft;

import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.ledger.format.FramedFiles;
import io.murmur.ledger.node.LedgerCluster;
import io.murmur.ledger.raft.LogSegmentFile.Tail;
import io.murmur.ledger.state.SnapshotPiece;
import io.murmur.protocol.wire.Bytes;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Optional;
import java.util.Random;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.proto.RaftProtos.RaftConfigurationProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogOutputStream;
import org.apache.ratis.util.FileUtils;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Each test starts with a directory as release 0.2 leaves it, without marks: entries 0 to 5 in two segments. */
class CrashRepairTest {
    private static final ReplicaAssignment ASSIGNMENT = new ReplicaAssignment(0, 0, 0);
    private static final List<Long> ALL = List.of(0L, 1L, 2L, 3L, 4L, 5L);

    private Path directory = Path.of("");
    private Path folder = Path.of("");
    private Path current = Path.of("");
    private Path open = Path.of("");

    @BeforeEach
    void writeDirectory(@TempDir Path temporary) throws IOException {
        LedgerCluster.quieten();
        directory = temporary;
        folder = directory.resolve("shards/group");
        current = Files.createDirectories(folder.resolve("current"));
        Files.createDirectory(folder.resolve("sm"));
        Files.writeString(current.resolve("raft-meta"), "term=2\nvotedFor=b~2\n");
        Files.write(current.resolve("raft-meta.conf"), entry(3).toByteArray());
        writeSegment("log_0-2", 0, 2);
        open = writeSegment("log_inprogress_3", 3, 5);
    }

    private static LogEntryProto entry(long index) {
        return LogEntryProto.newBuilder()
                .setTerm(index < 3 ? 1 : 2)
                .setIndex(index)
                .setConfigurationEntry(RaftConfigurationProto.getDefaultInstance())
                .build();
    }

    private Path writeSegment(String name, int first, int last) throws IOException {
        Path file = current.resolve(name);
        try (var out =
                new SegmentedRaftLogOutputStream(file.toFile(), false, 4096, 4096, ByteBuffer.allocateDirect(4096))) {
            for (int index = first; index <= last; index++) {
                out.write(entry(index));
            }
        }
        return file;
    }

    private Path writeSnapshot(String name) throws IOException {
        Path file = folder.resolve(name);
        Files.createDirectories(file.resolveSibling(""));
        FramedFiles.write(file, SnapshotPiece.FORMAT, List.of());
        return file;
    }

    private CrashRepair.Result repair(boolean sole) throws IOException {
        try (MarkFiles marks = new MarkFiles(folder, "a~1", ASSIGNMENT)) {
            return CrashRepair.repair(folder, marks, sole);
        }
    }

    private List<Long> indexes() throws IOException {
        List<Long> indexes = new ArrayList<>();
        for (LogSegmentFile segment : LogSegmentFile.list(current)) {
            assertEquals(
                    Tail.CLEAN,
                    segment.scan(entry -> indexes.add(entry.getIndex())).tail());
        }
        return indexes;
    }

    private static byte[] flip(byte[] bytes, int bit) {
        byte[] flipped = bytes.clone();
        flipped[bit / 8] = (byte) (flipped[bit / 8] ^ (1 << (bit % 8)));
        return flipped;
    }

    @Test
    void aDirectoryWithoutAMarkOpensIntactAndGetsOne() throws IOException {
        var mark = new ReplicaMark(2, "b~2", 2, 5, Bytes.of(entry(3).toByteArray()));
        assertEquals(new CrashRepair.Result(mark, List.of(), Optional.empty()), repair(true));
        assertEquals(Optional.of(mark), new MarkFiles(folder, "a~1", ASSIGNMENT).read(_ -> {}));
        assertEquals(ALL, indexes());
    }

    @Test
    void aMarkOfVersionOneIsReadByItsOwnerOnly() throws IOException {
        Files.write(
                folder.resolve("mark"),
                HexFormat.of().parseHex("000000122f7b06c5020e06617e310000000406627e32040a0209"));
        assertEquals(
                Optional.of(new ReplicaMark(2, "b~2", 2, 5, Bytes.of(new byte[] {9}))),
                new MarkFiles(folder, "a~1", ASSIGNMENT).read(_ -> {}));
        assertEquals(Optional.empty(), new MarkFiles(folder, "a~2", ASSIGNMENT).read(_ -> {}));
        assertEquals(Optional.empty(), new MarkFiles(folder, "a~1", new ReplicaAssignment(0, 3, 9)).read(_ -> {}));
    }

    @Test
    void noFlippedBitBeforeTheLastEntryIsMistakenForATornWrite() throws IOException {
        byte[] whole = Arrays.copyOf(Files.readAllBytes(open), 4096);
        int lastEntry = (int) Files.size(open) - (entry(5).getSerializedSize() + 5);
        for (int bit = 0; bit < 8 * lastEntry; bit++) {
            Files.write(open, flip(whole, bit));
            assertEquals(
                    Tail.DAMAGED,
                    LogSegmentFile.list(current).getLast().scan(_ -> {}).tail(),
                    "bit " + bit);
        }
    }

    @Test
    void anyDamageToAnAcknowledgedEntryIsALossThatOutlivesARestart() throws IOException {
        repair(false);
        byte[] whole = Files.readAllBytes(open);
        for (int at = 0; at < whole.length; at += 3) {
            for (byte[] damaged : List.of(flip(whole, 8 * at + 6), Arrays.copyOf(whole, at))) {
                Files.write(open, damaged);
                assertTrue(repair(false).loss().isPresent(), "byte " + at);
                CrashRepair.Result again = repair(false);
                assertTrue(again.loss().isPresent());
                assertEquals(TermIndex.valueOf(2, 5), again.mark().last());
                assertNotEquals(ALL, indexes());
            }
        }
    }

    @Test
    void aTornWriteIsDroppedWithOrWithoutAMark() throws IOException {
        for (int seed = 0; seed < 20; seed++) {
            if (seed % 2 == 0) {
                Files.deleteIfExists(folder.resolve("mark"));
                FileUtils.deleteFully(directory.resolve("marks"));
            }
            ReplicaDamage.tearWrite(directory, new Random(seed));
            assertEquals(Optional.empty(), repair(true).loss());
            assertEquals(ALL, indexes());
        }
    }

    @Test
    void aDamagedClosedSegmentEndsTheLogAndIsSetAside() throws IOException {
        repair(false);
        Path closed = current.resolve("log_0-2");
        byte[] damaged = flip(Files.readAllBytes(closed), 8 * (int) Files.size(closed) - 1);
        Files.write(closed, damaged);
        assertTrue(repair(false).findings().getFirst().startsWith(closed + " is damaged at byte"));
        assertEquals(List.of(0L, 1L), indexes());
        assertArrayEquals(damaged, Files.readAllBytes(folder.resolve("damaged/log_0-2")));
        assertTrue(Files.exists(folder.resolve("damaged/log_inprogress_3")));
    }

    @Test
    void aLostLogIsNoticedWithoutAMark() throws IOException {
        ReplicaDamage.DELETION.apply(directory, ReplicaDamage.Target.ALL_SEGMENTS, new Random(0));
        assertThrows(IOException.class, () -> repair(true));
        assertEquals(ReplicaMark.UNKNOWN, repair(false).mark().last());
    }

    @Test
    void theOuterMarkSurvivesTheLossOfTheDirectory() throws IOException {
        ReplicaMark mark = repair(false).mark();
        ReplicaDamage.DELETION.apply(directory, ReplicaDamage.Target.SHARD_CONTENT, new Random(0));
        assertEquals(5, RaftHost.acknowledgedIndex(folder));
        CrashRepair.Result result = repair(false);
        assertEquals(mark, result.mark());
        assertTrue(result.loss().isPresent());
    }

    @Test
    void theVoteAndTheMembersAreRestored() throws IOException {
        repair(true);
        for (String vote : List.of("term=0\nvotedFor=b~2\n", "term=2\nvotedFor=c~2\n", "term=2\nvoted", "\\u")) {
            Files.writeString(current.resolve("raft-meta"), vote);
            Files.write(current.resolve("raft-meta.conf"), entry(1).toByteArray());
            assertEquals(2, repair(true).findings().size());
            assertTrue(Files.readAllLines(current.resolve("raft-meta"), UTF_8)
                    .containsAll(List.of("term=2", "votedFor=b~2")));
            assertArrayEquals(entry(3).toByteArray(), Files.readAllBytes(current.resolve("raft-meta.conf")));
        }
    }

    @Test
    void aSoleReplicaThatHasLostEntriesStopsAndChangesNothing() throws IOException {
        repair(true);
        byte[] damaged = flip(Files.readAllBytes(open), 8 * 10);
        Files.write(open, damaged);
        String message = String.valueOf(
                assertThrows(IOException.class, () -> repair(true)).getMessage());
        assertTrue(message.startsWith("it holds entries up to 2 but has acknowledged entry 5"), message);
        assertArrayEquals(damaged, Files.readAllBytes(open));
    }

    @Test
    void aSoleReplicaRestoresItsLastEntryFromTheCopy() throws IOException {
        repair(true);
        new LastEntryCopy(folder).write(entry(5));
        Files.write(open, Arrays.copyOf(Files.readAllBytes(open), (int) Files.size(open) - 2));
        assertEquals(Optional.empty(), repair(true).loss());
        assertEquals(ALL, indexes());
    }

    @Test
    void aDamagedSnapshotIsNoLossWhileTheLogIsComplete() throws IOException {
        repair(true);
        Path snapshot = Files.write(writeSnapshot("sm/snapshot.2_4"), new byte[3]);
        assertEquals(List.of(snapshot + " is damaged"), repair(true).findings());
        assertFalse(Files.exists(snapshot));
        assertEquals(ALL, indexes());
    }

    @Test
    void aLogThatEndsBeforeTheSnapshotIsDeleted() throws IOException {
        writeSnapshot("sm/snapshot.2_9");
        assertEquals(TermIndex.valueOf(2, 9), repair(true).mark().last());
        assertEquals(List.of(), indexes());
    }

    @Test
    void theOldSnapshotReturnsAfterACrashBetweenTheRenames() throws IOException {
        Files.delete(folder.resolve("sm"));
        writeSnapshot("sm.tmp2026/snapshot.2_4");
        repair(true);
        assertTrue(Files.exists(folder.resolve("sm/snapshot.2_4")));
    }
}
