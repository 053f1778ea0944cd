package io.murmur.ledger.raft;

/**
 * An agent's promise to keep a replica, with the term and index of the leader's log at the invitation. Both are 0 for
 * a founder.
 *
 * <p>The agent may have been a member before, and has then forgotten its votes and entries. All of those are older
 * than the seat. So the replica ignores older terms, and votes only for logs that reach the seat.
 */
public record ShardSeat(int shard, long term, long index) {

    boolean mayFollow(long leaderTerm) {
        return leaderTerm >= term;
    }

    boolean mayVoteFor(long lastTerm, long lastIndex) {
        return term == 0 || (lastTerm >= term && lastIndex >= index);
    }
}
