package io.murmur.ledger.link;

import io.murmur.ledger.placement.LedgerPeer;
import java.util.List;

/**
 * The state of a running replica, as it reports it to other agents.
 *
 * @param leader the id of the leader that it follows, its own id if it leads, or empty
 * @param settled whether no change of the members is under way
 * @param commits the commit index of each member, as far as this replica has heard
 */
public record ReplicaReport(
        String leader,
        long term,
        List<LedgerPeer> members,
        boolean settled,
        long commitIndex,
        long appliedIndex,
        List<MemberCommit> commits) {

    /** The commit index of the member with an id. */
    public record MemberCommit(String member, long index) {}
}
