package io.murmur.protocol.path;

import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Endpoint;

/**
 * An address, and the way to it or from it.
 *
 * @param relayed whether the datagram travels in {@link Frame}s
 */
public record Route(Address address, boolean relayed) implements Endpoint {}
