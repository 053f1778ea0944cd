package io.murmur.protocol.path;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.roster.Address;
import io.murmur.protocol.wire.Bytes;
import java.nio.ByteBuffer;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class PathFormatTest {
    private static final Address FOUR = new Address(0, 0xFFFF_C000_0201L, 9_000);
    private static final Address SIX = new Address(0x2001_0DB8_0000_0000L, 1, 7_946);
    private static final String FOUR_HEX = "00000000000000000000ffffc00002012328";
    private static final String SIX_HEX = "20010db80000000000000000000000011f0a";

    private static Bytes bytes(String hex) {
        return Bytes.of(HexFormat.of().parseHex(hex));
    }

    @Test
    void messagesKeepTheirBytesAndMayGrow() {
        Map.of(
                        "10010000000000000007000901" + SIX_HEX,
                        new PathMessage.Request(7, 9, List.of(SIX)),
                        "100200000000000000070009" + FOUR_HEX + SIX_HEX + "00",
                        new PathMessage.Response(7, 9, FOUR, SIX, List.of()))
                .forEach((hex, message) -> {
                    assertEquals(bytes(hex), message.wrap().body());
                    assertEquals(message, PathMessage.read(bytes(hex + "abcd")));
                    for (int end = 0; end < hex.length(); end += 2) {
                        assertNull(PathMessage.read(bytes(hex.substring(0, end))));
                    }
                });
    }

    @Test
    void aFrameWithARelayedAddressKeepsItsBytes() {
        Frame frame = new Frame(SIX, Frame.Kind.DELIVER, 3, FOUR.slot(5));
        ByteBuffer written = ByteBuffer.allocate(Frame.BYTES);
        frame.write(written);

        assertEquals(bytes("48000340000000000023280000ffffc00002010005"), Bytes.of(written.array()));
        assertEquals(frame, Frame.read(SIX, written.array(), 0, Frame.BYTES));
    }

    @Test
    void aRelayedAddressNamesItsRelayAndSortsBesideIt() {
        for (Address relay : List.of(FOUR, SIX, new Address(0xFD00L << 48, 2, 7_946))) {
            Address relayed = relay.slot(RelayServer.SLOTS);
            assertTrue(relay.hasSlots() && relayed.isRelayed() && !relayed.hasSlots());
            assertEquals(relay, relayed.relay());
            assertTrue(relayed.compareTo(new Address(relay.high(), relay.low() + 1, 1)) < 0);
            assertTrue(relayed.compareTo(new Address(relay.high(), relay.low() - 1, 1)) > 0);
        }
        assertFalse(new Address(SIX.high(), SIX.low(), 9_000).hasSlots());
    }
}
