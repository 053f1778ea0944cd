package io.murmur.client;

import io.murmur.client.common.Value;
import io.murmur.client.internal.TraceHeaders;
import java.time.Duration;
import java.util.Map;

/**
 * A call that a worker runs.
 *
 * @param body the request
 * @param caller the id of the calling agent, or {@code TEAM/JOB} for a team's job
 * @param callerName the agent's name, which is only its own word, or {@code TEAM/JOB}
 * @param proven whether a pair key proves {@code caller}
 * @param timeout the time that was left when the call started
 * @param traceparent its W3C trace context; empty if it has none
 * @param team the caller's team; empty if it is in none
 * @param job the caller's job in that team; empty if it is in none
 * @param tracestate the data of tracing systems; empty if it has none
 * @param baggage its W3C baggage; empty if it has none
 */
public record IncomingCall(
        Value body,
        String caller,
        String callerName,
        boolean proven,
        Duration timeout,
        String traceparent,
        String team,
        String job,
        String tracestate,
        String baggage) {
    /** Creates a call without a team, a trace state or baggage. */
    public IncomingCall(
            Value body, String caller, String callerName, boolean proven, Duration timeout, String traceparent) {
        this(body, caller, callerName, proven, timeout, traceparent, "", "", "", "");
    }

    /** Returns its W3C headers, for {@link MurmurClient#withTraceContext} or a tracing library. */
    public Map<String, String> traceContext() {
        return TraceHeaders.of(traceparent, tracestate, baggage);
    }
}
