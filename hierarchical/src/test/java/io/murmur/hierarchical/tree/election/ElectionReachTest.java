package io.murmur.hierarchical.tree.election;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.testing.Group;
import io.murmur.hierarchical.testing.Node;
import io.murmur.hierarchical.testing.RecordingElectionHost;
import io.murmur.hierarchical.tree.wire.ElectionMessage;
import io.murmur.hierarchical.tree.wire.Ids;
import io.murmur.hierarchical.tree.wire.Stamp;
import io.murmur.protocol.host.SeededRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.TreeSet;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.ValueSource;

/** The leader of a large group sends heartbeats directly to members that relays miss. */
class ElectionReachTest {
    private static final long GROUP = 5;
    private static final ElectionSettings SETTINGS = ElectionSettings.lan();
    private static final Ids MEMBERS = Ids.of(LongStream.rangeClosed(1, 40).toArray());
    private static final int QUORUM = 21;

    private final RecordingElectionHost host = new RecordingElectionHost();
    private final Election leader = new Election(
            GROUP, 1, 50, SETTINGS, HardState.fresh(Configuration.founding(MEMBERS, 1)), new SeededRandom(1), host);
    private long nowNanos = 1_000;
    private int round;

    ElectionReachTest() {
        leader.start(nowNanos);
        leader.fire(nowNanos, host.token());
        for (long from = 2; from <= QUORUM; from++) {
            leader.receive(nowNanos, from, new ElectionMessage.PreVoteResponse(GROUP, 1, 1, 0, true));
        }
        host.clear();
        for (long from = 2; from <= QUORUM; from++) {
            leader.receive(nowNanos, from, new ElectionMessage.VoteResponse(GROUP, 1, 1, true));
        }
        assertEquals(ElectionState.LEADER, leader.state());
        round = 1;
    }

    /** Acknowledges the round for members up to {@code last}, and starts the next. Returns its direct recipients. */
    private List<Long> direct(long last) {
        for (long from = 2; from <= last; from++) {
            leader.receive(nowNanos, from, new ElectionMessage.HeartbeatAck(GROUP, 1, round, new Stamp(1, 1), 50));
        }
        nowNanos += SETTINGS.heartbeatNanos();
        long token = host.token();
        host.clear();
        leader.fire(nowNanos, token);
        round++;
        List<Long> direct = new ArrayList<>();
        List<Long> reached = new ArrayList<>();
        for (int i = 0; i < host.sent.size(); i++) {
            ElectionMessage.Heartbeat heartbeat = (ElectionMessage.Heartbeat) host.sent.get(i);
            reached.add(host.sentTo.get(i));
            for (int index = 0; index < MEMBERS.size(); index++) {
                if (heartbeat.slice().contains(index)) {
                    reached.add(MEMBERS.at(index));
                }
            }
            if (heartbeat.slice().isEmpty()) {
                direct.add(host.sentTo.get(i));
            }
        }
        reached.sort(Long::compare);
        assertEquals(LongStream.rangeClosed(2, 40).boxed().toList(), reached, "each gets one heartbeat");
        return direct;
    }

    @Test
    void sendsNoDirectHeartbeatsWhileRelaysReachAll() {
        assertEquals(List.of(), direct(40));
        assertEquals(List.of(), direct(40));
    }

    @Test
    void sendsDirectlyToMembersThatTheLastRoundMissed() {
        assertEquals(List.of(38L, 39L, 40L), direct(37));
        assertEquals(List.of(), direct(40));
        assertEquals(List.of(40L), direct(39));
    }

    @Test
    void limitsDirectHeartbeatsAndRotatesTheirRecipients() {
        TreeSet<Long> contacted = new TreeSet<>();
        for (int i = 0; i < 2; i++) {
            List<Long> direct = direct(27);
            assertEquals(SETTINGS.directMax(), direct.size());
            contacted.addAll(direct);
        }
        assertEquals(LongStream.rangeClosed(28, 40).boxed().toList(), List.copyOf(contacted));
        assertEquals(SETTINGS.directMax(), direct(27).size());
    }

    /** Relays may not know a new member's address. Such a member gets a direct heartbeat every other round. */
    @ParameterizedTest
    @ValueSource(longs = {0, 1, 2})
    void membersThatNoRelayReachesKeepFollowing(long seed) {
        Group group = new Group(seed, 60, Group.Traits.even());
        assertTrue(group.runUntil(group::agrees, 4 * Group.SECOND));
        group.runFor(2 * Group.SECOND);
        Node leader = group.leader().orElseThrow();
        List<Node> others =
                group.nodes().stream().filter(node -> node != leader).toList();
        for (int i = 0; i < SETTINGS.directMax(); i++) {
            Node missed = others.get(7 * i);
            others.forEach(other -> group.links().cut(other.id, missed.id));
        }
        group.nodes().forEach(node -> node.events.clear());
        for (int second = 0; second < 20; second++) {
            group.runFor(Group.SECOND);
            assertTrue(leader.holdsLease() && group.agrees(), "seed " + seed + ", second " + second);
        }
        assertFalse(group.nodes().stream()
                .flatMap(node -> node.events.stream())
                .anyMatch(event -> event instanceof ElectionEvent.BecamePreCandidate));
    }
}
