package io.murmur.ledger.api;

import io.murmur.protocol.wire.Bytes;

/**
 * A key with its value and version.
 *
 * @param version 0 if the key is missing; increases with every write, even across a deletion
 */
public record LedgerValue(String key, Bytes value, long version) {

    public boolean exists() {
        return version != 0;
    }
}
