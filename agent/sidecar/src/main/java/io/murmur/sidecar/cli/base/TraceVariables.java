package io.murmur.sidecar.cli.base;

import java.util.Map;

/** The W3C trace context that a parent process passes on in {@code TRACEPARENT} and {@code TRACESTATE}. */
final class TraceVariables {
    private static final String PARENT =
            "(?!ff|00.{53}.)[0-9a-f]{2}-(?!0{32})[0-9a-f]{32}-(?!0{16})[0-9a-f]{16}-[0-9a-f]{2}(-[!-~]*)?";

    private TraceVariables() {}

    /** Returns the headers that continue the trace; none if the parent is absent or malformed. */
    static Map<String, String> headers(Map<String, String> environment) {
        String parent = environment.getOrDefault("TRACEPARENT", "").strip();
        if (parent.isEmpty() || !parent.matches(PARENT)) {
            return Map.of();
        }
        String state = environment.getOrDefault("TRACESTATE", "").strip();
        return state.matches("[\t -~]+")
                ? Map.of("traceparent", parent, "tracestate", state)
                : Map.of("traceparent", parent);
    }
}
