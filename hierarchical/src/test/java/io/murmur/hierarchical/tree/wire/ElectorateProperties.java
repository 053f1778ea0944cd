package io.murmur.hierarchical.tree.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.stream.LongStream;
import net.jqwik.api.Arbitraries;
import net.jqwik.api.Arbitrary;
import net.jqwik.api.Assume;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.Provide;
import net.jqwik.api.constraints.IntRange;

/** The quorums of consecutive configurations intersect, and reconfiguration reaches its target. */
class ElectorateProperties {
    @Provide
    Arbitrary<Electorate> electorates() {
        return ElectionMessages.electorates(members());
    }

    @Provide
    Arbitrary<Ids> members() {
        return Arbitraries.longs()
                .between(1, 160)
                .array(long[].class)
                .ofMinSize(1)
                .ofMaxSize(Ids.MAX)
                .uniqueElements()
                .map(Ids::of);
    }

    @Property
    void consecutiveQuorumsIntersect(
            @ForAll("electorates") Electorate now,
            @ForAll("members") Ids wanted,
            @ForAll @IntRange(max = Ids.MAX) int responsive) {
        Electorate next = now.towards(wanted, now.members().at(0), responsive);
        long together = LongStream.concat(
                        Arrays.stream(now.members().toArray()),
                        Arrays.stream(next.members().toArray()))
                .distinct()
                .count();
        assertTrue(now.quorum() + next.quorum() > together, now + " and " + next);
    }

    @Property
    void reachesTheTargetInAFewSteps(@ForAll("electorates") Electorate now, @ForAll("members") Ids wanted) {
        long keeping = now.members().at(0);
        Electorate next = now;
        int steps = 0;
        for (Electorate before = null; !next.equals(before); steps++) {
            before = next;
            next = before.towards(wanted, keeping, Ids.MAX);
        }
        boolean fits = wanted.contains(keeping) || wanted.size() < Ids.MAX;
        if (fits) {
            Ids all = wanted.contains(keeping) ? wanted : wanted.with(keeping);
            assertEquals(Electorate.of(all), next);
        }
        assertTrue(steps <= 20, steps + " steps");
    }

    @Property
    void toleratesAThirdFailingAfterAnyStep(@ForAll("members") Ids members, @ForAll("members") Ids wanted) {
        Electorate now = Electorate.of(members);
        Electorate next = now.towards(wanted, now.members().at(0), Ids.MAX);
        int size = next.members().size();
        assertTrue(next.quorum() <= Math.max(size / 2 + 1, size * 2 / 3), next.toString());
    }

    /** The new members may never respond, which would leave the unit without a leader. */
    @Property
    void responsiveMembersFormAQuorumWhenSeveralAreAdded(
            @ForAll("electorates") Electorate now,
            @ForAll("members") Ids wanted,
            @ForAll @IntRange(max = Ids.MAX) int responsive) {
        Electorate next = now.towards(wanted, now.members().at(0), responsive);
        Ids before = now.members();
        long added = Arrays.stream(next.members().toArray())
                .filter(id -> !before.contains(id))
                .count();
        assertTrue(
                added <= 1 || next.quorum() <= responsive,
                added + " added: " + next + ", " + responsive + " responsive");
    }

    @Property
    void makesProgressHoweverFewMembersRespond(
            @ForAll("electorates") Electorate now,
            @ForAll("members") Ids wanted,
            @ForAll @IntRange(max = Ids.MAX) int responsive) {
        long keeping = now.members().at(0);
        Assume.that(wanted.contains(keeping) || wanted.size() < Ids.MAX);
        Ids all = (wanted.contains(keeping) ? wanted : wanted.with(keeping)).sorted();
        Electorate next = now;
        while (!next.members().equals(all)) {
            Electorate before = next;
            next = before.towards(wanted, keeping, responsive);
            assertNotEquals(before.members(), next.members(), "one can always change");
        }
    }

    @Example
    void aQuorumIsBetweenAMajorityAndAllMembers() {
        assertThrows(IllegalArgumentException.class, () -> new Electorate(Ids.of(1, 2, 3, 4), 2));
        assertThrows(IllegalArgumentException.class, () -> new Electorate(Ids.of(1, 2, 3, 4), 5));
        assertThrows(IllegalArgumentException.class, () -> new Electorate(Ids.NONE, 1));
        assertEquals(3, Electorate.of(Ids.of(4, 3, 2, 1)).quorum());
    }
}
