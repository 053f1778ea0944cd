package io.murmur.protocol.path;

import io.murmur.protocol.roster.Address;

/** The addresses of one IP version that share their first {@code prefixBits} with {@code address}. */
public record Subnet(Address address, int prefixBits) {
    public boolean contains(Address other) {
        int shared = address.high() != other.high()
                ? Long.numberOfLeadingZeros(address.high() ^ other.high())
                : Long.SIZE + Long.numberOfLeadingZeros(address.low() ^ other.low());
        return shared >= prefixBits + (address.isIpv4() ? 96 : 0);
    }
}
