package io.murmur.hierarchical.tree.election;

/**
 * The lease that a follower has granted (Gray and Cheriton 1989). Until it expires on the follower's clock, the
 * follower votes only for its holder.
 */
final class GrantedLease {
    private long holder = HardState.NO_MEMBER;
    private long untilNanos;

    /**
     * Replaces the previous lease. This is safe because a new leader was elected by a quorum whose leases had expired
     * or been released.
     */
    void grant(long to, long endNanos) {
        holder = to;
        untilNanos = endNanos;
    }

    /**
     * Grants a lease, without shortening one that the same member holds. The leader counts an acknowledgement for the
     * earlier rounds too, and would otherwise act beyond the lease.
     */
    void extend(long to, long endNanos) {
        grant(to, to == holder ? Math.max(untilNanos, endNanos) : endNanos);
    }

    /** Returns whether the lease forbids voting for a candidate. */
    boolean excludes(long candidate, long nowNanos) {
        return candidate != holder && nowNanos < untilNanos;
    }

    /** Returns whether a member holds this lease and it has not expired. */
    boolean holds(long member, long nowNanos) {
        return member != HardState.NO_MEMBER && member == holder && nowNanos < untilNanos;
    }

    /** Returns the member that holds the lease or last held it. */
    long holder() {
        return holder;
    }

    long untilNanos() {
        return untilNanos;
    }
}
