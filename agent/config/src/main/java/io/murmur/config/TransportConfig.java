package io.murmur.config;

/**
 * The UDP transport.
 *
 * @param sockets the socket implementation
 * @param mtu the maximum UDP payload of a datagram
 * @param receiveBuffer the requested size of the socket's receive buffer
 * @param sendBuffer the requested size of the socket's send buffer
 * @param datagramsMax the send limit per gossip interval in a flat swarm; a tree has its own
 */
public record TransportConfig(Sockets sockets, Size mtu, Size receiveBuffer, Size sendBuffer, int datagramsMax)
        implements Config.Section {
    /** A datagram must fit an entry with the longest key. */
    private static final int MTU_MIN = 1_200;

    private static final int MTU_MAX = 2_000;

    public TransportConfig {
        Check.that(
                mtu.bytes() >= MTU_MIN && mtu.bytes() <= MTU_MAX, "mtu must be " + MTU_MIN + "B to " + MTU_MAX + "B");
        Check.that(
                Math.max(receiveBuffer.bytes(), sendBuffer.bytes()) <= Integer.MAX_VALUE,
                "receiveBuffer and sendBuffer must be below 2GiB");
        Check.that(datagramsMax >= 1, "datagramsMax must be at least 1");
    }
}
