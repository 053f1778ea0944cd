package io.murmur.protocol.call;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.protocol.call.CallMessage.CallId;
import io.murmur.protocol.testing.Swarm;
import io.murmur.protocol.wire.Bytes;
import io.murmur.protocol.wire.Message;
import io.murmur.protocol.wire.RecordReader;
import java.util.HexFormat;
import java.util.List;
import org.junit.jupiter.api.Test;

/** The bytes of releases 0.4 and 0.5, which later releases must read. */
class CallFormatTest {
    private static final CallId ID = new CallId(1, 2, 3, 0);
    private static final String HEAD = "0000000000000001" + "0002" + "0000000000000003";

    private static String hex(Bytes bytes) {
        return HexFormat.of().formatHex(bytes.toArray());
    }

    private static void assertFormat(String hex, CallMessage message) {
        assertEquals(hex, hex(((Message.Extension) message.wrap()).body()));
        assertEquals(
                message,
                CallMessage.read(new RecordReader(Bytes.of(HexFormat.of().parseHex(hex)))));
    }

    @Test
    void messages() {
        assertEquals(
                "43616c6c73212121" + "0000000000000001" + "0000000000000002" + "0000000000000000",
                ((Message.Fetch) new CallMessage.Open(1, 2, false).wrap())
                        .content()
                        .hex());
        assertFormat("0f01" + "0000000000000001" + "0000000000000002", new CallMessage.Opened(1, 2, false));
        assertFormat("0f03" + "0000000000000001" + "0000000000000002", new CallMessage.Opened(1, 2, true));
        assertFormat("0f02" + "0000000000000001", new CallMessage.Reset(1));
        assertFormat(
                "0f04" + HEAD + "00000421" + "0001" + "2a",
                new CallMessage.Fragment(ID, true, 1_057, 1, Bytes.of(new byte[] {42})));
        assertFormat("0f07" + HEAD + "0004" + "000000000000ffff", new CallMessage.Want(ID, false, 4, 0xFFFF));
        assertFormat("0f08" + HEAD, new CallMessage.Poll(ID, true));
        assertFormat("0f0b" + HEAD, new CallMessage.Close(ID, false));
    }

    @Test
    void streams() {
        assertFormat(
                "0f05" + "0000000000000002" + "8002" + "0000000000000003" + "00000004" + "0000041d" + "0001" + "2a",
                new CallMessage.Fragment(new CallId(2, 2, 3, 4), false, 1_053, 1, Bytes.of(new byte[] {42})));
        List<StreamPart> parts =
                List.of(new StreamPart(Bytes.of(new byte[] {42}), true), new StreamPart(Bytes.NONE, false));
        PendingParts segment = new PendingParts(false);
        parts.forEach(segment::add);
        assertEquals("80" + "80000001" + "2a" + "00000000", hex(segment.toBytes()));
        assertEquals(parts, PendingParts.read(segment.toBytes()));
    }

    @Test
    void aRequestAndTheCodesOfResponses() {
        CallSwarm calls = CallSwarm.of(2, 1);
        List<CallOutcome> codes = List.of(
                CallOutcome.OK, CallOutcome.FAILED, CallOutcome.BUSY, CallOutcome.NOT_SERVED, CallOutcome.UNKNOWN);
        for (int code = 0; code < codes.size(); code++) {
            CallOutcome outcome = codes.get(code);
            calls.behaviour = _ -> outcome;
            calls.await(calls.start(0, Bytes.of(new byte[] {42}), Swarm.SECOND, false, 1));
            assertTrue(hex(calls.traffic().getLast().sent().bytes()).endsWith("0" + code + "0000" + "2a"));
        }
        String request = hex(calls.traffic().reversed().get(1).sent().bytes());
        assertTrue(request.endsWith("000003e8" + "00076167656e742d30" + "000135" + "0000".repeat(4) + "2a"), request);
    }

    @Test
    void theLongestRequestFitsWithItsMetadata() {
        CallSwarm calls = CallSwarm.of(2, 1);
        calls.metadata = new CallMetadata(
                "a/b", "s".repeat(CallMetadata.TRACESTATE_BYTES_MAX), "b".repeat(CallMetadata.BAGGAGE_BYTES_MAX));
        Bytes body = CallSwarm.body(CallRequest.BODY_BYTES_MAX);
        assertEquals(
                body,
                calls.await(calls.start(0, body, 60 * Swarm.SECOND, false, 1)).body());
        assertEquals(calls.metadata, calls.runs.getFirst().call().metadata());
        int texts = 5 * (Short.BYTES + CallRequest.TEXT_BYTES_MAX);
        assertTrue(body.length() + texts + calls.metadata.encode().length() + CallMetadata.NOTE_BYTES_MAX + 8
                <= CallMessage.TOTAL_MAX);
    }

    @Test
    void aLongListLosesOnlyWholeMembersAtItsEnd() {
        assertEquals("a=1,b=2", CallMetadata.members("a=1,b=2,c=3", 7));
        assertEquals("a=1", CallMetadata.members("a=1,b=2,c=3", 6));
        assertEquals("", CallMetadata.members("a=1", 2));
        assertEquals("", CallMetadata.members("a=1\nb=2", 100));
    }
}
