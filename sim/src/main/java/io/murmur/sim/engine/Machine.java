package io.murmur.sim.engine;

import java.util.Comparator;
import java.util.PriorityQueue;

/**
 * The scheduler of one machine. Whenever a core is free, the waiting thread that has used the least CPU time handles
 * one input. A thread saves up no time while it is idle. On shared event loops, agents instead take turns in the order
 * in which they woke, and each handles a whole batch.
 */
final class Machine {
    private final int cores;
    private final boolean sharedLoops;
    /** The inputs of the current step that have not arrived yet. */
    private final PriorityQueue<Arrival> arrivals = new PriorityQueue<>();

    private final PriorityQueue<AgentThread> waiting = new PriorityQueue<>(Order.LEAST_USED);
    private final PriorityQueue<AgentThread> running = new PriorityQueue<>(Order.FIRST_DONE);
    private long sequence;
    private long virtualNanos;

    /** The fraction of each core that other work takes. */
    double taken;
    /** Whether its shard visits it in the next step. */
    boolean active;

    private record Arrival(AgentThread thread, WaitingInput input, long sequence) implements Comparable<Arrival> {
        @Override
        public int compareTo(Arrival other) {
            int byTime = Long.compare(input.sinceNanos(), other.input.sinceNanos());
            return byTime != 0 ? byTime : Long.compare(sequence, other.sequence);
        }
    }

    /** Total orders, so that a queue behaves the same after a checkpoint. */
    private enum Order implements Comparator<AgentThread> {
        LEAST_USED,
        FIRST_DONE;

        @Override
        public int compare(AgentThread one, AgentThread other) {
            int byTime = this == LEAST_USED
                    ? Long.compare(one.virtualNanos, other.virtualNanos)
                    : Long.compare(one.busyUntilNanos, other.busyUntilNanos);
            return byTime != 0 ? byTime : Integer.compare(one.local, other.local);
        }
    }

    Machine(int cores, boolean sharedLoops) {
        this.cores = cores;
        this.sharedLoops = sharedLoops;
    }

    /** Adds an input that arrives in the current step. */
    void add(AgentThread thread, WaitingInput input) {
        arrivals.add(new Arrival(thread, input, sequence++));
    }

    /** Lets a thread compete for a core, unless it does already. */
    void wake(AgentThread thread) {
        if (!thread.awake) {
            thread.awake = true;
            thread.warm = false;
            thread.virtualNanos = sharedLoops ? sequence++ : Math.max(thread.virtualNanos, virtualNanos);
            waiting.add(thread);
        }
    }

    /** Runs one step. Returns whether a thread is still awake. */
    boolean run(Machines machines, Shard shard, long fromNanos, long untilNanos) {
        for (long now = fromNanos; now < untilNanos; now = Math.min(nextArrival(), nextRelease())) {
            while (nextArrival() <= now) {
                Arrival arrival = arrivals.remove();
                if (machines.queue(arrival.thread, arrival.input)) {
                    wake(arrival.thread);
                }
            }
            while (nextRelease() <= now) {
                AgentThread thread = running.remove();
                thread.awake = thread.hasInput();
                if (thread.awake) {
                    waiting.add(thread);
                }
            }
            dispatch(machines, shard, now);
        }
        return !running.isEmpty();
    }

    private void dispatch(Machines machines, Shard shard, long now) {
        while (running.size() < cores && !waiting.isEmpty()) {
            AgentThread thread = waiting.remove();
            thread.awake = thread.hasInput() && !shard.loop().paused().isPaused(thread.local);
            if (thread.awake) {
                virtualNanos = Math.max(virtualNanos, thread.virtualNanos);
                long busyNanos = machines.handle(shard, thread, now, 1 - taken);
                thread.warm = true;
                if (!sharedLoops) {
                    thread.virtualNanos += busyNanos;
                } else if (thread.isTurnOver()) {
                    thread.virtualNanos = sequence++;
                }
                thread.busyUntilNanos = now + busyNanos;
                running.add(thread);
            }
        }
    }

    private long nextArrival() {
        return arrivals.isEmpty() ? Long.MAX_VALUE : arrivals.element().input.sinceNanos();
    }

    private long nextRelease() {
        return running.isEmpty() ? Long.MAX_VALUE : running.element().busyUntilNanos;
    }
}
