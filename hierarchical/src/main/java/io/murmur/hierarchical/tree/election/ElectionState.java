package io.murmur.hierarchical.tree.election;

/** The roles of a member, named as in Raft (Ongaro 2014, sections 3.3 and 9.6). */
public enum ElectionState {
    /** Follows a leader, or waits for one. Deputies are followers too. */
    FOLLOWER,
    /** Runs a pre-vote to find out whether it could win the next term. */
    PRE_CANDIDATE,
    /** Requests votes. */
    CANDIDATE,
    /** Has won the term, and may act while a quorum's leases are valid. */
    LEADER
}
