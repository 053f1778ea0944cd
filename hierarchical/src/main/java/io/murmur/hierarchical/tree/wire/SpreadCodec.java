package io.murmur.hierarchical.tree.wire;

import io.murmur.hierarchical.tree.model.Descriptor;
import io.murmur.hierarchical.tree.model.Job;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Family;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import org.jspecify.annotations.Nullable;

/** Encodes and decodes multicast messages. Every message has exactly one encoding. */
public final class SpreadCodec {
    private static final int CARRY = 1;
    private static final int CARRIED = 2;

    private SpreadCodec() {}

    public static Bytes write(SpreadMessage message) {
        RecordWriter to = new RecordWriter().u8(Family.SPREAD);
        switch (message) {
            case SpreadMessage.Carry(int number, Job job, int copy, int copies) -> {
                to.u8(CARRY).u32(number);
                to.u8(job.level()).u32(job.base()).u32(job.step());
                to.u8(copy).u8(copies);
            }
            case SpreadMessage.CarryAck(int number) -> to.u8(CARRIED).u32(number);
        }
        return to.toBytes();
    }

    /** Decodes a message, or returns null if the bytes are malformed. */
    public static @Nullable SpreadMessage read(Bytes bytes) {
        RecordReader from = new RecordReader(bytes);
        from.check(from.u8() == Family.SPREAD);
        SpreadMessage message = switch (from.u8()) {
            case CARRY -> carry(from);
            case CARRIED -> new SpreadMessage.CarryAck(from.u32());
            default -> null;
        };
        return from.ifComplete(message);
    }

    private static SpreadMessage.@Nullable Carry carry(RecordReader from) {
        int number = from.u32();
        int level = from.u8();
        int base = from.u32();
        int step = from.u32();
        int copy = from.u8();
        int copies = from.u8();
        boolean valid = level <= Descriptor.LEVEL_MAX
                && base >= 0
                && base <= Job.POSITION_MAX
                && step >= 1
                && step <= Job.POSITION_MAX
                && (copies == 0 ? copy == 0 : copy < copies);
        return valid ? new SpreadMessage.Carry(number, new Job(level, base, step), copy, copies) : null;
    }
}
