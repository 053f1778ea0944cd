package io.murmur.hierarchical.tree.model;

import io.murmur.protocol.roster.Address;
import io.murmur.protocol.wire.RecordReader;

/**
 * An agent and its address.
 *
 * @param id not 0
 */
public record Contact(long id, Address address) {
    public Contact {
        if (id == 0) {
            throw new IllegalArgumentException("agent id must not be 0");
        }
    }

    /** Reads an id and an address. The id 0 marks the input as malformed. */
    public static Contact read(RecordReader from) {
        long id = from.u64();
        from.check(id != 0);
        return new Contact(id == 0 ? 1 : id, from.address());
    }
}
