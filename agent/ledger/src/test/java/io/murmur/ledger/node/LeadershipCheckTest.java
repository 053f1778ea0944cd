package io.murmur.ledger.node;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.ledger.link.PeerReply;
import io.murmur.ledger.link.ReplicaReport;
import io.murmur.ledger.link.Witness;
import io.murmur.ledger.placement.LedgerPeer;
import io.murmur.ledger.raft.Leadership;
import java.io.IOException;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Optional;
import java.util.concurrent.CompletableFuture;
import java.util.function.Function;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

class LeadershipCheckTest {
    private static final long TERM = 5;

    private final List<Integer> asked = new ArrayList<>();

    private static CompletableFuture<PeerReply> follows(String leader, long term) {
        return CompletableFuture.completedFuture(
                new PeerReply.Inspected(new ReplicaReport(leader, term, List.of(), true, 0, 0, List.of())));
    }

    private static Leadership claim(int followers) {
        return new Leadership(
                "leader",
                TERM,
                0,
                IntStream.range(0, followers)
                        .mapToObj(number -> new LedgerPeer("" + number, ""))
                        .toList());
    }

    private LeadershipCheck check(Function<Integer, CompletableFuture<PeerReply>> replies) {
        return new LeadershipCheck(
                peer -> {
                    asked.add(Integer.valueOf(peer.id()));
                    return replies.apply(asked.getLast());
                },
                Duration.ZERO,
                Duration.ZERO);
    }

    @Test
    void exactlyAMajorityThatFollowsThisLeaderInThisTermConfirms() throws InterruptedException {
        List<CompletableFuture<PeerReply>> others = List.of(
                follows("leader", TERM + 1),
                follows("leader", TERM - 1),
                follows("", TERM),
                follows("another", TERM + 1),
                CompletableFuture.completedFuture(new PeerReply.Declined("its replica is not running")),
                CompletableFuture.failedFuture(new IOException()),
                new CompletableFuture<>());
        for (CompletableFuture<PeerReply> other : others) {
            for (int followers = 0; followers < 7; followers++) {
                for (int subset = 0; subset < (1 << followers); subset++) {
                    int loyal = subset;
                    LeadershipCheck check =
                            check(number -> ((loyal >> number) & 1) == 1 ? follows("leader", TERM) : other);
                    assertEquals(2 * (Integer.bitCount(loyal) + 1) > followers + 1, check.confirms(claim(followers)));
                }
            }
        }
    }

    @Test
    void aWitnessSufficesOnlyAsAFollowerInThisTermThatCompletesAMajority() {
        for (int followers = 1; followers < 7; followers++) {
            Leadership claim = claim(followers);
            assertEquals(2 * 2 > followers + 1, LeadershipCheck.suffices(Optional.of(new Witness("0", TERM)), claim));
            assertFalse(LeadershipCheck.suffices(Optional.empty(), claim));
            for (Witness other : List.of(
                    new Witness("0", TERM - 1),
                    new Witness("0", TERM + 1),
                    new Witness("leader", TERM),
                    new Witness("learner", TERM))) {
                assertFalse(LeadershipCheck.suffices(Optional.of(other), claim));
            }
        }
    }

    @Test
    void aLateResponseDoesNotCountInTheNextRound() throws InterruptedException {
        List<CompletableFuture<PeerReply>> pending = new ArrayList<>();
        LeadershipCheck check = check(_ -> {
            pending.add(new CompletableFuture<>());
            return pending.getLast();
        });
        assertFalse(check.confirms(claim(2)));
        pending.forEach(reply -> reply.complete(follows("leader", TERM).join()));
        assertFalse(check.confirms(claim(2)));
    }

    @Test
    void aRoundAsksOnlyTheLastQuorum() throws InterruptedException {
        LeadershipCheck check = check(number -> number == 0 ? new CompletableFuture<>() : follows("leader", TERM));
        assertTrue(check.confirms(claim(2)));
        assertTrue(check.confirms(claim(2)));
        assertEquals(List.of(0, 1, 1), asked);
    }
}
