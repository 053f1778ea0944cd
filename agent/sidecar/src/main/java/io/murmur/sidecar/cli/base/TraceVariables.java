package io.murmur.sidecar.cli.base;

import io.murmur.protocol.call.CallMetadata;
import java.util.HashMap;
import java.util.Map;

/** The W3C trace context that a parent process passes on in {@code TRACEPARENT}, {@code TRACESTATE} and {@code BAGGAGE}. */
final class TraceVariables {
    private static final String PARENT =
            "(?!ff|00.{53}.)[0-9a-f]{2}-(?!0{32})[0-9a-f]{32}-(?!0{16})[0-9a-f]{16}-[0-9a-f]{2}(-[!-~]*)?";

    private TraceVariables() {}

    /** Returns the headers that continue the trace. A variable that is absent or malformed has none. */
    static Map<String, String> headers(Map<String, String> environment) {
        Map<String, String> headers = new HashMap<>();
        String parent = environment.getOrDefault("TRACEPARENT", "").strip();
        if (!parent.isEmpty() && parent.matches(PARENT)) {
            headers.put("traceparent", parent);
            headers.put(
                    "tracestate",
                    CallMetadata.members(environment.get("TRACESTATE"), CallMetadata.TRACESTATE_BYTES_MAX));
        }
        headers.put("baggage", CallMetadata.members(environment.get("BAGGAGE"), CallMetadata.BAGGAGE_BYTES_MAX));
        headers.values().removeIf(String::isEmpty);
        return headers;
    }
}
