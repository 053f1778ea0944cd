package io.murmur.sidecar.trust.pair;

import io.murmur.protocol.roster.Address;
import io.murmur.sidecar.trust.security.LruMap;
import java.util.Map;

/**
 * Rate limits for each address, each machine and all together, by the generic cell rate algorithm. A machine gets half
 * of the common rate, and a source over its own limit uses none of it.
 */
public final class SourceLimit {
    /** A forgotten address starts afresh, and only the common limit holds it back. */
    private static final int SOURCES_MAX = 1_024;

    private final Rate each;
    private final Rate half;
    private final Rate all;
    private final Map<Address, Long> addressDueNanos = new LruMap<>(SOURCES_MAX);
    private final Map<Address, Long> machineDueNanos = new LruMap<>(SOURCES_MAX);
    private long allDueNanos = Long.MIN_VALUE;

    /** A sustained rate, and the number of permits that an idle limit grants at once. */
    public record Rate(int perSecond, int burst) {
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

    public SourceLimit(Rate each, Rate all) {
        this.each = each;
        this.half = new Rate(Math.ceilDiv(all.perSecond, 2), Math.ceilDiv(all.burst, 2));
        this.all = all;
    }

    public boolean tryAcquire(Address source, long nowNanos) {
        // a machine often has a whole IPv6 /64
        Address machine = new Address(source.high(), source.high() == 0 ? source.low() : 0, 0);
        long addressDue = addressDueNanos.getOrDefault(source, Long.MIN_VALUE);
        long machineDue = machineDueNanos.getOrDefault(machine, Long.MIN_VALUE);
        if (!each.permits(addressDue, nowNanos)
                || !half.permits(machineDue, nowNanos)
                || !all.permits(allDueNanos, nowNanos)) {
            return false;
        }
        addressDueNanos.put(source, each.next(addressDue, nowNanos));
        machineDueNanos.put(machine, half.next(machineDue, nowNanos));
        allDueNanos = all.next(allDueNanos, nowNanos);
        return true;
    }
}
