package io.murmur.voting.epoch;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.voting.agreement.VoterSet;
import io.murmur.voting.factor.FactorRule;
import java.util.Arrays;
import java.util.List;
import java.util.Random;
import java.util.stream.IntStream;
import net.jqwik.api.Example;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;

/** Whatever the scores are, voters with less than a third of the base weight stay below a third. */
class FactorWeightsProperties {
    private static final FactorRule RULE = FactorRule.parse(List.of("presence=70", "speed=30"));

    private static Standing standing(int principal, int stake, int presence, int speed) {
        return new Standing(principal, stake, 0, 0, -1, 0, List.of(presence, speed));
    }

    private static int[] weights(List<Standing> voters) {
        return WeightRule.FACTORS.weights(voters, RULE);
    }

    private static boolean isBelowAThird(long[] weights, int set) {
        long sum = IntStream.range(0, weights.length)
                .filter(voter -> ((set >> voter) & 1) == 1)
                .mapToLong(voter -> weights[voter])
                .sum();
        return 3 * sum < Arrays.stream(weights).sum();
    }

    @Property
    void noSetOfVotersRisesToAThird(@ForAll long seed, @ForAll @IntRange(min = 1, max = 10) int size) {
        Random random = new Random(seed);
        int stakeMax = 1 << random.nextInt(20);
        List<Standing> voters = IntStream.range(0, size)
                .mapToObj(voter -> standing(
                        random.nextInt(4) == 0 ? 0 : voter,
                        1_000 * (1 + random.nextInt(stakeMax)),
                        random.nextBoolean() ? 0 : 1_000,
                        random.nextInt(1_001)))
                .toList();
        long[] base = BaseWeights.of(voters);
        long[] weights = Arrays.stream(weights(voters)).asLongStream().toArray();
        assertTrue(Arrays.stream(weights).allMatch(weight -> weight > 0), "no voter loses its vote");
        for (int set = 0; set < 1 << size; set++) {
            assertTrue(!isBelowAThird(base, set) || isBelowAThird(weights, set), Arrays.toString(weights));
        }
    }

    @Example
    void theMostLiarsThatEqualVotersTolerateStayBelowAThirdIfOnlyTheyScore() {
        for (int size = 4; size <= Epoch.VOTERS_MAX; size++) {
            int liars = (size - 1) / 3;
            int[] weights = weights(IntStream.range(0, size)
                    .mapToObj(voter -> standing(voter, 1_000, voter < liars ? 1_000 : 0, voter < liars ? 1_000 : 0))
                    .toList());
            assertTrue(weights[0] > weights[size - 1], "the factors have an effect among " + size);
            assertTrue(3L * liars * weights[0] < Arrays.stream(weights).sum(), size + " voters");
        }
    }

    @Example
    void aVoterLosesItsPenaltyRelativeToTheBest() {
        List<Standing> voters = List.of(
                standing(0, 1_000, 1_000, 500),
                standing(1, 1_000, 1_000, 500),
                standing(2, 1_000, 1_000, 500),
                standing(3, 1_000, 500, 500));
        assertArrayEquals(new int[] {20, 20, 20, 13}, weights(voters));
    }

    @Example
    void stakesThatSumToExactlyAThirdLeaveAMargin() {
        List<Standing> voters = List.of(
                standing(0, 1_000, 0, 1_000), standing(0, 2_000, 1_000, 1_000), standing(0, 3_000, 1_000, 1_000));
        int[] weights = weights(voters);
        assertEquals(0.3, 2.0 * weights[0] / weights[1], 0.001);
    }

    /** Any member can write such an epoch, and agents decode it. */
    @Example
    void extremeStakesDoNotOverflow() {
        List<Standing> voters = IntStream.range(0, VoterSet.MAX)
                .mapToObj(voter ->
                        standing(Math.min(voter, 7), voter == 0 ? 1 : Integer.MAX_VALUE - voter, voter % 1_001, 0))
                .toList();
        assertTrue(Arrays.stream(weights(voters)).allMatch(weight -> weight > 0));
        assertArrayEquals(new int[0], weights(List.of()));
    }
}
