package io.murmur.sidecar.cli.base;

import static org.junit.jupiter.api.Assertions.assertEquals;

import java.util.List;
import java.util.Map;
import org.junit.jupiter.api.Test;

class TraceVariablesTest {
    private static final String TRACE = "4bf92f3577b34da6a3ce929d0e0e4736";
    private static final String PARENT = "00-" + TRACE + "-00f067aa0ba902b7-01";

    private static Map<String, String> headers(String parent, String state) {
        return TraceVariables.headers(Map.of("TRACEPARENT", parent, "TRACESTATE", state));
    }

    @Test
    void aValidContextIsSentEvenIfItsVersionIsLater() {
        assertEquals(Map.of("traceparent", PARENT, "tracestate", "a=b"), headers(PARENT, "a=b"));
        String later = "01" + PARENT.substring(2) + "-more";
        assertEquals(Map.of("traceparent", later), headers(later, ""));
    }

    @Test
    void aMalformedParentIsIgnoredWithItsState() {
        for (String parent : List.of(
                "",
                PARENT + "-more",
                PARENT + "\nHost: other",
                "ff" + PARENT.substring(2),
                PARENT.replace('f', 'F'),
                PARENT.replace(TRACE, "0".repeat(32)),
                "00-" + TRACE + "-0000000000000000-01")) {
            assertEquals(Map.of(), headers(parent, "a=b"), parent);
        }
    }

    @Test
    void aTracedCommandSetsTheFlagSampledAndKeepsTheFlagRandom() {
        String ids = PARENT.substring(0, PARENT.length() - 2);
        Map.of("00", "01", "02", "03", "03", "03", "fd", "01")
                .forEach((given, sent) -> assertEquals(
                        ids + sent,
                        CommandTrace.start(Map.of("TRACEPARENT", ids + given))
                                .headers()
                                .get("traceparent")));
    }

    @Test
    void aMalformedStateDoesNotEndTheTrace() {
        assertEquals(Map.of("traceparent", PARENT), headers(PARENT, "a=b\r\nHost: other"));
    }
}
