package io.murmur.sidecar.feature.gateway;

import io.murmur.config.HostPort;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.RecordReader;
import io.murmur.protocol.wire.RecordWriter;
import java.io.DataInputStream;
import java.io.IOException;
import java.time.Duration;
import java.util.List;

/**
 * What a gateway sends on a job's control connection, every second and at each change. The tunnel responds to each with
 * one byte: {@link #READY} if another gateway has admitted it, and otherwise 0.
 *
 * <pre>
 * length u16, kind u8, reason (text), ticket (sized), count u8, the gateways (each a text)
 * </pre>
 */
public record Verdict(Kind kind, String reason, Bytes ticket, List<HostPort> gateways) {
    public static final Duration INTERVAL = Duration.ofSeconds(1);
    /** A tunnel that has had no verdict for this long moves. */
    public static final Duration SILENCE = INTERVAL.multipliedBy(3);

    public static final int READY = 1;

    /** The unit of the byte that starts a data connection, which asks the tunnel to open further ones more slowly. */
    public static final int PAUSE_MILLIS = 5;

    private static final int TEXT_BYTES_MAX = 1_024;

    /** The ordinals are the codes. */
    public enum Kind {
        /** The job is admitted. */
        STAY,
        /** It is admitted, but the gateway may be cut off. Another that is not would be better. */
        DOUBT,
        /** It is admitted, but should look for another gateway. */
        MOVE,
        /** It may now use that other gateway. Running requests and calls finish here. */
        GO,
        /** It is refused, here and for now. */
        LATER,
        /** It must end. */
        STOP
    }

    public boolean admits() {
        return kind == Kind.STAY || kind == Kind.DOUBT || kind == Kind.MOVE;
    }

    @SuppressWarnings("EnumOrdinal") // the wire code
    byte[] encode() {
        RecordWriter to =
                new RecordWriter().u8(kind.ordinal()).text(reason).sized(ticket).u8(gateways.size());
        gateways.forEach(gateway -> to.text(gateway.toString()));
        return new RecordWriter().sized(to.toBytes()).toArray();
    }

    /** Blocks for the next verdict. Ignores the fields that later releases append. */
    public static Verdict read(DataInputStream in) throws IOException {
        byte[] message = new byte[in.readUnsignedShort()];
        in.readFully(message);
        RecordReader from = new RecordReader(Bytes.of(message));
        try {
            Verdict verdict = new Verdict(
                    Kind.values()[from.u8()],
                    from.text(TEXT_BYTES_MAX),
                    from.sized(Login.TICKET_BYTES),
                    from.list(from.u8(), next -> HostPort.parse(next.text(TEXT_BYTES_MAX))));
            var _ = from.bytes(from.remaining());
            if (!from.isComplete()) {
                throw new IllegalArgumentException("a field is truncated or too long");
            }
            return verdict;
        } catch (IllegalArgumentException | IndexOutOfBoundsException e) {
            throw new IOException("it does not speak this release's protocol", e);
        }
    }
}
