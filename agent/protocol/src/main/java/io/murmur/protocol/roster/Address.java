package io.murmur.protocol.roster;

/**
 * An agent's IP address and UDP port. IPv4 uses the mapped form {@code ::ffff:a.b.c.d}. Only the host interprets it.
 *
 * @param high the upper 64 bits of the address
 * @param low the lower 64 bits of the address
 * @param port 0 to 65,535
 */
public record Address(long high, long low, int port) implements Endpoint, Comparable<Address> {
    /** The encoded length in bytes. */
    public static final int BYTES = 18;

    public Address {
        if (port < 0 || port > 0xFFFF) {
            throw new IllegalArgumentException("port " + port + " is not in 0..65535");
        }
    }

    @Override
    public Address address() {
        return this;
    }

    /** Orders by address, then by port, so that agents in the same subnet are adjacent. */
    @Override
    public int compareTo(Address other) {
        int byHigh = Long.compareUnsigned(high, other.high);
        int byLow = byHigh != 0 ? byHigh : Long.compareUnsigned(low, other.low);
        return byLow != 0 ? byLow : Integer.compare(port, other.port);
    }
}
