package io.murmur.hierarchical.voting.chain;

import io.murmur.hierarchical.voting.agreement.Judgement;
import io.murmur.hierarchical.voting.agreement.QuestionOutcome;
import io.murmur.hierarchical.voting.agreement.QuestionResult;
import io.murmur.hierarchical.voting.agreement.VoterSet;
import io.murmur.hierarchical.voting.proof.AskedQuestion;
import io.murmur.hierarchical.voting.proof.Ballot;
import io.murmur.hierarchical.voting.proof.Question;
import io.murmur.protocol.merkle.Hash;
import java.util.Arrays;
import java.util.BitSet;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** A question that has no result yet, and the ballots for it. */
public final class OpenQuestion {
    /** Leaves the voters time to publish their lists, and to decide. */
    private static final int CHECKS_LATE_MAX = 4;

    private final AskedQuestion asked;
    private final QuestionOrigin origin;
    private final Map<Integer, Ballot> ballots = new TreeMap<>();

    /** The second answers of voters that signed two. None of them counts. */
    private final Map<Integer, Ballot> contradictions = new TreeMap<>();

    /** The choice of each voter as it counts, so that a count does not look at every ballot. */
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

    /** Returns when the ballots are counted at the latest. */
    public long endMillis() {
        return Question.limitEnd(question().endMillis(), origin.millis());
    }

    /** Returns a height below which it is known to have no result; -1 if nothing is known. */
    public long undecidedBefore() {
        return undecidedBefore;
    }

    public void undecidedBefore(long height) {
        undecidedBefore = height;
    }

    public boolean isOrphan() {
        return isOrphan;
    }

    /** Records that its entry no longer holds the question. That cancels it. */
    public void orphan() {
        isOrphan = true;
        cancel();
    }

    /** Counts a periodic check. Returns in how many checks in a row the entry was gone. */
    public int countCheck(boolean isEntryGone) {
        checksWithoutEntry = isEntryGone ? checksWithoutEntry + 1 : 0;
        return checksWithoutEntry;
    }

    /** Counts a periodic check of whether it came too late for a result. Returns whether {@link #isAbandoned} changed. */
    public boolean countLateCheck(boolean isLate) {
        boolean was = isAbandoned();
        checksLate = isLate ? Math.min(checksLate + 1, CHECKS_LATE_MAX) : 0;
        return was != isAbandoned();
    }

    /** Returns whether no result is to be expected. It is not shown then, but a voter still agrees to a result. */
    boolean isAbandoned() {
        return checksLate == CHECKS_LATE_MAX;
    }

    public boolean isCancelled() {
        return isCancelled;
    }

    /** Takes the news that the author took the question back. */
    public void cancel() {
        isCancelled = true;
    }

    /** Returns whether a ballot says nothing new. Of a voter that signed two answers, no further one does. */
    public boolean knows(Ballot ballot) {
        Ballot known = ballots.get(ballot.voter());
        return known != null && (known.choice() == ballot.choice() || contradictions.containsKey(ballot.voter()));
    }

    /**
     * Takes a ballot whose signature was checked.
     *
     * @return another ballot of the same voter that it contradicts, or null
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

    /** Returns the ballot of a voter, or null. */
    @Nullable
    public Ballot ballot(int voter) {
        return ballots.get(voter);
    }

    /** Returns the voters whose ballots are here. */
    public BitSet voters() {
        BitSet voters = new BitSet();
        ballots.keySet().forEach(voters::set);
        return voters;
    }

    /** Returns the ballots of voters that are not among these. */
    public List<Ballot> missing(BitSet voters) {
        return ballots.values().stream()
                .filter(ballot -> !voters.get(ballot.voter()))
                .toList();
    }

    /** Drops the ballots, which do not count in another epoch. */
    void beginAnew() {
        ballots.clear();
        contradictions.clear();
        answers = new int[0];
    }

    /** Returns the result by the ballots that are here, as if the question ended now. */
    public QuestionResult count(VoterSet voters) {
        return QuestionResult.of(asked.id(), Arrays.copyOf(answers, voters.size()), voters, isCancelled);
    }

    /** Returns the result if there is one already: a quorum, a cancellation, or the end of the question. */
    @Nullable
    public QuestionResult result(VoterSet voters, long nowMillis) {
        QuestionResult result = count(voters);
        return result.outcome() == QuestionOutcome.NO_QUORUM && nowMillis < endMillis() ? null : result;
    }

    /** Returns the ballots of voters that a result counts with another answer. */
    public List<Ballot> against(QuestionResult result) {
        return Stream.concat(ballots.values().stream(), contradictions.values().stream())
                .filter(ballot ->
                        result.answer(ballot.voter()) != 0 && result.answer(ballot.voter()) != ballot.choice())
                .toList();
    }

    /** Judges whether every counted answer is a ballot that is here, and none of a voter that signed two. */
    public Judgement judge(QuestionResult result, VoterSet voters) {
        Judgement judgement = Judgement.ACCEPTED;
        for (int voter = 0; voter < voters.size(); voter++) {
            int answer = result.answer(voter);
            Ballot ballot = answer == 0 ? null : ballots.get(voter);
            if (ballot != null && (ballot.choice() != answer || contradictions.containsKey(voter))) {
                return Judgement.REFUSED;
            }
            if (answer != 0 && ballot == null) {
                judgement = Judgement.UNDECIDED;
            }
        }
        return judgement;
    }
}
