package io.murmur.protocol.sync;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.murmur.protocol.wire.Bytes;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class HistoryTest {
    private static final History TWO = History.NONE.with(0x10, 0x20).with(0x30, 0x40);

    private static Bytes bytes(String hex) {
        return Bytes.of(HexFormat.of().parseHex(hex));
    }

    @Test
    void theFormatIsFixed() {
        Bytes fixture = bytes("02" + "0000000000000010" + "0000000000000020" + "0000000000000030" + "0000000000000040");

        assertEquals(fixture, TWO.bytes());
        assertEquals(TWO, History.read(fixture));
        assertNull(History.read(bytes("01" + "0000000000000020" + "0000000000000010")));
        assertNull(History.read(bytes("01")));
    }

    @Test
    void aTimeInAGapIsCoveredOnlyUpToItsStart() {
        assertEquals(0, TWO.upTo(0x0f).endMillis());
        assertEquals(0x18, TWO.upTo(0x18).endMillis());
        assertEquals(0x20, TWO.upTo(0x2f).endMillis());
        assertEquals(History.NONE.with(0x10, 0x40), TWO.with(0x20, 0x30));
    }
}
