package io.murmur.ledger.raft;

import io.murmur.ledger.format.FramedFiles;
import java.io.IOException;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.zip.CRC32C;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.InvalidProtocolBufferException;
import org.apache.ratis.util.FileUtils;

/** Clears away what a crash leaves in the folder of a replica, where Ratis would refuse to start or waste the disk. */
final class CrashRepair {
    private static final int SEGMENT_HEADER_BYTES = 8;

    private CrashRepair() {}

    /** Deletes unfinished snapshots, which may be what has filled the disk. */
    static void dropDrafts(Path folder) throws IOException {
        FileUtils.deleteFully(folder.resolve("tmp"));
        Files.deleteIfExists(folder.resolve(ShardSnapshots.DRAFT));
    }

    static void repair(Path folder) throws IOException {
        dropDrafts(folder);
        // Ratis installs a snapshot by two renames. Between them there is no folder "sm".
        for (Path old : FramedFiles.list(folder, "sm.tmp")) {
            if (Files.exists(folder.resolve("sm"))) {
                FileUtils.deleteFully(old);
            } else {
                FramedFiles.publish(old, folder.resolve("sm"));
            }
        }
        Path log = folder.resolve("current");
        Files.deleteIfExists(log.resolve("raft-meta.tmp"));
        for (Path segment : FramedFiles.list(log, "log_inprogress_")) {
            try (FileChannel file = FileChannel.open(segment, StandardOpenOption.WRITE)) {
                file.truncate(untornLength(Files.readAllBytes(segment))).force(true);
            }
        }
    }

    /**
     * Returns the length of a segment without a last entry that was only begun. Such an entry ends in the zeros that
     * the file was filled with, and was never acknowledged. Any other damage stays, and Ratis refuses it.
     */
    static int untornLength(byte[] segment) throws IOException {
        int written = segment.length;
        while (written > 0 && segment[written - 1] == 0) {
            written--;
        }
        try {
            for (int start = SEGMENT_HEADER_BYTES; start < written; ) {
                CodedInputStream in = CodedInputStream.newInstance(segment, start, segment.length - start);
                in.skipRawBytes(in.readRawVarint32());
                CRC32C crc = new CRC32C();
                crc.update(segment, start, in.getTotalBytesRead());
                boolean whole = Integer.reverseBytes(in.readFixed32()) == (int) crc.getValue();
                int end = start + in.getTotalBytesRead();
                if (!whole) {
                    return end > written ? start : segment.length;
                }
                start = end;
            }
            return segment.length;
        } catch (InvalidProtocolBufferException _) {
            return segment.length;
        }
    }
}
