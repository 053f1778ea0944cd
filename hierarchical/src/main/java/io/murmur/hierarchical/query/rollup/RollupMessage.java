package io.murmur.hierarchical.query.rollup;

import io.murmur.hierarchical.tree.model.Contact;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Family;
import io.murmur.protocol.wire.Message;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.SortedMap;
import org.jspecify.annotations.Nullable;

/** The messages of {@link Family#ROLLUP}, and their codec. A report has a random id. */
sealed interface RollupMessage {
    /** The maximum number of parts of a report. */
    int PARTS_MAX = 255;

    /** A part of a report of increments. It is sent once, and counts only if all parts arrive. */
    record Counts(long report, int part, int parts, SortedMap<String, Long> rows) implements RollupMessage {}

    /** Some of the levels or peaks that come with a report. They replace those of the sender's earlier reports. */
    record Gauges(long report, boolean peaks, SortedMap<String, Long> rows) implements RollupMessage {}

    /** What has become of a report. */
    sealed interface Receipt extends RollupMessage {
        long report();
    }

    /** The report is exported, or else its sender must keep its counts. */
    record Verdict(long report, boolean exported) implements Receipt {}

    /** The report has become part of another, whose verdict is its own. */
    record Forwarded(long report, long within, Contact to) implements Receipt {}

    /** Requests the receipt of a report again. */
    record Inquiry(long report) implements RollupMessage {}

    default Message wrap() {
        RecordWriter to = new RecordWriter().u8(Family.ROLLUP);
        switch (this) {
            case Counts(long report, int part, int parts, var rows) ->
                Rows.write(rows, to.u8(1).u64(report).u8(part).u8(parts));
            case Gauges(long report, boolean peaks, var rows) ->
                Rows.write(rows, to.u8(peaks ? 3 : 2).u64(report));
            case Verdict(long report, boolean exported) ->
                to.u8(exported ? 4 : 5).u64(report);
            case Forwarded(long report, long within, Contact(long id, Address at)) ->
                to.u8(6)
                        .u64(report)
                        .u64(within)
                        .u64(id)
                        .u64(at.high())
                        .u64(at.low())
                        .u16(at.port());
            case Inquiry(long report) -> to.u8(7).u64(report);
        }
        return new Message.Extension(to.toBytes());
    }

    /** Decodes a message, or returns null if the bytes are malformed. */
    static @Nullable RollupMessage read(Bytes bytes) {
        RecordReader from = new RecordReader(bytes);
        from.check(from.u8() == Family.ROLLUP);
        int kind = from.u8();
        long report = from.u64();
        RollupMessage message = switch (kind) {
            case 1 -> new Counts(report, from.u8(), from.u8(), Rows.read(from, 1));
            case 2 -> new Gauges(report, false, Rows.read(from, 0));
            case 3 -> new Gauges(report, true, Rows.read(from, Long.MIN_VALUE));
            case 4, 5 -> new Verdict(report, kind == 4);
            case 6 -> new Forwarded(report, from.u64(), Contact.read(from));
            case 7 -> new Inquiry(report);
            default -> null;
        };
        from.check(!(message instanceof Counts counts) || counts.part < counts.parts);
        return from.ifComplete(message);
    }
}
