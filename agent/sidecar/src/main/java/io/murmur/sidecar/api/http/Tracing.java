package io.murmur.sidecar.api.http;

import io.murmur.sidecar.trust.access.Caller;
import io.murmur.telemetry.RequestSignals;
import io.murmur.telemetry.RequestSignals.Request;
import io.netty.handler.codec.http.HttpRequest;
import io.netty.handler.codec.http.HttpResponse;
import io.opentelemetry.context.Scope;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * The telemetry of one request.
 *
 * @param request null if the request has no signals
 */
record Tracing(@Nullable Request request) {
    private static final Tracing NONE = new Tracing(null);

    static Tracing start(ServerContext server, boolean tls, HttpRequest request, Target target) {
        RequestSignals signals = server.signals();
        return signals == null || !(signals.coversAll() || request.headers().contains(RequestSignals.PARENT))
                ? NONE
                : new Tracing(signals.start(
                        tls,
                        request.method().name(),
                        target.path(),
                        target.query(),
                        server.routes().template(target.path()),
                        name -> request.headers().getAll(name)));
    }

    void identify(Caller caller) {
        if (request != null && caller.hasTeam()) {
            request.setJob(caller.name());
        }
    }

    /** Runs the handler inside the request's span, so that its log lines and its commands to the agent belong to it. */
    <T extends @Nullable Object> T within(Supplier<T> handler) {
        if (request == null || !request.isSampled()) {
            return handler.get();
        }
        try (Scope _ = request.context().makeCurrent()) {
            return handler.get();
        }
    }

    /** Starts a request that needs no thread, as {@link RouteTable#start} does. */
    @Nullable
    PendingResponse start(RouteTable routes, ApiRequest started) {
        return request == null || !request.isSampled() ? routes.start(started) : within(() -> routes.start(started));
    }

    /** Says why a request has no span although its caller has sampled it. */
    void addHeader(HttpResponse response) {
        String refusal = request == null ? null : request.refusal();
        if (refusal != null) {
            response.headers().set("Murmur-Trace", refusal);
        }
    }

    void end(ApiResponse response) {
        if (request != null) {
            request.end(response.status, response.isServerError());
        }
    }
}
