package io.murmur.protocol.event;

import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Zone;
import io.murmur.protocol.wire.Bytes;
import java.nio.BufferUnderflowException;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/**
 * A one-off application broadcast. {@code docs/internals/protocol/events.md} specifies its encoding.
 *
 * @param name 1 to {@value #NAME_BYTES_MAX} bytes of UTF-8 without control characters
 * @param query how to respond; null unless the event is a query
 */
public record SwarmEvent(
        String name,
        Bytes payload,
        Audience audience,
        @Nullable QueryHeader query) {
    /** The maximum length of a name, in bytes. */
    public static final int NAME_BYTES_MAX = 64;

    /** The maximum length of a payload, in bytes, chosen so that an event fits in one datagram. */
    public static final int PAYLOAD_BYTES_MAX = 512;

    private static final byte EVENT = 1;
    private static final byte QUERY = 2;
    private static final int QUERY_BYTES = Address.BYTES + Long.BYTES + 2 * Integer.BYTES;

    public SwarmEvent {
        if (!isName(name)) {
            throw new IllegalArgumentException("invalid event name: " + name);
        }
        if (payload.length() > PAYLOAD_BYTES_MAX) {
            throw new IllegalArgumentException("event payload is too large: " + name);
        }
    }

    /** Returns whether a string is a valid event name. */
    public static boolean isName(String text) {
        return !text.isEmpty()
                && utf8(text).length <= NAME_BYTES_MAX
                && text.chars().noneMatch(Character::isISOControl);
    }

    /** Returns the value of the entry that carries this event. */
    public byte[] encode() {
        byte[] named = utf8(name);
        byte[] zone = utf8(audience.zone().label());
        byte[] where = utf8(audience.where());
        int length = 4 + named.length + zone.length + where.length + payload.length();
        ByteBuffer to = ByteBuffer.allocate(length + (query == null ? 0 : QUERY_BYTES));
        to.put(query == null ? EVENT : QUERY);
        for (byte[] text : new byte[][] {named, zone, where}) {
            to.put((byte) text.length).put(text);
        }
        if (query != null) {
            Address requester = query.requester();
            to.putLong(requester.high()).putLong(requester.low()).putShort((short) requester.port());
            to.putLong(query.id()).putInt(query.timeoutMillis()).putInt(query.oneIn());
        }
        return to.put(payload.toArray()).array();
    }

    /** Decodes an entry's value. Returns null if it is malformed or of an unknown kind. */
    public static @Nullable SwarmEvent decode(byte[] value) {
        try {
            ByteBuffer from = ByteBuffer.wrap(value);
            byte kind = from.get();
            if (kind != EVENT && kind != QUERY) {
                return null;
            }
            String name = text(from);
            Audience audience = new Audience(new Zone(text(from)), text(from));
            QueryHeader inquiry = kind == EVENT ? null : readQuery(from);
            Bytes payload = Bytes.of(Arrays.copyOfRange(value, from.position(), value.length));
            return new SwarmEvent(name, payload, audience, inquiry);
        } catch (BufferUnderflowException | IllegalArgumentException e) {
            return null;
        }
    }

    private static QueryHeader readQuery(ByteBuffer from) {
        Address requester = new Address(from.getLong(), from.getLong(), from.getShort() & 0xFFFF);
        return new QueryHeader(requester, from.getLong(), from.getInt(), from.getInt());
    }

    private static String text(ByteBuffer from) {
        byte[] text = new byte[from.get() & 0xFF];
        from.get(text);
        return new String(text, StandardCharsets.UTF_8);
    }

    private static byte[] utf8(String text) {
        return text.getBytes(StandardCharsets.UTF_8);
    }
}
