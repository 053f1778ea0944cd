package io.murmur.hierarchical.tree.model;

import io.murmur.protocol.random.SplitMix64;
import org.jspecify.annotations.Nullable;

/**
 * An unreachable group or unit. Its agents may return with writes that no other agent has.
 *
 * @param group not 0
 * @param sinceMillis when it timed out, in Unix milliseconds on the clock of the leader that noticed
 * @param last its last known leader, or null if not retained
 */
public record MissingGroup(
        long group, long sinceMillis, @Nullable Contact last) {
    public MissingGroup {
        if (group == 0) {
            throw new IllegalArgumentException("group id must not be 0");
        }
    }

    /** A missing group without a known leader. */
    public MissingGroup(long group, long sinceMillis) {
        this(group, sinceMillis, null);
    }

    /** Returns this record with its time clamped to {@code nowMillis}, to allow for clock skew. */
    public MissingGroup clampedTo(long nowMillis) {
        return new MissingGroup(group, Math.min(nowMillis, sinceMillis), last);
    }

    MissingGroup ledBy(@Nullable Contact leader) {
        return new MissingGroup(group, sinceMillis, leader);
    }

    /** Returns a 64-bit hash for the directory's digest. */
    long fingerprint() {
        return SplitMix64.next(SplitMix64.next(group) ^ sinceMillis);
    }
}
