package io.murmur.hierarchical.tree.election;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.testing.RecordingElectionHost;
import io.murmur.hierarchical.tree.wire.ElectionMessage;
import io.murmur.hierarchical.tree.wire.Electorate;
import io.murmur.hierarchical.tree.wire.Ids;
import io.murmur.hierarchical.tree.wire.Slice;
import io.murmur.hierarchical.tree.wire.Stamp;
import io.murmur.protocol.host.SeededRandom;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The behaviour of a relay. It is member 1 of 5, and member 2 leads term 3. */
class ElectionRelayTest {
    private static final long GROUP = 5;
    private static final ElectionSettings SETTINGS = ElectionSettings.lan();
    private static final Ids MEMBERS = Ids.of(1, 2, 3, 4, 5);
    private static final Stamp STAMP = new Stamp(3, 1);

    /** Members 3 and 4. Member 4 lacks the configuration. */
    private static final Slice SLICE = new Slice(2, 0b11, 0b10);

    private final RecordingElectionHost host = new RecordingElectionHost();
    private final Election relay = new Election(
            GROUP, 1, 50, SETTINGS, HardState.fresh(Configuration.founding(MEMBERS)), new SeededRandom(1), host);
    private long nowNanos = 1_000;

    ElectionRelayTest() {
        relay.start(nowNanos);
        relay.receive(nowNanos, 2, heartbeat(Slice.NONE, 6, MEMBERS));
        host.clear();
    }

    private static ElectionMessage.Heartbeat heartbeat(Slice slice, int round, Ids members) {
        return new ElectionMessage.Heartbeat(
                GROUP,
                3,
                2,
                slice,
                round,
                SETTINGS.leaseNanos(),
                1,
                members.size() > 0 ? Ids.NONE : Ids.of(4),
                Electorate.of(members));
    }

    private static ElectionMessage ack(long term, int round) {
        return new ElectionMessage.HeartbeatAck(GROUP, term, round, STAMP, 50);
    }

    private void relayRound(int round) {
        relay.receive(nowNanos, 2, heartbeat(SLICE, round, Ids.NONE));
    }

    private void assertRejects(long from, ElectionMessage message, ElectionRejection reason) {
        host.clear();
        relay.receive(nowNanos, from, message);
        assertEquals(List.of(reason), host.rejections());
        assertTrue(host.sent.isEmpty());
    }

    private static ElectionMessage acks(int round, ElectionMessage.Ack... acks) {
        return new ElectionMessage.HeartbeatAcks(GROUP, 3, round, 1, List.of(acks));
    }

    private static ElectionMessage.Ack of(int index) {
        return new ElectionMessage.Ack(index, 50, true);
    }

    @Test
    void forwardsAHeartbeatAndAddsTheConfigurationWhereItIsLacking() {
        relayRound(7);
        assertEquals(List.of(3L, 4L), host.sentTo);
        assertEquals(List.of(heartbeat(Slice.NONE, 7, Ids.NONE), heartbeat(Slice.NONE, 7, MEMBERS)), host.sent);
    }

    @Test
    void respondsOnceAsSoonAsAllAcksHaveArrived() {
        relayRound(7);
        relay.receive(nowNanos, 3, ack(3, 7));
        host.clear();
        relay.receive(nowNanos, 4, ack(3, 7));
        assertEquals(List.of(acks(7, of(0), of(2), of(3))), host.sent);
        assertEquals(List.of(2L), host.sentTo);
    }

    @Test
    void respondsOnTimeoutAndAgainWithLateAcks() {
        relay.receive(nowNanos, 2, heartbeat(new Slice(2, 0b111, 0), 7, Ids.NONE));
        long collected = host.timers.getFirst();
        relay.receive(nowNanos, 4, ack(3, 7));
        host.clear();
        nowNanos += SETTINGS.collectNanos();
        relay.fire(nowNanos, collected);
        assertEquals(List.of(acks(7, of(0), of(3))), host.sent);
        relay.receive(nowNanos, 3, ack(3, 7));
        long late = host.token();
        host.clear();
        nowNanos += SETTINGS.collectNanos();
        relay.fire(nowNanos, late);
        assertEquals(List.of(acks(7, of(0), of(2), of(3))), host.sent);
    }

    /** The first relay's response may have been lost. */
    @Test
    void acknowledgesADuplicateHeartbeatWithoutExtendingTheLease() {
        relay.receive(nowNanos, 3, heartbeat(Slice.NONE, 7, Ids.NONE));
        host.timers.clear();
        nowNanos += SETTINGS.collectNanos();
        relay.receive(nowNanos, 4, heartbeat(Slice.NONE, 7, Ids.NONE));
        assertEquals(List.of(3L, 4L), host.sentTo);
        assertEquals(List.of(ack(3, 7), ack(3, 7)), host.sent);
        assertTrue(host.timers.isEmpty());
    }

    /** Timers cannot be cancelled, so one timer per heartbeat would accumulate. */
    @Test
    void usesOneTimerForManyHeartbeats() {
        RecordingElectionHost own = new RecordingElectionHost();
        Election follower = new Election(
                GROUP, 1, 50, SETTINGS, HardState.fresh(Configuration.founding(MEMBERS)), new SeededRandom(1), own);
        follower.start(nowNanos);
        long first = own.token();
        for (int round = 1; round <= 10; round++) {
            nowNanos += SETTINGS.heartbeatNanos();
            follower.receive(nowNanos, 2, heartbeat(Slice.NONE, round, round == 1 ? MEMBERS : Ids.NONE));
        }
        assertEquals(List.of(first), own.timers);
        follower.fire(nowNanos, first);
        assertEquals(2, own.timers.size());
        follower.fire(nowNanos + SETTINGS.leaseNanos() - 1, own.token());
        assertEquals(ElectionState.FOLLOWER, follower.state());
        follower.fire(nowNanos + 3 * SETTINGS.leaseNanos(), own.token());
        assertEquals(ElectionState.PRE_CANDIDATE, follower.state());
    }

    @Test
    void rejectsAcksOfAnotherRoundTermOrSlice() {
        relayRound(7);
        assertRejects(3, ack(3, 6), ElectionRejection.UNASKED);
        assertRejects(3, ack(4, 7), ElectionRejection.UNASKED);
        assertRejects(5, ack(3, 7), ElectionRejection.UNASKED);
        relayRound(8);
        assertRejects(3, ack(3, 7), ElectionRejection.UNASKED);
    }

    @Test
    void reportsWhichMembersLackTheConfiguration() {
        relayRound(7);
        relay.receive(nowNanos, 3, new ElectionMessage.HeartbeatAck(GROUP, 3, 7, new Stamp(2, 1), 50));
        host.clear();
        relay.receive(nowNanos, 4, ack(3, 7));
        assertEquals(List.of(acks(7, of(0), new ElectionMessage.Ack(2, 50, false), of(3))), host.sent);
    }

    @Test
    void doesNotForwardARelayedMessage() {
        assertRejects(4, heartbeat(SLICE, 7, Ids.NONE), ElectionRejection.SECOND_HAND);
        assertRejects(4, new ElectionMessage.Vote(GROUP, 9, 5, SLICE, STAMP), ElectionRejection.SECOND_HAND);
    }

    @Test
    void doesNotForwardForANonMember() {
        assertRejects(4, new ElectionMessage.Vote(GROUP, 9, 6, Slice.NONE, STAMP), ElectionRejection.STRANGER);
        assertRejects(6, new ElectionMessage.Vote(GROUP, 9, 6, SLICE, STAMP), ElectionRejection.STRANGER);
    }

    @Test
    void forwardsVoteRequestsOfItsConfigurationEvenIfItDeniesThem() {
        relay.receive(nowNanos, 5, new ElectionMessage.Vote(GROUP, 9, 5, SLICE, STAMP));
        assertEquals(List.of(3L, 4L, 5L), host.sentTo);
        ElectionMessage copy = new ElectionMessage.Vote(GROUP, 9, 5, Slice.NONE, STAMP);
        assertEquals(List.of(copy, copy, new ElectionMessage.VoteResponse(GROUP, 9, 3, false)), host.sent);
        host.clear();
        relay.receive(nowNanos, 5, new ElectionMessage.Vote(GROUP, 9, 5, SLICE, new Stamp(3, 2)));
        assertEquals(List.of(5L), host.sentTo);
    }

    @Test
    void acknowledgesOnlyForItselfWithoutTheConfiguration() {
        ElectionMessage newer = new ElectionMessage.Heartbeat(
                GROUP, 3, 2, SLICE, 7, SETTINGS.leaseNanos(), 2, Ids.NONE, Electorate.NONE);
        relay.receive(nowNanos, 2, newer);
        assertEquals(List.of(ack(3, 7)), host.sent);
    }

    @Test
    void forwardsALeadershipTransfer() {
        relay.receive(nowNanos, 2, new ElectionMessage.Transfer(GROUP, 3, 2, SLICE, 1, 5));
        assertEquals(List.of(3L, 4L), host.sentTo);
        assertEquals(0, relay.leader());
    }

    @Test
    void sendsItsHigherTermDirectlyToAStaleLeader() {
        relay.receive(
                nowNanos,
                4,
                new ElectionMessage.Heartbeat(
                        GROUP, 2, 3, Slice.NONE, 1, SETTINGS.leaseNanos(), 1, Ids.NONE, Electorate.NONE));
        assertEquals(List.of(3L), host.sentTo);
        assertEquals(List.of(ack(3, 1)), host.sent);
    }

    @Test
    void rejectsAConfigurationThatExcludesItsRelay() {
        Ids without4 = Ids.of(1, 2, 3, 5);
        ElectionMessage next = new ElectionMessage.Heartbeat(
                GROUP, 3, 2, Slice.NONE, 7, SETTINGS.leaseNanos(), 2, Ids.NONE, Electorate.of(without4));
        assertRejects(4, next, ElectionRejection.LEADER_OUTSIDE);
        relay.receive(nowNanos, 5, next);
        assertEquals(without4, relay.configuration().members());
        assertFalse(relay.configuration().contains(4));
    }
}
