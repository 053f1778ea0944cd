package io.murmur.sidecar.feature.enrol;

import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.List;

/**
 * An agent that has exchanged a join token for a passport.
 *
 * @param millis when, in milliseconds since 1970
 * @param from the source of its request
 */
record Enrollee(long id, long token, long millis, Address from, String name) {
    private static final int FORMAT = 1;

    static Bytes encode(List<Enrollee> page) {
        RecordWriter to = new RecordWriter().u8(FORMAT).u8(page.size());
        for (Enrollee each : page) {
            to.u64(each.id).u64(each.token).u64(each.millis);
            to.u64(each.from.high()).u64(each.from.low()).u16(each.from.port()).text(each.name);
        }
        return to.toBytes();
    }

    /** Decodes a page; empty if it is malformed. */
    static List<Enrollee> decode(Bytes bytes) {
        RecordReader from = RecordReader.ofFormat(FORMAT, bytes);
        List<Enrollee> page = from.list(
                from.u8(),
                item -> new Enrollee(
                        item.u64(),
                        item.u64(),
                        item.u64(),
                        new Address(item.u64(), item.u64(), item.u16()),
                        item.text(Member.NAME_BYTES_MAX)));
        return from.isComplete() ? page : List.of();
    }
}
