package io.murmur.ledger.placement;

import io.murmur.ledger.format.RecordFormat;
import java.util.List;

/**
 * What an agent tells the swarm of its ledger. Cards may be stale: they guide requests and moves, and safety never
 * rests on them.
 *
 * @param ledger the id of its ledger, or empty
 * @param shards those that it has a replica of
 */
public record AgentCard(LedgerPeer peer, String zone, String ledger, List<Integer> shards, List<String> machines) {
    public static final RecordFormat<AgentCard> FORMAT = new RecordFormat<>(AgentCard.class);
}
