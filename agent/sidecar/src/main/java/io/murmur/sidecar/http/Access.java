package io.murmur.sidecar.http;

import io.murmur.config.Config;
import io.murmur.sidecar.access.AuditLog;
import io.murmur.sidecar.access.Caller;
import io.murmur.sidecar.access.ServerCertificate;
import io.murmur.sidecar.health.Troubles;
import io.netty.handler.codec.http.HttpHeaders;
import java.time.InstantSource;
import org.jspecify.annotations.Nullable;

/**
 * How the callers of one address get in, and what is recorded of them.
 *
 * @param door asks for tokens; null where everybody that reaches the address is trusted
 * @param certificate that the address shows; null where it speaks plain HTTP
 * @param changes the record of requests that change something; null if there is none
 */
record Access(
        @Nullable TokenAuthenticator door,
        @Nullable ServerCertificate certificate,
        @Nullable AuditLog changes) implements AutoCloseable {
    static final Access OPEN = new Access(null, null, null);

    /** @throws IllegalArgumentException if a file that the configuration names has a fault */
    static Access of(Config.Api api, Troubles troubles) {
        return new Access(
                api.tokens().isEmpty() ? null : new TokenAuthenticator(api.tokens(), troubles),
                api.certificate().isEmpty()
                        ? null
                        : ServerCertificate.of(api.certificate(), api.privateKey(), troubles, InstantSource.system()),
                api.audit().isEmpty()
                        ? null
                        : new AuditLog(api.audit(), api.auditSize().bytes(), api.auditFiles(), troubles));
    }

    /** Returns the access by a Unix socket, whose file says which users it is for. */
    Access bySocket() {
        return new Access(null, null, changes);
    }

    /** Returns the sender of a request with these headers; a stranger if that needs a token and there is no valid one. */
    Caller caller(HttpHeaders headers) {
        return door == null ? Caller.TRUSTED : door.caller(headers);
    }

    /** Looks whether files have changed. Returns whether other callers than before may get in. */
    boolean look() {
        if (certificate != null) {
            certificate.look();
        }
        return door != null && door.look();
    }

    @Override
    public void close() {
        if (changes != null) {
            changes.close();
        }
    }
}
