package io.murmur.sidecar.kv;

import io.murmur.protocol.ending.Lifetime;
import io.murmur.protocol.state.Scope;
import io.murmur.sidecar.http.ApiException;
import io.murmur.sidecar.http.ApiRequest;
import io.murmur.sidecar.http.Parameter;
import io.murmur.sidecar.http.Problem;
import io.murmur.sidecar.node.Node;
import org.jspecify.annotations.Nullable;

/** Reads when an entry is to end. */
final class Lifetimes {
    private static final String OWNER = "owner";

    private Lifetimes() {}

    static Lifetime of(ApiRequest request, Node node) throws ApiException {
        return of(request.sent(Parameter.TTL), request.choice(Parameter.LIFETIME), request.scope(), node);
    }

    /**
     * Returns a lifetime.
     *
     * @param ttl how long the entry stays; null if no time is set
     * @param lifetime {@code owner} if it ends with the agent that writes it
     */
    static Lifetime of(@Nullable String ttl, String lifetime, Scope scope, Node node) throws ApiException {
        Lifetime wanted =
                new Lifetime(ttl == null ? 0 : Parameter.TTL.parseDuration(ttl).toMillis(), lifetime.equals(OWNER));
        if (wanted.ends() && scope == Scope.AGENT) {
            throw new ApiException(Problem.badRequest("keys of scope agent do not end by themselves"));
        }
        if (wanted.asOwner() && scope == Scope.SWARM && node.view().tree() != null) {
            throw new ApiException(Problem.badRequest(
                    "agents know only the members of their group, so lifetime=owner needs scope=group here"));
        }
        return wanted;
    }
}
