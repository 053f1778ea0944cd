package io.murmur.ledger.state;

import io.murmur.ledger.api.LedgerLimits;
import io.murmur.ledger.api.LedgerValue;
import io.murmur.protocol.wire.Bytes;
import java.util.ArrayList;
import java.util.Collection;
import java.util.List;
import java.util.NavigableMap;
import java.util.TreeMap;
import org.jspecify.annotations.Nullable;

/** A shard's committed keys and state machine records, in one sorted map. */
final class ShardRows {

    /** The approximate heap overhead of a row, excluding its key and value. */
    private static final int ROW_BYTES = 128;

    private final NavigableMap<String, LedgerValue> rows = new TreeMap<>();
    private long bytes;

    static LedgerValue missing(String key) {
        return new LedgerValue(key, Bytes.NONE, 0);
    }

    static long weight(LedgerValue row) {
        return (long) ROW_BYTES + row.key().length() + row.value().length();
    }

    static long weight(Collection<LedgerValue> rows) {
        long weight = 0;
        for (LedgerValue row : rows) {
            weight += weight(row);
        }
        return weight;
    }

    LedgerValue get(String key) {
        LedgerValue row = rows.get(key);
        return row == null ? missing(key) : row;
    }

    @Nullable
    String keyAfter(String key) {
        return rows.higherKey(key);
    }

    /** Writes or deletes a row, and returns whether that changed anything. */
    boolean write(LedgerValue row) {
        LedgerValue old = row.exists() ? rows.put(row.key(), row) : rows.remove(row.key());
        bytes += stored(row) - (old == null ? 0 : weight(old));
        return row.exists() || old != null;
    }

    /** Returns how many bytes these writes would add to the shard. */
    long growth(List<LedgerValue> writes) {
        return writes.stream()
                .mapToLong(row -> stored(row) - stored(get(row.key())))
                .sum();
    }

    ShardAnswer.Scanned scan(ShardCommand.Scan scan, long position) {
        String first = scan.prefix().isEmpty() ? "\1" : scan.prefix();
        boolean fromFirst = scan.after().compareTo(first) < 0;
        List<LedgerValue> found = new ArrayList<>();
        long weight = 0;
        for (LedgerValue row :
                rows.tailMap(fromFirst ? first : scan.after(), fromFirst).values()) {
            if (!row.key().startsWith(scan.prefix())) {
                break;
            }
            weight += weight(row);
            if (found.size() == scan.limit() || weight > LedgerLimits.TRANSACTION_BYTES_MAX) {
                return new ShardAnswer.Scanned(found, true, position);
            }
            found.add(row);
        }
        return new ShardAnswer.Scanned(found, false, position);
    }

    List<LedgerValue> all() {
        return new ArrayList<>(rows.values());
    }

    /** Returns the keys with a prefix, without the records of state machines. */
    List<LedgerValue> keys(String prefix) {
        return rows.tailMap(prefix.isEmpty() ? "\1" : prefix).values().stream()
                .takeWhile(row -> row.key().startsWith(prefix))
                .toList();
    }

    void clear() {
        rows.clear();
        bytes = 0;
    }

    int size() {
        return rows.size();
    }

    long bytes() {
        return bytes;
    }

    private static long stored(LedgerValue row) {
        return row.exists() ? weight(row) : 0;
    }
}
