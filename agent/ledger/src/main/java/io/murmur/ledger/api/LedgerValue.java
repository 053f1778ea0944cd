package io.murmur.ledger.api;

import io.murmur.protocol.wire.Bytes;

/**
 * A key as a step found or left it.
 *
 * @param version 0 if the key is missing; it grows with every write, also across a deletion
 */
public record LedgerValue(String key, Bytes value, long version) {

    public boolean exists() {
        return version != 0;
    }
}
