package io.murmur.protocol.wire;

import io.murmur.protocol.merkle.Hash;
import org.jspecify.annotations.Nullable;

/** Asks a peer to fetch a large value whose entry has yet to be written. It gets a {@link HandoverMessage.Response}. */
public record UploadMessage(int number, Hash content, int length) {
    public Message wrap() {
        return new Message.Extension(new RecordWriter()
                .u8(Family.UPLOAD)
                .u32(number)
                .hash(content)
                .u32(length)
                .toBytes());
    }

    /** Decodes a message, or returns null if the bytes are malformed. */
    public static @Nullable UploadMessage read(RecordReader from) {
        from.check(from.u8() == Family.UPLOAD);
        UploadMessage message = new UploadMessage(from.u32(), from.hash(), from.u32());
        from.check(message.length > 0 && message.length <= DatagramLayout.TOTAL_MAX);
        return from.ifComplete(message);
    }
}
