package io.murmur.sim.recording;

import java.util.Arrays;
import java.util.concurrent.atomic.AtomicIntegerArray;
import java.util.function.IntPredicate;

/** The dissemination tree of one update: when each agent received it, and from which agent. */
final class SpreadTree {
    private static final int NEVER = -1;
    private static final int NANOS_PER_MICRO = 1_000;

    private final WrittenUpdate update;
    private final long[] sources;
    private final int[] micros;
    private final AtomicIntegerArray lost;

    SpreadTree(WrittenUpdate update, int places) {
        this.update = update;
        sources = new long[places];
        micros = new int[places];
        Arrays.fill(micros, NEVER);
        lost = new AtomicIntegerArray(places);
    }

    WrittenUpdate update() {
        return update;
    }

    /** Records that an agent received the update from the agent with id {@code from}. Only the first receipt counts. */
    void onApply(int agent, long from, long nowNanos) {
        if (micros[agent] == NEVER) {
            sources[agent] = from;
            micros[agent] = (int) Math.min(Integer.MAX_VALUE, (nowNanos - update.nanos()) / NANOS_PER_MICRO);
        }
    }

    /** Counts a lost datagram if it could have delivered the update. */
    void lost(int sender, int receiver) {
        if (receiver >= 0 && receiver < micros.length && has(sender) && !has(receiver)) {
            lost.incrementAndGet(receiver);
        }
    }

    int places() {
        return micros.length;
    }

    boolean has(int agent) {
        return micros[agent] != NEVER;
    }

    /** Returns when an agent received the update, in nanoseconds since the write. */
    long nanos(int agent) {
        return (long) micros[agent] * NANOS_PER_MICRO;
    }

    /** Returns the id of the agent that sent the update to {@code agent}; 0 for the writer. */
    long source(int agent) {
        return sources[agent];
    }

    /** Returns how many lost datagrams could have delivered the update to an agent. */
    int lost(int agent) {
        return lost.get(agent);
    }

    /** Returns the last matching agent to receive the update, or -1 if none received it. */
    int last(IntPredicate filter) {
        int last = -1;
        for (int agent = 0; agent < micros.length; agent++) {
            if (has(agent) && filter.test(agent) && (last < 0 || micros[agent] > micros[last])) {
                last = agent;
            }
        }
        return last;
    }

    /** Returns how many agents received the update from the agent with this id before the given time. */
    int servedBy(long id, long beforeNanos) {
        int count = 0;
        for (int agent = 0; agent < micros.length; agent++) {
            count += has(agent) && sources[agent] == id && nanos(agent) < beforeNanos ? 1 : 0;
        }
        return count;
    }
}
