package io.murmur.client.internal;

import java.util.HashMap;
import java.util.Map;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The headers of W3C Trace Context. */
public final class TraceHeaders {
    /** The header with the trace's id and the caller's span. */
    public static final String PARENT = "traceparent";

    /** The header with the data of tracing systems. */
    public static final String STATE = "tracestate";

    private static final Pattern VALID_PARENT = Pattern.compile(
            "(?!ff|00.{53}.)[0-9a-f]{2}-(?!0{32})[0-9a-f]{32}-(?!0{16})[0-9a-f]{16}-[0-9a-f]{2}(-[!-~]*)?");
    private static final int TRACE_ID_START = 3;
    private static final int TRACE_ID_LENGTH = 32;

    private TraceHeaders() {}

    /** Returns the headers for a context; none if the parent is absent or malformed. */
    public static Map<String, String> of(@Nullable String parent, @Nullable String state) {
        Map<String, String> headers = new HashMap<>();
        if (parent != null && VALID_PARENT.matcher(parent.strip()).matches()) {
            headers.put(PARENT, parent.strip());
            if (state != null && state.strip().matches("[\t -~]+")) {
                headers.put(STATE, state.strip());
            }
        }
        return headers;
    }

    /** Returns the current context if it is in the trace of {@code parent}, and otherwise that parent. */
    public static Map<String, String> within(String parent, Map<String, String> current) {
        boolean inside =
                current.getOrDefault(PARENT, "").regionMatches(TRACE_ID_START, parent, TRACE_ID_START, TRACE_ID_LENGTH);
        return inside ? current : of(parent, null);
    }
}
