package io.murmur.client;

import io.murmur.client.common.Value;
import java.time.Duration;

/**
 * A call that a worker runs.
 *
 * @param body the request
 * @param caller the id of the calling agent
 * @param callerName its name, which is only its own word
 * @param proven whether a pair key proves {@code caller}
 * @param timeout the time that was left when the call started
 * @param traceparent its W3C trace context; empty if it has none
 */
public record IncomingCall(
        Value body, String caller, String callerName, boolean proven, Duration timeout, String traceparent) {}
