package io.murmur.sidecar.http;

import io.murmur.sidecar.node.Creation;
import io.murmur.telemetry.RequestSignals;
import io.murmur.telemetry.RequestSignals.Request;
import io.netty.handler.codec.http.HttpRequest;
import io.opentelemetry.context.Scope;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The telemetry of one request. It does nothing if the agent sends no telemetry, so that no class of telemetry is loaded then.
 *
 * @param request null if there is no telemetry
 */
record Tracing(@Nullable Request request) {
    private static final Tracing NONE = new Tracing(null);

    /** Begins with a request. */
    static Tracing begin(ServerContext service, HttpRequest request, Target target) {
        RequestSignals signals = service.signals();
        return signals == null
                ? NONE
                : new Tracing(signals.begin(
                        request.method().name(),
                        target.path(),
                        target.query(),
                        service.routes().template(target.path()),
                        name -> request.headers().getAll(name)));
    }

    /** Returns the trace context for an entry that the request writes. */
    Creation creation() {
        return request == null ? Creation.UNTRACED : request::creation;
    }

    /** Makes the answer within the request's span, so that lines of the log belong to it. */
    ApiResponse within(Supplier<ApiResponse> answer) {
        if (request == null) {
            return answer.get();
        }
        try (Scope _ = request.context().makeCurrent()) {
            return answer.get();
        }
    }

    /** Ends with the answer. */
    void end(ApiResponse answer) {
        if (request != null) {
            request.end(answer.status, answer.failed());
        }
    }
}
