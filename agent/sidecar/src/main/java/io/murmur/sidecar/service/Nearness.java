package io.murmur.sidecar.service;

import io.murmur.protocol.roster.Zone;
import io.murmur.sidecar.node.NetworkWatch;
import io.murmur.sidecar.node.Node;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.TreeMap;
import java.util.concurrent.TimeUnit;
import org.jspecify.annotations.Nullable;

/**
 * Orders services by how near they are: that of the agent itself, then those that share more of its zone, then those whose agents
 * answered faster. Times are compared roughly, because they change with every exchange.
 */
final class Nearness {
    private static final long KEPT_NANOS = TimeUnit.SECONDS.toNanos(1);
    /** Agents that answer within this time are equally near. The next classes are four times as far each. */
    private static final long NEAR_NANOS = TimeUnit.MILLISECONDS.toNanos(1);

    private static final Comparator<Instance> BY_ID = Comparator.comparingLong(Instance::owner)
            .thenComparing(one -> one.spec().ownId());

    private final Node node;
    private volatile Measured measured = new Measured(Long.MIN_VALUE, Map.of());

    Nearness(Node node) {
        this.node = node;
    }

    /** The shortest time in which each agent has answered of late. */
    private record Measured(long atNanos, Map<Long, Long> nanos) {}

    /** How far a service is; lower numbers are nearer. */
    private record Distance(boolean elsewhere, int zone, int time) implements Comparable<Distance> {
        private static final Comparator<Distance> ORDER = Comparator.comparing(Distance::elsewhere)
                .thenComparingInt(Distance::zone)
                .thenComparingInt(Distance::time);

        @Override
        public int compareTo(Distance other) {
            return ORDER.compare(this, other);
        }
    }

    /** Returns new lists of those that are equally near, the nearest first. Each list has the same order every time. */
    List<List<Instance>> ranks(List<Instance> instances) {
        Map<Long, Long> nanos = measured();
        Zone here = new Zone(node.config().agent().zone());
        long self = node.self().id();
        Map<Distance, List<Instance>> ranks = new TreeMap<>();
        for (Instance one : instances) {
            Distance distance =
                    new Distance(one.owner() != self, -here.shared(one.zone()), time(nanos.get(one.owner())));
            ranks.computeIfAbsent(distance, _ -> new ArrayList<>()).add(one);
        }
        ranks.values().forEach(rank -> rank.sort(BY_ID));
        return List.copyOf(ranks.values());
    }

    private static int time(@Nullable Long nanos) {
        return nanos == null
                ? 1
                : Math.max(0, Long.numberOfTrailingZeros(Long.highestOneBit(nanos / NEAR_NANOS + 1)) + 1) / 2;
    }

    /** Reading all measurements takes longer than a lookup, so they count for a second. */
    private Map<Long, Long> measured() {
        Measured last = measured;
        long now = node.nowNanos();
        if (last.atNanos != Long.MIN_VALUE && now - last.atNanos < KEPT_NANOS) {
            return last.nanos;
        }
        Map<Long, Long> nanos = new HashMap<>();
        for (NetworkWatch.Answered answered : node.network().seen().answered()) {
            nanos.merge(answered.peer(), answered.nanos(), Math::min);
        }
        measured = new Measured(now, nanos);
        return nanos;
    }
}
