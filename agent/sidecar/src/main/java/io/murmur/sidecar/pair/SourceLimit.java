package io.murmur.sidecar.pair;

import io.murmur.protocol.roster.Address;
import io.murmur.sidecar.security.LruMap;
import java.util.Map;

/**
 * A rate limit for each address and for all together, by the generic cell rate algorithm. An address over its own limit
 * uses none of the common allowance.
 */
final class SourceLimit {
    /** A forgotten address starts afresh, and only the common limit holds it back. */
    private static final int SOURCES_MAX = 1_024;

    private final Rate each;
    private final Rate all;
    private final Map<Address, Long> dueNanos = new LruMap<>(SOURCES_MAX);
    private long allDueNanos = Long.MIN_VALUE;

    /** A sustained rate, and the number of permits that an idle limit grants at once. */
    record Rate(int perSecond, int burst) {
        private long intervalNanos() {
            return 1_000_000_000L / perSecond;
        }

        private boolean permits(long dueNanos, long nowNanos) {
            return dueNanos <= nowNanos + (burst - 1) * intervalNanos();
        }

        private long next(long dueNanos, long nowNanos) {
            return Math.max(dueNanos, nowNanos) + intervalNanos();
        }
    }

    SourceLimit(Rate each, Rate all) {
        this.each = each;
        this.all = all;
    }

    boolean tryAcquire(Address source, long nowNanos) {
        long due = dueNanos.getOrDefault(source, Long.MIN_VALUE);
        if (!each.permits(due, nowNanos) || !all.permits(allDueNanos, nowNanos)) {
            return false;
        }
        dueNanos.put(source, each.next(due, nowNanos));
        allDueNanos = all.next(allDueNanos, nowNanos);
        return true;
    }
}
