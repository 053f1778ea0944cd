package io.murmur.protocol.path;

import io.murmur.protocol.roster.Address;
import io.murmur.protocol.wire.RecordReader;
import java.nio.ByteBuffer;
import org.jspecify.annotations.Nullable;

/**
 * The header under which a sealed datagram travels one hop. It is small enough to keep a default datagram within the
 * IPv6 MTU. It has no authentication tag of its own, so whoever can read a member's traffic can use up that member's
 * share of the {@code RelayBudget}, but cannot forge a datagram.
 *
 * @param hop the agent to which the frame is sent, or from which it came; it is not encoded
 */
public record Frame(Address hop, Kind kind, int slot, Address address) {
    /** The encoded length. */
    public static final int BYTES = 3 + Address.BYTES;

    /** Each forwarding advances the kind or uses up the slot, so no frame can circle. */
    public enum Kind {
        /** From the client in the slot to its relay. The address is the destination. */
        SEND(0x46),
        /** From an agent, or its client in the slot, to a third agent. The address is the destination. */
        DETOUR(0x47),
        /** To an agent, or its client in the slot. The address is the source. */
        DELIVER(0x48);

        private final int code;

        Kind(int code) {
            this.code = code;
        }
    }

    /** Returns whether the datagram is for the agent that receives this frame. */
    public boolean isLast() {
        return kind == Kind.DELIVER && slot == 0;
    }

    /** Returns whether this frame is nearer to its destination than another. */
    boolean follows(Frame before) {
        return kind.compareTo(before.kind) > 0 || isLast();
    }

    public void write(ByteBuffer to) {
        to.put((byte) kind.code).putShort((short) slot);
        to.putLong(address.high()).putLong(address.low()).putShort((short) address.port());
    }

    /** Returns whether frames start with this byte. No datagram or envelope does. */
    public static boolean startsWith(byte first) {
        return first >= Kind.SEND.code && first <= Kind.DELIVER.code;
    }

    /** Returns the frame at an offset, or null if something else is there. */
    public static @Nullable Frame read(Address hop, byte[] bytes, int offset, int length) {
        if (length < BYTES || !startsWith(bytes[offset])) {
            return null;
        }
        RecordReader from = new RecordReader(bytes, offset + 1, BYTES - 1);
        return new Frame(hop, Kind.values()[bytes[offset] - Kind.SEND.code], from.u16(), from.address());
    }
}
