package io.murmur.hierarchical.tree.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;

import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Zone;
import java.util.List;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Combinators;
import net.jqwik.api.ForAll;
import net.jqwik.api.From;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.Size;

/** A split puts every location on exactly one side, and keeps neighbours together. */
class SideProperties {
    @Provide
    Arbitrary<Location> locations() {
        Arbitrary<Long> halves =
                Arbitraries.oneOf(Arbitraries.longs(), Arbitraries.longs().between(-2, 2));
        Arbitrary<Zone> zones =
                Arbitraries.of("", "a", "a/b", "a/c", "a-b", "b").map(Zone::new);
        return Combinators.combine(zones, halves, halves, Arbitraries.integers().between(0, 0xFFFF))
                .as((zone, high, low, port) -> new Location(zone, new Address(high, low, port)));
    }

    @Property
    void everyLocationIsOnExactlyOneSide(@ForAll("locations") Location pivot, @ForAll("locations") Location location) {
        boolean lower = new Side(pivot, false).holds(location);
        boolean upper = new Side(pivot, true).holds(location);
        assertNotEquals(lower, upper);
    }

    @Property
    void theSidesAreTheListCutAtThePivot(@ForAll @Size(min = 1, max = 40) List<@From("locations") Location> all) {
        List<Location> sorted = all.stream().distinct().sorted().toList();
        int half = sorted.size() / 2;
        Side upper = new Side(sorted.get(half), true);
        assertEquals(
                sorted.subList(half, sorted.size()),
                sorted.stream().filter(upper::holds).toList());
    }
}
