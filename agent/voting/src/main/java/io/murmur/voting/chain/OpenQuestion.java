package io.murmur.voting.chain;

import io.murmur.protocol.merkle.Hash;
import io.murmur.voting.agreement.Judgement;
import io.murmur.voting.agreement.QuestionOutcome;
import io.murmur.voting.agreement.QuestionResult;
import io.murmur.voting.agreement.VoterSet;
import io.murmur.voting.proof.AskedQuestion;
import io.murmur.voting.proof.Ballot;
import io.murmur.voting.proof.Question;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A question without a result, and its ballots. */
public final class OpenQuestion {
    /** Gives the voters time to publish their lists and to decide. */
    private static final int CHECKS_LATE_MAX = 4;

    private final AskedQuestion asked;
    private final QuestionOrigin origin;
    private final Map<Integer, Ballot> ballots = new TreeMap<>();

    /** The second ballots of equivocating voters. Neither ballot of such a voter counts. */
    private final Map<Integer, Ballot> contradictions = new TreeMap<>();

    /** The counted choice of each voter, so that a tally need not visit the ballots. */
    private int[] answers = new int[0];

    private boolean isCancelled;
    private boolean isOrphan;
    private int checksWithoutEntry;
    private int checksLate;
    private long undecidedBefore = -1;

    public OpenQuestion(AskedQuestion asked, QuestionOrigin origin) {
        this.asked = asked;
        this.origin = origin;
    }

    public AskedQuestion asked() {
        return asked;
    }

    public Hash id() {
        return asked.id();
    }

    Question question() {
        return asked.question();
    }

    public boolean hasChoice(int choice) {
        return choice >= 1 && choice <= question().choices().size();
    }

    public QuestionOrigin origin() {
        return origin;
    }

    /** Returns the effective deadline, in milliseconds since 1970. */
    public long endMillis() {
        return Question.limitEnd(question().endMillis(), origin.millis());
    }

    /** Returns a height below which the question is known to have no result; -1 if unknown. */
    public long undecidedBefore() {
        return undecidedBefore;
    }

    public void undecidedBefore(long height) {
        undecidedBefore = height;
    }

    public boolean isOrphan() {
        return isOrphan;
    }

    /** Records that the question's entry was deleted or overwritten, which cancels it. */
    public void orphan() {
        isOrphan = true;
        cancel();
    }

    /** Records a periodic check. Returns the number of consecutive checks that found no entry. */
    public int countCheck(boolean isEntryGone) {
        checksWithoutEntry = isEntryGone ? checksWithoutEntry + 1 : 0;
        return checksWithoutEntry;
    }

    /**
     * Records a check of whether the question is too late for a result. Returns whether {@link #isAbandoned} changed.
     */
    public boolean countLateCheck(boolean isLate) {
        boolean was = isAbandoned();
        checksLate = isLate ? Math.min(checksLate + 1, CHECKS_LATE_MAX) : 0;
        return was != isAbandoned();
    }

    /**
     * Returns whether no result is expected. The question is then hidden, but a voter still accepts a result for it.
     */
    boolean isAbandoned() {
        return checksLate == CHECKS_LATE_MAX;
    }

    public boolean isCancelled() {
        return isCancelled;
    }

    public void cancel() {
        isCancelled = true;
    }

    /** Returns whether a ballot is redundant: a duplicate, or from a voter already known to equivocate. */
    public boolean knows(Ballot ballot) {
        Ballot known = ballots.get(ballot.voter());
        return known != null && (known.choice() == ballot.choice() || contradictions.containsKey(ballot.voter()));
    }

    /**
     * Adds a verified ballot.
     *
     * @return a conflicting ballot of the same voter, or null
     */
    @Nullable
    public Ballot add(Ballot ballot) {
        Ballot known = ballots.putIfAbsent(ballot.voter(), ballot);
        if (known == null) {
            answers = Arrays.copyOf(answers, Math.max(answers.length, ballot.voter() + 1));
            answers[ballot.voter()] = ballot.choice();
            return null;
        }
        if (known.choice() == ballot.choice()) {
            return null;
        }
        answers[ballot.voter()] = 0;
        contradictions.putIfAbsent(ballot.voter(), ballot);
        return known;
    }

    /** Returns a voter's ballot, or null. */
    @Nullable
    public Ballot ballot(int voter) {
        return ballots.get(voter);
    }

    /** Returns the voters whose ballots have arrived. */
    public BitSet voters() {
        BitSet voters = new BitSet();
        ballots.keySet().forEach(voters::set);
        return voters;
    }

    /** Returns the ballots of all but the given voters. */
    public List<Ballot> missing(BitSet voters) {
        return ballots.values().stream()
                .filter(ballot -> !voters.get(ballot.voter()))
                .toList();
    }

    /** Drops the ballots, which are valid for one epoch only. */
    void clearBallots() {
        ballots.clear();
        contradictions.clear();
        answers = new int[0];
    }

    /** Tallies the ballots as if the question closed now. */
    public QuestionResult count(VoterSet voters) {
        return QuestionResult.of(asked.id(), Arrays.copyOf(answers, voters.size()), voters, isCancelled);
    }

    /**
     * Returns the result if the question is ripe: it has a quorum, is cancelled, or is past its deadline. Otherwise
     * null.
     */
    @Nullable
    public QuestionResult result(VoterSet voters, long nowMillis) {
        QuestionResult result = count(voters);
        return result.outcome() == QuestionOutcome.NO_QUORUM && nowMillis < endMillis() ? null : result;
    }

    /** Returns the ballots that conflict with the answers in a result. */
    public List<Ballot> against(QuestionResult result) {
        return Stream.concat(ballots.values().stream(), contradictions.values().stream())
                .filter(ballot ->
                        result.answer(ballot.voter()) != 0 && result.answer(ballot.voter()) != ballot.choice())
                .toList();
    }

    /** Checks that every counted answer matches a received ballot, and that none is from an equivocating voter. */
    public Judgement evaluate(QuestionResult result, VoterSet voters) {
        Judgement judgement = Judgement.ACCEPTED;
        for (int voter = 0; voter < voters.size(); voter++) {
            int answer = result.answer(voter);
            Ballot ballot = answer == 0 ? null : ballots.get(voter);
            if (ballot != null && (ballot.choice() != answer || contradictions.containsKey(voter))) {
                return Judgement.REJECTED;
            }
            if (answer != 0 && ballot == null) {
                judgement = Judgement.PENDING;
            }
        }
        return judgement;
    }
}
