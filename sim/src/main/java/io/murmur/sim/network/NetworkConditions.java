package io.murmur.sim.network;

import static io.murmur.protocol.random.SplitMix64.mix;

import io.murmur.config.Copy;
import io.murmur.protocol.random.SplitMix64;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.stream.Stream;

/**
 * The network's loss, duplication, reordering, latency and partitions. A datagram's random bits depend only on the
 * seed, its sender and the sender's sequence number, so a run is deterministic however it is scheduled.
 *
 * @param seed the seed of all randomness
 * @param loss the fraction of datagrams dropped, 0..1
 * @param duplication the fraction delivered twice, 0..1
 * @param reordering the fraction delayed so that others overtake them, 0..1
 * @param latency the latency within a region; applies only in continuous time
 * @param regions the agents' regions
 * @param cuts the active partitions
 * @param bandwidth the bytes that each agent can send in a second, or 0 for no limit
 */
public record NetworkConditions(
        long seed,
        double loss,
        double duplication,
        double reordering,
        Latency latency,
        Regions regions,
        List<Cut> cuts,
        Obstacles obstacles,
        int bandwidth) {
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

    /** Returns a network with latency but no faults. */
    public static NetworkConditions reliable(long seed, Latency latency) {
        return new NetworkConditions(seed, 0, 0, 0, latency, Regions.one(latency), List.of(), Obstacles.NONE, 0);
    }

    /** Returns whether every datagram arrives exactly once and is never delayed for reordering. */
    public boolean isReliable() {
        return loss == 0
                && duplication == 0
                && reordering == 0
                && cuts.isEmpty()
                && !obstacles.breaksLinks()
                && regions.ways().lossMax() == 0;
    }

    /** Returns a datagram's random bits, which the methods below take. */
    public long randomBits(int sender, int sequence) {
        return mix(seed, sender, sequence);
    }

    public boolean loses(long randomBits, int sender, int receiver) {
        for (int i = 0; i < cuts.size(); i++) {
            if (cuts.get(i).severs(sender, receiver)) {
                return true;
            }
        }
        if ((loss > 0 && draw(randomBits, LOSS) < loss) || obstacles.severs(seed, sender, receiver)) {
            return true;
        }
        Way way = regions.way(sender, receiver);
        return way != null && way.loss() > 0 && draw(randomBits, WAY_LOSS) < way.loss();
    }

    /** Returns whether no partition separates two agents in either direction. */
    public boolean connects(int one, int other) {
        return cuts.stream().noneMatch(cut -> cut.severs(one, other) || cut.severs(other, one));
    }

    public boolean duplicates(long randomBits) {
        return duplication > 0 && draw(randomBits, DUPLICATION) < duplication;
    }

    /** Returns whether a datagram, or its duplicate, is delayed for reordering. */
    public boolean delays(long randomBits, boolean copy) {
        return reordering > 0 && draw(randomBits, copy ? REORDERING + COPY : REORDERING) < reordering;
    }

    /** Returns the latency of a datagram or its duplicate. Reordering adds the link's maximum latency. */
    public long latencyNanos(long randomBits, int sender, int receiver, boolean copy) {
        Latency distribution = distribution(sender, receiver);
        long way = distribution.quantileNanos(draw(randomBits, copy ? WAY + COPY : WAY));
        return delays(randomBits, copy) ? way + distribution.mostNanos() : way;
    }

    private Latency distribution(int sender, int receiver) {
        if (regions.near(sender, receiver)) {
            return latency;
        }
        Way way = regions.way(sender, receiver);
        return way == null || way.latency() == null ? regions.between() : way.latency();
    }

    /** Returns every latency distribution in use. */
    private Stream<Latency> latencies() {
        return Stream.concat(
                Stream.of(latency, regions.between()),
                regions.ways().all().stream().map(Way::latency).filter(Objects::nonNull));
    }

    /** Returns the minimum latency. */
    public long leastNanos() {
        return latencies().mapToLong(Latency::leastNanos).min().orElseThrow();
    }

    /** Returns the maximum latency without reordering. */
    public long mostNanos() {
        return latencies().mapToLong(Latency::mostNanos).max().orElseThrow();
    }

    private static double draw(long randomBits, long purpose) {
        return SplitMix64.unit(mix(randomBits, purpose));
    }

    public NetworkConditions withLoss(double share) {
        return Copy.with(this, NetworkConditions::loss, share);
    }

    /** Returns a network that also drops this fraction of the datagrams to and from an area. */
    public NetworkConditions withLoss(Area area, double share) {
        return Copy.with(this, NetworkConditions::regions, regions.withLoss(area, share));
    }

    public NetworkConditions with(Cut cut) {
        List<Cut> more = new ArrayList<>(cuts);
        more.add(cut);
        return Copy.with(this, NetworkConditions::cuts, more);
    }
}
