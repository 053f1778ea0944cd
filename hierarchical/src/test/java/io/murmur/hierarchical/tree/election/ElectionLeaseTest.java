package io.murmur.hierarchical.tree.election;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.testing.RecordingElectionHost;
import io.murmur.hierarchical.tree.wire.ElectionMessage;
import io.murmur.hierarchical.tree.wire.Ids;
import io.murmur.hierarchical.tree.wire.Slice;
import io.murmur.hierarchical.tree.wire.Stamp;
import io.murmur.protocol.host.SeededRandom;
import java.util.List;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** How long a lease lasts, and which acknowledgements renew it. The leader is member 1 of 12, with three relays. */
class ElectionLeaseTest {
    private static final long GROUP = 5;
    private static final ElectionSettings SETTINGS = ElectionSettings.lan();
    private static final Ids MEMBERS = Ids.of(1, 2, 3, 4, 5, 6, 7, 8, 9, 10, 11, 12);

    private final RecordingElectionHost host = new RecordingElectionHost();
    private final Election leader = new Election(
            GROUP, 1, 50, SETTINGS, HardState.fresh(Configuration.founding(MEMBERS, 1)), new SeededRandom(1), host);
    private long nowNanos = 1_000;

    ElectionLeaseTest() {
        leader.start(nowNanos);
        leader.fire(nowNanos, host.token());
        for (long from = 2; from <= 7; from++) {
            leader.receive(nowNanos, from, new ElectionMessage.PreVoteResponse(GROUP, 1, 1, 0, true));
        }
        host.clear();
        for (long from = 2; from <= 7; from++) {
            leader.receive(nowNanos, from, new ElectionMessage.VoteResponse(GROUP, 1, 1, true));
        }
        assertEquals(ElectionState.LEADER, leader.state());
    }

    private List<ElectionMessage.Heartbeat> heartbeats() {
        return host.sent.stream()
                .filter(message -> message instanceof ElectionMessage.Heartbeat)
                .map(message -> (ElectionMessage.Heartbeat) message)
                .toList();
    }

    private ElectionMessage answer(ElectionMessage.Heartbeat heartbeat, long relay, int number) {
        Slice slice = heartbeat.slice();
        List<ElectionMessage.Ack> acks = IntStream.range(0, MEMBERS.size())
                .filter(index -> slice.contains(index) || MEMBERS.at(index) == relay)
                .mapToObj(index -> new ElectionMessage.Ack(index, 50, true))
                .toList();
        return new ElectionMessage.HeartbeatAcks(GROUP, 1, heartbeat.round(), number, acks);
    }

    private void assertRejects(long from, ElectionMessage message) {
        host.events.clear();
        leader.receive(nowNanos, from, message);
        assertEquals(List.of(ElectionRejection.UNASKED), host.rejections());
        assertFalse(leader.holdsLease(nowNanos));
    }

    @Test
    void aRelayedLeaseCountsFromWhenTheHeartbeatWasSent() {
        long sentNanos = nowNanos;
        nowNanos += 20_000_000;
        for (int i = 0; i < 2; i++) {
            assertFalse(leader.holdsLease(nowNanos));
            long relay = host.sentTo.get(i);
            leader.receive(nowNanos, relay, answer(heartbeats().get(i), relay, 1));
        }
        assertTrue(leader.holdsLease(sentNanos + SETTINGS.actingNanos() - 1));
        assertFalse(leader.holdsLease(sentNanos + SETTINGS.actingNanos()));
    }

    @Test
    void aRelayedAckOfAnEarlierRoundDoesNotExtendTheLease() {
        List<ElectionMessage.Heartbeat> first = heartbeats();
        List<Long> relays = List.copyOf(host.sentTo);
        long sentNanos = nowNanos;
        nowNanos += SETTINGS.heartbeatNanos();
        leader.fire(nowNanos, host.token());
        for (int i = 0; i < 2; i++) {
            leader.receive(nowNanos, relays.get(i), answer(first.get(i), relays.get(i), 1));
        }
        assertTrue(leader.holdsLease(nowNanos));
        assertFalse(leader.holdsLease(sentNanos + SETTINGS.actingNanos()));
    }

    @Test
    void aDirectAckOfAnEarlierRoundDoesNotExtendTheLease() {
        long sentNanos = nowNanos;
        beat();
        allAcknowledge(new Stamp(1, 1));
        assertTrue(leader.holdsLease(nowNanos));
        assertFalse(leader.holdsLease(sentNanos + SETTINGS.actingNanos()));
    }

    @Test
    void rejectsAcksOfRoundsOlderThanALease() {
        for (int round = 1; round <= 4; round++) {
            for (long from = 2; from <= 12; from++) {
                leader.receive(nowNanos, from, new ElectionMessage.HeartbeatAck(GROUP, 1, round, new Stamp(1, 1), 50));
            }
            beat();
        }
        assertTrue(leader.holdsLease(nowNanos));
        host.events.clear();
        leader.receive(nowNanos, 2, new ElectionMessage.HeartbeatAck(GROUP, 1, 3, new Stamp(1, 1), 50));
        assertEquals(List.of(), host.rejections());
        leader.receive(nowNanos, 2, new ElectionMessage.HeartbeatAck(GROUP, 1, 2, new Stamp(1, 1), 50));
        assertEquals(List.of(ElectionRejection.UNASKED), host.rejections());
    }

    private void allAcknowledge(Stamp holding) {
        for (long from = 2; from <= 12; from++) {
            leader.receive(nowNanos, from, new ElectionMessage.HeartbeatAck(GROUP, 1, 1, holding, 50));
        }
    }

    @Test
    void aStampFromAnotherTermDoesNotCommitTheConfiguration() {
        allAcknowledge(new Stamp(0, 1));
        assertTrue(leader.holdsLease(nowNanos));
        leader.members(nowNanos, MEMBERS.without(2));
        assertEquals(MEMBERS, leader.configuration().members());
        allAcknowledge(new Stamp(1, 1));
        leader.members(nowNanos, MEMBERS.without(2));
        assertEquals(MEMBERS.without(2), leader.configuration().members());
    }

    @Test
    void aResentHeartbeatCountsFromTheStartOfItsRound() {
        int before = heartbeats().size();
        long sentNanos = nowNanos;
        nowNanos += SETTINGS.heartbeatNanos() / 4;
        leader.fire(nowNanos, host.token());
        List<ElectionMessage.Heartbeat> again = heartbeats().subList(before, 2 * before);
        for (int i = 0; i < before; i++) {
            long relay = host.sentTo.get(before + i);
            assertNotEquals(host.sentTo.get(i), relay);
            assertEquals(1, again.get(i).round());
            leader.receive(nowNanos, relay, answer(again.get(i), relay, 1));
        }
        assertTrue(leader.holdsLease(nowNanos));
        assertFalse(leader.holdsLease(sentNanos + SETTINGS.actingNanos()));
    }

    @Test
    void rejectsAggregatedAcksFromAnUnassignedRelay() {
        long relay = host.sentTo.getFirst();
        ElectionMessage.Heartbeat heartbeat = heartbeats().getFirst();
        long peer = MEMBERS.at(heartbeat.slice().first());
        assertRejects(peer, answer(heartbeat, peer, 1));
        assertRejects(host.sentTo.get(1), answer(heartbeat, relay, 1));
    }

    @Test
    void rejectsAggregatedAcksForAnotherSliceConfigurationOrRound() {
        long relay = host.sentTo.getFirst();
        ElectionMessage.Heartbeat heartbeat = heartbeats().getFirst();
        assertRejects(relay, answer(heartbeats().get(1), relay, 1));
        assertRejects(relay, answer(heartbeat, relay, 2));
        assertRejects(
                relay,
                new ElectionMessage.HeartbeatAcks(
                        GROUP, 1, 2, 1, List.of(new ElectionMessage.Ack(MEMBERS.indexOf(relay), 50, true))));
    }

    private void beat() {
        long token = host.token();
        host.clear();
        nowNanos += SETTINGS.heartbeatNanos();
        leader.fire(nowNanos, token);
    }

    /** An acknowledgement is credited to the right member even though the indexes have shifted. */
    @Test
    void acksIndexTheConfigurationOfTheirRound() {
        for (int i = 0; i < 3; i++) {
            long relay = host.sentTo.get(i);
            leader.receive(nowNanos, relay, answer(heartbeats().get(i), relay, 1));
        }
        beat();
        int round = heartbeats().getFirst().round();
        long relay = host.sentTo.get(1);
        leader.members(nowNanos, MEMBERS.without(2));
        assertEquals(new Stamp(1, 2), leader.configuration().stamp());
        ElectionMessage last = new ElectionMessage.HeartbeatAcks(
                GROUP, 1, round, 1, List.of(new ElectionMessage.Ack((int) relay - 1, 99, true)));
        leader.receive(nowNanos, relay, last);
        beat();
        assertEquals(relay, leader.deputies().at(0));
    }
}
