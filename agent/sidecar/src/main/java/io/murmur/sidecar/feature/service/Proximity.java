package io.murmur.sidecar.feature.service;

import io.murmur.protocol.roster.Zone;
import io.murmur.sidecar.host.node.NetworkWatch;
import io.murmur.sidecar.host.node.Node;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Orders instances by distance: local ones first, then by shared zone prefix, then by their agent's round-trip time.
 * Times are bucketed because they fluctuate.
 */
final class Proximity {
    private static final long CACHE_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** The width of the first round-trip bucket. Each further bucket reaches about four times as far. */
    private static final long NEAR_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private static final Comparator<Instance> BY_ID = Comparator.comparingLong(Instance::owner)
            .thenComparing(instance -> instance.spec().effectiveId());

    private final Node node;
    private volatile RoundTrips roundTrips = new RoundTrips(Long.MIN_VALUE, Map.of());

    Proximity(Node node) {
        this.node = node;
    }

    /** The shortest recent round-trip time to each agent. */
    private record RoundTrips(long atNanos, Map<Long, Long> nanos) {}

    /** The distance to an instance; lower is nearer. */
    private record Distance(boolean remote, int zone, int time) implements Comparable<Distance> {
        private static final Comparator<Distance> ORDER = Comparator.comparing(Distance::remote)
                .thenComparingInt(Distance::zone)
                .thenComparingInt(Distance::time);

        @Override
        public int compareTo(Distance other) {
            return ORDER.compare(this, other);
        }
    }

    /** Groups instances by distance into new lists, nearest first. The order within a list is stable. */
    List<List<Instance>> ranks(List<Instance> instances) {
        Map<Long, Long> nanos = roundTrips();
        Zone here = new Zone(node.config().agent().zone());
        long self = node.self().id();
        Map<Distance, List<Instance>> ranks = new TreeMap<>();
        for (Instance instance : instances) {
            Distance distance = new Distance(
                    instance.owner() != self, -here.shared(instance.zone()), time(nanos.get(instance.owner())));
            ranks.computeIfAbsent(distance, _ -> new ArrayList<>()).add(instance);
        }
        ranks.values().forEach(rank -> rank.sort(BY_ID));
        return List.copyOf(ranks.values());
    }

    private static int time(@Nullable Long nanos) {
        return nanos == null
                ? 1
                : Math.max(0, Long.numberOfTrailingZeros(Long.highestOneBit(nanos / NEAR_NANOS + 1)) + 1) / 2;
    }

    /** Cached for a second, because reading all samples takes longer than a lookup. */
    private Map<Long, Long> roundTrips() {
        RoundTrips last = roundTrips;
        long now = node.nowNanos();
        if (last.atNanos != Long.MIN_VALUE && now - last.atNanos < CACHE_NANOS) {
            return last.nanos;
        }
        Map<Long, Long> nanos = new HashMap<>();
        for (NetworkWatch.RoundTrip answered : node.network().snapshot().answered()) {
            nanos.merge(answered.peer(), answered.nanos(), Math::min);
        }
        roundTrips = new RoundTrips(now, nanos);
        return nanos;
    }
}
