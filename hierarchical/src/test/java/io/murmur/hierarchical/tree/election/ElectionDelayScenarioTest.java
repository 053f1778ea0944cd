package io.murmur.hierarchical.tree.election;

import static io.murmur.hierarchical.testing.Group.SECOND;
import static io.murmur.hierarchical.testing.Links.MILLI;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.testing.Group;
import io.murmur.hierarchical.testing.Node;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** Checks elections whose hosts measure no delay, so that only backoff and long leases adapt to the network. */
class ElectionDelayScenarioTest {
    private static final long ACTING_NANOS = ElectionSettings.lan().actingNanos();

    private final Group group = new Group(3, 40, Group.Traits.even());

    private Node electAt(long roundTripMillis) {
        group.links().latencyNanosMin = roundTripMillis * MILLI / 2;
        group.links().latencyNanosMax = roundTripMillis * MILLI / 2 + MILLI;
        assertTrue(group.runUntil(group::agrees, 20 * SECOND));
        return group.leader().orElseThrow();
    }

    private long remainingNanos(Node leader) {
        return leader.election().actsUntilNanos() - leader.clockNanos();
    }

    @ParameterizedTest
    @ValueSource(longs = {80, 300})
    void aLeaderIsElectedAndActsWithoutAGap(long roundTripMillis) {
        Node leader = electAt(roundTripMillis);
        assertFalse(group.runUntil(() -> !leader.holdsLease(), 30 * SECOND));
    }

    @Test
    void leasesAreLongOnlyWhileAcknowledgementsAreSlow() {
        Node leader = electAt(300);
        assertTrue(group.runUntil(() -> remainingNanos(leader) > ACTING_NANOS - 100 * MILLI, 5 * SECOND));
        assertEquals(leader, electAt(1));
        group.runFor(10 * SECOND);
        assertFalse(group.runUntil(() -> !leader.holdsLease() || remainingNanos(leader) > ACTING_NANOS, 10 * SECOND));
    }

    /** The group's checker fails the run if two members act at once. */
    @Test
    void restartedMembersHonourALongLease() {
        Node leader = electAt(300);
        electAt(200);
        group.runFor(2 * SECOND);
        group.links().latencyNanosMin = 0;
        group.links().latencyNanosMax = MILLI;
        assertTrue(group.runUntil(
                () -> remainingNanos(leader) > ElectionSettings.lan().leaseNanos() + 100 * MILLI, SECOND));
        group.nodes().stream().filter(node -> node != leader).forEach(node -> {
            group.links().cut(leader.id, node.id);
            node.restart();
        });
        assertTrue(group.runUntil(
                () -> group.leader().filter(node -> node != leader).isPresent(), 10 * SECOND));
    }

    @Test
    void aLeaderSurvivesHeavyLoss() {
        Node leader = electAt(1);
        group.links().loss = 0.15;
        assertFalse(group.runUntil(() -> !leader.holdsLease(), 20 * SECOND));
    }

    @Test
    void aGroupWithoutAQuorumSendsNoMoreThanOneWithALeader() {
        electAt(1).crash();
        group.nodes().stream().skip(19).forEach(Node::crash);
        group.runFor(5 * SECOND);
        long before = group.datagrams();
        group.runFor(20 * SECOND);
        long perSecond = (group.datagrams() - before) / 20;
        assertTrue(perSecond <= 4 * 40, perSecond + " datagrams a second");
    }
}
