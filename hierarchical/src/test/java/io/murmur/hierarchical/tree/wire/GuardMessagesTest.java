package io.murmur.hierarchical.tree.wire;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.wire.Bytes;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

/** The encodings of the messages that guard groups against lying members must not change. */
class GuardMessagesTest {
    private static final String ONE = "0000000000000001";
    private static final String TWO = "0000000000000002";
    private static final String THREE = "0000000000000003";
    private static final Bytes SIGNATURE = Bytes.of(new byte[] {7, 8});

    @Test
    void electionMessagesKeepTheirBytes() {
        assertBytes(
                "010a" + ONE + TWO + THREE + "ffffffff020708", new ElectionMessage.Signature(1, 2, 3, -1, SIGNATURE));
        assertBytes(
                "010b" + ONE + TWO + THREE + "00000004", new ElectionMessage.HeartbeatRequest(1, 2, new Stamp(3, 4)));
        assertBytes("010c" + ONE + TWO, new ElectionMessage.LeaderRequest(1, 2));
        assertBytes("010d" + ONE + TWO + THREE, new ElectionMessage.LeaderResponse(1, 2, 3));
    }

    @Test
    void treeMessagesKeepTheirBytes() {
        assertBytes(
                "0312" + ONE + TWO.repeat(4) + "020708",
                new TreeMessage.OrderSignature(1, Hash.of(2, 2, 2, 2), SIGNATURE));
        assertBytes("0313" + ONE, new TreeMessage.GroupRequest(1));
        assertBytes("0314" + ONE + TWO, new TreeMessage.GroupResponse(1, 2));
    }

    private static void assertBytes(String hex, ElectionMessage message) {
        assertEquals(hex, HexFormat.of().formatHex(ElectionWriter.write(message)));
    }

    private static void assertBytes(String hex, TreeMessage message) {
        assertEquals(message, TreeCodec.read(Bytes.of(HexFormat.of().parseHex(hex))));
    }
}
