package io.murmur.sim.recording;

import java.util.ArrayList;
import java.util.List;

/** Per-round counters. Adjacent rounds are merged when there are too many for a chart. */
final class RoundSeries {
    private static final int MAX = 1_024;

    private final List<long[]> sums = new ArrayList<>();
    private int width = 1;
    private int rounds;

    void add(long... figures) {
        if (rounds == width * MAX) {
            halve();
        }
        if (rounds % width == 0) {
            sums.add(new long[figures.length]);
        }
        add(sums.getLast(), figures);
        rounds++;
    }

    private void halve() {
        for (int i = 0; i < MAX / 2; i++) {
            long[] sum = sums.get(2 * i);
            add(sum, sums.get(2 * i + 1));
            sums.set(i, sum);
        }
        sums.subList(MAX / 2, MAX).clear();
        width *= 2;
    }

    private static void add(long[] sum, long[] figures) {
        for (int i = 0; i < sum.length; i++) {
            sum[i] += figures[i];
        }
    }

    /** Returns the number of rounds per bucket. The last bucket may have fewer. */
    int width() {
        return width;
    }

    List<long[]> sums() {
        return List.copyOf(sums);
    }
}
