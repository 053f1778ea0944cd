package io.murmur.sidecar.feature.enrol;

import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.voting.epoch.EpochVoter;
import java.io.IOException;
import java.lang.System.Logger;
import java.nio.ByteBuffer;
import java.nio.channels.FileChannel;
import java.nio.file.DirectoryIteratorException;
import java.nio.file.DirectoryStream;
import java.nio.file.Files;
import java.nio.file.Path;
import java.nio.file.StandardCopyOption;
import java.nio.file.StandardOpenOption;
import java.util.Comparator;
import java.util.HashMap;
import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import org.jspecify.annotations.Nullable;

/**
 * An issuer's join tokens. Every change is on disk before its method returns. Thread-safe.
 *
 * <pre>
 * file ID.token   format u8, public key 32 bytes, end u64, uses u32, then the id (u64) of each enrolled agent
 * </pre>
 */
final class JoinTokens {
    static final int TOKENS_MAX = 256;

    /** The limit for all tokens together. Each use takes about 60 bytes of memory. */
    static final int USES_MAX = 100_000;

    private static final Logger LOG = System.getLogger("io.murmur.sidecar.enrol.JoinTokens");
    private static final int FORMAT = 1;
    private static final int HEADER_BYTES = 1 + EpochVoter.KEY_BYTES + Long.BYTES + Integer.BYTES;
    private static final String SUFFIX = ".token";

    private final Path directory;
    private final Map<Long, Stored> tokens = new HashMap<>();

    /**
     * What the issuer knows of a token.
     *
     * @param key verifies the requests that were signed with the token
     * @param untilMillis its end, exclusive, in milliseconds since 1970
     * @param uses how many agents it may enrol
     * @param used how many it has enrolled
     */
    record Status(long id, Bytes key, long untilMillis, int uses, int used) {}

    private record Stored(Bytes key, long untilMillis, int uses, Set<Long> agents) {
        Status status() {
            return new Status(OwnerKey.idOf(key), key, untilMillis, uses, agents.size());
        }
    }

    /** Loads the tokens in a directory, which need not exist. A token whose file is unreadable enrols nobody. */
    JoinTokens(Path directory) {
        this.directory = directory;
        if (Files.notExists(directory)) {
            return;
        }
        try (DirectoryStream<Path> files = Files.newDirectoryStream(directory, "*" + SUFFIX)) {
            files.forEach(this::load);
        } catch (IOException | DirectoryIteratorException e) {
            LOG.log(Logger.Level.WARNING, "cannot read the join tokens in " + directory + ": " + e);
        }
    }

    private void load(Path file) {
        try {
            byte[] bytes = Files.readAllBytes(file);
            RecordReader from = new RecordReader(Bytes.of(bytes));
            from.check(from.u8() == FORMAT);
            Stored token = new Stored(from.bytes(EpochVoter.KEY_BYTES), from.u64(), from.u32(), new HashSet<>());
            token.agents.addAll(from.list((bytes.length - HEADER_BYTES) / Long.BYTES, RecordReader::u64));
            // A crash can leave part of an id. No passport was returned for it, and the next use overwrites it.
            Bytes _ = from.bytes((bytes.length - HEADER_BYTES) % Long.BYTES);
            if (!from.isComplete() || !file.equals(file(OwnerKey.idOf(token.key)))) {
                throw new IOException("it is damaged");
            }
            tokens.put(OwnerKey.idOf(token.key), token);
        } catch (IOException e) {
            LOG.log(Logger.Level.WARNING, "ignored the join token in " + file + ": " + e.getMessage());
        }
    }

    /** Adds a token, and removes the expired ones. Returns null if that would exceed a limit. */
    synchronized @Nullable Status add(Bytes key, long untilMillis, int uses, long nowMillis) throws IOException {
        for (Status token : list()) {
            if (token.untilMillis <= nowMillis) {
                var _ = delete(token.id);
            }
        }
        if (tokens.size() >= TOKENS_MAX
                || tokens.values().stream().mapToLong(Stored::uses).sum() + uses > USES_MAX) {
            return null;
        }
        long id = OwnerKey.idOf(key);
        Files.createDirectories(directory);
        sync(directory.resolve(".."));
        Path temporary = directory.resolve("new");
        Files.write(
                temporary,
                new RecordWriter()
                        .u8(FORMAT)
                        .bytes(key)
                        .u64(untilMillis)
                        .u32(uses)
                        .toArray(),
                StandardOpenOption.CREATE,
                StandardOpenOption.TRUNCATE_EXISTING,
                StandardOpenOption.SYNC);
        Files.move(temporary, file(id), StandardCopyOption.ATOMIC_MOVE);
        sync(directory);
        tokens.put(id, new Stored(key, untilMillis, uses, new HashSet<>()));
        return find(id);
    }

    synchronized @Nullable Status find(long id) {
        Stored token = tokens.get(id);
        return token == null ? null : token.status();
    }

    /** Returns all tokens, the first to expire first. */
    synchronized List<Status> list() {
        return tokens.values().stream()
                .map(Stored::status)
                .sorted(Comparator.comparingLong(Status::untilMillis))
                .toList();
    }

    /** Deletes a token and returns it, or null if there is none. */
    synchronized @Nullable Status delete(long id) throws IOException {
        Status token = find(id);
        if (token != null) {
            Files.deleteIfExists(file(id));
            sync(directory);
            tokens.remove(id);
        }
        return token;
    }

    /** Records that an agent uses a token, or returns why it may not. An agent counts once, however often it retries. */
    synchronized @Nullable Denial use(long id, long agent, long nowMillis) throws IOException {
        Stored token = tokens.get(id);
        if (token == null) {
            return Denial.UNKNOWN_TOKEN;
        }
        if (nowMillis >= token.untilMillis) {
            return Denial.EXPIRED_TOKEN;
        }
        if (token.agents.contains(agent)) {
            return null;
        }
        if (token.agents.size() >= token.uses) {
            return Denial.EXHAUSTED_TOKEN;
        }
        try (FileChannel file = FileChannel.open(file(id), StandardOpenOption.WRITE)) {
            file.position(HEADER_BYTES + (long) token.agents.size() * Long.BYTES);
            ByteBuffer bytes = ByteBuffer.allocate(Long.BYTES).putLong(0, agent);
            while (bytes.hasRemaining()) {
                file.write(bytes);
            }
            file.force(true);
        }
        token.agents.add(agent);
        return null;
    }

    private Path file(long id) {
        return directory.resolve(Encodings.hex(id) + SUFFIX);
    }

    /** Without this, a power failure could bring back a deleted token. Not every system can sync a directory. */
    private static void sync(Path directory) {
        try (FileChannel channel = FileChannel.open(directory, StandardOpenOption.READ)) {
            channel.force(true);
        } catch (IOException unsupported) {
            return;
        }
    }
}
