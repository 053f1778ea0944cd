package io.murmur.hierarchical.tree;

import io.murmur.protocol.random.SplitMix64;
import org.jspecify.annotations.Nullable;

/**
 * A group or unit that is out of reach. Its agents may come back with what they wrote.
 *
 * @param group not 0
 * @param sinceMillis when it fell silent, in milliseconds since the Unix epoch, by the clock of the leader that noticed
 * @param last its last known leader, or null if that is not remembered
 */
public record MissingGroup(
        long group, long sinceMillis, @Nullable Contact last) {
    public MissingGroup {
        if (group == 0) {
            throw new IllegalArgumentException("no group has the id 0");
        }
    }

    /** A group whose leader is not remembered. */
    public MissingGroup(long group, long sinceMillis) {
        this(group, sinceMillis, null);
    }

    /** Returns this group as an agent with another clock takes it: it cannot have fallen silent in the future. */
    public MissingGroup by(long nowMillis) {
        return new MissingGroup(group, Math.min(nowMillis, sinceMillis), last);
    }

    /** Returns this group with another last leader. */
    MissingGroup ledBy(@Nullable Contact leader) {
        return new MissingGroup(group, sinceMillis, leader);
    }

    /** Returns 64 bits that stand for this group in a directory's digest. */
    long fingerprint() {
        return SplitMix64.next(SplitMix64.next(group) ^ sinceMillis);
    }
}
