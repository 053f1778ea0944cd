package io.murmur.ledger.raft;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.Arrays;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.raftlog.segmented.SegmentedRaftLogOutputStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

class CrashRepairTest {

    /** Returns a segment as Ratis writes it. */
    private static byte[] segment(Path file, int entries) throws IOException {
        try (var out =
                new SegmentedRaftLogOutputStream(file.toFile(), false, 4096, 4096, ByteBuffer.allocateDirect(4096))) {
            for (int i = 1; i <= entries; i++) {
                out.write(LogEntryProto.newBuilder().setTerm(1).setIndex(i).build());
            }
        }
        return Files.readAllBytes(file);
    }

    @Test
    void onlyAnEntryThatWasCutShortIsDropped(@TempDir Path folder) throws IOException {
        int two = segment(folder.resolve("two"), 2).length;
        byte[] three = segment(folder.resolve("three"), 3);
        for (int cut = two + 1; cut < three.length; cut++) {
            assertEquals(two, CrashRepair.untornLength(Arrays.copyOf(Arrays.copyOf(three, cut), 4096)));
        }
        assertEquals(4096, CrashRepair.untornLength(Arrays.copyOf(three, 4096)));
        three[two - 1]++;
        assertEquals(4096, CrashRepair.untornLength(Arrays.copyOf(three, 4096)));
    }

    @Test
    void theOldSnapshotReturnsAfterACrashBetweenTheRenames(@TempDir Path folder) throws IOException {
        Files.createFile(Files.createDirectory(folder.resolve("sm.tmp2026")).resolve("snapshot.1_9"));
        CrashRepair.repair(folder);
        assertTrue(Files.exists(folder.resolve("sm/snapshot.1_9")));
    }
}
