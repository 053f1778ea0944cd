package io.murmur.ledger.state;

import io.murmur.ledger.api.LedgerValue;
import java.util.List;

/**
 * One shard's record of a cross-shard transaction.
 *
 * @param shards all its shards in ascending order; the first is the coordinator
 * @param committed true only at the coordinator, from its decision until all participants have applied it
 * @param subjects the keys, locks and partitions that it has reserved in this shard
 */
public record OpenTransaction(
        long id,
        List<Integer> shards,
        long sinceMillis,
        boolean committed,
        List<String> subjects,
        List<LedgerValue> writes) {

    /** Returns this transaction with only its writes to keys with a prefix. */
    OpenTransaction under(String prefix) {
        List<LedgerValue> kept = writes.stream()
                .filter(row -> StepRules.matches(row.key(), prefix))
                .toList();
        return new OpenTransaction(id, shards, sinceMillis, committed, subjects, kept);
    }
}
