package io.murmur.hierarchical.query.index;

import io.murmur.hierarchical.query.gather.Coverage;

/**
 * What a list of instances stands for.
 *
 * @param instances the number of instances that exist, listed or not; a few seconds old if the list is truncated
 * @param healthy how many of those are healthy
 * @param truncated whether the list has only some of them
 * @param coverage the agents that were searched; {@link Coverage#changing} if a group that is not lost yet is silent
 * @param ageMillis for how long a {@link Freshness#STALE} list has not been confirmed; otherwise 0
 */
public record LookupStatus(
        int instances, int healthy, boolean truncated, Coverage coverage, Freshness freshness, int ageMillis) {
    /** Whether the top of the tree confirms a list. The order of the constants is part of the wire format. */
    public enum Freshness {
        CURRENT,
        /** The top is unreachable, so distant instances are the last known ones. */
        STALE,
        /** The top has never responded, so distant instances are unknown. */
        UNKNOWN
    }

    static LookupStatus current(int instances, int healthy, boolean truncated, Coverage coverage) {
        return new LookupStatus(instances, healthy, truncated, coverage, Freshness.CURRENT, 0);
    }

    /** Returns whether the list may lack instances for a reason other than its size. */
    public boolean partial() {
        return freshness != Freshness.CURRENT || coverage.partial();
    }

    /** Returns this status after some time without confirmation. */
    LookupStatus olderBy(long nanos) {
        int age = Math.clamp(ageMillis + nanos / 1_000_000, 0, Integer.MAX_VALUE);
        return freshness == Freshness.UNKNOWN
                ? this
                : new LookupStatus(instances, healthy, truncated, coverage, Freshness.STALE, age);
    }
}
