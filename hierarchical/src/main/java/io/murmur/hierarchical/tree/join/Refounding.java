package io.murmur.hierarchical.tree.join;

import io.murmur.protocol.host.AgentContext;
import io.murmur.protocol.roster.Member;
import org.jspecify.annotations.Nullable;

/**
 * Chooses who replaces a group that has lost its quorum when no other group responds. Time without a leader is divided
 * into periods. Halfway through each, the members choose the live one with the lowest id, and at its end that member
 * founds a group which the others join.
 */
final class Refounding {
    private final AgentContext local;
    private final long periodNanos;
    private long half;
    private @Nullable Member founder;

    Refounding(AgentContext local, long periodNanos) {
        this.local = local;
        this.periodNanos = periodNanos;
    }

    /** Returns the member that is due to found a group, or null if none is. */
    @Nullable
    Member founder(long leaderlessNanos) {
        long now = leaderlessNanos / (periodNanos / 2);
        if (now != half && now % 2 == 1) {
            founder = local.self();
            local.roster().forEach(this::consider);
        }
        half = now;
        return now % 2 == 0 ? founder : null;
    }

    private void consider(Member member) {
        if (member.status().live() && founder != null && Long.compareUnsigned(member.id(), founder.id()) < 0) {
            founder = member;
        }
    }
}
