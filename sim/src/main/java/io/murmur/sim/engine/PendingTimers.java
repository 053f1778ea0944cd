package io.murmur.sim.engine;

import java.util.Arrays;

/**
 * A priority queue of the current agent's timers in this step: those that were due when the step started, and those
 * scheduled during it. There are rarely more than a few.
 */
final class PendingTimers {
    private int[] owners = new int[8];
    private long[] tokens = new long[8];
    private int[] times = new int[8];
    private int size;
    private boolean open;

    /** Starts an agent's step and loads its due timers, which start at {@code first}. Returns where they end. */
    int open(DueTimers agenda, int first, int local) {
        size = 0;
        open = true;
        int next = first;
        for (; agenda.local(next) == local; next++) {
            add(agenda.owner(next), agenda.token(next), agenda.time(next));
        }
        return next;
    }

    /** Ends an agent's step. No more timers can be added for it. */
    void close() {
        open = false;
    }

    /** Returns whether an agent's step is in progress. */
    boolean isOpen() {
        return open;
    }

    /** Adds a timer, which fires after others with the same time. */
    void add(int owner, long token, int time) {
        if (size == owners.length) {
            owners = Arrays.copyOf(owners, 2 * size);
            tokens = Arrays.copyOf(tokens, 2 * size);
            times = Arrays.copyOf(times, 2 * size);
        }
        int at = size++;
        while (at > 0 && times[at - 1] <= time) {
            owners[at] = owners[at - 1];
            tokens[at] = tokens[at - 1];
            times[at] = times[--at];
        }
        owners[at] = owner;
        tokens[at] = token;
        times[at] = time;
    }

    boolean isEmpty() {
        return size == 0;
    }

    int owner() {
        return owners[size - 1];
    }

    int time() {
        return times[size - 1];
    }

    /** Removes the earliest timer and returns its token. */
    long pop() {
        return tokens[--size];
    }
}
