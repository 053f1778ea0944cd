package io.murmur.hierarchical.tree.model;

import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Zone;
import java.util.Comparator;

/**
 * An agent's location, ordered by zone and then by address. Adjacent locations are assumed to be close in the network.
 */
public record Location(Zone zone, Address address) implements Comparable<Location> {
    private static final Comparator<Location> ORDER =
            Comparator.comparing(Location::zone).thenComparing(Location::address);

    public static Location of(Member member) {
        return new Location(member.zone(), member.address());
    }

    @Override
    public int compareTo(Location other) {
        return ORDER.compare(this, other);
    }
}
