package io.murmur.sidecar.feature.dns;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.dns.DnsRecordType;
import java.nio.charset.StandardCharsets;
import org.jspecify.annotations.Nullable;

/**
 * A DNS query (RFC 1035, 4.1). Netty's decoder is not used: it loses labels that contain a dot or a byte above 127, and a
 * response must repeat the question exactly.
 *
 * @param question null if the query is malformed
 * @param edns null without an OPT record
 */
record DnsRequest(
        int id,
        int flags,
        @Nullable Question question,
        @Nullable Edns edns) {
    static final int HEADER_BYTES = 12;
    static final int RESPONSE_FLAG = 0x8000;

    private static final int LABEL_BYTES_MAX = 63;
    private static final int NAME_BYTES_MAX = 255;
    private static final int POINTER = 0xC0;

    /**
     * The question section of a query.
     *
     * @param name fully qualified; a dot within a label is replaced, so that it matches no name
     * @param bytes the section's length; it directly follows the header
     */
    record Question(String name, DnsRecordType type, int dnsClass, int bytes) {}

    /** The OPT record of RFC 6891. */
    record Edns(int payloadBytes, int version) {}

    /** Returns null for a message that must get no response: one without a header, or a response. */
    static @Nullable DnsRequest read(ByteBuf message) {
        ByteBuf in = message.slice();
        if (in.readableBytes() < HEADER_BYTES || (in.getShort(2) & RESPONSE_FLAG) != 0) {
            return null;
        }
        int id = in.readUnsignedShort();
        int flags = in.readUnsignedShort();
        int questions = in.readUnsignedShort();
        int records = in.readUnsignedShort() + in.readUnsignedShort() + in.readUnsignedShort();
        Edns edns = null;
        try {
            Question question = null;
            for (int i = 0; i < questions; i++) {
                question = question(in);
            }
            int options = 0;
            for (int i = 0; i < records; i++) {
                skipName(in);
                int type = in.readUnsignedShort();
                int payloadBytes = in.readUnsignedShort();
                int ttl = in.readInt();
                if (type == DnsRecordType.OPT.intValue()) {
                    edns = new Edns(payloadBytes, ttl >> 16 & 0xFF);
                    options++;
                }
                in.skipBytes(in.readUnsignedShort());
            }
            return new DnsRequest(id, flags, questions == 1 && options <= 1 ? question : null, edns);
        } catch (IndexOutOfBoundsException truncated) {
            return new DnsRequest(id, flags, null, edns);
        }
    }

    /** Returns null if the name is too long or compressed: nothing precedes a first question that it could point to. */
    private static @Nullable Question question(ByteBuf in) {
        int start = in.readerIndex();
        skipName(in);
        int end = in.readerIndex();
        DnsRecordType type = DnsRecordType.valueOf(in.readUnsignedShort());
        int dnsClass = in.readUnsignedShort();
        StringBuilder name = new StringBuilder();
        for (int at = start; in.getByte(at) != 0; at += 1 + in.getByte(at)) {
            if (in.getUnsignedByte(at) > LABEL_BYTES_MAX || end - start > NAME_BYTES_MAX) {
                return null;
            }
            name.append(in.toString(at + 1, in.getByte(at), StandardCharsets.UTF_8)
                            .replace('.', '\0'))
                    .append('.');
        }
        return new Question(name.toString(), type, dnsClass, in.readerIndex() - start);
    }

    private static void skipName(ByteBuf in) {
        for (int length = in.readUnsignedByte(); length != 0; length = in.readUnsignedByte()) {
            if (length >= POINTER) {
                in.skipBytes(1);
                return;
            }
            in.skipBytes(length);
        }
    }

    boolean isStandardQuery() {
        return (flags >> 11 & 0xF) == 0;
    }
}
