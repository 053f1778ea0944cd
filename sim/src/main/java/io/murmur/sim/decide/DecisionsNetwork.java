package io.murmur.sim.decide;

import java.util.ArrayList;
import java.util.List;
import java.util.SplittableRandom;

/** The network of a {@link DecisionsSwarm}. Without faults it delivers every datagram within a few milliseconds. */
final class DecisionsNetwork {
    static final long LOST = -1;

    private static final long FASTEST_NANOS = Timeline.MILLI / 4;
    private static final long SLOWEST_NANOS = 3 * Timeline.MILLI;

    private final SplittableRandom random;
    private final List<List<Integer>> partitions = new ArrayList<>();
    private final List<DecisionsFault.Loss> losses = new ArrayList<>();

    DecisionsNetwork(long seed) {
        this.random = new SplittableRandom(seed);
    }

    void cutOff(List<Integer> side) {
        partitions.add(side);
    }

    void reconnect(List<Integer> side) {
        partitions.remove(side);
    }

    void add(DecisionsFault.Loss loss) {
        losses.add(loss);
    }

    void remove(DecisionsFault.Loss loss) {
        losses.remove(loss);
    }

    /** Returns the latency of the next datagram between two agents, or {@link #LOST}. */
    long latencyNanos(int from, int to) {
        for (List<Integer> side : partitions) {
            if (side.contains(from) != side.contains(to)) {
                return LOST;
            }
        }
        long slowestNanos = SLOWEST_NANOS;
        for (DecisionsFault.Loss loss : losses) {
            if (random.nextDouble() < loss.share()) {
                return LOST;
            }
            slowestNanos = Math.max(slowestNanos, loss.latencyNanos());
        }
        return random.nextLong(FASTEST_NANOS, slowestNanos);
    }
}
