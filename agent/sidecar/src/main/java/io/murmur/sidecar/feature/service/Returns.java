package io.murmur.sidecar.feature.service;

import io.murmur.protocol.state.Entry;
import java.util.List;
import java.util.Map;
import java.util.concurrent.ConcurrentHashMap;

/**
 * The members that have just returned after they were dead or had left. Their restart may have changed the health of
 * their services, and the claim that they are alive travels ahead of those entries. Thread-safe.
 */
final class Returns {
    /** A member that was only cut off writes nothing new, so its old entries count again after this many ticks. */
    private static final int GRACE_TICKS = 2;

    private final Map<Long, Return> recent = new ConcurrentHashMap<>();

    /** @param known the member's entries when it returned */
    private record Return(List<Entry> known, int ticksLeft) {}

    void add(long member, List<Entry> known) {
        recent.put(member, new Return(known, GRACE_TICKS));
    }

    /** Returns whether an entry may be from before its owner's restart. */
    boolean mayBeStale(Entry entry) {
        Return owner = recent.get(entry.owner());
        return owner != null && owner.known.contains(entry);
    }

    /** Returns whether any member's grace has ended. */
    boolean tick() {
        recent.replaceAll((_, owner) -> new Return(owner.known, owner.ticksLeft - 1));
        return recent.values().removeIf(owner -> owner.ticksLeft <= 0);
    }
}
