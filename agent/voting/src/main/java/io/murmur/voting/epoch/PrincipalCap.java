package io.murmur.voting.epoch;

import java.util.HashSet;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Caps the weight of one person or team, however many voters it runs. With seven or more principals the cap is 15 %.
 * With four to six it is below a third, so that none can block decisions. With fewer there is no cap, since a principal
 * with one voter would get as much weight as one with many.
 */
final class PrincipalCap {
    private static final int MANY = 7;
    private static final int MANY_PERCENT = 15;
    private static final int SOME = 4;
    private static final int SOME_PERCENT = 33;

    private final List<Integer> principals;
    private final int percent;

    private PrincipalCap(List<Integer> principals, int percent) {
        this.principals = principals;
        this.percent = percent;
    }

    static PrincipalCap of(List<Standing> voters) {
        List<Integer> principals = voters.stream().map(Standing::principal).toList();
        int count = new HashSet<>(principals).size();
        return new PrincipalCap(principals, count >= MANY ? MANY_PERCENT : count >= SOME ? SOME_PERCENT : 100);
    }

    /**
     * Scales down the shares of heavy principals until none exceeds the cap of the new total.
     *
     * @param shares the shares of all voters, by index
     */
    long[] limit(long[] shares) {
        Map<Integer, Long> sums = new TreeMap<>();
        for (int i = 0; i < shares.length; i++) {
            sums.merge(principals.get(i), shares[i], Long::sum);
        }
        Set<Integer> capped = new HashSet<>();
        long most = most(sums, capped);
        while (capped.addAll(above(sums, most))) {
            most = most(sums, capped);
        }
        long[] limited = shares.clone();
        for (int i = 0; i < limited.length; i++) {
            if (capped.contains(principals.get(i))) {
                limited[i] = most * shares[i] / sums.getOrDefault(principals.get(i), 1L);
            }
        }
        return limited;
    }

    private static Set<Integer> above(Map<Integer, Long> sums, long most) {
        Set<Integer> above = new HashSet<>();
        sums.forEach((principal, sum) -> {
            if (sum > most) {
                above.add(principal);
            }
        });
        return above;
    }

    /**
     * Returns the maximum sum of a principal, given that the capped ones have exactly that. With {@code c} capped
     * principals and a sum {@code s} of the others, {@code most = cap * (s + c * most)}.
     */
    private long most(Map<Integer, Long> sums, Set<Integer> capped) {
        long others = sums.entrySet().stream()
                .filter(sum -> !capped.contains(sum.getKey()))
                .mapToLong(Map.Entry::getValue)
                .sum();
        return percent * others / (100 - (long) capped.size() * percent);
    }
}
