package io.murmur.client;

import static io.murmur.client.DevSwarm.first;
import static io.murmur.protocol.testing.Eventually.until;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.client.common.Watch;
import io.murmur.client.vote.Question;
import io.murmur.client.vote.Voters;
import io.murmur.client.vote.Votes;
import io.murmur.protocol.testing.TcpRelay;
import java.io.IOException;
import java.time.Duration;
import java.util.List;
import java.util.Optional;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.extension.ExtendWith;
import org.junit.jupiter.api.parallel.ResourceLock;

/** Questions and votes, at real voters. */
@Timeout(180)
@ExtendWith(DevSwarm.Shared.class)
@ResourceLock(DevSwarm.SHARED)
class VotesIT {
    private static final Duration HOUR = Duration.ofHours(1);

    private final String text = DevSwarm.uniqueName();
    private final DevSwarm swarm;
    private final Votes votes;

    VotesIT(DevSwarm swarm) {
        this.swarm = swarm;
        votes = swarm.client(0).votes();
    }

    @Test
    void aWatchDeliversAResultThatWasDecidedWhileItWasDisconnected() throws IOException {
        try (TcpRelay relay = swarm.relay(0);
                Watch<Question> watch = MurmurClient.at(relay.address()).votes().watch()) {
            String id = votes.propose(text, HOUR, "blue", "green").id();
            assertTrue(first(watch, question -> question.id().equals(id)).awaitsVote());
            assertEquals(Optional.empty(), votes.awaitResult(id, Duration.ofMillis(50)));
            relay.cutDuring(() -> decide(id));
            Question result = first(watch, question -> question.id().equals(id));
            assertEquals(List.of(text, Optional.of("green")), List.of(result.text(), result.decision()));
            assertFalse(votes.vote(id, "blue"));
            assertFalse(votes.certificate(id).isBlank());
        }
    }

    private void decide(String id) {
        for (int agent = 1; agent < DevSwarm.SIZE; agent++) {
            Votes voter = swarm.client(agent).votes();
            try (Watch<Question> watch = voter.watch()) {
                assertTrue(voter.vote(
                        first(watch, question -> question.id().equals(id)).id(), "green"));
            }
        }
        assertEquals(Optional.of("green"), votes.awaitResult(id, HOUR).flatMap(Question::decision));
    }

    @Test
    void aLostResponseRepeatsAVoteButNotAProposal() throws IOException {
        try (TcpRelay relay = swarm.relay(0)) {
            relay.loseNextResponse();
            assertThrows(
                    OutcomeUnknownException.class,
                    () -> MurmurClient.at(relay.address()).votes().propose(text));
            List<Question> asked = votes.list().stream()
                    .filter(question -> question.text().equals(text))
                    .toList();
            assertEquals(1, asked.size());
            String id = asked.getFirst().id();
            relay.loseNextResponse();
            assertTrue(MurmurClient.at(relay.address()).votes().vote(id, "accept"));
            assertEquals(
                    "answered",
                    assertThrows(MurmurException.class, () -> votes.vote(id, "reject"))
                            .kind());
            votes.cancel(id);
            assertEquals(
                    "cancelled",
                    swarm.client(1).votes().awaitResult(id, HOUR).orElseThrow().status());
        }
    }

    @Test
    void everyAgentIsAVoter() {
        until(() -> votes.voters().isVoter());
        try (Watch<Voters> watch = votes.watchVoters()) {
            assertEquals(DevSwarm.SIZE, watch.iterator().next().voters().size());
        }
    }
}
