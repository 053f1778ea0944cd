package io.murmur.hierarchical.voting.chain;

import io.murmur.hierarchical.voting.agreement.QuestionResult;
import io.murmur.hierarchical.voting.agreement.VoterSet;
import io.murmur.hierarchical.voting.epoch.Epoch;
import io.murmur.hierarchical.voting.epoch.SignedEpoch;
import io.murmur.hierarchical.voting.proof.AskedQuestion;
import io.murmur.hierarchical.voting.proof.Ballot;
import io.murmur.hierarchical.voting.proof.BegunEpoch;
import io.murmur.hierarchical.voting.proof.Certificate;
import io.murmur.hierarchical.voting.proof.EpochTrail;
import io.murmur.hierarchical.voting.proof.Evidence;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.wire.Bytes;
import java.util.ArrayList;
import java.util.Collections;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * What an agent knows of questions and results at one moment.
 *
 * @param epochs all that have begun, by number; empty as long as the agent knows of none
 * @param self the agent's number among the voters of the last one, or -1
 * @param open the questions without a result, the oldest first
 * @param certificates the last ones, by height
 * @param closed the questions that they decide, by id, as far as the agent knows their text
 * @param evidence the last against each voter, by its public key
 */
public record DecisionView(
        NavigableMap<Integer, BegunEpoch> epochs,
        int self,
        List<Poll> open,
        Map<Long, Certificate> certificates,
        Map<Hash, AskedQuestion> closed,
        Map<Bytes, Evidence> evidence) {
    /** Of an agent that knows nothing of decisions. */
    public static final DecisionView NONE = new DecisionView(
            Collections.emptyNavigableMap(),
            -1,
            List.of(),
            Collections.emptyMap(),
            Collections.emptyMap(),
            Collections.emptyMap());

    /**
     * A question without a result.
     *
     * @param weights how much weight each choice has by the ballots that are here
     * @param answer of this agent; 0 for none
     */
    public record Poll(AskedQuestion asked, List<Long> weights, int answer) {
        /** Returns whether only the agreement is awaited: the question has ended, or a choice has a quorum. */
        public boolean isDue(VoterSet voters, long nowMillis) {
            return asked.question().endMillis() <= nowMillis || weights.stream().anyMatch(voters::decides);
        }
    }

    /** Returns the epoch that the agent is in; null as long as it knows of none. */
    public @Nullable SignedEpoch founding() {
        return epochs.isEmpty() ? null : epochs.lastEntry().getValue().founding();
    }

    /** Returns the last epoch in which the authority named the voters; null as long as the agent knows of none. */
    public @Nullable Epoch named() {
        SignedEpoch now = founding();
        BegunEpoch named = now == null ? null : epochs.get(now.epoch().naming() * Epoch.CHANGES_MAX);
        return named == null ? null : named.founding().epoch();
    }

    /** Returns what proves an epoch to a stranger; null if the agent does not know all of it. */
    public @Nullable EpochTrail trail(int number) {
        return EpochTrail.to(number, epochs);
    }

    public static DecisionView of(Epochs epochs, Chain chain, Questions questions, EvidencePool accusations, int self) {
        List<Poll> open = new ArrayList<>();
        for (OpenQuestion question : questions.shown()) {
            open.add(poll(question, chain.voters(), self));
        }
        return new DecisionView(
                Collections.unmodifiableNavigableMap(new TreeMap<>(epochs.begun())),
                self,
                List.copyOf(open),
                new TreeMap<>(chain.certificates()),
                Collections.unmodifiableMap(new LinkedHashMap<>(chain.questions())),
                Collections.unmodifiableMap(new LinkedHashMap<>(accusations.latest())));
    }

    private static Poll poll(OpenQuestion question, VoterSet voters, int self) {
        QuestionResult count = question.count(voters);
        List<Long> weights = new ArrayList<>();
        for (int choice = 1; choice <= question.question().choices().size(); choice++) {
            weights.add(count.weight(choice, voters));
        }
        Ballot own = question.ballot(self);
        return new Poll(question.asked(), List.copyOf(weights), own == null ? 0 : own.choice());
    }
}
