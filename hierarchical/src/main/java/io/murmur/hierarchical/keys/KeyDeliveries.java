package io.murmur.hierarchical.keys;

import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Decides whether an agent takes the keys that an issuer delivers. An issuer that was off may deliver former keys.
 *
 * <p><b>States.</b> A key outside the ring is unknown, unused, retired by the newest plan, dropped, or replaced by a
 * delivery. Only the plan outlasts a restart.
 *
 * <p><b>Invariant.</b> A delivery never brings back a key that the newest plan has retired or that the agent remembers
 * dropping, unless that key is unused: it appeared in a plan, and the agent has never encrypted with it. A key that a
 * delivery replaced is refused only for a while, because that delivery may have been the false one. A delivery whose
 * primary the agent already has changes nothing.
 *
 * <p><b>Assumptions.</b> The host has verified the issuer, and reports every plan and every change of the ring.
 */
public final class KeyDeliveries {
    /** After a false delivery, the agent can return to its former key once this time has passed. */
    static final long DELIVERY_NANOS = 120_000_000_000L;

    /**
     * The same for a key with a higher number than the primary; long enough to receive a plan that retires it. With equal
     * times, the two sides of a fork could swap their keys again and again.
     */
    static final long UPWARD_DELIVERY_NANOS = 40_000_000_000L;

    /** The keys that the agent has dropped since its start, oldest first. */
    private final List<Drop> drops = new ArrayList<>();

    /**
     * The keys that appeared while the agent followed the plans, and that it has never encrypted with. An issuer that
     * does is not behind, but on the other side of a fork. If both sides refused such keys, they would stay apart.
     */
    private final List<Integer> unused = new ArrayList<>();

    private @Nullable KeyPlan last;

    /** Whether the agent has been in sync with a swarm that had no plan. Every key of its first plan is then new. */
    private boolean precedesPlans;

    private record Drop(int key, long nanos, boolean byDelivery) {}

    /** Records that the agent has its peers' entries, and that they include no plan. */
    public void onNoPlan() {
        precedesPlans = true;
    }

    /** Handles the newest plan, before the agent applies it to its ring. */
    public void onPlan(KeyPlan plan, List<Integer> ring) {
        KeyPlan before = last;
        last = plan;
        if (!plan.equals(before) && plan.numbers().contains(ring.getFirst())) {
            (before == null && !precedesPlans ? plan.numbers() : plan.known())
                    .stream()
                            .filter(key -> !ring.contains(key)
                                    && (before == null || !before.known().contains(key)))
                            .forEach(unused::add);
            trim(unused);
        }
    }

    private static void trim(List<?> oldestFirst) {
        oldestFirst
                .subList(0, Math.max(0, oldestFirst.size() - KeyPlan.RETIRED_MAX))
                .clear();
    }

    public void onRingChanged(List<Integer> before, List<Integer> after, boolean byDelivery, long nowNanos) {
        for (int key : before) {
            if (!after.contains(key)) {
                drops.removeIf(drop -> drop.key == key);
                drops.add(new Drop(key, nowNanos, byDelivery));
            }
        }
        trim(drops);
        unused.removeIf(after.getFirst()::equals);
    }

    /**
     * Returns whether an agent replaces its ring with a delivered one. An issuer that still has a removed key is behind,
     * even with a new primary, as after a rotation that failed on the smaller side of a partition.
     */
    public boolean accepts(List<Integer> delivered, List<Integer> ring, @Nullable KeyPlan newest, long nowNanos) {
        long waitNanos = delivered.getFirst() > ring.getFirst() ? UPWARD_DELIVERY_NANOS : DELIVERY_NANOS;
        return !ring.contains(delivered.getFirst())
                && delivered.stream()
                        .allMatch(key -> ring.contains(key)
                                || unused.contains(key)
                                || !isRemoved(key, newest, nowNanos - waitNanos));
    }

    private boolean isRemoved(int key, @Nullable KeyPlan newest, long sinceNanos) {
        return (newest != null && newest.retired().contains(key))
                || drops.stream()
                        .anyMatch(drop -> drop.key == key && (!drop.byDelivery || drop.nanos - sinceNanos > 0));
    }
}
