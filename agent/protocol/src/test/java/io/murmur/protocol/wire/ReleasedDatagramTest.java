package io.murmur.protocol.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.merkle.Hasher;
import io.murmur.protocol.roster.Address;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Status;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Origin;
import io.murmur.protocol.state.Scope;
import io.murmur.protocol.state.Version;
import io.murmur.protocol.testing.Tools;
import java.nio.charset.StandardCharsets;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** Checks that a datagram of a released agent is still read and written identically. */
class ReleasedDatagramTest {
    private static final String RELEASED =
            "010100000000000000160000000000000017000000000000001800000000000000190000000000000005000000000000"
                    + "000600000000000000070000000000000008040100200001a28672cc00000311223344556677880800050005636f6c6f"
                    + "72677265656e05000000000000000b01a28672cc000003000000000000000c06000000000000000d0000000e0a000000"
                    + "00000000010000000000000002000000000000000300000000000000040000000f110102030405060708000000000000"
                    + "00000000ffff7f0000011f0a000000000000000401000000000000001003616461001701020304050607080000000000"
                    + "0000000000ffff7f0000011f0a0000000000000004010102030405060708036164610013000000110000000000000012"
                    + "1600000013000000000000001400000000000000000000ffff7f0000011f0a2000046d6f72650100000015";

    private static List<Message> messages() {
        Origin origin = new Origin(Version.of(1_797_552_000_000L, 3), 0x1122334455667788L, Scope.SWARM);
        Entry entry = Entry.put(origin, text("color"), text("green"), new Hasher());
        Address address = new Address(0, 0xFFFF_7F00_0001L, 7_946);
        Member member = new Member(0x0102030405060708L, address, 4, Status.SUSPECT, "ada");
        return List.of(
                new Message.Push(1, entry),
                new Message.Offer(11, entry.version(), 12),
                new Message.Want(13, 14),
                new Message.Fetch(Hash.of(1, 2, 3, 4), 15),
                new Message.Update(member, 16),
                new Message.Known(member),
                new Message.Ping(17, 18),
                new Message.PingRequest(19, 20, address),
                new Message.Extension(Bytes.copyOf(text("more"), 0, 4)),
                new Message.Digest(21));
    }

    private static byte[] text(String text) {
        return text.getBytes(StandardCharsets.US_ASCII);
    }

    @Test
    void readsAReleasedDatagram() {
        DatagramReader reader = new DatagramReader(Tools.decoder(new Hasher()));
        byte[] bytes = HexFormat.of().parseHex(RELEASED);
        assertNull(reader.read(bytes, 0, bytes.length));
        assertEquals(messages(), reader.messages());
        assertEquals(22, reader.sender());
        assertEquals(Hash.of(5, 6, 7, 8), reader.root());
    }

    @Test
    void writesAReleasedDatagramIdentically() {
        byte[] bytes = new byte[1_200];
        DatagramWriter writer = new DatagramWriter();
        writer.wrap(bytes, 0, bytes.length);
        writer.header(22, 23, 24, 25, Hash.of(5, 6, 7, 8));
        messages().forEach(writer::write);
        assertEquals(RELEASED, HexFormat.of().formatHex(bytes, 0, writer.length()));
    }
}
