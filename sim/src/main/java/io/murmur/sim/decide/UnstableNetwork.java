package io.murmur.sim.decide;

import static io.murmur.protocol.random.SplitMix64.mix;

import io.murmur.protocol.random.SplitMix64;
import io.murmur.sim.network.Cut;
import org.jspecify.annotations.Nullable;

/**
 * The network's faults before it becomes timely, at the global stabilisation time (GST). The seed determines components
 * that are null.
 *
 * @param loss the share of datagrams lost, 0..1
 * @param slowestNanos the maximum latency
 * @param cut when the network is partitioned
 * @param timelyNanos the GST
 */
public record UnstableNetwork(
        @Nullable Double loss,
        @Nullable Long slowestNanos,
        @Nullable TimeSpan cut,
        long timelyNanos) {
    /** Faults drawn from the seed, for 10 s. */
    public static final UnstableNetwork DEFAULT = new UnstableNetwork(null, null, null, 10 * Timeline.SECOND);

    static final long FAST_NANOS = 5 * Timeline.MILLI;

    private static final double CUT_OFF = 0.4;
    private static final double LOSS_MOST = 0.2;
    private static final long SLOWEST_NANOS = 400 * Timeline.MILLI;
    private static final long CUT_NANOS = 4 * Timeline.SECOND;
    private static final long CUT = 1;
    private static final long ROUGHNESS = 2;

    /** Rejects a partition that lasts beyond the GST. */
    public UnstableNetwork {
        if (cut != null && cut.toNanos() > timelyNanos) {
            throw new IllegalArgumentException("the cut must end before the network is timely");
        }
    }

    double loss(long seed) {
        return loss == null ? roughness(seed) * LOSS_MOST : loss;
    }

    long slowestNanos(long seed) {
        return slowestNanos == null ? FAST_NANOS + (long) (roughness(seed) * SLOWEST_NANOS) : Math.max(1, slowestNanos);
    }

    TimeSpan cut(long seed) {
        long fromNanos = (long) (SplitMix64.unit(mix(seed, CUT)) * 2 * Timeline.SECOND);
        return cut == null ? new TimeSpan(fromNanos, fromNanos + CUT_NANOS) : cut;
    }

    static Cut sides(long seed) {
        return new Cut.Random(mix(seed, CUT), CUT_OFF, false);
    }

    private static double roughness(long seed) {
        return SplitMix64.unit(mix(seed, ROUGHNESS));
    }
}
