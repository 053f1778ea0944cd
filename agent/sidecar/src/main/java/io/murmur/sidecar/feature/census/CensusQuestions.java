package io.murmur.sidecar.feature.census;

import io.murmur.bls.Bls;
import io.murmur.protocol.merkle.Hash;
import io.murmur.sidecar.feature.event.QuestionSource;
import io.murmur.sidecar.feature.voting.Voting;
import io.murmur.voting.chain.VoteOutcome;
import java.util.List;
import java.util.concurrent.CompletableFuture;

/** The censuses that await this agent's vote. */
public record CensusQuestions(Voting voting) implements QuestionSource {
    @Override
    public String electorate() {
        return "census";
    }

    @Override
    public List<Unanswered> unanswered() {
        return voting.board().censuses().view().stream()
                .filter(view -> CensusDescriptions.mayAnswer(view) && Bls.isAvailable())
                .map(view -> new Unanswered(
                        view.id(), view.question().question(), view.question().asker()))
                .toList();
    }

    @Override
    public VoteOutcome vote(Hash question, int choice) {
        return cast(voting, question, choice)
                .exceptionally(notRunning -> VoteOutcome.NOT_SAVED)
                .join();
    }

    static CompletableFuture<VoteOutcome> cast(Voting voting, Hash census, int choice) {
        return voting.census((censuses, now) -> censuses.vote(now, census, choice), VoteOutcome.NOT_SAVED::equals);
    }
}
