package io.murmur.client.internal;

import java.util.HashMap;
import java.util.Map;
import java.util.StringJoiner;
import java.util.function.Supplier;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/** The headers of W3C Trace Context and Baggage. */
public final class TraceHeaders {
    /** The header with the trace's id and the caller's span. */
    public static final String PARENT = "traceparent";

    /** The header with the data of tracing systems. */
    public static final String STATE = "tracestate";

    /** The header with the application's own data. Only calls carry it. */
    public static final String BAGGAGE = "baggage";

    private static final int STATE_BYTES_MAX = 512;
    private static final int BAGGAGE_BYTES_MAX = 2_048;
    private static final Pattern VALID_MEMBER = Pattern.compile("[\t -~]+");
    private static final Pattern VALID_PARENT = Pattern.compile(
            "(?!ff|00.{53}.)[0-9a-f]{2}-(?!0{32})[0-9a-f]{32}-(?!0{16})[0-9a-f]{16}-[0-9a-f]{2}(-[!-~]*)?");
    private static final int TRACE_ID_START = 3;
    private static final int TRACE_ID_LENGTH = 32;

    private TraceHeaders() {}

    /** Returns the headers for a context; only the baggage if the parent is absent or malformed. */
    public static Map<String, String> of(@Nullable String parent, @Nullable String state, @Nullable String baggage) {
        Map<String, String> headers = new HashMap<>();
        if (parent != null && VALID_PARENT.matcher(parent.strip()).matches()) {
            headers.put(PARENT, parent.strip());
            putList(headers, STATE, state, STATE_BYTES_MAX);
        }
        putList(headers, BAGGAGE, baggage, BAGGAGE_BYTES_MAX);
        return headers;
    }

    /** Keeps the whole members that fit, because the agent refuses a request with long headers. */
    private static void putList(Map<String, String> headers, String name, @Nullable String list, int bytesMax) {
        if (list == null) {
            return;
        }
        StringJoiner kept = new StringJoiner(",");
        int room = bytesMax;
        for (String padded : list.split(",", -1)) {
            String member = padded.strip();
            if (member.length() <= room && VALID_MEMBER.matcher(member).matches()) {
                kept.add(member);
                room -= member.length() + 1;
            }
        }
        if (kept.length() > 0) {
            headers.put(name, kept.toString());
        }
    }

    /** Returns the valid headers of {@code given}. The trace and the baggage each fall back on their own. */
    public static Map<String, String> orElse(Map<String, String> given, Supplier<Map<String, String>> fallback) {
        Map<String, String> valid = of(given.get(PARENT), given.get(STATE), given.get(BAGGAGE));
        boolean traced = valid.containsKey(PARENT);
        if (!traced || !valid.containsKey(BAGGAGE)) {
            fallback.get().forEach((name, value) -> {
                if (!traced || name.equals(BAGGAGE)) {
                    valid.putIfAbsent(name, value);
                }
            });
        }
        return valid;
    }

    /** Returns the current context if it is in the trace of {@code parent}, and otherwise that parent. */
    public static Map<String, String> within(String parent, Map<String, String> current) {
        boolean inside =
                current.getOrDefault(PARENT, "").regionMatches(TRACE_ID_START, parent, TRACE_ID_START, TRACE_ID_LENGTH);
        return inside ? current : of(parent, null, null);
    }
}
