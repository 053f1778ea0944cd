package io.murmur.sidecar.feature.trace;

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

    static final String KEY = "murmur.entry.key";
    static final String SCOPE = "murmur.entry.scope";
    static final String METHOD = "http.request.method";
    static final String PATH = "url.path";

    private static final String QUERY = "url.query";
    private static final String ROUTE = "http.route";

    /** @param routes supplies the agent's API */
    BufferedSpan redact(BufferedSpan span, Supplier<List<Route>> routes) {
        Map<String, Object> visible = new HashMap<>(span.attributes());
        if (!reads(span.text(SCOPE))) {
            visible.remove(KEY);
        }
        if (visible.containsKey(PATH)
                && !(role.includes(required(span, routes.get())) && readsScopes(span.text(QUERY)))) {
            visible.put(PATH, visible.getOrDefault(ROUTE, "/"));
            visible.remove(QUERY);
            visible.remove("http.request.method_original");
        }
        return span.with(visible);
    }

    /** A request for no route may hold anything, such as a secret in a mistyped path. */
    private static AccessRole required(BufferedSpan request, List<Route> routes) {
        String method = String.valueOf(request.text(METHOD)).replace("HEAD", "GET");
        return routes.stream()
                .filter(route -> route.method().equals(method) && route.path().equals(request.text(ROUTE)))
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
