package io.murmur.sim.scenario;

import io.murmur.config.Copy;
import io.murmur.sim.format.Key;
import io.murmur.sim.network.Latency;
import io.murmur.sim.network.NetworkConditions;
import io.murmur.sim.network.Obstacles;
import io.murmur.sim.network.Regions;
import io.murmur.sim.network.Way;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/** The network conditions that apply throughout a run. */
public record Network(
        @Key("the fraction of datagrams lost") double loss,
        @Key("the fraction of datagrams delivered twice") double duplication,

        @Key("the fraction of datagrams delayed and delivered out of order")
        double reordering,

        @Key(
                value = "the one-way latency, with `timing: network`",
                shownDefault = "median 0.5 ms, p99 2 ms",
                example = "{kind: log-normal, medianMillis: 0.5, p99Millis: 2}")
        Latency latency,

        @Key("with `timing: network`, the bytes per second of the link on which each agent sends, at least 100000;"
                + " it drops a datagram that would wait for more than 50 ms; 0 for no limit")
        int bandwidth,

        @Key(
                value = "the placement of agents in regions",
                example = "{names: [europe, america], block: 10, latency: {kind: constant, millis: 40}, ways: [{from:"
                        + " europe, to: america, loss: 0.02}]}",
                shownDefault = "one region")
        Regions regions,

        @Key(
                value = "NAT and broken links, which spare the first three agents; relays need `settings.pairKeys`",
                example = "{nat: 0.3, symmetric: 0.5, missingLinks: 0.01}",
                shownDefault = "all reach all")
        Obstacles obstacles) {
    private static final double P99 = 0.99;
    private static final long MILLI = 1_000_000L;

    /** A local network, with a median latency of 0.5 ms and a 99th percentile of 2 ms. */
    public static final Network LAN = lan(new Latency.LogNormal(MILLI / 2, 2 * MILLI));

    private static Network lan(Latency latency) {
        return new Network(0, 0, 0, latency, 0, Regions.one(latency), Obstacles.NONE);
    }

    public Network withLoss(double share) {
        return Copy.with(this, Network::loss, share);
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
