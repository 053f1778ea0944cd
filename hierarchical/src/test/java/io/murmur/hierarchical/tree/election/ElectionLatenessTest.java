package io.murmur.hierarchical.tree.election;

import static io.murmur.hierarchical.testing.Group.SECOND;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.testing.Group;
import io.murmur.hierarchical.testing.Node;
import java.util.List;
import java.util.Set;
import org.junit.jupiter.api.Test;

/** Late members keep their leader, and never have two. The group's checker fails as soon as two act. */
class ElectionLatenessTest {
    private final Group group = new Group(1, 3, Group.Traits.ledBy(_ -> 1));
    private final Node first = group.node(1);

    private void electAndRunLate(List<Node> late) {
        assertTrue(group.runUntil(group::agrees, SECOND));
        late.forEach(node -> node.latenessNanos = SECOND);
        first.events.clear();
    }

    private Node awaitSuccessor(long nanos) {
        assertTrue(
                group.runUntil(() -> group.node(2).holdsLease() || group.node(3).holdsLease(), nanos));
        return group.leader().orElseThrow();
    }

    @Test
    void aLateGroupKeepsItsTermThroughAStallButNobodyActsMeanwhile() {
        electAndRunLate(group.nodes());
        group.links().partition(Set.of(1L), Set.of(2L, 3L));
        group.runFor(5 * SECOND);
        assertTrue(group.leader().isEmpty());
        assertFalse(first.election().isLed(first.clockNanos()));
        group.links().heal();
        assertTrue(group.runUntil(first::holdsLease, SECOND));
        assertEquals(
                List.of(
                        new ElectionEvent.SteppedDown(1, ElectionEvent.Reason.LEASE_ENDED),
                        new ElectionEvent.LeaseAcquired(1, true)),
                first.events);
    }

    @Test
    void ofALateGroupOnlyTheRelaysWaitForTheDiskToAddAMember() {
        Group large = new Group(1, 64, 1, Group.Traits.ledBy(_ -> 1));
        large.runFor(5 * SECOND);
        assertEquals(65, diskWaitsToResize(large, 65));
        large.nodes().forEach(node -> node.latenessNanos = SECOND / 20);
        assertEquals(64, diskWaitsToResize(large, 64));
        long waits = diskWaitsToResize(large, 65);
        assertTrue(waits <= 12, waits + " members waited");
    }

    /** Returns how many members waited for their disks. All must adopt the change, and the lease must last. */
    private static long diskWaitsToResize(Group large, int size) {
        large.nodes().forEach(node -> node.diskWaits = 0);
        large.nodes().forEach(node -> node.members(Group.ids(size)));
        assertFalse(large.runUntil(() -> !large.node(1).holdsLease(), 4 * SECOND));
        List<Node> members = large.nodes().subList(0, size);
        members.forEach(node ->
                assertEquals(Group.ids(size), node.election().configuration().members()));
        return members.stream().filter(node -> node.diskWaits > 0).count();
    }

    @Test
    void lateFollowersReplaceACrashedLeaderAfterTheirPatience() {
        electAndRunLate(group.nodes());
        first.crash();
        assertEquals(
                2, awaitSuccessor(first.patienceNanos() + 3 * SECOND).election().term());
    }

    @Test
    void aLapsedLeaderFollowsItsSuccessorWithoutAnotherElection() {
        electAndRunLate(List.of(first));
        first.pause(3 * SECOND, true);
        Node successor = awaitSuccessor(2 * SECOND);
        group.runFor(3 * SECOND);
        assertEquals(successor.id, first.election().leader());
        assertEquals(2, first.election().term());
    }

    @Test
    void aMemberThatLostItsStateRenewsNoLapsedLease() {
        electAndRunLate(List.of(first));
        group.links().partition(Set.of(1L), Set.of(2L, 3L));
        Node successor = awaitSuccessor(3 * SECOND);
        Node voter = group.node(successor.id == 2 ? 3 : 2);
        group.links().heal();
        group.links().partition(Set.of(first.id, voter.id), Set.of(successor.id));
        voter.restartWithoutDisk();
        voter.members(Group.ids(3));
        assertFalse(group.runUntil(first::holdsLease, 10 * SECOND));
    }

    @Test
    void aLeaderWhoseFollowersAllHavePriorityZeroDoesNotWaitInVain() {
        electAndRunLate(List.of(first));
        group.node(2).election().standBy(true);
        group.node(3).election().standBy(true);
        group.runFor(SECOND);
        group.nodes().forEach(node -> node.pause(3 * SECOND, true));
        group.runFor(3 * SECOND);
        assertTrue(group.runUntil(() -> group.leader().isPresent(), 2 * SECOND));
    }
}
