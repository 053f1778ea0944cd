package io.murmur.hierarchical.query.rollup;

import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Family;
import io.murmur.protocol.wire.Message;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.List;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** The messages of {@link Family#ROLLUP}, and their codec. */
sealed interface RollupMessage {
    /** The maximum number of reports in a {@link Receipt}. */
    int REPORTS_MAX = 128;

    /** Increments, under a random id. They are sent once, and the sender keeps them until it has a {@link Receipt}. */
    record Counts(long report, SortedMap<String, Long> rows) implements RollupMessage {}

    /** Some of the sender's levels or peaks. They replace those of its other flushes. */
    record Gauges(int flush, boolean peaks, SortedMap<String, Long> rows) implements RollupMessage {}

    /** Says whether a leader has passed these reports on, or whether their sender must keep them. */
    record Receipt(boolean taken, List<Long> reports) implements RollupMessage {}

    /** Requests the receipt of a report again. */
    record Inquiry(long report) implements RollupMessage {}

    default Message wrap() {
        RecordWriter to = new RecordWriter().u8(Family.ROLLUP);
        switch (this) {
            case Counts(long report, var rows) -> Rows.write(rows, to.u8(1).u64(report));
            case Gauges(int flush, boolean peaks, var rows) ->
                Rows.write(rows, to.u8(peaks ? 3 : 2).u8(flush));
            case Receipt(boolean taken, var reports) -> {
                to.u8(taken ? 4 : 5).u8(reports.size());
                reports.forEach(to::u64);
            }
            case Inquiry(long report) -> to.u8(6).u64(report);
        }
        return new Message.Extension(to.toBytes());
    }

    /** Decodes a message, or returns null if the bytes are malformed. */
    static @Nullable RollupMessage read(Bytes bytes) {
        RecordReader from = new RecordReader(bytes);
        from.check(from.u8() == Family.ROLLUP);
        int kind = from.u8();
        RollupMessage message = switch (kind) {
            case 1 -> new Counts(from.u64(), Rows.read(from, 1));
            case 2 -> new Gauges(from.u8(), false, Rows.read(from, 0));
            case 3 -> new Gauges(from.u8(), true, Rows.read(from, Long.MIN_VALUE));
            case 4, 5 -> new Receipt(kind == 4, from.list(from.u8(), RecordReader::u64));
            case 6 -> new Inquiry(from.u64());
            default -> null;
        };
        return from.isComplete() ? message : null;
    }
}
