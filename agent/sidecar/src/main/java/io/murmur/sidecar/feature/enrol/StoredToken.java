package io.murmur.sidecar.feature.enrol;

import io.murmur.disk.DurableFiles;
import io.murmur.disk.Readers;
import io.murmur.protocol.identity.SignatureCheck;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.sidecar.api.http.Encodings;
import java.io.IOException;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardOpenOption;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.SequencedMap;

/**
 * One join token on an issuer's disk: a snapshot of its record, and a log of the agents that it enrolled here. A change
 * is on disk before its method returns. Not thread-safe.
 *
 * <pre>
 * ID.record   the record, and how many ids of the log it has counted (u32, or -1 without a log)
 * ID.token    format u8, public key 32 bytes, end u64, uses u32, then each agent's id (u64, 0 if its use was returned)
 * </pre>
 */
final class StoredToken {
    static final String SNAPSHOT = ".record";
    static final String LOG = ".token";

    private static final int LOG_FORMAT = 1;
    private static final int HEADER_BYTES = 1 + SignatureCheck.PUBLIC_KEY_BYTES + Long.BYTES + Integer.BYTES;
    private static final int NO_LOG = -1;

    private final Path directory;
    private final String name;

    /** The position of each agent in the log. */
    private final SequencedMap<Long, Integer> agents = new LinkedHashMap<>();

    private TokenRecord record;
    private int logged = NO_LOG;

    private StoredToken(Path directory, TokenRecord record) {
        this.directory = directory;
        this.name = Encodings.hex(record.terms().id());
        this.record = record;
    }

    static StoredToken create(Path directory, TokenRecord record) throws IOException {
        DurableFiles.createDirectories(directory);
        StoredToken token = new StoredToken(directory, record);
        // The snapshot comes first: a log alone is a token of release 0.3, which is bound to no authority.
        token.save(record);
        TokenTerms terms = record.terms();
        if (terms.isLimited() && !record.isDeleted()) {
            token.replace(
                    LOG,
                    new RecordWriter()
                            .u8(LOG_FORMAT)
                            .bytes(terms.key())
                            .u64(terms.untilMillis())
                            .u32(terms.uses()));
            token.logged = 0;
            token.save(record);
        }
        return token;
    }

    /** Loads a token of the issuer {@code self}. One of release 0.3 is bound to {@code authority}. */
    static StoredToken load(Path directory, String name, long self, long authority) throws IOException {
        Path snapshot = directory.resolve(name + SNAPSHOT);
        StoredToken token;
        if (Files.exists(snapshot)) {
            RecordReader from = new RecordReader(Bytes.of(Files.readAllBytes(snapshot)));
            token = new StoredToken(directory, TokenRecord.read(from));
            token.logged = from.u32();
            require(from.isComplete() && token.name.equals(name));
            if (token.logged != NO_LOG) {
                token.replay(self);
            }
        } else {
            RecordReader from = new RecordReader(Bytes.of(Files.readAllBytes(directory.resolve(name + LOG))));
            require(from.u8() == LOG_FORMAT);
            TokenTerms terms = new TokenTerms(
                    from.bytes(SignatureCheck.PUBLIC_KEY_BYTES), authority, from.u64(), from.u32(), false);
            token = new StoredToken(directory, TokenRecord.of(terms));
            require(token.name.equals(name));
            token.logged = 0;
            token.replay(self);
            token.save(token.record);
        }
        return token;
    }

    private void replay(long self) throws IOException {
        ByteBuffer log = ByteBuffer.wrap(Files.readAllBytes(file(LOG)));
        // A crash can leave part of an id. No passport was returned for it, and the next use overwrites it.
        int ids = Math.floorDiv(log.limit() - HEADER_BYTES, Long.BYTES);
        require(logged >= 0 && ids >= logged);
        for (int at = 0; at < ids; at++) {
            agents.put(log.getLong(HEADER_BYTES + at * Long.BYTES), at);
        }
        agents.remove(0L);
        record = record.counted(self, ids - logged, 0);
        logged = ids;
    }

    private static void require(boolean condition) throws IOException {
        if (!condition) {
            throw new IOException("it is damaged");
        }
    }

    TokenRecord record() {
        return record;
    }

    boolean hasEnrolled(long agent) {
        return agents.containsKey(agent);
    }

    /** Returns the length of the log. */
    int logged() {
        return Math.max(0, logged);
    }

    /** Returns the last agents in the log. */
    List<Long> recent() {
        return agents.reversed().keySet().stream().limit(TokenReport.RECENT_MAX).toList();
    }

    /** Replaces the record. A deleted token loses its log. */
    void update(TokenRecord next) throws IOException {
        if (next.isDeleted() && logged != NO_LOG) {
            dropLog(next);
        } else if (!next.equals(record)) {
            save(next);
        }
    }

    /** Counts a use, and logs its agent if {@code remember} is set. */
    void take(long self, long agent, boolean remember) throws IOException {
        if (remember && logged != NO_LOG) {
            writeId(logged, agent);
            agents.put(agent, logged++);
            record = record.counted(self, 1, 0);
        } else {
            save(record.counted(self, 1, 0));
        }
    }

    /** Returns the use of an agent, if it is in the log. A crash in between loses the use, and never returns it twice. */
    void giveBack(long self, long agent) throws IOException {
        Integer position = agents.get(agent);
        if (position != null) {
            writeId(position, 0);
            agents.remove(agent);
            save(record.counted(self, 0, 1));
        }
    }

    /** Forgets the enrolled agents, and keeps their number. */
    void dropLog() throws IOException {
        if (logged != NO_LOG) {
            dropLog(record);
        }
    }

    private void dropLog(TokenRecord next) throws IOException {
        replace(SNAPSHOT, next.write().u32(NO_LOG));
        record = next;
        logged = NO_LOG;
        agents.clear();
        Files.deleteIfExists(file(LOG));
    }

    void erase() throws IOException {
        Files.deleteIfExists(file(LOG));
        DurableFiles.sync(directory); // a log without its snapshot would bring the token back
        Files.deleteIfExists(file(SNAPSHOT));
    }

    private void save(TokenRecord next) throws IOException {
        replace(SNAPSHOT, next.write().u32(logged));
        record = next;
    }

    private void writeId(int position, long agent) throws IOException {
        try (FileChannel log = FileChannel.open(file(LOG), StandardOpenOption.WRITE)) {
            log.position(HEADER_BYTES + (long) position * Long.BYTES);
            ByteBuffer bytes = ByteBuffer.allocate(Long.BYTES).putLong(0, agent);
            while (bytes.hasRemaining()) {
                log.write(bytes);
            }
            log.force(true);
        }
    }

    private void replace(String suffix, RecordWriter content) throws IOException {
        DurableFiles.replace(file(suffix), content.toArray(), Readers.ALL);
    }

    private Path file(String suffix) {
        return directory.resolve(name + suffix);
    }
}
