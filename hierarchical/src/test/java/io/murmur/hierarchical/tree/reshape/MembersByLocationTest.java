package io.murmur.hierarchical.tree.reshape;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.hierarchical.tree.model.Location;
import io.murmur.hierarchical.tree.reshape.MembersByLocation.Neighbour;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Zone;
import java.util.ArrayList;
import java.util.List;
import org.junit.jupiter.api.Test;

/** A group is split at the widest zone boundary that leaves both halves large enough. */
class MembersByLocationTest {
    /** Returns the split index for pairs of zone and agent count, given in location order. */
    private static int border(Object... zonesAndCounts) {
        List<Neighbour> sorted = new ArrayList<>();
        for (int i = 0; i < zonesAndCounts.length; i += 2) {
            for (int k = 0; k < (int) zonesAndCounts[i + 1]; k++) {
                Address address = new Address(0, sorted.size(), 1);
                sorted.add(new Neighbour(
                        new Contact(sorted.size() + 1, address),
                        new Location(new Zone((String) zonesAndCounts[i]), address)));
            }
        }
        return MembersByLocation.border(sorted);
    }

    @Test
    void splitsInTheMiddleOfASingleZone() {
        assertEquals(65, border("", 129));
        assertEquals(2, border("a", 4));
    }

    @Test
    void splitsAtTheZoneBoundaryNearestTheMiddle() {
        assertEquals(50, border("a", 50, "b", 79));
        assertEquals(70, border("a", 50, "b", 20, "c", 59));
    }

    @Test
    void prefersWideZoneBoundaries() {
        assertEquals(80, border("eu/1", 64, "eu/2", 16, "us/1", 49));
    }

    @Test
    void ignoresBoundariesThatLeaveAHalfTooSmall() {
        assertEquals(65, border("a", 20, "b", 109));
        assertEquals(65, border("a", 109, "b", 20));
    }
}
