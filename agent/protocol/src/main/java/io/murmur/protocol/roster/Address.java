package io.murmur.protocol.roster;

/**
 * An agent's IP address and UDP port. IPv4 uses the mapped form {@code ::ffff:a.b.c.d}.
 *
 * <p>A <i>relayed</i> address names a slot at a relay. It lies in unassigned IPv6 space, so it fits wherever an address
 * does: the relay's address with bit 126 inverted, and the slot as its port. An IPv4 relay's port is in {@code high}.
 *
 * @param high the upper 64 bits of the address
 * @param low the lower 64 bits of the address
 * @param port 0 to 65,535
 */
public record Address(long high, long low, int port) implements Endpoint, Comparable<Address> {
    /** The encoded length in bytes. */
    public static final int BYTES = 18;

    private static final long RELAYED = 1L << 62;

    /** An IPv6 address leaves no room for the relay's port. */
    private static final int IPV6_RELAY_PORT = 7946;

    public Address {
        if (port < 0 || port > 0xFFFF) {
            throw new IllegalArgumentException("port " + port + " is not in 0..65535");
        }
    }

    @Override
    public Address address() {
        return this;
    }

    /** Returns whether this is an IPv4 address. */
    public boolean isIpv4() {
        return high == 0 && low >>> Integer.SIZE == 0xFFFF;
    }

    /** Returns whether another address is in the same /24 of IPv4, or /64 of IPv6. */
    public boolean isNear(Address other) {
        return high == other.high && (high != 0 || low >>> Byte.SIZE == other.low >>> Byte.SIZE);
    }

    public boolean isRelayed() {
        return (high ^ (high << 1)) < 0;
    }

    /** Returns whether a relayed address can name a relay at this address. */
    public boolean hasSlots() {
        return !isRelayed() && slot(1).relay().equals(this);
    }

    /** Returns the relayed address of a slot at this address. */
    public Address slot(int slot) {
        return new Address((high == 0 ? port : high) ^ RELAYED, low, slot);
    }

    /** Returns the relay of a relayed address, and otherwise this address. */
    public Address relay() {
        if (!isRelayed()) {
            return this;
        }
        long rest = high ^ RELAYED;
        return rest >>> Short.SIZE == 0 ? new Address(0, low, (int) rest) : new Address(rest, low, IPV6_RELAY_PORT);
    }

    /**
     * Orders by address, then by port, so that agents in the same subnet, or with the same relay, are adjacent. A split
     * of their group then keeps them together.
     */
    @Override
    public int compareTo(Address other) {
        int byRelay = relay().compareBits(other.relay());
        return byRelay != 0 ? byRelay : compareBits(other);
    }

    private int compareBits(Address other) {
        int byHigh = Long.compareUnsigned(high, other.high);
        int byLow = byHigh != 0 ? byHigh : Long.compareUnsigned(low, other.low);
        return byLow != 0 ? byLow : Integer.compare(port, other.port);
    }
}
