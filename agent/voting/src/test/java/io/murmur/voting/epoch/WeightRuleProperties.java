package io.murmur.voting.epoch;

import static org.junit.jupiter.api.Assertions.assertArrayEquals;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.voting.factor.FactorRule;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.List;
import java.util.Map;
import java.util.Random;
import java.util.TreeMap;
import java.util.stream.IntStream;
import net.jqwik.api.ForAll;
import net.jqwik.api.Property;
import net.jqwik.api.constraints.IntRange;
import org.junit.jupiter.api.Test;

/** No principal exceeds its cap, however stakes and principals are distributed. */
class WeightRuleProperties {
    private static Standing standing(int principal, int stake, int honesty, int presence, long backMillis) {
        return new Standing(principal, stake, honesty, presence, -1, backMillis);
    }

    private static List<Standing> random(Random random, int voters, int principals) {
        List<Standing> standings = new ArrayList<>();
        for (int i = 0; i < voters; i++) {
            standings.add(standing(
                    random.nextInt(principals),
                    1 + random.nextInt(1 << random.nextInt(24)),
                    random.nextInt(Standing.FULL + 1),
                    random.nextInt(Standing.FULL + 1),
                    random.nextInt(5) == 0 ? 1 : 0));
        }
        return standings;
    }

    @Property(tries = 500)
    void noPrincipalHasMoreThanItsCap(
            @ForAll long seed,
            @ForAll @IntRange(min = 1, max = 160) int voters,
            @ForAll @IntRange(min = 1, max = 30) int of) {
        List<Standing> standings = random(new Random(seed), voters, of);
        int[] weights = WeightRule.BALANCED.weights(standings, FactorRule.NONE);
        Map<Integer, Long> sums = new TreeMap<>();
        for (int i = 0; i < voters; i++) {
            assertEquals(standings.get(i).isBarred(), weights[i] == 0, "only barred voters have no vote");
            if (weights[i] > 0) {
                sums.merge(standings.get(i).principal(), (long) weights[i], Long::sum);
            }
        }
        long total = sums.values().stream().mapToLong(Long::longValue).sum();
        double cap = sums.size() >= 7 ? 0.15 : sums.size() >= 4 ? 1 / 3.0 : 1;
        sums.forEach((principal, sum) ->
                assertTrue(sum <= cap * total * 1.001, principal + " has " + sum + " of " + total + ", sums: " + sums));
    }

    /** Any member can write such an epoch, and agents decode it. */
    @Test
    void aZeroShareYieldsZeroWeightsInsteadOfAnException() {
        Standing heavy = standing(0, 1_000_000, 1_000, 1_000, 0);
        List<Standing> voters = List.of(
                heavy,
                standing(1, 1_000_000, 1_000, 1_000, 0),
                standing(2, 1_000_000, 1_000, 1_000, 0),
                standing(3, 1, 0, 0, 0));
        assertArrayEquals(new int[4], WeightRule.BALANCED.weights(voters, FactorRule.NONE));
    }

    @Test
    void equalVotersHaveOneVoteEach() {
        for (int voters = 1; voters <= 160; voters++) {
            List<Standing> equal = IntStream.range(0, voters)
                    .mapToObj(voter -> Standing.named(voter, 3, 0))
                    .toList();
            int[] ones = new int[voters];
            Arrays.fill(ones, 1);
            assertArrayEquals(ones, WeightRule.BALANCED.weights(equal, FactorRule.NONE));
            assertArrayEquals(ones, WeightRule.STAKE.weights(equal, FactorRule.NONE));
        }
    }

    @Test
    void balancedWeightsCombineStakeHonestyAndPresence() {
        List<Standing> three = List.of(
                standing(0, 2_000, 500, 1_000, 0), standing(1, 1_000, 1_000, 0, 0), standing(2, 1_000, 500, 1_000, 0));
        int[] weights = WeightRule.BALANCED.weights(three, FactorRule.NONE);
        double total = Arrays.stream(weights).sum();
        assertEquals(0.4 * 0.5 + 0.4 * 0.25 + 0.2 * 0.5, weights[0] / total, 0.001);
        assertEquals(0.4 * 0.25 + 0.4 * 0.5, weights[1] / total, 0.001);
        assertArrayEquals(new int[] {2, 1, 1}, WeightRule.STAKE.weights(three, FactorRule.NONE));
    }
}
