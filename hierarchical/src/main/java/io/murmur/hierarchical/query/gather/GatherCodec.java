package io.murmur.hierarchical.query.gather;

import io.murmur.hierarchical.query.gather.question.Fields;
import io.murmur.hierarchical.query.gather.question.GatherQuery;
import io.murmur.hierarchical.query.gather.question.Queries;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Family;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Encodes and decodes the messages of a gather. */
final class GatherCodec {
    private static final int REQUEST = 1;
    private static final int PROGRESS = 2;
    private static final int PART = 3;

    private GatherCodec() {}

    static Bytes write(GatherMessage message) {
        RecordWriter to = new RecordWriter().u8(Family.GATHER);
        switch (message) {
            case GatherMessage.Request request -> {
                Subtree share = request.share();
                to.u8(REQUEST).u64(request.number()).u8(share.level()).u64(share.unit());
                Fields.list(to, share.children(), RecordWriter::u64);
                request.query()
                        .write(to.u16(request.withinMillis())
                                .u16(request.bytes())
                                .u64(request.received()));
            }
            case GatherMessage.Progress(long number, GatherMessage.Stage stage) ->
                Fields.constant(to.u8(PROGRESS).u64(number), stage);
            case GatherMessage.Part(long number, int index, int count, Bytes bytes) ->
                to.u8(PART).u64(number).u8(index).u8(count).sized(bytes);
        }
        return to.toBytes();
    }

    /** Decodes a message, or returns null if it is malformed. */
    static @Nullable GatherMessage read(Bytes bytes) {
        return decode(bytes, from -> {
            from.check(from.u8() == Family.GATHER);
            return switch (from.u8()) {
                case REQUEST -> request(from);
                case PROGRESS ->
                    new GatherMessage.Progress(from.u64(), Fields.constant(from, GatherMessage.Stage.values()));
                case PART -> part(from);
                default -> throw new IllegalArgumentException("unknown kind of message");
            };
        });
    }

    /** Returns what a function reads from some bytes, or null unless they are exactly that. */
    static <T> @Nullable T decode(Bytes bytes, Function<RecordReader, T> reader) {
        RecordReader from = new RecordReader(bytes);
        try {
            return from.ifComplete(reader.apply(from));
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    private static GatherMessage request(RecordReader from) {
        long number = from.u64();
        Subtree share = new Subtree(from.u8(), from.u64(), Fields.list(from, RecordReader::u64));
        int withinMillis = from.u16();
        int bytes = from.u16();
        from.check(withinMillis <= GatherMessage.WITHIN_MILLIS_MAX && bytes <= Gather.ANSWER_BYTES);
        GatherMessage.Request request =
                new GatherMessage.Request(number, share, withinMillis, bytes, from.u64(), Queries.read(from));
        from.check(fits(request.query()));
        return request;
    }

    private static GatherMessage part(RecordReader from) {
        GatherMessage.Part part =
                new GatherMessage.Part(from.u64(), from.u8(), from.u8(), from.sized(GatherMessage.PART_BYTES));
        from.check(part.index() < part.count() && part.count() <= GatherMessage.PARTS_MAX);
        return part;
    }

    /** Returns whether a query fits into a request. */
    static boolean fits(GatherQuery<?> query) {
        RecordWriter to = new RecordWriter();
        query.write(to);
        return to.length() <= GatherMessage.QUERY_BYTES_MAX;
    }
}
