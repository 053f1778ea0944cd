package io.murmur.sidecar.trust.authority;

import io.murmur.config.Capacity;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.nio.file.Files;
import java.nio.file.Path;
import org.jspecify.annotations.Nullable;

/**
 * The capacity that the first issuers of a swarm publish, unless it has one.
 *
 * @param entryBytes 0 for what the issuer's heap holds, which only the running agent knows
 */
public record InitialCapacity(long entryBytes) {
    /** The name of the file in the data directory. */
    public static final String NAME = "initial.capacity";

    private static final int FORMAT = 1;

    /** Returns the content of the file in a data directory, or null if there is none. */
    public static @Nullable InitialCapacity savedIn(String dataDir) throws SwarmFileException {
        Path file = Path.of(dataDir, NAME);
        return dataDir.isEmpty() || !Files.exists(file) ? null : SwarmFile.CAPACITY.read(file);
    }

    public Capacity orElse(Capacity ofHeap) {
        return entryBytes == 0 ? ofHeap : Capacity.of(entryBytes);
    }

    Bytes encode() {
        return new RecordWriter().u8(FORMAT).u64(entryBytes).toBytes();
    }

    static @Nullable InitialCapacity read(Bytes bytes) {
        RecordReader from = RecordReader.ofFormat(FORMAT, bytes);
        long entryBytes = from.u64();
        return from.isComplete() && (entryBytes == 0 || Capacity.isValid(entryBytes, 0))
                ? new InitialCapacity(entryBytes)
                : null;
    }
}
