package io.murmur.hierarchical.tree.model;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.roster.Address;
import java.util.ArrayList;
import java.util.List;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import net.jqwik.api.constraints.Size;
import net.jqwik.api.constraints.UniqueElements;

/** A group is listed, missing or neither, and equal directories have equal digests. */
class DirectoryProperties {
    private static final long UNIT = 1_000;

    private static Descriptor group(long id) {
        return new Descriptor(id, 0, 1, 1, List.of());
    }

    private static Directory listing(List<Integer> ids) {
        return Directory.of(UNIT, 1, ids.stream().map(id -> group(id)).toList());
    }

    @Property
    void aMissingGroupIsUnlistedUntilItReturns(
            @ForAll @Size(min = 1, max = 20) @UniqueElements List<@IntRange(min = 1, max = 200) Integer> ids) {
        Directory all = listing(ids);
        long first = ids.getFirst();
        Directory lacking = all.missing(new MissingGroup(first, 7));
        assertNull(lacking.find(first));
        assertEquals(List.of(new MissingGroup(first, 7)), lacking.absent());
        assertNotEquals(all.without(first).digest(), lacking.digest(), "the digest covers missing groups");
        assertEquals(all.digest(), lacking.with(group(first)).digest());
        assertEquals(List.of(), lacking.with(group(first)).absent());
        assertEquals(all.without(first).digest(), lacking.without(first).digest());
    }

    @Property
    void otherChangesPreserveMissingGroups(
            @ForAll @Size(min = 3, max = 20) @UniqueElements List<@IntRange(min = 1, max = 200) Integer> ids) {
        MissingGroup missing = new MissingGroup(ids.getFirst(), 7);
        Directory lacking = listing(ids).missing(missing).with(group(500)).without(ids.get(1));
        assertEquals(List.of(missing), lacking.absent());
        assertEquals(
                List.of(missing),
                lacking.with(new Descriptor(500, 0, 2, 1, List.of())).absent());
    }

    @Property
    void aPartialDirectoryStaysPartialAndHasItsOwnDigest(
            @ForAll @Size(min = 2, max = 20) @UniqueElements List<@IntRange(min = 1, max = 200) Integer> ids) {
        Directory changed = listing(ids)
                .withPartial(true)
                .missing(new MissingGroup(ids.getFirst(), 7))
                .with(group(500))
                .with(new Descriptor(500, 0, 2, 1, List.of()))
                .without(ids.get(1));
        assertTrue(changed.isPartial());
        assertNotEquals(changed.withPartial(false).digest(), changed.digest());
    }

    @Property
    void theDigestDoesNotDependOnTheOrder(
            @ForAll @Size(min = 1, max = 20) @UniqueElements List<@IntRange(min = 1, max = 200) Integer> ids) {
        Directory one = Directory.empty(UNIT, 1);
        List<MissingGroup> absences = new ArrayList<>();
        for (int id : ids) {
            one = one.missing(new MissingGroup(id, id));
            absences.addFirst(new MissingGroup(id, id));
        }
        assertEquals(one.digest(), Directory.empty(UNIT, 1).withAbsent(absences).digest());
    }

    @Property
    void retainsOnlyAsManyMissingGroupsAsFitAMessage(@ForAll @IntRange(min = 1, max = 200) int count) {
        Directory directory = Directory.empty(UNIT, 1);
        for (int id = 1; id <= count; id++) {
            directory = directory.missing(new MissingGroup(id, id));
        }
        assertEquals(Math.min(count, Directory.ABSENT_MAX), directory.absent().size());
        assertEquals(count, directory.absent().getLast().group());
    }

    @Property
    void retainsTheLeadersOfTheLatestMissingGroups(@ForAll @IntRange(min = 1, max = 20) int count) {
        Directory directory = Directory.empty(UNIT, 1);
        for (int id = 1; id <= count; id++) {
            Contact leader = new Contact(1_000 + id, new Address(0, id, 7_946));
            directory =
                    directory.with(new Descriptor(id, 0, 1, 1, List.of(leader))).missing(new MissingGroup(id, id));
        }
        for (MissingGroup missing : directory.absent()) {
            Contact last = missing.last();
            boolean latest = missing.group() > count - Directory.LAST_MAX;
            assertEquals(latest ? 1_000 + missing.group() : 0, last == null ? 0 : last.id());
        }
    }
}
