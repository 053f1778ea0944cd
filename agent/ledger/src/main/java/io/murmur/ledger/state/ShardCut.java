package io.murmur.ledger.state;

import io.murmur.ledger.api.LedgerValue;
import java.util.ArrayList;
import java.util.Collections;
import java.util.Comparator;
import java.util.List;
import java.util.Set;

/**
 * A shard's rows at one log index. It shares keys and values with the shard, so it costs one reference per row.
 *
 * @param rows in key order
 * @param open the cross-shard transactions that were open, with their writes to these rows
 * @param counter the last version or fencing token that the shard had issued
 */
public record ShardCut(List<LedgerValue> rows, List<OpenTransaction> open, long counter, long position) {
    private static final Comparator<LedgerValue> BY_KEY = Comparator.comparing(LedgerValue::key);

    /** Returns the transactions that this shard has committed as their coordinator. Other shards may still have them open. */
    public List<Long> committed() {
        return open.stream()
                .filter(OpenTransaction::committed)
                .map(OpenTransaction::id)
                .toList();
    }

    /** Returns this cut with the writes of the open transactions that have committed. The others count as aborted. */
    public ShardCut resolve(Set<Long> committed) {
        List<LedgerValue> writes = open.stream()
                .filter(transaction -> committed.contains(transaction.id()))
                .flatMap(transaction -> transaction.writes().stream())
                .sorted(BY_KEY)
                .toList();
        List<LedgerValue> merged = new ArrayList<>(rows.size() + writes.size());
        int copied = 0;
        for (LedgerValue write : writes) {
            int found = Collections.binarySearch(rows, write, BY_KEY);
            merged.addAll(rows.subList(copied, found < 0 ? -found - 1 : found));
            copied = Math.abs(found + 1);
            if (write.exists()) {
                merged.add(write);
            }
        }
        merged.addAll(rows.subList(copied, rows.size()));
        return new ShardCut(merged, List.of(), counter, position);
    }

    /** Returns the rows after a key: at most {@code limit}, and more than {@code bytes} only if it is a single row. */
    public ShardAnswer.Scanned page(String after, int limit, int bytes) {
        int start = Math.abs(Collections.binarySearch(rows, ShardRows.missing(after), BY_KEY) + 1);
        int end = start;
        for (long weight = 0; end < rows.size() && end - start < limit; end++) {
            weight += ShardRows.weight(rows.get(end));
            if (weight > bytes && end > start) {
                break;
            }
        }
        return new ShardAnswer.Scanned(List.copyOf(rows.subList(start, end)), end < rows.size(), position);
    }
}
