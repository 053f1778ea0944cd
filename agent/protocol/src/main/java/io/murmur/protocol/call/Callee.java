package io.murmur.protocol.call;

import io.murmur.protocol.roster.Address;

/**
 * An agent that may take a call.
 *
 * @param selector identifies, for its host, the workers that may take the call; empty for any
 * @param distance nearer callees, which have lower numbers, are tried first
 */
public record Callee(long id, Address address, String selector, int distance) {
    public Callee(long id, Address address) {
        this(id, address, "", 0);
    }
}
