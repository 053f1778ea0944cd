package io.murmur.hierarchical.voting.agreement;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.wire.Bytes;
import java.util.stream.IntStream;

/**
 * The end of one question, as a block states it. It holds every counted answer, so anybody can count again.
 *
 * @param question its id
 * @param choice the choice that a quorum made, from 1 on; 0 unless it is {@link QuestionOutcome#DECIDED}
 * @param answers the choice of each voter in four bits, that of an even voter in the upper half of a byte; 0 for none
 */
public record QuestionResult(Hash question, QuestionOutcome outcome, int choice, Bytes answers) {
    /** The most choices of a question: what fits four bits beside 0. */
    public static final int CHOICES_MAX = 15;

    /**
     * Returns the result of a question by the answers to it.
     *
     * @param answers the choice of each voter, by its number; 0 for none
     * @param isCancelled whether its author took it back, so that no answer counts
     */
    public static QuestionResult of(Hash question, int[] answers, VoterSet voters, boolean isCancelled) {
        byte[] packed = new byte[answersLength(answers.length)];
        for (int voter = 0; voter < answers.length; voter++) {
            int counted = isCancelled ? 0 : answers[voter];
            packed[voter / 2] |= (byte) (counted << (voter % 2 == 0 ? 4 : 0));
        }
        Bytes counted = Bytes.of(packed);
        int choice = isCancelled ? 0 : winner(counted, voters);
        QuestionOutcome outcome = isCancelled
                ? QuestionOutcome.CANCELLED
                : choice > 0 ? QuestionOutcome.DECIDED : QuestionOutcome.NO_QUORUM;
        return new QuestionResult(question, outcome, choice, counted);
    }

    private static int winner(Bytes answers, VoterSet voters) {
        long[] weights = weights(answers, voters);
        for (int choice = 1; choice <= CHOICES_MAX; choice++) {
            if (voters.decides(weights[choice])) {
                return choice;
            }
        }
        return 0;
    }

    /** Adds up the weight of each choice, from 0 for none on. */
    private static long[] weights(Bytes answers, VoterSet voters) {
        long[] weights = new long[CHOICES_MAX + 1];
        for (int voter = 0; voter < voters.size(); voter++) {
            weights[answer(answers, voter)] += voters.weight(voter);
        }
        return weights;
    }

    private static int answer(Bytes answers, int voter) {
        int both = answers.at(voter / 2);
        return voter % 2 == 0 ? both >>> 4 : both & 0xF;
    }

    private static boolean isEmpty(Bytes answers) {
        return IntStream.range(0, answers.length()).allMatch(at -> answers.at(at) == 0);
    }

    /** Returns the bytes that the answers of so many voters take. */
    static int answersLength(int voters) {
        return (voters + 1) / 2;
    }

    /** Returns the choice of a voter; 0 if no answer of it was counted. */
    public int answer(int voter) {
        return answer(answers, voter);
    }

    /** Returns the weight of the voters that made a choice. */
    public long weight(int of, VoterSet voters) {
        return weights(answers, voters)[of];
    }

    /** Returns whether the outcome is the one that the answers give among these voters. */
    boolean addsUp(VoterSet voters) {
        if (answers.length() != answersLength(voters.size())
                || (voters.size() % 2 == 1 && (answers.at(answers.length() - 1) & 0xF) != 0)) {
            return false;
        }
        return switch (outcome) {
            case DECIDED -> choice > 0 && choice == winner(answers, voters);
            case NO_QUORUM -> choice == 0 && winner(answers, voters) == 0;
            case CANCELLED -> choice == 0 && isEmpty(answers);
        };
    }
}
