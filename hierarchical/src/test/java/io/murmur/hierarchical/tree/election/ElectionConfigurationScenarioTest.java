package io.murmur.hierarchical.tree.election;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.testing.Group;
import io.murmur.hierarchical.testing.Node;
import io.murmur.hierarchical.tree.wire.Ids;
import java.util.HashSet;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** The configuration follows the observed membership, in steps that a quorum acknowledges. */
class ElectionConfigurationScenarioTest {
    private static Group settled(long seed, int size, int outsiders) {
        Group group = new Group(seed, size, outsiders, Group.Traits.even());
        assertTrue(group.runUntil(() -> group.leader().isPresent(), 4 * Group.SECOND));
        group.runFor(Group.SECOND);
        return group;
    }

    private static void setMembers(Group group, Ids seen) {
        group.nodes().forEach(node -> node.members(seen));
    }

    @Test
    void aMinorityThatConsidersTheOthersDeadElectsNoLeader() {
        for (long seed = 0; seed < 40; seed++) {
            Group group = settled(seed, 5, 0);
            long old = group.leader().orElseThrow().id;
            long peer = old % 5 + 1;
            Set<Long> minority = Set.of(old, peer);
            Set<Long> majority = new HashSet<>(Set.of(1L, 2L, 3L, 4L, 5L));
            majority.removeAll(minority);
            group.links().partition(minority, majority);
            minority.forEach(id -> group.node(id).members(Ids.of(old, peer)));
            group.runFor(20 * Group.SECOND);
            minority.forEach(id -> assertFalse(group.node(id).holdsLease()));
            assertTrue(majority.contains(group.leader().orElseThrow().id), "seed " + seed);
            group.links().heal();
            setMembers(group, Group.ids(5));
            group.runFor(2 * Group.SECOND);
            assertTrue(group.agrees());
        }
    }

    /** Two of three members were a quorum. The group has since grown to five, and one of the two knows it. */
    @Test
    void aMemberCannotWinInAnObsoleteConfiguration() {
        for (long seed = 0; seed < 40; seed++) {
            Group group = settled(seed, 3, 2);
            Node leader = group.leader().orElseThrow();
            long peer = leader.id % 3 + 1;
            long late = peer % 3 + 1;
            group.links().partition(Set.of(late), Set.of(leader.id, peer, 4L, 5L));
            setMembers(group, Group.ids(5));
            assertTrue(group.runUntil(
                    () -> leader.election().configuration().members().size() == 5, 4 * Group.SECOND));
            group.runFor(Group.SECOND);
            group.links().heal();
            group.links().partition(Set.of(late, peer), Set.of(leader.id, 4L, 5L));
            group.runFor(10 * Group.SECOND);
            assertTrue(leader.holdsLease(), "seed " + seed);
        }
    }

    @Test
    void theGroupGrowsAndShrinksToWhatItsLeaderSees() {
        Group group = settled(3, 4, 5);
        setMembers(group, Group.ids(9));
        group.runFor(4 * Group.SECOND);
        Node leader = group.leader().orElseThrow();
        assertEquals(Group.ids(9), leader.election().configuration().members());
        assertTrue(group.agrees());
        Ids fewer = Ids.of(leader.id, leader.id % 9 + 1, (leader.id + 1) % 9 + 1);
        setMembers(group, fewer);
        group.runFor(4 * Group.SECOND);
        assertEquals(fewer.sorted(), leader.election().configuration().members());
        assertTrue(leader.holdsLease());
    }

    /** Dead members count until a configuration removes them. */
    @Test
    void aMajorityRemovesDeadMembersAndToleratesAnotherFailure() {
        Group group = settled(7, 5, 0);
        Node leader = group.leader().orElseThrow();
        group.node(leader.id % 5 + 1).crash();
        group.node((leader.id + 1) % 5 + 1).crash();
        Ids living = Ids.of(group.nodes().stream()
                .filter(Node::up)
                .mapToLong(node -> node.id)
                .toArray());
        setMembers(group, living);
        group.runFor(3 * Group.SECOND);
        assertEquals(living, leader.election().configuration().members());
        leader.crash();
        assertTrue(group.runUntil(group::agrees, 3 * Group.SECOND));
    }

    @Test
    void aNonMemberNeverCampaigns() {
        Group group = settled(5, 3, 1);
        Node outsider = group.node(4);
        outsider.members(Group.ids(4));
        group.runFor(5 * Group.SECOND);
        assertEquals(ElectionState.FOLLOWER, outsider.election().state());
        assertEquals(0, outsider.election().term());
    }

    @Test
    void aMemberThatLostItsDiskIsCountedAndDoesNotVote() {
        Group group = settled(6, 3, 0);
        setMembers(group, Group.ids(3));
        Node leader = group.leader().orElseThrow();
        Node lost = group.node(leader.id % 3 + 1);
        lost.restartWithoutDisk();
        group.runFor(Group.SECOND);
        assertEquals(leader.id, lost.election().leader());
        group.node((leader.id + 1) % 3 + 1).crash();
        group.runFor(2 * Group.SECOND);
        assertTrue(leader.holdsLease(), "its acknowledgements count");
        leader.crash();
        leader.restart();
        assertFalse(group.runUntil(() -> group.leader().isPresent(), 8 * Group.SECOND), "its vote was counted");
    }

    @Test
    void aRestartedMemberWaitsOneLeaseBeforeVoting() {
        for (long seed = 0; seed < 40; seed++) {
            Group group = settled(seed, 3, 0);
            Node leader = group.leader().orElseThrow();
            group.links().partition(Set.of(leader.id), Set.of(leader.id % 3 + 1, (leader.id + 1) % 3 + 1));
            group.nodes().stream().filter(node -> node != leader).forEach(Node::restart);
            assertTrue(group.runUntil(
                    () -> group.leader().filter(node -> node != leader).isPresent(), 4 * Group.SECOND));
            assertFalse(leader.holdsLease());
        }
    }
}
