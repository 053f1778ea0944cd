package io.murmur.hierarchical.query.index;

import io.murmur.hierarchical.query.gather.Coverage;
import io.murmur.hierarchical.query.gather.question.Fields;
import io.murmur.hierarchical.query.gather.question.InstanceRow;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Family;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import org.jspecify.annotations.Nullable;

/** Encodes and decodes the messages of the index. */
final class IndexCodec {
    private static final int SUBSCRIBE = 1;
    private static final int WORKING = 2;
    private static final int CURRENT = 3;
    private static final int PART = 4;

    private IndexCodec() {}

    static Bytes write(IndexMessage message) {
        RecordWriter to = new RecordWriter().u8(Family.INDEX);
        switch (message) {
            case IndexMessage.Subscribe(Topic topic, long version, long transfer, long received, boolean poll) ->
                Fields.flag(
                        topic(to.u8(SUBSCRIBE), topic)
                                .u64(version)
                                .u64(transfer)
                                .u64(received),
                        poll);
            case IndexMessage.Working(Topic topic) -> topic(to.u8(WORKING), topic);
            case IndexMessage.Current(Topic topic, LookupStatus status, long version, boolean poll) ->
                Fields.flag(status(topic(to.u8(CURRENT), topic), status).u64(version), poll);
            case IndexMessage.Part part ->
                status(topic(to.u8(PART), part.topic()), part.status())
                        .u64(part.base())
                        .u64(part.version())
                        .u8(part.index())
                        .u8(part.count())
                        .sized(part.bytes());
        }
        return to.toBytes();
    }

    /** Decodes a message, or returns null if it is malformed. */
    static @Nullable IndexMessage read(Bytes bytes) {
        RecordReader from = new RecordReader(bytes);
        from.check(from.u8() == Family.INDEX);
        try {
            IndexMessage message = switch (from.u8()) {
                case SUBSCRIBE ->
                    new IndexMessage.Subscribe(topic(from), from.u64(), from.u64(), from.u64(), Fields.flag(from));
                case WORKING -> new IndexMessage.Working(topic(from));
                case CURRENT -> new IndexMessage.Current(topic(from), status(from), from.u64(), Fields.flag(from));
                case PART -> part(from);
                default -> null;
            };
            return from.ifComplete(message);
        } catch (IllegalArgumentException e) {
            return null;
        }
    }

    private static IndexMessage part(RecordReader from) {
        IndexMessage.Part part = new IndexMessage.Part(
                topic(from),
                status(from),
                from.u64(),
                from.u64(),
                from.u8(),
                from.u8(),
                from.sized(IndexMessage.PART_BYTES));
        from.check(part.index() < part.count() && part.count() <= IndexMessage.PARTS_MAX);
        return part;
    }

    private static RecordWriter topic(RecordWriter to, Topic topic) {
        return Fields.constant(to, topic.kind())
                .u8(topic.level())
                .u64(topic.unit())
                .text(topic.service());
    }

    private static Topic topic(RecordReader from) {
        return new Topic(
                Fields.constant(from, Topic.Kind.values()),
                from.u8(),
                from.u64(),
                from.text(InstanceRow.LABEL_BYTES_MAX));
    }

    private static RecordWriter status(RecordWriter to, LookupStatus status) {
        Fields.flag(to.u32(status.instances()).u32(status.healthy()), status.truncated());
        status.coverage().write(to);
        return Fields.constant(to, status.freshness()).u32(status.ageMillis());
    }

    private static LookupStatus status(RecordReader from) {
        return new LookupStatus(
                Fields.count(from),
                Fields.count(from),
                Fields.flag(from),
                Coverage.read(from),
                Fields.constant(from, LookupStatus.Freshness.values()),
                Fields.count(from));
    }
}
