package io.murmur.voting.chain;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.wire.Bytes;
import io.murmur.voting.agreement.Block;
import io.murmur.voting.agreement.QuestionResult;
import io.murmur.voting.agreement.VoterSet;
import io.murmur.voting.epoch.Epoch;
import io.murmur.voting.epoch.Reweighting;
import io.murmur.voting.epoch.SignedEpoch;
import io.murmur.voting.factor.Conduct;
import io.murmur.voting.proof.AskedQuestion;
import io.murmur.voting.proof.Ballot;
import io.murmur.voting.proof.Certificate;
import io.murmur.voting.proof.EpochTrail;
import io.murmur.voting.proof.Evidence;
import io.murmur.voting.proof.StartedEpoch;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/**
 * An immutable snapshot of an agent's epochs, questions and results.
 *
 * @param epochs all epochs that have started, by number; empty until the first is known
 * @param self the agent's index in the current voter set, or -1
 * @param open the open questions, oldest first
 * @param certificates the retained certificates, by height
 * @param closed the questions that those certificates close, by id, where the text is known
 * @param evidence the latest evidence against each voter, by public key
 */
public record DecisionView(
        NavigableMap<Integer, StartedEpoch> epochs,
        int self,
        List<QuestionTally> open,
        Map<Long, Certificate> certificates,
        Map<Hash, AskedQuestion> closed,
        Map<Bytes, Evidence> evidence) {
    /** The view of an agent that knows no epoch. */
    public static final DecisionView NONE = new DecisionView(
            Collections.emptyNavigableMap(),
            -1,
            List.of(),
            Collections.emptyMap(),
            Collections.emptyMap(),
            Collections.emptyMap());

    /**
     * An open question and its current tally.
     *
     * @param weights the weight of each choice, by the ballots received
     * @param answer this agent's choice; 0 for none
     */
    public record QuestionTally(AskedQuestion asked, List<Long> weights, int answer) {
        /** Returns whether only the agreement is outstanding: the deadline has passed, or a choice has a quorum. */
        public boolean isDue(VoterSet voters, long nowMillis) {
            return asked.question().endMillis() <= nowMillis || weights.stream().anyMatch(voters::isQuorum);
        }
    }

    /** Returns the current epoch; null until the first is known. */
    public @Nullable SignedEpoch currentEpoch() {
        return epochs.isEmpty() ? null : epochs.lastEntry().getValue().signedEpoch();
    }

    /** Returns the last epoch in which the authority named the voters; null until the first is known. */
    public @Nullable Epoch named() {
        SignedEpoch now = currentEpoch();
        StartedEpoch named = now == null ? null : epochs.get(now.epoch().naming() * Epoch.CHANGES_MAX);
        return named == null ? null : named.signedEpoch().epoch();
    }

    /** Returns what the retained blocks of an epoch show of its voters. */
    public Conduct conduct(Epoch epoch) {
        List<Block> blocks = certificates.values().stream()
                .map(Certificate::block)
                .filter(block -> block.epoch() == epoch.number())
                .sorted(Comparator.comparingLong(Block::height).reversed())
                .limit(Reweighting.BLOCKS)
                .toList();
        return new Conduct(epoch.voterSet(), epoch.seed(), blocks);
    }

    /** Returns the proof of an epoch for a third party; null if this agent lacks part of it. */
    public @Nullable EpochTrail trail(int number) {
        return EpochTrail.to(number, epochs);
    }

    public static DecisionView of(
            Epochs epochs, Chain chain, Questions questions, EvidencePool evidencePool, int self) {
        List<QuestionTally> open = new ArrayList<>();
        for (OpenQuestion question : questions.shown()) {
            open.add(tally(question, chain.voters(), self));
        }
        return new DecisionView(
                Collections.unmodifiableNavigableMap(new TreeMap<>(epochs.started())),
                self,
                List.copyOf(open),
                new TreeMap<>(chain.certificates()),
                Collections.unmodifiableMap(new LinkedHashMap<>(chain.questions())),
                Collections.unmodifiableMap(new LinkedHashMap<>(evidencePool.latest())));
    }

    private static QuestionTally tally(OpenQuestion question, VoterSet voters, int self) {
        QuestionResult count = question.count(voters);
        List<Long> weights = new ArrayList<>();
        for (int choice = 1; choice <= question.question().choices().size(); choice++) {
            weights.add(count.weight(choice, voters));
        }
        Ballot own = question.ballot(self);
        return new QuestionTally(question.asked(), List.copyOf(weights), own == null ? 0 : own.choice());
    }
}
