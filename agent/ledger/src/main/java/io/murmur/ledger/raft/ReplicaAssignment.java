package io.murmur.ledger.raft;

/**
 * The assignment of a replica to an agent, with the term and index of the leader's log at the invitation. Both are 0
 * for a founder.
 *
 * <p>The agent may have been a member before, and has then lost its votes and entries. All of those predate the
 * assignment, so the replica ignores older terms, and votes only for logs that reach this index.
 */
public record ReplicaAssignment(int shard, long term, long index) {

    boolean mayFollow(long leaderTerm) {
        return leaderTerm >= term;
    }

    boolean mayVoteFor(long lastTerm, long lastIndex) {
        return term == 0 || (lastTerm >= term && lastIndex >= index);
    }
}
