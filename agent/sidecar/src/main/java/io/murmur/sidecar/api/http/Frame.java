package io.murmur.sidecar.api.http;

import io.murmur.protocol.wire.Bytes;
import io.netty.buffer.ByteBuf;
import io.netty.buffer.ByteBufUtil;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;

/**
 * A message on an upgraded connection: length u32, kind u8, id u64, count u8, that many texts (u16 length and UTF-8),
 * and the body.
 */
public record Frame(int kind, long id, List<String> texts, Bytes body) {
    public Frame(int kind, long id, String... texts) {
        this(kind, id, List.of(texts), Bytes.NONE);
    }

    /** Returns a text, or an empty one if the frame has too few. */
    public String text(int index) {
        return index < texts.size() ? texts.get(index) : "";
    }

    /** Reads what follows the length. Throws if it is truncated. */
    static Frame read(ByteBuf from) {
        int kind = from.readUnsignedByte();
        long id = from.readLong();
        List<String> texts = new ArrayList<>();
        for (int left = from.readUnsignedByte(); left > 0; left--) {
            texts.add(from.readString(from.readUnsignedShort(), StandardCharsets.UTF_8));
        }
        return new Frame(kind, id, texts, Bytes.of(ByteBufUtil.getBytes(from)));
    }

    /** Returns the bytes that {@link #write} takes. */
    int length() {
        int length = Integer.BYTES + Byte.BYTES + Long.BYTES + Byte.BYTES + body.length();
        for (String text : texts) {
            length += Short.BYTES + ByteBufUtil.utf8Bytes(text);
        }
        return length;
    }

    /** @param to a buffer on the heap, with room for the frame */
    void write(ByteBuf to) {
        to.writeInt(length() - Integer.BYTES).writeByte(kind).writeLong(id).writeByte(texts.size());
        for (String text : texts) {
            int bytes = ByteBufUtil.utf8Bytes(text);
            ByteBufUtil.reserveAndWriteUtf8(to.writeShort(bytes), text, bytes);
        }
        body.copyTo(to.array(), to.arrayOffset() + to.writerIndex());
        to.writerIndex(to.writerIndex() + body.length());
    }
}
