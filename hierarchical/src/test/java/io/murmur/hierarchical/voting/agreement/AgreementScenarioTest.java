package io.murmur.hierarchical.voting.agreement;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.util.Arrays;
import java.util.SplittableRandom;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;

class AgreementScenarioTest {
    private static VoterSet equal(int voters) {
        int[] weights = new int[voters];
        Arrays.fill(weights, 1);
        return VoterSet.of(weights);
    }

    /** No seed may have two decisions, or a voter that contradicts itself, or none that ends. */
    @Test
    void lessThanAThirdOfLiarsNeitherSplitNorStopTheVoters() {
        run(0, 200);
    }

    @Test
    @Tag("campaign")
    void lessThanAThirdOfLiarsNeitherSplitNorStopTheVotersInTenThousandRuns() {
        run(200, 10_200);
    }

    private static void run(int from, int to) {
        for (int seed = from; seed < to; seed++) {
            int size = 4 + new SplittableRandom(seed).nextInt(7);
            new VotingNetwork(equal(size), (size - 1) / 3, 0.2, seed).run();
        }
    }

    @Test
    void weightsCountAndNotVoters() {
        for (int seed = 0; seed < 50; seed++) {
            new VotingNetwork(VoterSet.of(30, 30, 10, 10, 9, 9), 2, 0.1, seed).run();
        }
    }

    @Test
    void aQuietNetworkDecidesInOneRound() {
        for (int seed = 0; seed < 20; seed++) {
            assertTrue(new VotingNetwork(equal(7), 0, 0, seed).run() < VotingNetwork.TIMELY_NANOS);
        }
    }
}
