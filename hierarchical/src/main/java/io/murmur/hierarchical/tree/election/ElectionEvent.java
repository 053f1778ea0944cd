package io.murmur.hierarchical.tree.election;

import io.murmur.hierarchical.tree.wire.ElectionMessage;
import io.murmur.hierarchical.tree.wire.Stamp;

/** An observable event of an election. Durations are in nanoseconds of the host's clock. */
public sealed interface ElectionEvent {
    /** This member started a pre-vote for a term. */
    record BecamePreCandidate(long term) implements ElectionEvent {}

    /** This member started a term as a candidate. */
    record BecameCandidate(long term) implements ElectionEvent {}

    /**
     * This member won a term.
     *
     * @param candidacyNanos the time from becoming a candidate to winning
     */
    record BecameLeader(long term, long candidacyNanos) implements ElectionEvent {}

    /**
     * A quorum granted this leader a lease, so it may act.
     *
     * @param again whether it had stepped down in this term, because its lease expired
     */
    record LeaseAcquired(long term, boolean again) implements ElectionEvent {}

    /** This member stopped leading. */
    record SteppedDown(long term, Reason reason) implements ElectionEvent {}

    /** Why a leader steps down. */
    enum Reason {
        /** The lease expired before a quorum acknowledged a heartbeat. */
        LEASE_ENDED,
        /** A member or another leader is in a higher term. */
        HIGHER_TERM,
        /** The leader transferred leadership. */
        HANDED_OVER,
        /** The leader left or could not persist its state, and had no successor. */
        LEFT
    }

    /** This member transferred leadership to a successor. */
    record LeadershipTransferred(long term, long successor) implements ElectionEvent {}

    /** This member learned the leader of a term. */
    record Followed(long term, long leader) implements ElectionEvent {}

    /** This member cast its vote in a term. */
    record Voted(long term, long candidate) implements ElectionEvent {}

    /** This member adopted a new configuration. */
    record Configured(Configuration configuration) implements ElectionEvent {}

    /** A newer configuration excludes this member. It does not campaign until a leader adds it again. */
    record Removed(Stamp stamp) implements ElectionEvent {}

    /** A message was rejected and had no effect. */
    record Rejected(long from, ElectionMessage message, ElectionRejection reason) implements ElectionEvent {}
}
