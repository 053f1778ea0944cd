package io.murmur.sidecar.feature.trace;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNull;

import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.trust.access.AccessRole;
import io.murmur.telemetry.recent.BufferedSpan;
import io.murmur.telemetry.recent.SpanBuffer;
import io.opentelemetry.api.trace.SpanKind;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Objects;
import java.util.stream.IntStream;
import org.junit.jupiter.api.Test;

/** The bodies of a call for spans, written by hand from docs/internals/protocol/spans.md. */
class SpanServiceTest {

    private static final String TRACE = "0".repeat(31) + "7";
    private static final String REQUEST = "0020" + "30".repeat(31) + "37 01 0000000000000009 00001000";
    private static final String RESPONSE = """
            0000000000000001 0000000000000002 0000000000000008 0000000000000003 0000000000000009 00000004
            0001 0001 72 00 0001 78
            0001 000000000000000a 000000000000000b 0001 73 03 0000000000000005 0000000000000006 01
            0001 0001 6b 01 ffffffffffffffff
            0001 00000000000000000000000000000007 000000000000000c
            """;

    private static Bytes bytes(String hex) {
        return Bytes.of(HexFormat.of().parseHex(hex.replaceAll("\\s", "")));
    }

    @Test
    void aRequestClaimsAtMostTheRoleWrite() {
        assertEquals(bytes(REQUEST), new SpanService.Request(TRACE, AccessRole.ADMIN, 9, 4_096).encode());
        assertEquals(
                new SpanService.Request(TRACE, AccessRole.WRITE, 9, 4_096),
                SpanService.Request.decode(bytes(REQUEST + "ff")));
    }

    @Test
    void guestsFollowAResponse() {
        SpanService.Response guest = Objects.requireNonNull(SpanService.Response.decode(bytes(RESPONSE)));
        Bytes whole = bytes(RESPONSE + "0001 0000000000000007 0001 6a ffffffffffffffff" + RESPONSE);

        SpanService.Response response = Objects.requireNonNull(SpanService.Response.decode(whole));

        assertEquals(List.of(new AgentSpans(7, "j", guest, -1)), response.guests());
        assertEquals(whole, response.encode());
    }

    @Test
    void aHandoverMayGrowButNotShrink() {
        String hex = "0000000000000001 0000000000000002 0000000000000009 0000000000000008 0000000000000003 0000"
                + "0001 0020" + "30".repeat(31) + "37 0000000000000004"
                + "000000000000000a 000000000000000b 0001 73 03 0000000000000005 0000000000000006 01 0000 0000";
        BufferedSpan span = new BufferedSpan(10, 11, "s", SpanKind.CLIENT, 5, 6, true, Map.of(), List.of());
        SpanHandover.Request request = new SpanHandover.Request(
                1, 2, 9, new SpanBuffer.Contents(8, 3, Map.of(), List.of(new SpanBuffer.Aged(TRACE, 4, span))));

        assertEquals(bytes(hex), request.encode());
        assertEquals(request, SpanHandover.Request.decode(bytes(hex + "ff")));
        IntStream.range(0, bytes(hex).length())
                .forEach(length ->
                        assertNull(SpanHandover.Request.decode(bytes(hex).part(0, length))));
    }

    @Test
    void aResponseMayGrowButNotShrink() {
        BufferedSpan span = new BufferedSpan(
                10, 11, "s", SpanKind.CLIENT, 5, 6, true, Map.of("k", -1L), List.of(new BufferedSpan.Link(TRACE, 12)));
        SpanService.Response response =
                new SpanService.Response(1, 2, 8, 3, 9, 4, Map.of("r", "x"), List.of(span), List.of());
        Bytes whole = bytes(RESPONSE);

        assertEquals(whole, response.encode());
        assertEquals(response, SpanService.Response.decode(bytes(RESPONSE + "ff")));
        IntStream.range(0, whole.length())
                .forEach(length -> assertNull(SpanService.Response.decode(whole.part(0, length))));
    }
}
