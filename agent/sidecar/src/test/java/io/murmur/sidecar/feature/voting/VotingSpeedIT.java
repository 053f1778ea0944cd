package io.murmur.sidecar.feature.voting;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.merkle.Hash;
import io.murmur.voting.chain.VoteOutcome;
import io.murmur.voting.proof.Certificate;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Collections;
import java.util.List;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Measures the time from the deciding ballot until all seven agents have the result. Needs an idle machine. */
@Tag("campaign")
class VotingSpeedIT {
    private static final int VOTERS = 7;
    private static final int QUORUM = 5;
    private static final int WARM_UP = 20;
    private static final int QUESTIONS = 50;

    @TempDir
    private Path folder = Path.of("");

    /** Decision times in milliseconds, by the number of failed rounds. */
    private final List<List<Double>> millis = List.of(new ArrayList<>(), new ArrayList<>(), new ArrayList<>());

    @Test
    void aDecisionTakesATenthOfASecondAndASecondWithoutItsProposer() throws Exception {
        try (VotingSwarm swarm = new VotingSwarm(folder, VOTERS)) {
            swarm.found(VOTERS);
            decide(swarm, WARM_UP);
            millis.forEach(List::clear);
            decide(swarm, QUESTIONS);
            double healthy = median(0);
            swarm.kill(6);
            decide(swarm, QUESTIONS);
            double withoutProposer = median(1);
            String found = "median %.0f ms, without the proposer %.0f ms".formatted(healthy, withoutProposer);
            System.out.println(found);
            assertTrue(healthy <= 100 && withoutProposer <= 1_000, found);
        }
    }

    private double median(int failedRounds) {
        List<Double> all = millis.get(failedRounds);
        Collections.sort(all);
        return all.get(all.size() / 2);
    }

    private void decide(VotingSwarm swarm, int questions) throws Exception {
        for (int i = 0; i < questions; i++) {
            String id = swarm.ask(0, "question " + i);
            for (int voter = 0; voter < QUORUM - 1; voter++) {
                assertEquals(VoteOutcome.CAST, vote(swarm.voting(voter), id));
            }
            swarm.await(() -> swarm.votings().stream()
                    .allMatch(voting ->
                            voting.board().view().open().getFirst().weights().getFirst() == QUORUM - 1));
            long start = System.nanoTime();
            assertEquals(VoteOutcome.CAST, vote(swarm.voting(QUORUM - 1), id));
            swarm.result(id);
            double took = (System.nanoTime() - start) / 1e6;
            Certificate certificate = VotingSwarm.certificate(swarm.voting(0), id);
            if (certificate != null && certificate.round() < millis.size()) {
                millis.get(certificate.round()).add(took);
            }
        }
    }

    private static VoteOutcome vote(Voting voting, String id) throws Exception {
        return voting.vote(Hash.parse(id), 1).get();
    }
}
