package io.murmur.hierarchical.tree.wire;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;

import java.util.Arrays;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.LongRange;
import net.jqwik.api.constraints.Size;

class IdsProperties {
    /** A small domain, so that duplicates occur. */
    @Property
    void idsAreDifferentAndNoneIsZero(@ForAll @Size(max = 8) @LongRange(min = -9, max = 9) long[] ids) {
        boolean good = Arrays.stream(ids).distinct().count() == ids.length
                && Arrays.stream(ids).allMatch(id -> id != 0);
        assertEquals(good, Ids.areDistinct(ids));
    }

    /** A roster sorts ids as unsigned, so negative ones come last. */
    @Property
    void acceptsAndSortsIdsInRosterOrder(@ForAll @Size(max = 100) long[] drawn) {
        long[] ids = Arrays.stream(drawn)
                .filter(id -> id != 0)
                .distinct()
                .boxed()
                .sorted(Long::compareUnsigned)
                .mapToLong(Long::longValue)
                .toArray();
        assertArrayEquals(ids, Ids.of(ids).toArray());
        assertArrayEquals(
                Arrays.stream(ids).sorted().toArray(), Ids.of(ids).sorted().toArray());
    }

    @Property(tries = 50)
    void appendsOnlyNewIds(@ForAll @LongRange(min = 1, max = 5) long id) {
        Ids three = Ids.of(1, 2, 3);
        if (id <= 3) {
            assertThrows(IllegalArgumentException.class, () -> three.with(id));
        } else {
            assertEquals(Ids.of(1, 2, 3, id), three.with(id));
        }
    }
}
