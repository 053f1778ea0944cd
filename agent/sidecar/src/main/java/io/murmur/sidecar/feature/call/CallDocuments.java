package io.murmur.sidecar.feature.call;

import io.murmur.protocol.call.CallEvent.Received;
import io.murmur.protocol.call.StreamPart;
import io.murmur.sidecar.api.http.Encodings;
import org.jspecify.annotations.Nullable;

/** The events of workers and responses. Their comments become the descriptions in the OpenAPI document. */
public final class CallDocuments {
    private CallDocuments() {}

    /**
     * A worker that takes calls.
     *
     * @param id identifies it at this agent, until its stream ends
     * @param clockMillis the agent's monotonic clock
     */
    public record WorkerDocument(String id, long clockMillis) {}

    /**
     * A part of a response.
     *
     * @param body the part, if it is UTF-8
     * @param bodyBase64 the part, if it is not
     * @param continues true if the next event has more of the same part; otherwise absent
     */
    public record PartDocument(
            @Nullable String body,
            @Nullable String bodyBase64,
            @Nullable Boolean continues) {
        static PartDocument of(StreamPart part) {
            byte[] bytes = part.bytes().toArray();
            String text = Encodings.utf8OrNull(bytes);
            return new PartDocument(
                    text, text == null ? Encodings.base64(bytes) : null, part.continues() ? Boolean.TRUE : null);
        }
    }

    /**
     * The end of a complete response.
     *
     * @param agent the id of the callee
     * @param agentName its name
     */
    public record CallEndDocument(String agent, String agentName) {}

    /**
     * A call that awaits this worker's response.
     *
     * @param id identifies it at this agent
     * @param body the request, if it is UTF-8
     * @param bodyBase64 the request, if it is not
     * @param caller the id of the calling agent, or {@code TEAM/JOB} for a caller in a team
     * @param callerName its name, which is only its own word
     * @param proven whether a pair key proves the calling agent, or the gateway that vouches for a team
     * @param timeoutMillis the time until it is cancelled
     * @param clockMillis the agent's monotonic clock at the start of that time, which shows how late the event is read
     * @param traceparent its W3C trace context; absent if it has none
     * @param tracestate its W3C `tracestate`, up to 512 bytes; absent if it has none
     * @param baggage its W3C `baggage`, up to 2,048 bytes; absent if it has none
     * @param team the caller's team; absent if it has none
     * @param job the name of that team's job, which is only its own word
     */
    public record IncomingCallDocument(
            String id,
            @Nullable String body,
            @Nullable String bodyBase64,
            String caller,
            String callerName,
            boolean proven,
            long timeoutMillis,
            long clockMillis,
            @Nullable String traceparent,
            @Nullable String tracestate,
            @Nullable String baggage,
            @Nullable String team,
            @Nullable String job) {
        static IncomingCallDocument of(Received call, long clockMillis) {
            PartDocument body = PartDocument.of(new StreamPart(call.body(), false));
            CallOrigin origin = CallOrigin.of(call);
            return new IncomingCallDocument(
                    Encodings.hex(call.id()),
                    body.body,
                    body.bodyBase64,
                    origin.id(),
                    origin.name(),
                    call.proven(),
                    call.timeoutNanos() / 1_000_000,
                    clockMillis,
                    orNull(call.traceparent()),
                    orNull(call.metadata().tracestate()),
                    orNull(call.metadata().baggage()),
                    orNull(origin.team()),
                    orNull(origin.job()));
        }

        private static @Nullable String orNull(String text) {
            return text.isEmpty() ? null : text;
        }
    }

    /**
     * A call that nobody waits for any more.
     *
     * @param id that of the call
     */
    public record CancelledCallDocument(String id) {}
}
