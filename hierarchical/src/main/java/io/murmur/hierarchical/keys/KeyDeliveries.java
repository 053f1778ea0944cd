package io.murmur.hierarchical.keys;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Decides whether an agent takes the keys that an issuer delivers. An issuer that was off may deliver former keys. */
public final class KeyDeliveries {
    /** Long enough to receive the plan that retires a key. After a false delivery, the agent can then return to it. */
    static final long DELIVERY_NANOS = 120_000_000_000L;

    /** The keys that the agent has dropped since its start, oldest first. */
    private final List<Drop> drops = new ArrayList<>();

    private record Drop(int key, long nanos, boolean byDelivery) {}

    public void onRingChanged(List<Integer> before, List<Integer> after, boolean byDelivery, long nowNanos) {
        for (int key : before) {
            if (!after.contains(key)) {
                drops.removeIf(drop -> drop.key == key);
                drops.add(new Drop(key, nowNanos, byDelivery));
            }
        }
        drops.subList(0, Math.max(0, drops.size() - KeyPlan.RETIRED_MAX)).clear();
    }

    /** Returns whether an agent replaces its ring with a delivered one that has this primary key. */
    public boolean accepts(int primary, List<Integer> ring, @Nullable KeyPlan newest, long nowNanos) {
        return !ring.contains(primary)
                && (newest == null || !newest.retired().contains(primary))
                && drops.stream()
                        .noneMatch(drop ->
                                drop.key == primary && (!drop.byDelivery || nowNanos - drop.nanos < DELIVERY_NANOS));
    }
}
