package io.murmur.sim.engine;

import java.util.Arrays;

/**
 * The timers due in one step, grouped by agent in per-thread scratch space. Each agent's timers
 * stay in the order in which they were scheduled.
 */
final class DueTimers {
    private int[] starts = new int[64];
    private int[] owners = new int[64];
    private long[] tokens = new long[64];
    private int[] times = new int[64];
    private long[] order = new long[64];
    private int size;

    /** Replaces the contents with a shard's timers of a step. */
    void gather(Shard shard, long step) {
        TimingWheel.Slot due = shard.loop().timers().drain(step);
        reserve(due == null ? 0 : due.size());
        if (due == null) {
            return;
        }
        if (size < shard.count() / ShardInbox.SPARSE_AGENTS) {
            sortByComparing(due);
        } else {
            sortByCounting(due, shard.count());
        }
        shard.loop().timers().recycle(due);
    }

    private void sortByCounting(TimingWheel.Slot due, int capacity) {
        if (starts.length < capacity + 1) {
            starts = new int[capacity + 1];
        }
        Arrays.fill(starts, 0, capacity + 1, 0);
        for (int i = 0; i < size; i++) {
            starts[EventLoop.localIndex(due.owner(i)) + 1]++;
        }
        for (int i = 0; i < capacity; i++) {
            starts[i + 1] += starts[i];
        }
        for (int i = 0; i < size; i++) {
            copy(due, i, starts[EventLoop.localIndex(due.owner(i))]++);
        }
    }

    private void sortByComparing(TimingWheel.Slot due) {
        if (order.length < size) {
            order = new long[owners.length];
        }
        for (int i = 0; i < size; i++) {
            order[i] = (long) EventLoop.localIndex(due.owner(i)) << Integer.SIZE | i;
        }
        Arrays.sort(order, 0, size);
        for (int at = 0; at < size; at++) {
            copy(due, (int) order[at], at);
        }
    }

    private void reserve(int count) {
        size = count;
        if (owners.length < size) {
            owners = new int[2 * size];
            tokens = new long[2 * size];
            times = new int[2 * size];
        }
    }

    private void copy(TimingWheel.Slot due, int from, int to) {
        owners[to] = due.owner(from);
        tokens[to] = due.token(from);
        times[to] = due.time(from);
    }

    /** Returns the local index of a timer's agent, or {@link Integer#MAX_VALUE} after the last timer. */
    int local(int index) {
        return index < size ? EventLoop.localIndex(owners[index]) : Integer.MAX_VALUE;
    }

    int size() {
        return size;
    }

    int owner(int index) {
        return owners[index];
    }

    long token(int index) {
        return tokens[index];
    }

    int time(int index) {
        return times[index];
    }
}
