package io.murmur.sidecar.feature.admin;

import io.murmur.config.Capacity;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import io.murmur.sidecar.trust.authority.KeyPermit;
import org.jspecify.annotations.Nullable;

/**
 * The value of an agent's entry about the swarm's capacity.
 *
 * @param setMillis when the capacity was set. A copy keeps this time, so that it outranks no later change
 * @param permit null unless the swarm requires one
 */
record CapacityRecord(
        Capacity capacity, long setMillis, @Nullable KeyPermit permit) {
    private static final int FORMAT = 1;

    Bytes encode() {
        return new RecordWriter()
                .u8(FORMAT)
                .u64(capacity.entryBytes())
                .u64(capacity.contentBytes())
                .u64(setMillis)
                .sized(permit == null ? Bytes.NONE : permit.encode())
                .toBytes();
    }

    /** Decodes a value, or returns null if it is malformed. */
    static @Nullable CapacityRecord read(Bytes bytes) {
        RecordReader from = RecordReader.ofFormat(FORMAT, bytes);
        long entryBytes = from.u64();
        long contentBytes = from.u64();
        long setMillis = from.u64();
        KeyPermit permit = KeyPermit.read(from.sized(KeyPermit.BYTES));
        return from.isComplete() && setMillis > 0 && Capacity.isValid(entryBytes, contentBytes)
                ? new CapacityRecord(new Capacity(entryBytes, contentBytes), setMillis, permit)
                : null;
    }
}
