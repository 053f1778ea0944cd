package io.murmur.sidecar.host.store;

import io.murmur.protocol.roster.Address;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;

/** Encodes addresses for the store. */
final class AddressCodec {
    private AddressCodec() {}

    static byte[] bytes(Address address) {
        return new RecordWriter()
                .u64(address.high())
                .u64(address.low())
                .u16(address.port())
                .toArray();
    }

    /** Decodes an address. Input of the wrong length yields the unspecified address with port 0. */
    static Address read(byte[] bytes) {
        RecordReader in = new RecordReader(Bytes.of(bytes));
        Address address = in.address();
        return in.isComplete() ? address : new Address(0, 0, 0);
    }
}
