package io.murmur.sim.recording;

import java.util.Arrays;
import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;

/** Update delays per agent, in nanoseconds: individual delays for the first few updates, and aggregates over all. */
final class UpdateDelays {
    private final int kept;
    private final List<long[]> perUpdate = new CopyOnWriteArrayList<>();
    private final int[] counts;
    private final long[] sums;
    private final long[] min;
    private final long[] max;

    /**
     * Creates empty statistics.
     *
     * @param kept the number of updates whose delays are stored individually
     */
    UpdateDelays(int places, int kept) {
        this.kept = kept;
        counts = new int[places];
        sums = new long[places];
        min = new long[places];
        max = new long[places];
    }

    void onWrite() {
        if (perUpdate.size() < kept) {
            long[] delays = new long[counts.length];
            Arrays.fill(delays, -1);
            perUpdate.add(delays);
        }
    }

    void onApply(WrittenUpdate update, int agent, long nanos) {
        long delay = nanos - update.nanos();
        if (update.number() <= perUpdate.size()) {
            long[] delays = perUpdate.get(update.number() - 1);
            if (delays[agent] >= 0) {
                return; // received again after a restart without state
            }
            delays[agent] = delay;
        }
        min[agent] = counts[agent] == 0 ? delay : Math.min(min[agent], delay);
        max[agent] = Math.max(max[agent], delay);
        sums[agent] += delay;
        counts[agent]++;
    }

    /** Returns the delay of an update (numbered from 1), or -1 if the agent never received it. */
    long of(int agent, int update) {
        return update <= perUpdate.size() ? perUpdate.get(update - 1)[agent] : -1;
    }

    /** Returns how many updates an agent applied. */
    int count(int agent) {
        return counts[agent];
    }

    long min(int agent) {
        return min[agent];
    }

    long mean(int agent) {
        return sums[agent] / Math.max(1, counts[agent]);
    }

    long max(int agent) {
        return max[agent];
    }
}
