package io.murmur.ledger.link;

import io.murmur.ledger.placement.LedgerPeer;
import java.util.List;

/**
 * The state of a running replica, as it reports it to other agents.
 *
 * @param leader the id of the leader that it follows, its own id if it leads, or empty
 * @param settled whether no membership change is in progress
 * @param commits unused and empty; part of the format
 */
public record ReplicaReport(
        String leader,
        long term,
        List<LedgerPeer> members,
        boolean settled,
        long commitIndex,
        long appliedIndex,
        List<MemberCommit> commits) {

    /** One member's commit index, by member id. */
    public record MemberCommit(String member, long index) {}
}
