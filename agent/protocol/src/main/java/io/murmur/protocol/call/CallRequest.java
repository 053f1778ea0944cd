package io.murmur.protocol.call;

import io.murmur.protocol.wire.Bytes;
import java.util.List;

/**
 * A call to make.
 *
 * @param callees at least one; equally near and idle ones are tried in this order
 * @param service what the callee is asked for; empty leaves the choice to it
 * @param runsMax at how many callees it may run: more than 1 only if it is idempotent
 * @param streams whether the response's parts are reported as they arrive, and not joined
 * @param traceparent the caller's W3C trace context, or empty
 */
public record CallRequest(
        List<Callee> callees,
        String service,
        Bytes body,
        long timeoutNanos,
        int runsMax,
        boolean streams,
        String traceparent,
        CallMetadata metadata) {
    /** The maximum length of a request's body, and of a response's. */
    public static final int BODY_BYTES_MAX = 1 << 20;

    public static final long TIMEOUT_NANOS_MAX = 3_600_000_000_000L;

    /** An idempotent call may be what kills its callees, so it does not try them all. */
    public static final int RUNS_MAX = 3;

    /** The maximum length of each text, in bytes of UTF-8. */
    static final int TEXT_BYTES_MAX = 128;

    public CallRequest {
        if (body.length() > BODY_BYTES_MAX) {
            throw new IllegalArgumentException("a call has at most " + BODY_BYTES_MAX + " bytes");
        }
        if (callees.isEmpty() || timeoutNanos <= 0 || timeoutNanos > TIMEOUT_NANOS_MAX) {
            throw new IllegalArgumentException("a call needs a callee, and a positive timeout of at most an hour");
        }
    }
}
