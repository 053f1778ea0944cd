package io.murmur.protocol.roster;

/**
 * The source or destination of a datagram. A host may pass its own handle as a source, and gets it back with the
 * responses, so most datagrams need no {@link Address}. A handle is valid only during its input.
 */
public interface Endpoint {
    /** Returns the address, which may be retained. */
    Address address();
}
