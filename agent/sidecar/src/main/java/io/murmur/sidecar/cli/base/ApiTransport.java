package io.murmur.sidecar.cli.base;

import io.murmur.protocol.wire.Bytes;
import java.io.IOException;
import java.io.InputStream;
import java.time.Duration;
import java.util.Map;
import org.jspecify.annotations.Nullable;

/** Carries requests to an agent, and its answers back. */
interface ApiTransport {
    /**
     * A request.
     *
     * @param body null where there is none
     * @param patience how long to wait for the answer; zero for as long as it takes
     */
    record Request(String method, String path, @Nullable Bytes body, Map<String, String> headers, Duration patience) {}

    /**
     * An answer.
     *
     * @param tag of the entry; empty if there is none
     * @param body may go on until it is closed
     */
    record Response(int status, String tag, InputStream body) {}

    /**
     * Asks an agent.
     *
     * @throws java.net.SocketTimeoutException if it takes too long
     * @throws IllegalArgumentException if there is no such address
     */
    Response ask(Request question) throws IOException;

    /**
     * Returns the way to an API.
     *
     * @param api {@code http://}, {@code https://} or {@code unix:} and where it is
     * @param authorities the file with the certificates to trust for HTTPS; empty for those that this machine trusts
     */
    static ApiTransport to(String api, String authorities) {
        return api.startsWith(SocketTransport.SCHEME)
                ? new SocketTransport(api.substring(SocketTransport.SCHEME.length()))
                : new HttpTransport(api, authorities);
    }
}
