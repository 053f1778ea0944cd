package io.murmur.sidecar.feature.kv;

import io.murmur.protocol.expiry.Lifetime;
import io.murmur.protocol.state.Scope;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiRequest;
import io.murmur.sidecar.api.http.Parameter;
import io.murmur.sidecar.feature.application.Applications;
import org.jspecify.annotations.Nullable;

/** Parses the expiry settings of a write. */
final class Lifetimes {
    private Lifetimes() {}

    static Lifetime of(ApiRequest request) throws ApiException {
        Lifetime stated = of(request.sent(Parameter.TTL), request.choice(Parameter.LIFETIME), request.scope());
        if (request.text(Applications.APPLICATION) == null) {
            return stated;
        }
        if (stated.millis() > 0 || request.scope() == Scope.AGENT) {
            throw ApiException.badRequest("a key of an application cannot have a ttl, or scope agent");
        }
        return new Lifetime(0, true, true);
    }

    /**
     * Validates and combines the settings.
     *
     * @param ttl the time to live; null for none
     * @param lifetime {@code ephemeral} or {@code owner} if the entry expires when its writer dies or leaves
     */
    static Lifetime of(@Nullable String ttl, String lifetime, Scope scope) throws ApiException {
        Lifetime parsed = new Lifetime(
                ttl == null ? 0 : Parameter.TTL.parseDuration(ttl).toMillis(), !lifetime.equals("unlimited"));
        if (parsed.expires() && scope == Scope.AGENT) {
            throw ApiException.badRequest("keys of scope agent cannot expire");
        }
        return parsed;
    }
}
