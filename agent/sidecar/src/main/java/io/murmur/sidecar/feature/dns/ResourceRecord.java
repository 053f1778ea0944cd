package io.murmur.sidecar.feature.dns;

import io.murmur.protocol.wire.Bytes;
import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.dns.DnsRecord;
import io.netty.handler.codec.dns.DnsRecordType;
import java.io.ByteArrayOutputStream;
import java.net.Inet4Address;
import java.net.InetAddress;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;

/**
 * A DNS resource record.
 *
 * @param name fully qualified, or {@link #QUERY_NAME}
 * @param data the RDATA, in wire format
 */
record ResourceRecord(String name, DnsRecordType type, Bytes data) {
    /** Stands for the queried name, which is written as a compression pointer (RFC 1035, 4.1.4). */
    static final String QUERY_NAME = "";

    /** The question directly follows the 12-byte header. */
    private static final int POINTER_TO_QUESTION = 0xC00C;

    /** The fields between name and data: type, class, TTL and length. */
    private static final int HEAD_BYTES = 10;

    static ResourceRecord address(String name, InetAddress address) {
        return new ResourceRecord(
                name,
                address instanceof Inet4Address ? DnsRecordType.A : DnsRecordType.AAAA,
                Bytes.of(address.getAddress()));
    }

    /** Returns an SRV record (RFC 2782). */
    static ResourceRecord service(int priority, int port, String target) {
        byte[] host = encoded(target);
        ByteBuffer data = ByteBuffer.allocate(6 + host.length);
        data.putShort((short) priority)
                .putShort((short) 1)
                .putShort((short) port)
                .put(host);
        return new ResourceRecord(QUERY_NAME, DnsRecordType.SRV, Bytes.of(data.array()));
    }

    /** Returns an NS record. */
    static ResourceRecord nameServer(String server) {
        return new ResourceRecord(QUERY_NAME, DnsRecordType.NS, Bytes.of(encoded(server)));
    }

    /** Returns an SOA record (RFC 1035). Resolvers cache negative responses for {@code seconds} (RFC 2308). */
    static ResourceRecord authority(String zone, String nameServer, int serial, int seconds) {
        byte[] server = encoded(nameServer);
        byte[] contact = encoded("operator." + zone);
        ByteBuffer data = ByteBuffer.allocate(server.length + contact.length + 20);
        data.put(server).put(contact).putInt(serial);
        data.putInt(3_600).putInt(600).putInt(86_400).putInt(seconds); // refresh, retry, expire, minimum
        return new ResourceRecord(zone, DnsRecordType.SOA, Bytes.of(data.array()));
    }

    /** The name ends with a dot, so its last label is the empty one that terminates it. */
    private static byte[] encoded(String name) {
        ByteArrayOutputStream out = new ByteArrayOutputStream(name.length() + 1);
        for (String label : name.split("\\.", -1)) {
            out.write(label.length());
            out.writeBytes(label.getBytes(StandardCharsets.US_ASCII));
        }
        return out.toByteArray();
    }

    /** Returns the encoded length in bytes. */
    int length() {
        return (name.equals(QUERY_NAME) ? Short.BYTES : name.length() + 1) + HEAD_BYTES + data.length();
    }

    void write(ByteBuf out, int seconds) {
        if (name.equals(QUERY_NAME)) {
            out.writeShort(POINTER_TO_QUESTION);
        } else {
            out.writeBytes(encoded(name));
        }
        out.writeShort(type.intValue()).writeShort(DnsRecord.CLASS_IN).writeInt(seconds);
        out.writeShort(data.length()).writeBytes(data.toArray());
    }
}
