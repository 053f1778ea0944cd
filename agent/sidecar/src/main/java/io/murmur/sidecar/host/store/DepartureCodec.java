package io.murmur.sidecar.host.store;

import io.murmur.protocol.membership.Departure;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.roster.Zone;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordWriter;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;

/** Encodes members for the store, keyed by id: time of death or 0, incarnation, address, name and zone. */
final class DepartureCodec {
    private DepartureCodec() {}

    static Map<Long, byte[]> bytes(List<Departure> dead) {
        Map<Long, byte[]> all = new HashMap<>();
        dead.forEach(departure -> all.put(departure.member().id(), bytes(departure)));
        return all;
    }

    private static byte[] bytes(Departure departure) {
        Member member = departure.member();
        byte[] name = member.name().getBytes(StandardCharsets.UTF_8);
        return new RecordWriter()
                .u64(departure.sinceMillis())
                .u64(member.incarnation())
                .bytes(Bytes.of(AddressCodec.bytes(member.address())))
                .u8(name.length)
                .bytes(Bytes.of(name))
                .bytes(Bytes.utf8(member.zone().label()))
                .toArray();
    }

    static Departure read(long id, byte[] bytes) throws CorruptException {
        try {
            return read(id, ByteBuffer.wrap(bytes));
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            throw new CorruptException("the record of a member is malformed");
        }
    }

    private static Departure read(long id, ByteBuffer buffer) {
        long sinceMillis = buffer.getLong();
        long incarnation = buffer.getLong();
        Address address = AddressCodec.read(readBytes(buffer, Address.BYTES));
        String name = new String(readBytes(buffer, Byte.toUnsignedInt(buffer.get())), StandardCharsets.UTF_8);
        Zone zone = new Zone(new String(readBytes(buffer, buffer.remaining()), StandardCharsets.UTF_8));
        return new Departure(new Member(id, address, incarnation, Status.DEAD, name, zone), sinceMillis);
    }

    private static byte[] readBytes(ByteBuffer buffer, int length) {
        byte[] bytes = new byte[length];
        buffer.get(bytes);
        return bytes;
    }
}
