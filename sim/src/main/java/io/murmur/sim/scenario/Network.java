package io.murmur.sim.scenario;

import io.murmur.sim.network.Latency;
import io.murmur.sim.network.NetworkConditions;
import io.murmur.sim.network.Obstacles;
import io.murmur.sim.network.Regions;
import io.murmur.sim.network.Way;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The network conditions that apply throughout a run.
 *
 * @param loss the fraction of datagrams dropped, 0 to 1
 * @param duplication the fraction delivered twice, 0 to 1
 * @param reordering the fraction delayed and delivered out of order, 0 to 1
 * @param latency the one-way latency within a region; applies only in network timing
 * @param regions the placement of agents
 * @param bandwidth the bytes that each agent can send in a second, or 0 for no limit
 */
public record Network(
        double loss,
        double duplication,
        double reordering,
        Latency latency,
        Regions regions,
        Obstacles obstacles,
        int bandwidth) {
    private static final double P99 = 0.99;
    private static final long MILLI = 1_000_000L;

    /** A local network, with a median latency of 0.5 ms and a 99th percentile of 2 ms. */
    public static final Network LAN = lan(new Latency.LogNormal(MILLI / 2, 2 * MILLI));

    public Network(double loss, double duplication, double reordering, Latency latency, Regions regions) {
        this(loss, duplication, reordering, latency, regions, Obstacles.NONE, 0);
    }

    private static Network lan(Latency latency) {
        return new Network(0, 0, 0, latency, Regions.one(latency));
    }

    public Network withLoss(double share) {
        return new Network(share, duplication, reordering, latency, regions, obstacles, bandwidth);
    }

    /** Returns the loss rate of the worst link. */
    public double lossMax() {
        return 1 - (1 - loss) * (1 - regions.ways().lossMax());
    }

    /** Returns the 99th percentile latency of the slowest link. */
    long p99NanosMax() {
        return Stream.concat(
                        Stream.of(latency, regions.between()),
                        regions.ways().all().stream().map(Way::latency).filter(Objects::nonNull))
                .mapToLong(way -> way.quantileNanos(P99))
                .max()
                .orElseThrow();
    }

    /** Returns whether all latencies are those of {@link #LAN}. */
    boolean isLocal() {
        return latency.equals(LAN.latency)
                && regions.between().equals(LAN.latency)
                && regions.ways().all().stream().allMatch(way -> way.latency() == null);
    }

    /** Returns these conditions with the randomness of a seed. */
    public NetworkConditions conditions(long seed) {
        return new NetworkConditions(
                seed, loss, duplication, reordering, latency, regions, List.of(), obstacles, bandwidth);
    }
}
