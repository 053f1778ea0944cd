package io.murmur.sidecar.http;

import io.murmur.sidecar.access.AccessRole;
import io.murmur.sidecar.access.AuditLog;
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
 * One line of the record of changes. It has no values, and of a request's parameters only those that name an entry.
 *
 * @param time when it was answered
 * @param name of the caller's token, or of its user on this machine; null if it is not known
 * @param address of the caller; {@code unix} for the Unix socket
 * @param path as it was sent, with the key
 * @param scope of the key; null where the swarm's is meant
 * @param writers of the key; null if everybody may write it
 * @param prefixes of the keys that were deleted together; null for other requests
 * @param keys that were written together; null for other requests
 * @param status of the answer
 * @param version of the entry that was written; null if none was
 */
record AuditRecord(
        String time,
        @Nullable String name,
        String address,
        String method,
        String path,
        @Nullable String scope,
        @Nullable String writers,
        @Nullable List<String> prefixes,
        @Nullable List<String> keys,
        int status,
        @Nullable String version) {
    private static final Set<String> CHANGING = Set.of("PUT", "POST", "DELETE");

    /**
     * Records a request if it may have changed something. What strangers ask is left out: it changes nothing, and would push out
     * the rest.
     *
     * @param log null if nobody wants a record
     */
    static void add(@Nullable AuditLog log, Channel connection, ApiRequest request, ApiResponse answer) {
        if (log != null
                && CHANGING.contains(request.method())
                && request.caller().role() != AccessRole.ANYBODY) {
            log.add(Json.text(of(connection, request, answer)));
        }
    }

    private static AuditRecord of(Channel connection, ApiRequest request, ApiResponse answer) {
        String name = request.caller().name();
        InetSocketAddress remote = connection.remoteAddress() instanceof InetSocketAddress address ? address : null;
        return new AuditRecord(
                Instant.now().truncatedTo(ChronoUnit.MILLIS).toString(),
                !name.isEmpty() ? name : remote == null ? user(connection) : null,
                remote == null ? "unix" : remote.getAddress().getHostAddress() + ":" + remote.getPort(),
                request.method(),
                request.path(),
                request.sent(Parameter.SCOPE),
                request.sent(Parameter.WRITERS),
                request.sent(Parameter.PREFIX) == null ? null : request.all(Parameter.PREFIX),
                answer.keys,
                answer.status,
                answer.written);
    }

    /** Asks the system for the user at the other end of a Unix socket. That may take a while. */
    private static @Nullable String user(Channel connection) {
        UnixDomainPrincipal peer =
                connection.config().getOption(NioChannelOption.of(ExtendedSocketOptions.SO_PEERCRED));
        return peer == null ? null : peer.user().getName();
    }
}
