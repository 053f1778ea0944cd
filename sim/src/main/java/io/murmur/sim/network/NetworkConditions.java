package io.murmur.sim.network;

import static io.murmur.protocol.random.SplitMix64.mix;

import io.murmur.protocol.random.SplitMix64;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * What the network does to datagrams. The luck of a datagram is a function of the seed, its sender, and the number of
 * datagrams that the sender sent before. So the same run has the same luck, however it is computed.
 *
 * @param seed of all luck
 * @param loss the share of datagrams lost, 0..1
 * @param duplication the share that arrives twice, 0..1
 * @param reordering the share that is held up and overtaken, 0..1
 * @param latency how long a datagram takes within a region; counts only in continuous time
 * @param regions where the agents are
 * @param cuts splits of the swarm that are in force
 */
public record NetworkConditions(
        long seed,
        double loss,
        double duplication,
        double reordering,
        Latency latency,
        Regions regions,
        List<Cut> cuts) {
    private static final long LOSS = 1;
    private static final long DUPLICATION = 2;
    private static final long REORDERING = 3;
    private static final long WAY = 4;
    private static final long WAY_LOSS = 5;
    private static final long COPY = 16;

    public NetworkConditions {
        requireShare("loss", loss);
        requireShare("duplication", duplication);
        requireShare("reordering", reordering);
        cuts = List.copyOf(cuts);
    }

    private static void requireShare(String name, double share) {
        if (!(share >= 0 && share <= 1)) {
            throw new IllegalArgumentException(name + " " + share + " is not a share, 0 to 1");
        }
    }

    /** Returns a network without faults, which only takes its time. */
    public static NetworkConditions calm(long seed, Latency latency) {
        return new NetworkConditions(seed, 0, 0, 0, latency, Regions.one(latency), List.of());
    }

    /** Returns whether every datagram arrives once, and in its order. */
    public boolean clear() {
        return loss == 0
                && duplication == 0
                && reordering == 0
                && cuts.isEmpty()
                && regions.ways().lossMost() == 0;
    }

    /** Returns the luck of one datagram. The methods below take it. */
    public long luck(int sender, int sequence) {
        return mix(seed, sender, sequence);
    }

    public boolean loses(long luck, int sender, int receiver) {
        for (int i = 0; i < cuts.size(); i++) {
            if (cuts.get(i).severs(sender, receiver)) {
                return true;
            }
        }
        if (loss > 0 && draw(luck, LOSS) < loss) {
            return true;
        }
        Way way = regions.way(sender, receiver);
        return way != null && way.loss() > 0 && draw(luck, WAY_LOSS) < way.loss();
    }

    public boolean doubles(long luck) {
        return duplication > 0 && draw(luck, DUPLICATION) < duplication;
    }

    /** Returns whether a datagram, or its copy, is held up. */
    public boolean holdsUp(long luck, boolean copy) {
        return reordering > 0 && draw(luck, copy ? REORDERING + COPY : REORDERING) < reordering;
    }

    /** Returns how long a datagram, or its copy, takes. If it is held up, that is twice the longest time. */
    public long latencyNanos(long luck, int sender, int receiver, boolean copy) {
        Latency taken = taken(sender, receiver);
        long way = taken.quantileNanos(draw(luck, copy ? WAY + COPY : WAY));
        return holdsUp(luck, copy) ? way + taken.mostNanos() : way;
    }

    private Latency taken(int sender, int receiver) {
        if (regions.near(sender, receiver)) {
            return latency;
        }
        Way way = regions.way(sender, receiver);
        return way == null || way.latency() == null ? regions.between() : way.latency();
    }

    /** Returns all latencies that there are. */
    private Stream<Latency> latencies() {
        return Stream.concat(
                Stream.of(latency, regions.between()),
                regions.ways().all().stream().map(Way::latency).filter(Objects::nonNull));
    }

    /** Returns the time of the fastest datagram. */
    public long leastNanos() {
        return latencies().mapToLong(Latency::leastNanos).min().orElseThrow();
    }

    /** Returns the time of the slowest datagram that is not held up. */
    public long mostNanos() {
        return latencies().mapToLong(Latency::mostNanos).max().orElseThrow();
    }

    private static double draw(long luck, long question) {
        return SplitMix64.unit(mix(luck, question));
    }

    public NetworkConditions withLoss(double share) {
        return new NetworkConditions(seed, share, duplication, reordering, latency, regions, cuts);
    }

    /** Returns a network that also loses this share of the datagrams from and to the agents of an area. */
    public NetworkConditions withLoss(Area area, double share) {
        return new NetworkConditions(seed, loss, duplication, reordering, latency, regions.withLoss(area, share), cuts);
    }

    public NetworkConditions withDuplication(double share) {
        return new NetworkConditions(seed, loss, share, reordering, latency, regions, cuts);
    }

    public NetworkConditions with(Cut cut) {
        List<Cut> more = new ArrayList<>(cuts);
        more.add(cut);
        return new NetworkConditions(seed, loss, duplication, reordering, latency, regions, more);
    }

    public NetworkConditions without(Cut cut) {
        return new NetworkConditions(
                seed,
                loss,
                duplication,
                reordering,
                latency,
                regions,
                cuts.stream().filter(other -> !other.equals(cut)).toList());
    }
}
