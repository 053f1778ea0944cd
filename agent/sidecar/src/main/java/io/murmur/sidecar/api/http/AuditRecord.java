package io.murmur.sidecar.api.http;

import io.murmur.sidecar.trust.access.AccessRole;
import io.murmur.sidecar.trust.access.AuditLog;
import io.netty.channel.Channel;
import io.netty.channel.socket.nio.NioChannelOption;
import java.net.InetSocketAddress;
import java.time.Instant;
import java.time.temporal.ChronoUnit;
import java.util.List;
import java.util.Set;
import jdk.net.ExtendedSocketOptions;
import jdk.net.UnixDomainPrincipal;
import org.jspecify.annotations.Nullable;

/**
 * One line of the audit log. It contains no values, and only those parameters that identify an entry or a callee.
 *
 * @param time when the request completed
 * @param name the caller's token name or local user; null if unknown
 * @param address the caller's address; {@code unix} for the Unix socket
 * @param path as sent, including the key
 * @param service the one that is called; null if the request names none
 * @param agent the one that is called; null if the request names none
 * @param serve the service of a worker that uses frames; null for other requests
 * @param scope null if the request did not specify one
 * @param writers null if the key has no restricted writers
 * @param prefixes the prefixes of a bulk delete; null for other requests
 * @param keys the keys of a batch; null for other requests
 * @param status the response status
 * @param version the version written; null if there is none
 */
record AuditRecord(
        String time,
        @Nullable String name,
        String address,
        String method,
        String path,
        @Nullable String service,
        @Nullable String agent,
        @Nullable String serve,
        @Nullable String scope,
        @Nullable String writers,
        @Nullable List<String> prefixes,
        @Nullable List<String> keys,
        int status,
        @Nullable String version) {
    private static final Set<String> MUTATING = Set.of("PUT", "POST", "DELETE");

    /**
     * Logs a request that does more than read. Unauthenticated requests are skipped: they change nothing, and could
     * flood the log.
     *
     * @param log null if auditing is off
     */
    static void add(@Nullable AuditLog log, Channel connection, ApiRequest request, ApiResponse response) {
        if (log != null
                && (request.isPrivileged() || MUTATING.contains(request.method()))
                && request.caller().role() != AccessRole.ANONYMOUS) {
            log.add(Json.text(of(connection, request, response)));
        }
    }

    private static AuditRecord of(Channel connection, ApiRequest request, ApiResponse response) {
        String name = request.caller().name();
        InetSocketAddress remote = connection.remoteAddress() instanceof InetSocketAddress address ? address : null;
        return new AuditRecord(
                Instant.now().truncatedTo(ChronoUnit.MILLIS).toString(),
                !name.isEmpty() ? name : remote == null ? user(connection) : null,
                remote == null ? "unix" : remote.getAddress().getHostAddress() + ":" + remote.getPort(),
                request.method(),
                request.path(),
                request.sent("service"),
                request.sent("agent"),
                request.sent("serve"),
                request.sent(Parameter.SCOPE),
                request.sent(Parameter.WRITERS),
                request.sent(Parameter.PREFIX) == null ? null : request.all(Parameter.PREFIX),
                response.keys,
                response.status,
                response.written);
    }

    /** Looks up the user at the other end of a Unix socket. May block. */
    private static @Nullable String user(Channel connection) {
        UnixDomainPrincipal peer =
                connection.config().getOption(NioChannelOption.of(ExtendedSocketOptions.SO_PEERCRED));
        return peer == null ? null : peer.user().getName();
    }
}
