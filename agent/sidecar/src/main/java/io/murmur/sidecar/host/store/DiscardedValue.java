package io.murmur.sidecar.host.store;

import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Limits;
import java.nio.ByteBuffer;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * A value that left the state after an absence. It is stored as the time (8 bytes), the entry and any expiry record.
 *
 * @param expiry the record of its TTL
 * @param sinceMillis when it was discarded, by the wall clock
 */
public record DiscardedValue(Entry entry, @Nullable Entry expiry, long sinceMillis) {
    /** Returns the entries to restore. The record is first, so that the value never lacks its TTL. */
    public List<Entry> entries() {
        return expiry == null ? List.of(entry) : List.of(expiry, entry);
    }

    long memoryBytes() {
        return entries().stream()
                .mapToLong(each -> Limits.memoryBytes(1, each.accountedLength()))
                .sum();
    }

    byte[] encode() {
        byte[] rest = expiry == null ? new byte[0] : expiry.encode();
        return ByteBuffer.allocate(Long.BYTES + entry.encodedLength() + rest.length)
                .putLong(sinceMillis)
                .put(entry.encode())
                .put(rest)
                .array();
    }

    static DiscardedValue decode(byte[] bytes, Hasher hasher) throws CorruptException {
        Entry entry = entryAt(bytes, Long.BYTES, hasher);
        int end = Long.BYTES + entry.encodedLength();
        return new DiscardedValue(
                entry,
                end == bytes.length ? null : entryAt(bytes, end, hasher),
                ByteBuffer.wrap(bytes).getLong());
    }

    private static Entry entryAt(byte[] bytes, int at, Hasher hasher) throws CorruptException {
        int length = at < bytes.length ? Entry.peekLength(bytes, at, bytes.length - at) : -1;
        if (length > 0
                && Entry.decode(bytes, at, length, hasher, Limits.DEFAULT)
                        instanceof Entry.Decoding.Decoded(Entry entry)) {
            return entry;
        }
        throw new CorruptException("it contains a malformed discarded value");
    }
}
