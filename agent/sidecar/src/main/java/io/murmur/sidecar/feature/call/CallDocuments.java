package io.murmur.sidecar.feature.call;

import io.murmur.protocol.call.CallEvent.Received;
import io.murmur.sidecar.api.http.Encodings;
import org.jspecify.annotations.Nullable;

/** The events of a worker's stream. Their comments become the descriptions in the OpenAPI document. */
public final class CallDocuments {
    private CallDocuments() {}

    /**
     * A worker that takes calls.
     *
     * @param id identifies it at this agent, until its stream ends
     */
    public record WorkerDocument(String id) {}

    /**
     * A call that awaits this worker's response.
     *
     * @param id identifies it at this agent
     * @param body the request, if it is UTF-8
     * @param bodyBase64 the request, if it is not
     * @param caller the id of the calling agent
     * @param callerName its name, which is only its own word
     * @param proven whether a pair key proves `caller`
     * @param timeoutMillis the time until it is cancelled
     * @param traceparent its W3C trace context; absent if it has none
     */
    public record IncomingCallDocument(
            String id,
            @Nullable String body,
            @Nullable String bodyBase64,
            String caller,
            String callerName,
            boolean proven,
            long timeoutMillis,
            @Nullable String traceparent) {
        static IncomingCallDocument of(Received call) {
            byte[] body = call.body().toArray();
            String text = Encodings.utf8OrNull(body);
            return new IncomingCallDocument(
                    Encodings.hex(call.id()),
                    text,
                    text == null ? Encodings.base64(body) : null,
                    Encodings.hex(call.caller()),
                    call.callerName(),
                    call.proven(),
                    call.timeoutNanos() / 1_000_000,
                    call.traceparent().isEmpty() ? null : call.traceparent());
        }
    }

    /**
     * A call that nobody waits for any more.
     *
     * @param id that of the call
     */
    public record CancelledCallDocument(String id) {}
}
