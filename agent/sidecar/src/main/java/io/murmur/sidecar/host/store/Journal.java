package io.murmur.sidecar.host.store;

import io.murmur.disk.DurableFiles;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.util.ArrayList;
import java.util.List;
import java.util.zip.CRC32C;
import org.h2.mvstore.DataUtils;
import org.h2.store.fs.FilePath;
import org.jspecify.annotations.Nullable;

/**
 * The changes since the last commit of a {@link StoreFile}. A record costs one write and one sync, where a commit
 * rewrites pages and syncs twice. Each record has the id that the commit names, so the file is overwritten from its
 * start after the next one. Not thread-safe.
 */
final class Journal {
    static final int BYTES_MAX = 1 << 20;

    /** Zeros are written ahead, because a sync is twice as fast if the file's length stays. */
    private static final int GROWTH_BYTES = 1 << 15;

    /** The checksum of all that follows, the id, and the length of the record. */
    private static final int HEADER_BYTES = Integer.BYTES + Long.BYTES + Integer.BYTES;

    /** Set in a record's length if all earlier records were synced when it was written. */
    private static final int FOLLOWS_SYNC = 1 << 31;

    /** Sets a key of one of the file's maps, or removes it if the value is empty. */
    record Change(int map, ByteBuffer key, ByteBuffer value) {
        int length() {
            return 2 + Integer.BYTES + key.capacity() + value.capacity();
        }
    }

    private final DataDirectory dataDir;
    private @Nullable FileChannel channel;
    private int position;
    private int length;
    private boolean synced = true;

    Journal(DataDirectory dataDir) {
        this.dataDir = dataDir;
    }

    /** Reads the records with an id, up to the first other or incomplete one. */
    List<Change> read(long id) throws IOException {
        List<Change> changes = new ArrayList<>();
        if (Files.notExists(dataDir.journal()) || Files.size(dataDir.journal()) < HEADER_BYTES) {
            return changes;
        }
        ByteBuffer file;
        try (FileChannel earlier = open()) {
            file = ByteBuffer.allocate((int) Math.min(earlier.size(), BYTES_MAX));
            DataUtils.readFully(earlier, 0, file);
            if (startsWithRecord(file, id)) {
                earlier.force(false); // the process may have crashed before its sync
            }
        }
        while (startsWithRecord(file, id)) {
            ByteBuffer record = take(file, recordLength(file)).position(HEADER_BYTES);
            while (record.hasRemaining()) {
                changes.add(new Change(record.get(), take(record, record.get()), take(record, record.getInt())));
            }
            file = file.slice();
        }
        requireNoneSynced(file, id);
        return changes;
    }

    /** A power cut can tear only what was not synced. Anything else has lost writes that were acknowledged. */
    private static void requireNoneSynced(ByteBuffer rest, long id) throws IOException {
        for (int at = 1; at + HEADER_BYTES <= rest.limit(); at++) {
            if (rest.getLong(at + Integer.BYTES) == id
                    && (rest.getInt(at + Integer.BYTES + Long.BYTES) & FOLLOWS_SYNC) != 0
                    && startsWithRecord(rest.slice(at, rest.limit() - at), id)) {
                throw new IOException("agent.journal is damaged. Move it away to start without the last second of"
                        + " writes before the crash, which other members may have");
            }
        }
    }

    private static boolean startsWithRecord(ByteBuffer file, long id) {
        return file.remaining() >= HEADER_BYTES
                && file.getLong(Integer.BYTES) == id
                && recordLength(file) >= HEADER_BYTES
                && recordLength(file) <= file.remaining()
                && file.getInt(0) == checksum(file);
    }

    private static int recordLength(ByteBuffer record) {
        return record.getInt(Integer.BYTES + Long.BYTES) & ~FOLLOWS_SYNC;
    }

    private static int checksum(ByteBuffer record) {
        CRC32C crc = new CRC32C();
        crc.update(record.slice(Integer.BYTES, recordLength(record) - Integer.BYTES));
        return (int) crc.getValue();
    }

    private static ByteBuffer take(ByteBuffer from, int count) {
        byte[] bytes = new byte[count];
        from.get(bytes);
        return ByteBuffer.wrap(bytes);
    }

    /** Writes changes as one record, which is durable after the next sync. Returns false if it does not fit. */
    boolean append(long id, List<Change> added) throws IOException {
        int bytes = HEADER_BYTES + added.stream().mapToInt(Change::length).sum();
        int end = position + bytes;
        if (end > BYTES_MAX) {
            return false;
        }
        int padded = end <= length ? end : Math.ceilDiv(end, GROWTH_BYTES) * GROWTH_BYTES;
        ByteBuffer record = ByteBuffer.allocate(padded - position);
        record.putInt(0).putLong(id).putInt(synced ? bytes | FOLLOWS_SYNC : bytes);
        for (Change change : added) {
            record.put((byte) change.map)
                    .put((byte) change.key.capacity())
                    .put(change.key.duplicate().clear());
            record.putInt(change.value.capacity()).put(change.value.duplicate().clear());
        }
        if (channel == null) {
            DataDirectory.touch(dataDir.journal());
            DurableFiles.sync(dataDir.path());
            channel = open();
        }
        DataUtils.writeFully(
                channel, position, record.putInt(0, checksum(record)).clear());
        position = end;
        length = Math.max(length, padded);
        synced = false;
        return true;
    }

    private FileChannel open() throws IOException {
        return FilePath.get(dataDir.name(dataDir.journal())).open("rw");
    }

    void sync() throws IOException {
        if (!synced && channel != null) {
            channel.force(false);
            synced = true;
        }
    }

    /** Starts again at the file's start. The next record must follow a synced commit with all changes and a new id. */
    void rewind() throws IOException {
        sync(); // H2 may commit a part of the changes, which only a replay completes
        position = 0;
    }

    void close() {
        try {
            if (channel != null) {
                channel.close();
            }
        } catch (IOException _) {
            // what was not synced may be lost anyway
        }
    }
}
