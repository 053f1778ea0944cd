package io.murmur.ledger.api;

import java.util.List;

/**
 * What one agent knows of the ledger.
 *
 * @param ledger the ledger's id, or empty before it is founded
 * @param shards all shards, in order
 */
public record LedgerStatus(String ledger, List<OfShard> shards, List<LedgerTrouble> troubles) {

    /** This agent's part in a shard. */
    public enum Part {
        NONE,
        JOINING,
        FOLLOWER,
        CANDIDATE,
        LEADER
    }

    /**
     * One shard. Without a replica here, the numbers are 0 and the names are what gossip says.
     *
     * @param leader an agent's name, or empty
     * @param keys how many keys and records of state machines it holds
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
