package io.murmur.hierarchical.testing;

import io.murmur.protocol.host.SeededRandom;
import java.util.HashSet;
import java.util.Set;

/** The simulated network. It drops, duplicates and delays datagrams, and links can be cut in either direction. */
public final class Links {
    public static final long MILLI = 1_000_000L;

    /** Probabilities, 0..1. */
    public double loss;

    public double duplicates;

    /** Latency is uniform between the minimum and the maximum, so datagrams are reordered. */
    public long latencyNanosMin = MILLI / 5;

    public long latencyNanosMax = 2 * MILLI;

    private final SeededRandom random;
    private final Set<Link> cut = new HashSet<>();

    private record Link(long from, long to) {}

    Links(SeededRandom random) {
        this.random = random;
    }

    public void cut(long from, long to) {
        cut.add(new Link(from, to));
    }

    /** Partitions the two sides from each other. */
    public void partition(Set<Long> side, Set<Long> other) {
        side.forEach(a -> other.forEach(b -> {
            cut(a, b);
            cut(b, a);
        }));
    }

    /** Restores all links. Loss and latency are unchanged. */
    public void heal() {
        cut.clear();
    }

    int copies(long from, long to) {
        if (cut.contains(new Link(from, to)) || random.nextDouble() < loss) {
            return 0;
        }
        return random.nextDouble() < duplicates ? 2 : 1;
    }

    long latencyNanos() {
        return latencyNanosMin + (long) (random.nextDouble() * (latencyNanosMax - latencyNanosMin));
    }
}
