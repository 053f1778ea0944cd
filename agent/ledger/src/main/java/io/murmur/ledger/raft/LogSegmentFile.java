package io.murmur.ledger.raft;

import static java.nio.charset.StandardCharsets.US_ASCII;

import io.murmur.ledger.format.FramedFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.Comparator;
import java.util.List;
import java.util.function.Consumer;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.zip.CRC32C;
import org.apache.ratis.proto.RaftProtos.LogEntryProto;
import org.apache.ratis.server.protocol.TermIndex;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedInputStream;
import org.apache.ratis.thirdparty.com.google.protobuf.CodedOutputStream;
import org.jspecify.annotations.Nullable;

/**
 * One segment of Ratis's log: a header, then entries as length, content and CRC-32C, then zeros. Unlike Ratis's own
 * reader, this one reports where damage starts and changes nothing.
 *
 * @param start the index of the first entry
 * @param end the index of the last entry, or {@link Long#MAX_VALUE} for the open segment
 */
public record LogSegmentFile(Path file, long start, long end) {
    static final String OPEN_PREFIX = "log_inprogress_";

    private static final Pattern NAME = Pattern.compile("log_(?:inprogress_)?(\\d{1,18})(?:-(\\d{1,18}))?");
    private static final byte[] HEADER = "RaftLog1".getBytes(US_ASCII);
    private static final int SECTOR_BYTES = 512;

    /** The protobuf tag of the term, which is the first field of every entry. */
    private static final byte TERM_TAG = 8;

    /** What follows the intact entries of a segment. */
    public enum Tail {
        /** Nothing is missing, as far as the file shows. */
        CLEAN,
        /** A last entry lacks its end or a sector, as after an interrupted write. */
        TORN,
        /** Anything else. */
        DAMAGED
    }

    /**
     * The result of reading a segment.
     *
     * @param last the last intact entry, if there is one
     * @param intactBytes the length of the file up to the end of that entry
     */
    public record Scan(@Nullable TermIndex last, int intactBytes, Tail tail) {}

    /** Returns the segments in a replica's directory {@code current}, in log order. */
    public static List<LogSegmentFile> list(Path current) throws IOException {
        List<LogSegmentFile> segments = new ArrayList<>();
        for (Path file : FramedFiles.list(current, "log_")) {
            Matcher name = NAME.matcher(file.toFile().getName());
            if (name.matches()) {
                long end = name.group(2) == null ? Long.MAX_VALUE : Long.parseLong(name.group(2));
                segments.add(new LogSegmentFile(file, Long.parseLong(name.group(1)), end));
            }
        }
        segments.sort(Comparator.comparingLong(LogSegmentFile::start));
        return segments;
    }

    /** Returns the content of a segment with one entry. */
    static byte[] encode(LogEntryProto entry) throws IOException {
        int size = entry.getSerializedSize();
        int covered = CodedOutputStream.computeUInt32SizeNoTag(size) + size;
        byte[] bytes = Arrays.copyOf(HEADER, HEADER.length + covered + Integer.BYTES);
        CodedOutputStream.newInstance(bytes, HEADER.length, covered).writeMessageNoTag(entry);
        ByteBuffer.wrap(bytes).putInt(HEADER.length + covered, checksum(bytes, HEADER.length, covered));
        return bytes;
    }

    public boolean isOpen() {
        return end == Long.MAX_VALUE;
    }

    /** Passes the entries to a reader, up to the first that is not intact. */
    public Scan scan(Consumer<LogEntryProto> reader) throws IOException {
        byte[] bytes = Files.readAllBytes(file);
        boolean hasHeader = Arrays.equals(Arrays.copyOf(bytes, HEADER.length), HEADER);
        int offset = hasHeader ? HEADER.length : 0;
        long next = start;
        LogEntryProto last = null;
        while (hasHeader && next <= end) {
            LogEntryProto entry = entryAt(bytes, offset);
            if (entry == null || entry.getIndex() != next) {
                break;
            }
            reader.accept(entry);
            last = entry;
            offset = (int) claimedEnd(bytes, offset);
            next++;
        }
        boolean incomplete = !isOpen() && next <= end;
        return new Scan(TermIndex.valueOf(last), offset, incomplete ? Tail.DAMAGED : tail(bytes, offset));
    }

    private Tail tail(byte[] bytes, int offset) {
        int written = bytes.length;
        while (written > offset && bytes[written - 1] == 0) {
            written--;
        }
        if (written == offset) {
            return Tail.CLEAN;
        }
        if (!isOpen() || !(claimedEnd(bytes, offset) > written || hasZeroSector(bytes, offset, written))) {
            return Tail.DAMAGED;
        }
        // A damaged length also points beyond the end, but then intact entries follow.
        for (int later = offset + 1; later < written; later++) {
            if (entryAt(bytes, later) != null) {
                return Tail.DAMAGED;
            }
        }
        return Tail.TORN;
    }

    private static boolean hasZeroSector(byte[] bytes, int from, int to) {
        boolean zeros = true;
        for (int i = from; i < to; i++) {
            zeros &= bytes[i] == 0;
            if ((i + 1) % SECTOR_BYTES == 0) {
                if (zeros) {
                    return true;
                }
                zeros = true;
            }
        }
        return false;
    }

    /** Returns where the entry at an offset ends according to its length. */
    private static long claimedEnd(byte[] bytes, int offset) {
        long length = 0;
        int width = 0;
        while (width < 5 && offset + width < bytes.length) {
            byte next = bytes[offset + width];
            length |= (next & 0x7fL) << (7 * width++);
            if (next >= 0) {
                break;
            }
        }
        return length + offset + width + Integer.BYTES;
    }

    private static @Nullable LogEntryProto entryAt(byte[] bytes, int offset) {
        long entryEnd = claimedEnd(bytes, offset);
        if (entryEnd > bytes.length) {
            return null;
        }
        int covered = (int) entryEnd - offset - Integer.BYTES;
        try {
            // The cheap tests come first, because the search for a later entry tries every offset.
            CodedInputStream in = CodedInputStream.newInstance(bytes, offset, covered);
            int size = in.readRawVarint32();
            int content = offset + in.getTotalBytesRead();
            if (size <= 0
                    || bytes[content] != TERM_TAG
                    || ByteBuffer.wrap(bytes).getInt(offset + covered) != checksum(bytes, offset, covered)) {
                return null;
            }
            return LogEntryProto.parser().parseFrom(bytes, content, size);
        } catch (IOException _) {
            return null;
        }
    }

    private static int checksum(byte[] bytes, int offset, int length) {
        CRC32C crc = new CRC32C();
        crc.update(bytes, offset, length);
        return (int) crc.getValue();
    }
}
