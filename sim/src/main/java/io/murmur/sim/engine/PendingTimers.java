package io.murmur.sim.engine;

import java.util.Arrays;

/**
 * A priority queue of the current agent's timers in this step: those that were due when the step started, and those
 * scheduled during it. There are rarely more than a few.
 */
final class PendingTimers {
    private int[] agents = new int[8];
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
            add(agenda.agent(next), agenda.token(next), agenda.time(next));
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
    void add(int agent, long token, int time) {
        if (size == agents.length) {
            agents = Arrays.copyOf(agents, 2 * size);
            tokens = Arrays.copyOf(tokens, 2 * size);
            times = Arrays.copyOf(times, 2 * size);
        }
        int at = size++;
        while (at > 0 && times[at - 1] <= time) {
            agents[at] = agents[at - 1];
            tokens[at] = tokens[at - 1];
            times[at] = times[--at];
        }
        agents[at] = agent;
        tokens[at] = token;
        times[at] = time;
    }

    boolean isEmpty() {
        return size == 0;
    }

    int agent() {
        return agents[size - 1];
    }

    int time() {
        return times[size - 1];
    }

    /** Removes the earliest timer and returns its token. */
    long pop() {
        return tokens[--size];
    }
}
