package io.murmur.sidecar.feature.admin;

import io.murmur.sidecar.trust.security.LruMap;
import java.util.List;
import java.util.Map;

/** The keys that an agent has dropped since its start, which an issuer that is behind must not deliver again. */
final class DroppedKeys {
    /** Long enough to receive the plan that retires a key. After a false delivery, the agent can then return to it. */
    static final long DELIVERY_NANOS = 120_000_000_000L;

    private final Map<String, Drop> drops = new LruMap<>(16);

    private record Drop(long nanos, boolean byDelivery) {}

    void record(List<String> before, List<String> after, boolean byDelivery, long nowNanos) {
        before.stream()
                .filter(key -> !after.contains(key))
                .forEach(key -> drops.put(key, new Drop(nowNanos, byDelivery)));
    }

    boolean refuses(String key, long nowNanos) {
        Drop drop = drops.get(key);
        return drop != null && (!drop.byDelivery || nowNanos - drop.nanos < DELIVERY_NANOS);
    }
}
