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

/** A member with a full disk sends nothing that depends on unpersisted state. */
class ElectionDiskTest {
    private static final long GROUP = 5;
    private static final ElectionSettings SETTINGS = ElectionSettings.lan();
    private static final Ids MEMBERS = Ids.of(1, 2, 3);

    private final RecordingElectionHost host = new RecordingElectionHost();
    private final Election member = new Election(
            GROUP, 1, 50, SETTINGS, HardState.fresh(Configuration.founding(MEMBERS)), new SeededRandom(1), host);
    private long nowNanos = 1_000;

    ElectionDiskTest() {
        member.start(nowNanos);
    }

    @Test
    void grantsNoVoteUntilItIsPersisted() {
        ElectionMessage request = new ElectionMessage.Vote(GROUP, 1, 2, Slice.NONE, new Stamp(0, 1));
        host.failing = true;
        for (int i = 0; i < 3; i++) {
            member.receive(nowNanos, 2, request);
        }
        assertEquals(List.of(), host.sent);
        assertEquals(0, member.term());
        host.failing = false;
        member.receive(nowNanos, 2, request);
        assertEquals(List.of(new ElectionMessage.VoteResponse(GROUP, 1, 1, true)), host.sent);
        assertEquals(List.of(List.of(1L, 2L)), host.persisted);
    }

    @Test
    void anUnpersistedVoteCanGoToAnotherCandidate() {
        host.failing = true;
        member.receive(nowNanos, 2, new ElectionMessage.Vote(GROUP, 1, 2, Slice.NONE, new Stamp(0, 1)));
        host.failing = false;
        member.receive(nowNanos, 3, new ElectionMessage.Vote(GROUP, 1, 3, Slice.NONE, new Stamp(0, 1)));
        assertEquals(List.of(new ElectionMessage.VoteResponse(GROUP, 1, 1, true)), host.sent);
        assertEquals(List.of(3L), host.sentTo);
    }

    @Test
    void followsButGrantsNoLeaseUntilTheTermIsPersisted() {
        host.failing = true;
        member.receive(nowNanos, 2, heartbeat(1));
        assertEquals(2, member.leader());
        assertEquals(List.of(), host.sent);
        assertEquals(List.of(ElectionRejection.ABSTAINS), host.rejections());
        host.failing = false;
        member.receive(nowNanos, 2, heartbeat(2));
        assertEquals(List.of(new ElectionMessage.HeartbeatAck(GROUP, 4, 2, new Stamp(0, 1), 50)), host.sent);
    }

    @Test
    void doesNotAdoptAnUnpersistedConfiguration() {
        member.receive(nowNanos, 2, heartbeat(1));
        host.clear();
        host.failing = true;
        Electorate next = Electorate.of(Ids.of(1, 2, 3, 4));
        ElectionMessage heartbeat =
                new ElectionMessage.Heartbeat(GROUP, 4, 2, Slice.NONE, 2, SETTINGS.leaseNanos(), 2, Ids.NONE, next);
        member.receive(nowNanos, 2, heartbeat);
        assertEquals(MEMBERS, member.configuration().members());
        assertEquals(List.of(new ElectionMessage.HeartbeatAck(GROUP, 4, 2, new Stamp(0, 1), 50)), host.sent);
    }

    @Test
    void retriesACampaignWhoseOwnVoteWasNotPersisted() {
        host.failing = true;
        winPreVote();
        assertEquals(ElectionState.FOLLOWER, member.state());
        assertEquals(0, member.term());
        host.failing = false;
        winPreVote();
        assertEquals(ElectionState.CANDIDATE, member.state());
    }

    @Test
    void aLeaderSendsNothingUntilItsConfigurationIsPersisted() {
        winPreVote();
        host.clear();
        host.failing = true;
        member.receive(nowNanos, 2, new ElectionMessage.VoteResponse(GROUP, 1, 1, true));
        assertEquals(ElectionState.LEADER, member.state());
        assertEquals(List.of(), host.sent);
        host.failing = false;
        nowNanos += SETTINGS.heartbeatNanos() / 4;
        member.fire(nowNanos, host.token());
        assertEquals(2, host.sent.size());
        acknowledge();
        assertTrue(member.holdsLease(nowNanos));
    }

    @Test
    void aLeaderThatCannotPersistAConfigurationTransfersLeadership() {
        winPreVote();
        member.receive(nowNanos, 2, new ElectionMessage.VoteResponse(GROUP, 1, 1, true));
        acknowledge();
        host.failing = true;
        member.members(nowNanos, Ids.of(1, 2, 3, 4));
        long stuckNanos = nowNanos;
        while (member.state() == ElectionState.LEADER) {
            nowNanos += SETTINGS.heartbeatNanos() / 2;
            member.fire(nowNanos, host.token());
            acknowledge();
            assertTrue(nowNanos - stuckNanos < 2 * SETTINGS.leaseNanos(), "still the leader");
        }
        assertTrue(nowNanos - stuckNanos >= SETTINGS.leaseNanos(), "a disk may be slow");
        assertTrue(host.sent.stream().anyMatch(sent -> sent instanceof ElectionMessage.Transfer));
        assertFalse(member.holdsLease(nowNanos));
    }

    /** Times out, and grants the pre-vote. */
    private void winPreVote() {
        while (member.state() != ElectionState.PRE_CANDIDATE) {
            nowNanos += SETTINGS.leaseNanos();
            member.fire(nowNanos, host.token());
        }
        ElectionMessage.PreVote asked = (ElectionMessage.PreVote) host.sent.getLast();
        member.receive(nowNanos, 2, new ElectionMessage.PreVoteResponse(GROUP, asked.term(), asked.attempt(), 0, true));
    }

    private void acknowledge() {
        for (int i = host.sent.size() - 1; i >= 0; i--) {
            if (host.sent.get(i) instanceof ElectionMessage.Heartbeat heartbeat) {
                for (long from = 2; from <= 3; from++) {
                    member.receive(
                            nowNanos,
                            from,
                            new ElectionMessage.HeartbeatAck(GROUP, 1, heartbeat.round(), heartbeat.stamp(), 50));
                }
                return;
            }
        }
    }

    private static ElectionMessage heartbeat(int round) {
        return new ElectionMessage.Heartbeat(
                GROUP, 4, 2, Slice.NONE, round, SETTINGS.leaseNanos(), 1, Ids.NONE, Electorate.NONE);
    }
}
