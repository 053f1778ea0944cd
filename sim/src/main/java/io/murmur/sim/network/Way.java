package io.murmur.sim.network;

import org.jspecify.annotations.Nullable;

/**
 * A one-way link from one region to another.
 *
 * @param from the index of the sending region
 * @param to the index of the receiving region
 * @param loss the fraction of datagrams dropped in addition to network-wide loss, 0..1
 * @param latency the link's latency; null for the default between regions
 */
public record Way(int from, int to, double loss, @Nullable Latency latency) {
    public Way {
        if (from < 0 || to < 0 || !(loss >= 0 && loss <= 1)) {
            throw new IllegalArgumentException("a way from region " + from + " to " + to + ", loss " + loss);
        }
    }

    /** Returns this link with a fraction of the remaining datagrams dropped as well. */
    Way withLoss(double share) {
        return new Way(from, to, 1 - (1 - loss) * (1 - share), latency);
    }
}
