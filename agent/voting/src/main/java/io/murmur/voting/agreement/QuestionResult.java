package io.murmur.voting.agreement;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.wire.Bytes;
import java.util.stream.IntStream;

/**
 * The result of one question. It includes every counted answer, so any reader can recount.
 *
 * @param question the question's id
 * @param choice the winning choice, from 1; 0 unless the outcome is {@link QuestionOutcome#DECIDED}
 * @param answers four bits for each voter's choice, even voters in the high nibble; 0 for none
 */
public record QuestionResult(Hash question, QuestionOutcome outcome, int choice, Bytes answers) {
    /** The maximum number of choices: four bits, with 0 reserved. */
    public static final int CHOICES_MAX = 15;

    /**
     * Tallies the answers to a question.
     *
     * @param answers each voter's choice, by index; 0 for none
     * @param isCancelled if true, no answer counts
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
            if (voters.isQuorum(weights[choice])) {
                return choice;
            }
        }
        return 0;
    }

    /** Sums the weight of each choice. Index 0 is for voters without an answer. */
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

    /** Returns the encoded length of the answers, in bytes. */
    static int answersLength(int voters) {
        return (voters + 1) / 2;
    }

    /** Returns a voter's choice; 0 if none was counted. */
    public int answer(int voter) {
        return answer(answers, voter);
    }

    /** Returns the total weight of the voters that made a choice. */
    public long weight(int of, VoterSet voters) {
        return weights(answers, voters)[of];
    }

    /** Returns whether the outcome matches the answers. */
    boolean isConsistent(VoterSet voters) {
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
