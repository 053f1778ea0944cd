package io.murmur.ledger.placement;

import java.util.List;

/**
 * What was fixed when a ledger was founded.
 *
 * @param members the first members of each shard
 */
public record Charter(String ledger, int replicas, long shardBytesMax, List<List<LedgerPeer>> members) {

    public int shards() {
        return members.size();
    }
}
