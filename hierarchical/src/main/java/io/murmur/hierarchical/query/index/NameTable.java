package io.murmur.hierarchical.query.index;

import io.murmur.hierarchical.query.gather.question.Fields;
import io.murmur.hierarchical.query.gather.question.InstanceRow;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordWriter;
import java.util.List;
import java.util.NavigableMap;
import java.util.SortedMap;
import java.util.TreeMap;
import java.util.stream.IntStream;
import org.jspecify.annotations.Nullable;

/**
 * The services below a group or unit: rows of a 32-bit hash of the name, the number of instances, and the number of
 * healthy ones, in the order of the hashes. A collision only makes a leader ask a child in vain.
 *
 * @param truncated whether the rows after the last are omitted
 */
record NameTable(Bytes body, boolean truncated) {
    static final int NAMES_MAX = 4_096;

    private static final int ROW_BYTES = 3 * Integer.BYTES;

    /** The instances of one service. */
    record Count(int instances, int healthy) {
        static final Count NONE = new Count(0, 0);

        Count plus(Count other) {
            return new Count(Fields.sum(instances, other.instances), Fields.sum(healthy, other.healthy));
        }
    }

    static int hash(String service) {
        return (int) Snapshot.hash(0, Bytes.utf8(service));
    }

    static NameTable of(List<InstanceRow> instances) {
        SortedMap<Integer, Count> counts = new TreeMap<>();
        instances.forEach(row -> counts.merge(hash(row.name()), new Count(1, row.healthy() ? 1 : 0), Count::plus));
        return encode(counts, false);
    }

    /** Adds tables. The sum ends where the first truncated table ends, so that every listed count is complete. */
    static NameTable sum(List<NameTable> tables) {
        NavigableMap<Integer, Count> counts = new TreeMap<>();
        int last = tables.stream().mapToInt(NameTable::lastKnown).min().orElse(Integer.MAX_VALUE);
        for (NameTable table : tables) {
            for (int row = 0; row < table.size() && table.field(row, 0) <= last; row++) {
                counts.merge(table.field(row, 0), table.count(row), Count::plus);
                if (counts.size() > NAMES_MAX + 1) {
                    last = counts.pollLastEntry().getKey();
                }
            }
        }
        return encode(counts, tables.stream().anyMatch(NameTable::truncated));
    }

    private static NameTable encode(SortedMap<Integer, Count> counts, boolean truncated) {
        RecordWriter to = new RecordWriter();
        counts.entrySet().stream()
                .limit(NAMES_MAX)
                .forEach(row ->
                        to.u32(row.getKey()).u32(row.getValue().instances).u32(row.getValue().healthy));
        return new NameTable(to.toBytes(), truncated || counts.size() > NAMES_MAX);
    }

    static boolean isValid(Bytes body) {
        NameTable table = new NameTable(body, false);
        return body.length() % ROW_BYTES == 0
                && table.size() <= NAMES_MAX
                && IntStream.range(0, table.size())
                        .allMatch(row -> table.field(row, 1) >= table.field(row, 2)
                                && table.field(row, 2) >= 0
                                && (row == 0 || table.field(row - 1, 0) < table.field(row, 0)));
    }

    /** Returns the instances of the names with a hash, or null if the table is truncated before it. */
    @Nullable
    Count find(int hash) {
        int low = 0;
        int high = size() - 1;
        while (low <= high) {
            int middle = (low + high) >>> 1;
            int found = field(middle, 0);
            if (found == hash) {
                return count(middle);
            }
            low = found < hash ? middle + 1 : low;
            high = found > hash ? middle - 1 : high;
        }
        return hash > lastKnown() ? null : Count.NONE;
    }

    private int lastKnown() {
        return !truncated ? Integer.MAX_VALUE : size() == 0 ? Integer.MIN_VALUE : field(size() - 1, 0);
    }

    private int size() {
        return body.length() / ROW_BYTES;
    }

    private Count count(int row) {
        return new Count(field(row, 1), field(row, 2));
    }

    private int field(int row, int column) {
        int value = 0;
        for (int i = 0; i < Integer.BYTES; i++) {
            value = value << Byte.SIZE | (body.at(row * ROW_BYTES + column * Integer.BYTES + i) & 0xFF);
        }
        return value;
    }
}
