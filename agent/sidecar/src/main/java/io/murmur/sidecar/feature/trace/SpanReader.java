package io.murmur.sidecar.feature.trace;

import io.murmur.schema.MurmurAttributes;
import io.murmur.sidecar.api.http.Parameter;
import io.murmur.sidecar.api.http.Route;
import io.murmur.sidecar.trust.access.AccessRole;
import io.murmur.telemetry.recent.BufferedSpan;
import io.netty.handler.codec.http.QueryStringDecoder;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.function.Supplier;
import org.jspecify.annotations.Nullable;

/**
 * Who reads an agent's spans. A span keeps only the names that this reader could learn anyway.
 *
 * @param local whether the reader uses this agent's API
 * @param sameGroup whether the reader's agent is in this agent's group
 */
record SpanReader(AccessRole role, boolean local, boolean sameGroup) {

    /** @param routes supplies the agent's API */
    BufferedSpan redact(BufferedSpan span, Supplier<List<Route>> routes) {
        Map<String, Object> visible = new HashMap<>(span.attributes());
        if (!reads(span.text(MurmurAttributes.ENTRY_SCOPE))) {
            visible.remove(MurmurAttributes.ENTRY_KEY.getKey());
        }
        if (visible.containsKey(MurmurAttributes.URL_PATH.getKey())
                && !(role.includes(required(span, routes.get()))
                        && readsScopes(span.text(MurmurAttributes.URL_QUERY)))) {
            visible.put(
                    MurmurAttributes.URL_PATH.getKey(),
                    visible.getOrDefault(MurmurAttributes.HTTP_ROUTE.getKey(), "/"));
            visible.remove(MurmurAttributes.URL_QUERY.getKey());
            visible.remove(MurmurAttributes.HTTP_REQUEST_METHOD_ORIGINAL.getKey());
        }
        return span.with(visible);
    }

    /** A request for no route may hold anything, such as a secret in a mistyped path. */
    private static AccessRole required(BufferedSpan request, List<Route> routes) {
        String method = String.valueOf(request.text(MurmurAttributes.HTTP_REQUEST_METHOD))
                .replace("HEAD", "GET");
        return routes.stream()
                .filter(route ->
                        route.method().equals(method) && route.path().equals(request.text(MurmurAttributes.HTTP_ROUTE)))
                .map(Route::role)
                .findFirst()
                .orElse(AccessRole.ADMIN);
    }

    private boolean readsScopes(@Nullable String query) {
        try {
            return query == null
                    || new QueryStringDecoder(query, false)
                            .parameters().getOrDefault(Parameter.SCOPE.name(), List.of()).stream()
                                    .allMatch(this::reads);
        } catch (IllegalArgumentException malformed) {
            return local;
        }
    }

    private boolean reads(@Nullable String scope) {
        return local || scope == null || scope.equals("swarm") || (sameGroup && scope.equals("group"));
    }
}
