package io.murmur.ledger.api;

import java.util.List;

/**
 * One agent's view of the ledger.
 *
 * @param ledger the ledger's id, or empty before it is founded
 * @param shards all shards, in order
 */
public record LedgerStatus(String ledger, List<OfShard> shards, List<LedgerTrouble> troubles) {

    /** This agent's role in a shard. */
    public enum Part {
        NONE,
        JOINING,
        FOLLOWER,
        CANDIDATE,
        LEADER
    }

    /**
     * The status of one shard. Without a local replica, the numbers are 0 and the names come from other agents.
     *
     * @param leader an agent's name, or empty
     * @param keys the number of keys and state machine records
     */
    public record OfShard(
            int shard,
            Part part,
            String leader,
            List<String> members,
            long term,
            long commitIndex,
            long appliedIndex,
            long keys,
            long bytes,
            long snapshotBytes,
            int sessions,
            int openTransactions) {}
}
