package io.murmur.sidecar.api.http;

import io.murmur.config.Config;
import io.murmur.sidecar.os.health.Troubles;
import io.murmur.sidecar.trust.access.AccessRole;
import io.murmur.sidecar.trust.access.AuditLog;
import io.murmur.sidecar.trust.access.Caller;
import io.murmur.sidecar.trust.access.ServerCertificate;
import io.netty.handler.codec.http.HttpHeaders;
import java.net.UnknownHostException;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;

/**
 * The authentication, TLS and auditing of one listener.
 *
 * @param everyone the caller of every request if there is no authenticator
 * @param users null if any local user may connect
 * @param authenticator null if no token is required
 * @param certificate null for plain HTTP
 * @param auditLog null if auditing is off
 */
record Access(
        Caller everyone,
        @Nullable LocalUsers users,
        @Nullable Authenticator authenticator,
        @Nullable ServerCertificate certificate,
        @Nullable AuditLog auditLog)
        implements AutoCloseable {
    /** Finds the caller of each request. */
    @FunctionalInterface
    interface Authenticator {
        Caller caller(HttpHeaders headers);

        /** Returns whether the answers may have changed. */
        default boolean poll() {
            return false;
        }
    }

    static final Access OPEN = new Access(Caller.TRUSTED, null, null, null, null);

    /** @throws IllegalArgumentException if a configured file is invalid */
    static Access of(Config.Api api, Troubles troubles) throws UnknownHostException {
        return new Access(
                new Caller("", AccessRole.parse(api.role())),
                LocalUsers.of(api),
                api.tokens().isEmpty() ? null : new TokenAuthenticator(api.tokens(), troubles),
                api.certificate().isEmpty()
                        ? null
                        : ServerCertificate.of(api.certificate(), api.privateKey(), troubles, InstantSource.system()),
                api.audit().isEmpty()
                        ? null
                        : new AuditLog(api.audit(), api.auditSize().bytes(), api.auditFiles(), troubles));
    }

    /** Returns the settings for the Unix socket, where file permissions control access. */
    Access forUnixSocket() {
        return new Access(Caller.TRUSTED, null, null, null, auditLog);
    }

    /** Authenticates a request. The caller is anonymous if a token is required and none is valid. */
    Caller caller(HttpHeaders headers) {
        return authenticator == null ? everyone : authenticator.caller(headers);
    }

    /** Reloads changed files. Returns whether the tokens were reloaded. */
    boolean poll() {
        if (certificate != null) {
            certificate.poll();
        }
        return authenticator != null && authenticator.poll();
    }

    @Override
    public void close() {
        if (auditLog != null) {
            auditLog.close();
        }
    }
}
