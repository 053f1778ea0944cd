package io.murmur.sidecar.store;

import io.murmur.protocol.roster.Address;
import io.murmur.protocol.wire.Bytes;import io.murmur.protocol.wire.RecordReader;import io.murmur.protocol.wire.RecordWriter;

/** Encodes addresses for the store. */
final class AddressCodec {
    private AddressCodec() {}

    static byte[] bytes(Address address) {
        return new RecordWriter().u64(address.high()).u64(address.low()).u16(address.port()).toArray();
    }

    /** Decodes an address. Bytes of another length give an address that leads nowhere. */
    static Address read(byte[] bytes) {
        RecordReader in = new RecordReader(Bytes.of(bytes));
Address address = new Address(in.u64(), in.u64(), in.u16());
return in.isWhole() ? address : new Address(0, 0, 0);
    }
}
