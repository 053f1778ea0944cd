package io.murmur.hierarchical.tree.report;

import static org.junit.jupiter.api.Assertions.assertEquals;

import io.murmur.hierarchical.tree.wire.TreeDigest;
import io.murmur.protocol.merkle.Hash;
import io.murmur.protocol.wire.DatagramWriter;
import java.util.HexFormat;
import java.util.function.Consumer;
import org.junit.jupiter.api.Test;

/** The encodings of the messages of family 8 must not change. */
class ReportAckFormatTest {
    @Test
    void aReportAckKeepsItsBytes() {
        assertEndsWith("0802", datagram -> new ReportAck(true, false).write(datagram.extension(ReportAck.BYTES)));
        assertEndsWith("0804", datagram -> new ReportAck(false, true).write(datagram.extension(ReportAck.BYTES)));
    }

    @Test
    void theDigestOfAViewKeepsItsBytes() {
        assertEndsWith("081001020305", datagram -> TreeDigest.append(TreeDigest.of(0x01020304L), 0, datagram));
    }

    private static void assertEndsWith(String hex, Consumer<DatagramWriter> message) {
        DatagramWriter datagram = new DatagramWriter();
        datagram.wrap(new byte[256], 0, 256);
        message.accept(datagram.header(1, 2, 3, 4, Hash.of(5, 5, 5, 5)));
        int end = datagram.length();
        assertEquals(hex, HexFormat.of().formatHex(datagram.bytes(), end - hex.length() / 2, end));
    }
}
