package io.murmur.hierarchical.query.gather;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertInstanceOf;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.murmur.hierarchical.tree.wire.RequestTrace;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.CreationContext;
import java.util.HexFormat;
import org.junit.jupiter.api.Test;

class RequestTraceTest {
    private static final CreationContext CONTEXT = new CreationContext(1, 2, 3, CreationContext.SAMPLED, 1);
    private static final String HEADER = "05" + "03" + "0000000000000000" + "00" + "01" + "001c";
    private static final String IDS = "0000000000000001" + "0000000000000002" + "0000000000000003";

    private static Bytes bytes(String hex) {
        return Bytes.of(HexFormat.of().parseHex(hex));
    }

    @Test
    void isAValidPartThatNoCallAwaits() {
        Bytes written = new RequestTrace(CONTEXT, 450).encode();

        assertEquals(bytes(HEADER + IDS + "0101" + "01c2"), written);
        assertEquals(new RequestTrace(CONTEXT, 450), RequestTrace.read(written));
        assertEquals(
                0,
                assertInstanceOf(GatherMessage.Part.class, GatherCodec.read(written))
                        .number());
    }

    @Test
    void aReceiverCapsTheSpansAndIgnoresAnInvalidContext() {
        assertEquals(
                new RequestTrace(CONTEXT, RequestTrace.SPANS_MAX), RequestTrace.read(bytes(HEADER + IDS + "0101ffff")));
        assertNull(RequestTrace.read(bytes(HEADER + IDS + "01010000")));
        assertNull(RequestTrace.read(bytes(HEADER + IDS + "00010001")));
        assertNull(RequestTrace.read(bytes(HEADER)));
    }
}
