package io.murmur.ledger.api;

import io.murmur.protocol.wire.Bytes;
import java.util.Optional;

/** The state of one partition of a {@link LedgerMachine}: a sorted map, valid during one command. */
public interface PartitionRecords {

    Optional<Bytes> get(String key);

    void put(String key, Bytes value);

    void delete(String key);

    /** Returns the first record whose key starts with {@code prefix} and is greater than {@code after}. */
    Optional<LedgerValue> next(String prefix, String after);
}
