package io.murmur.crdt.counter;

import io.murmur.protocol.merkle.Hasher;
import java.nio.charset.StandardCharsets;

/**
 * The record of an addition that had an id.
 *
 * @param fingerprint 64 bits of the hash of the counter's name and the id
 */
record Receipt(long fingerprint, long amount) {
    static Receipt of(String name, String id, long amount, Hasher hasher) {
        byte[] bytes = (name + '\0' + id).getBytes(StandardCharsets.UTF_8);
        return new Receipt(hasher.value(bytes, 0, bytes.length).prefix(), amount);
    }
}
