package io.murmur.sim.decide;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.voting.agreement.Block;
import io.murmur.voting.agreement.QuestionResult;
import io.murmur.voting.agreement.VoterReport;
import io.murmur.voting.agreement.VoterSet;
import java.util.List;
import org.junit.jupiter.api.Test;

class OneResultCheckerTest {
    private static final Hash QUESTION = Hash.of(1, 2, 3, 4);
    private static final Hash NEXT_EPOCH = Hash.of(5, 6, 7, 8);

    private final OneResultChecker checker = new OneResultChecker();

    private static QuestionResult result(int choice) {
        return QuestionResult.of(QUESTION, new int[] {choice}, VoterSet.of(1), false);
    }

    private static Block block(int epoch, long height, long millis, Hash nextEpoch) {
        return Block.of(epoch, height, Hash.ZERO, millis, List.of(), VoterReport.NONE, nextEpoch, new Hasher());
    }

    private void assertFound(String words) {
        assertEquals(1, checker.violations().size(), checker.violations()::toString);
        assertTrue(checker.violations().getFirst().contains(words), checker.violations()::toString);
    }

    @Test
    void acceptsTheSameResultsInAnyOrder() {
        checker.record("v0", result(1), 3);
        checker.record("v1", result(1), 3);
        checker.record("v0", block(1, 4, 0, Hash.ZERO));
        checker.record("v0", block(0, 3, 0, NEXT_EPOCH));
        checker.record("v1", block(0, 3, 0, NEXT_EPOCH));
        assertEquals(List.of(), checker.violations());
    }

    @Test
    void findsAnotherChoice() {
        checker.record("v0", result(1), 3);
        checker.record("v1", result(2), 3);
        assertFound("two results");
    }

    @Test
    void findsTheSameChoiceInASecondBlock() {
        checker.record("v0", result(1), 3);
        checker.record("v0", result(1), 9);
        assertFound("two results");
    }

    @Test
    void findsTwoBlocksAtOneHeight() {
        checker.record("v0", block(0, 3, 1, Hash.ZERO));
        checker.record("v1", block(0, 3, 2, Hash.ZERO));
        assertFound("second block");
    }

    @Test
    void findsABlockAfterTheEndOfItsEpoch() {
        checker.record("v0", block(0, 3, 0, NEXT_EPOCH));
        checker.record("v0", block(0, 9, 0, Hash.ZERO));
        assertFound("former voters");
    }
}
