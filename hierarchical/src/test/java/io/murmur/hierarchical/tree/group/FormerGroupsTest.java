package io.murmur.hierarchical.tree.group;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.testing.Scene;
import io.murmur.hierarchical.tree.election.Configuration;
import io.murmur.hierarchical.tree.election.HardState;
import io.murmur.hierarchical.tree.wire.Ids;
import java.util.List;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** An agent remembers the leader and the voters of a group that it left. */
class FormerGroupsTest {
    private static final long GROUP = 7;
    private static final int VOTER = 1;
    private static final int LEADER = 2;
    private static final int UNKNOWN = 3;

    private final FormerGroups former = new FormerGroups();

    FormerGroupsTest() {
        former.leave(GROUP, HardState.fresh(Configuration.founding(Ids.of(VOTER))), LEADER);
    }

    @Test
    void recognisesTheLeaderAndVotersOfAFormerGroup() {
        assertTrue(former.wasVoterOrLeader(GROUP, VOTER));
        assertTrue(former.wasVoterOrLeader(GROUP, LEADER));
    }

    @Test
    void doesNotRecogniseOtherAgentsOrGroups() {
        assertFalse(former.wasVoterOrLeader(GROUP, UNKNOWN));
        assertFalse(former.wasVoterOrLeader(GROUP + 1, LEADER));
        assertFalse(former.wasVoterOrLeader(GROUP + 1, HardState.NO_MEMBER));
    }

    @Test
    void retainsTheHardStateOfAFormerGroup() {
        HardState kept = Objects.requireNonNull(former.hardState().get(GROUP));
        assertEquals(Ids.of(VOTER), kept.configuration().members());
    }

    @Test
    void retainsTheNodesOfTheLatestUnits() {
        IntStream.of(10, 11, 12, 13).forEach(unit -> former.leaveUnit(Scene.group(unit, 1, unit)));
        former.leaveUnit(Scene.group(12, 1, 22));
        assertEquals(List.of(Scene.contact(11), Scene.contact(13), Scene.contact(22)), former.nodes());
    }
}
