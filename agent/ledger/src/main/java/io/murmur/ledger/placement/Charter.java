package io.murmur.ledger.placement;

import java.util.List;

/**
 * A ledger's immutable bootstrap configuration.
 *
 * <p>Every request for a shard names the ledger, so two ledgers in one swarm never exchange entries.
 *
 * @param members the initial members of each shard
 */
public record Charter(String ledger, int replicas, long shardBytesMax, List<List<LedgerPeer>> members) {

    public int shards() {
        return members.size();
    }
}
