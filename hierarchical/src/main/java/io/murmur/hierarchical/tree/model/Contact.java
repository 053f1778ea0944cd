package io.murmur.hierarchical.tree.model;

import io.murmur.protocol.roster.Address;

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
}
