package io.murmur.sidecar.feature.call;

import io.murmur.hierarchical.query.facts.Where;
import io.murmur.hierarchical.query.index.ServiceIndex;
import io.murmur.protocol.call.CallMetadata;
import io.murmur.protocol.call.CallRequest;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiRequest;
import io.murmur.sidecar.api.http.Parameter;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.feature.service.TagRoutes;
import java.time.Duration;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.atomic.AtomicReference;
import java.util.function.IntFunction;
import java.util.regex.Pattern;
import org.jspecify.annotations.Nullable;

/**
 * A call as an application requests it.
 *
 * @param service empty for the only one that the agent serves
 * @param agent a name or id; empty for any instance of the service
 * @param traceparent empty if the call has no trace context
 * @param body emptied when the call is pinned or has ended
 */
record CallSpec(
        String service,
        String agent,
        List<Where> where,
        Duration timeout,
        boolean idempotent,
        boolean waits,
        String traceparent,
        CallMetadata metadata,
        AtomicReference<Bytes> body) {
    private static final Parameter SERVICE =
            Parameter.query("service", "The service to call. Optional with `agent`, if that serves only one.");
    private static final Parameter AGENT = Parameter.query("agent", "Calls only the agent with this name or id.");
    private static final Parameter TIMEOUT = Parameter.duration(
            "timeout",
            "The time after which the call is cancelled. At most `1h`.",
            Duration.ofMillis(1),
            Duration.ofNanos(CallRequest.TIMEOUT_NANOS_MAX),
            "1m");
    private static final Parameter IDEMPOTENT =
            Parameter.flag("idempotent", "Whether the call may go to another instance although it may have run.");

    private static final Parameter WAIT =
            Parameter.flag("wait", "Whether the call waits for a worker with a free place, within `timeout`.");

    static final List<Parameter> PARAMETERS = List.of(SERVICE, AGENT, TagRoutes.WHERE, TIMEOUT, IDEMPOTENT, WAIT);

    private static final Pattern TRACEPARENT = Pattern.compile("00-[0-9a-f]{32}-[0-9a-f]{16}-[0-9a-f]{2}");

    /** @param context {@code traceparent}, {@code tracestate} and {@code baggage}, by index; null or empty if absent */
    static CallSpec of(ApiRequest request, IntFunction<@Nullable String> context, Bytes body) throws ApiException {
        String service = Objects.requireNonNullElse(request.text(SERVICE), "");
        String agent = Objects.requireNonNullElse(request.text(AGENT), "");
        List<Where> where = TagRoutes.where(request);
        if (service.isEmpty() ? agent.isEmpty() : !ServiceIndex.isName(service)) {
            throw ApiException.badRequest(
                    "a call needs an agent, or a service of up to 63 lower-case letters, digits and dashes");
        }
        if (!agent.isEmpty() && !where.isEmpty()) {
            throw ApiException.badRequest("where selects among agents, so it cannot go with agent");
        }
        if (!request.caller().mayCall(service)) {
            throw request.beyondLimits("call " + (service.isEmpty() ? "an agent without a service" : service));
        }
        requireSize(body.length());
        String traceparent = validOrEmpty(context.apply(0));
        CallMetadata metadata = new CallMetadata(
                request.caller().hasTeam() ? request.caller().name() : "",
                traceparent.isEmpty() ? "" : CallMetadata.members(context.apply(1), CallMetadata.TRACESTATE_BYTES_MAX),
                CallMetadata.members(context.apply(2), CallMetadata.BAGGAGE_BYTES_MAX));
        return new CallSpec(
                service,
                agent,
                where,
                request.duration(TIMEOUT),
                request.choice(IDEMPOTENT).equals("true"),
                request.choice(WAIT).equals("true"),
                traceparent,
                metadata,
                new AtomicReference<>(body));
    }

    static String validOrEmpty(@Nullable String traceparent) {
        return traceparent != null
                        && !traceparent.isEmpty()
                        && TRACEPARENT.matcher(traceparent).matches()
                ? traceparent
                : "";
    }

    static void requireSize(int bytes) throws ApiException {
        if (bytes > CallRequest.BODY_BYTES_MAX) {
            throw new ApiException(
                    ProblemKind.BODY_SIZE, "the limit for a call is " + CallRequest.BODY_BYTES_MAX + " bytes");
        }
    }
}
