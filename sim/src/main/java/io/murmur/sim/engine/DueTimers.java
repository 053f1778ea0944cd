package io.murmur.sim.engine;

import java.util.Arrays;

/**
 * The timers due in one step, grouped by agent with a counting sort in per-thread scratch space. Each agent's timers
 * stay in the order in which they were scheduled.
 */
final class DueTimers {
    private int[] starts = new int[64];
    private int[] agents = new int[64];
    private long[] tokens = new long[64];
    private int[] times = new int[64];
    private int size;

    /** Copies and sorts a slot's timers, for a shard of {@code capacity} agents. */
    void sort(TimingWheel.Slot due, int capacity) {
        size = due.size();
        if (starts.length < capacity + 1) {
            starts = new int[capacity + 1];
        }
        if (agents.length < size) {
            agents = new int[size];
            tokens = new long[size];
            times = new int[size];
        }
        Arrays.fill(starts, 0, capacity + 1, 0);
        for (int i = 0; i < size; i++) {
            starts[Shard.localIndex(due.agent(i)) + 1]++;
        }
        for (int i = 0; i < capacity; i++) {
            starts[i + 1] += starts[i];
        }
        for (int i = 0; i < size; i++) {
            int at = starts[Shard.localIndex(due.agent(i))]++;
            agents[at] = due.agent(i);
            tokens[at] = due.token(i);
            times[at] = due.time(i);
        }
        System.arraycopy(starts, 0, starts, 1, capacity);
        starts[0] = 0;
    }

    /** Removes all timers, for a shard of {@code capacity} agents. */
    void clear(int capacity) {
        size = 0;
        if (starts.length < capacity + 1) {
            starts = new int[capacity + 1];
        }
        Arrays.fill(starts, 0, capacity + 1, 0);
    }

    int size() {
        return size;
    }

    /** Returns the index of an agent's first timer. Its timers end where the next agent's start. */
    int first(int local) {
        return starts[local];
    }

    int agent(int index) {
        return agents[index];
    }

    long token(int index) {
        return tokens[index];
    }

    int time(int index) {
        return times[index];
    }
}
