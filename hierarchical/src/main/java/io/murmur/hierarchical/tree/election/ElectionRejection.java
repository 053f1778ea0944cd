package io.murmur.hierarchical.tree.election;

/** Why an election message was rejected. The constants' names are exported as telemetry attribute values. */
public enum ElectionRejection {
    /** The message is for another group. */
    FOREIGN_GROUP,
    /** The sender or origin is this member itself, or is in neither the configuration nor the observed membership. */
    STRANGER,
    /** A relayed message requests further relaying. */
    SECOND_HAND,
    /** The message is from an earlier term, or from a term whose leader has transferred leadership. */
    STALE_TERM,
    /** A later heartbeat has already arrived. */
    STALE_ROUND,
    /** The sender's configuration is older than this member's, or is not newer although it must be. */
    STALE_CONFIGURATION,
    /** A lease is in force: this member leads, has granted a lease, or may have granted one before restarting. */
    LEASE,
    /** This member has voted for another candidate in the term. */
    VOTED,
    /** This member is campaigning too, and takes precedence over the sender. */
    OUTRANKED,
    /** This member cannot vote because its hard state was lost or cannot be persisted. */
    ABSTAINS,
    /** The term has another leader. */
    SECOND_LEADER,
    /** The requested lease is longer than twice the configured one, so a restart would not wait for it. */
    LEASE_TOO_LONG,
    /** The heartbeat's configuration excludes its leader or its relay. */
    LEADER_OUTSIDE,
    /** The response matches no pending request, or a relay acknowledges for members outside its slice. */
    UNASKED,
    /** A leadership transfer came from a member that is not the leader. */
    NOT_THE_LEADER
}
