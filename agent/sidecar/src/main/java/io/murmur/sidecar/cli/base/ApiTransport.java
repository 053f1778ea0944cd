package io.murmur.sidecar.cli.base;

import io.murmur.protocol.wire.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Map;
import java.util.Objects;
import java.util.function.Function;
import org.jspecify.annotations.Nullable;

/** Sends HTTP requests to an agent, over TCP or a Unix socket. */
interface ApiTransport {
    /**
     * An HTTP request.
     *
     * @param body null if there is none
     * @param timeout how long to wait for the response; zero waits indefinitely
     */
    record Request(String method, String path, @Nullable Bytes body, Map<String, String> headers, Duration timeout) {}

    /**
     * An HTTP response.
     *
     * @param headers returns a header's value, or null
     * @param body may be an endless stream; the caller must close it
     */
    record Response(int status, Function<String, @Nullable String> headers, InputStream body) {
        /** Returns a header's value; empty if there is none. */
        String header(String name) {
            return Objects.requireNonNullElse(headers.apply(name), "");
        }
    }

    /**
     * Sends a request and returns once the response headers have arrived.
     *
     * @throws java.net.SocketTimeoutException if the request times out
     * @throws IllegalArgumentException if the API address is invalid
     */
    Response send(Request request) throws IOException;

    /**
     * Returns the transport for an API address.
     *
     * @param api starts with {@code http://}, {@code https://} or {@code unix:}
     * @param authorities the file of CA certificates to trust for HTTPS; empty for the system's
     */
    static ApiTransport to(String api, String authorities) {
        return api.startsWith(SocketTransport.SCHEME)
                ? new SocketTransport(api.substring(SocketTransport.SCHEME.length()))
                : new HttpTransport(api, authorities);
    }
}
