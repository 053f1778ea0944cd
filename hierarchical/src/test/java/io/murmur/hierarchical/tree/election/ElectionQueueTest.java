package io.murmur.hierarchical.tree.election;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.hierarchical.testing.RecordingElectionHost;
import io.murmur.hierarchical.tree.wire.ElectionMessage;
import io.murmur.hierarchical.tree.wire.Electorate;
import io.murmur.hierarchical.tree.wire.Ids;
import io.murmur.hierarchical.tree.wire.Slice;
import io.murmur.hierarchical.tree.wire.Stamp;
import io.murmur.protocol.host.SeededRandom;
import java.util.stream.LongStream;
import org.junit.jupiter.api.Test;

/** Queueing at the send limit. Member 1 of 128 runs its pre-vote and vote, and wins, all at the same instant. */
class ElectionQueueTest {
    private static final long GROUP = 5;
    private static final int SIZE = 128;
    private static final int LIMIT = 24;
    private static final int ROUND = 11;
    private static final ElectionSettings SETTINGS = ElectionSettings.lan();
    private static final Ids MEMBERS = Ids.of(LongStream.rangeClosed(1, SIZE).toArray());

    private final RecordingElectionHost host = new RecordingElectionHost();
    private final Election election = new Election(
            GROUP, 1, 50, SETTINGS, HardState.fresh(Configuration.founding(MEMBERS, 1)), new SeededRandom(1), host);
    private final long waiting;
    private final int requests;
    private long nowNanos = 1_000;

    ElectionQueueTest() {
        election.start(nowNanos);
        election.fire(nowNanos, host.token());
        answer(new ElectionMessage.PreVoteResponse(GROUP, 1, 1, 0, true));
        answer(new ElectionMessage.VoteResponse(GROUP, 1, 1, true));
        assertEquals(ElectionState.LEADER, election.state());
        requests = (int) host.sent.stream()
                .filter(message -> message instanceof ElectionMessage.VoteRequest)
                .count();
        waiting = host.timers.get(host.timers.size() - 2);
    }

    private void answer(ElectionMessage yes) {
        for (long from = 2; from <= SIZE / 2 + 1; from++) {
            election.receive(nowNanos, from, yes);
        }
    }

    private void idle(long nanos) {
        host.clear();
        nowNanos += nanos;
        election.fire(nowNanos, waiting);
    }

    @Test
    void sendsUpToTheLimitAndTheRestInTheNextWindow() {
        assertEquals(LIMIT, host.sent.size());
        assertTrue(requests + ROUND > LIMIT);
        idle(220_000_000);
        assertEquals(requests + ROUND - LIMIT, host.sent.size());
        host.sent.forEach(message -> assertInstanceOf(ElectionMessage.Heartbeat.class, message));
    }

    @Test
    void retriesAMessageThatTheHostDeclined() {
        idle(220_000_000);
        host.clear();
        nowNanos += 220_000_000;
        host.full = true;
        election.receive(nowNanos, 2, new ElectionMessage.PreVote(GROUP, 3, 2, Slice.NONE, 1, new Stamp(1, 1), 50));
        assertEquals(0, host.sent.size());
        long again = host.token();
        host.full = false;
        election.fire(nowNanos + 50_000_000, again);
        assertInstanceOf(ElectionMessage.PreVoteResponse.class, host.sent.getFirst());
    }

    @Test
    void dropsTheQueuedMessagesOfAFormerRole() {
        election.receive(
                nowNanos,
                2,
                new ElectionMessage.Heartbeat(
                        GROUP, 9, 2, Slice.NONE, 1, SETTINGS.leaseNanos(), 1, Ids.NONE, Electorate.of(MEMBERS)));
        assertEquals(ElectionState.FOLLOWER, election.state());
        idle(220_000_000);
        assertEquals(1, host.sent.size());
        assertInstanceOf(ElectionMessage.HeartbeatAck.class, host.sent.getFirst());
    }
}
