package io.murmur.ledger.placement;

import io.murmur.ledger.format.RecordFormat;
import java.util.List;

/**
 * The member record that an agent gossips. Records may be stale: they guide routing and placement, and safety never
 * depends on them.
 *
 * @param ledger the id of its ledger, or empty
 * @param shards the shards that it has a replica of
 */
public record MemberRecord(LedgerPeer peer, String zone, String ledger, List<Integer> shards, List<String> machines) {
    public static final RecordFormat<MemberRecord> FORMAT = new RecordFormat<>(MemberRecord.class);
}
