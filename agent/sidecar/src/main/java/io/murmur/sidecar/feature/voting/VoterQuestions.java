package io.murmur.sidecar.feature.voting;

import io.murmur.protocol.merkle.Hash;
import io.murmur.sidecar.feature.event.QuestionSource;
import io.murmur.sidecar.trust.security.OwnerKey;
import io.murmur.voting.chain.DecisionView;
import io.murmur.voting.chain.VoteOutcome;
import io.murmur.voting.epoch.EpochVoter;
import io.murmur.voting.epoch.SignedEpoch;
import java.util.Comparator;
import java.util.List;
import java.util.Set;
import java.util.stream.Collectors;

/** The questions that await this agent's vote as a named voter. */
public record VoterQuestions(Voting voting) implements QuestionSource {
    @Override
    public String electorate() {
        return "voters";
    }

    /** Questions of voters come first, so that non-voters cannot delay them. */
    @Override
    public List<Unanswered> unanswered() {
        DecisionView view = voting.board().view();
        SignedEpoch current = view.currentEpoch();
        if (current == null || view.self() < 0 || view.open().isEmpty()) {
            return List.of();
        }
        List<EpochVoter> voters = current.epoch().voters();
        if (voters.get(view.self()).weight() == 0) {
            return List.of();
        }
        Set<Long> ids = voters.stream().map(voter -> OwnerKey.idOf(voter.key())).collect(Collectors.toSet());
        return view.open().stream()
                .filter(tally -> tally.answer() == 0)
                .map(DecisionView.QuestionTally::asked)
                .sorted(Comparator.comparing(asked -> !ids.contains(asked.author())))
                .map(asked -> new Unanswered(asked.id(), asked.question(), asked.author()))
                .toList();
    }

    @Override
    public VoteOutcome vote(Hash question, int choice) {
        return voting.vote(question, choice)
                .exceptionally(notRunning -> VoteOutcome.NOT_SAVED)
                .join();
    }
}
