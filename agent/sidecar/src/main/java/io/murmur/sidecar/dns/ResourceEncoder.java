package io.murmur.sidecar.dns;

import io.netty.buffer.ByteBuf;
import io.netty.handler.codec.dns.DefaultDnsRecordEncoder;
import io.netty.handler.codec.dns.DnsRecord;
import io.netty.handler.codec.dns.DnsRecordType;

/** Writes resources with compressed names, which Netty's own encoder cannot. So a datagram holds twice as many addresses. */
final class ResourceEncoder extends DefaultDnsRecordEncoder {
    /** A resource as a part of Netty's message. */
    record Timed(Resource resource, long timeToLive) implements DnsRecord {
        @Override
        public String name() {
            return resource.name();
        }

        @Override
        public DnsRecordType type() {
            return resource.type();
        }

        @Override
        public int dnsClass() {
            return CLASS_IN;
        }
    }

    @Override
    public void encodeRecord(DnsRecord record, ByteBuf out) throws Exception {
        if (record instanceof Timed(Resource resource, long seconds)) {
            resource.write(out, (int) seconds);
        } else {
            super.encodeRecord(record, out);
        }
    }
}
