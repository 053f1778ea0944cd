package io.murmur.voting.countersign;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Family;
import io.murmur.protocol.wire.Message;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import org.jspecify.annotations.Nullable;

/** The messages that transfer a public key and a signature in {@link #PARTS} parts. */
sealed interface CountersignMessage {

    int REQUEST = 1;
    int PART = 2;
    int PARTS = 8;
    int ALL_PARTS = (1 << PARTS) - 1;
    int TOTAL_BYTES = Countersignature.KEY_BYTES + Countersignature.SIGNATURE_BYTES;
    int PART_BYTES = Math.ceilDiv(TOTAL_BYTES, PARTS);

    /** Returns the message for a datagram. */
    Message.Extension encode();

    /**
     * Requests a voter's countersignature.
     *
     * @param nonce unpredictable, so that only the voter can respond
     * @param parts a bit for each part that is wanted
     */
    record Request(long nonce, int epoch, long height, Hash block, int parts) implements CountersignMessage {

        @Override
        public Message.Extension encode() {
            return new Message.Extension(header(REQUEST, nonce)
                    .u32(epoch)
                    .u64(height)
                    .hash(block)
                    .u8(parts)
                    .toBytes());
        }
    }

    /** One part of the response. */
    record Part(long nonce, int index, Bytes bytes) implements CountersignMessage {

        @Override
        public Message.Extension encode() {
            return new Message.Extension(
                    header(PART, nonce).u8(index).bytes(bytes).toBytes());
        }
    }

    private static RecordWriter header(int kind, long nonce) {
        return new RecordWriter().u8(Family.COUNTERSIGNATURE).u8(kind).u64(nonce);
    }

    /** Returns the length of a part. Only the last is shorter. */
    static int length(int part) {
        return Math.min(PART_BYTES, TOTAL_BYTES - part * PART_BYTES);
    }

    /** Decodes a message; null if it is malformed. */
    static @Nullable CountersignMessage read(Bytes body) {
        RecordReader from = new RecordReader(body);
        from.check(from.u8() == Family.COUNTERSIGNATURE);
        int kind = from.u8();
        long nonce = from.u64();
        CountersignMessage message = switch (kind) {
            case REQUEST -> new Request(nonce, from.u32(), from.u64(), from.hash(), from.u8());
            case PART -> {
                int index = from.u8();
                from.check(index < PARTS);
                yield new Part(nonce, index, from.bytes(length(index)));
            }
            default -> null;
        };
        return from.ifComplete(message);
    }
}
