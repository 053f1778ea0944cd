package io.murmur.sidecar.api.http;

import io.murmur.sidecar.trust.access.AccessRole;
import java.util.ArrayList;
import java.util.Comparator;
import java.util.List;
import java.util.Map;
import java.util.stream.Collectors;
import org.jspecify.annotations.Nullable;

/** Dispatches requests to routes. Also provides the allowed methods of a path and its route name for telemetry. */
final class RouteTable {
    private final List<Route> routes;

    /** The routes of each {@link #resource}, longest template first. */
    private final Map<String, List<Route>> byResource;

    private final boolean page;

    /** @param routes unique by method and path */
    RouteTable(List<Route> routes) {
        this(routes, false);
    }

    /** @param page whether to serve the swarm's web page as well */
    RouteTable(List<Route> routes, boolean page) {
        this.routes = List.copyOf(routes);
        this.byResource = routes.stream()
                .sorted(Comparator.comparingInt(route -> -route.path().length()))
                .collect(Collectors.groupingBy(route -> resource(route.path())));
        this.page = page;
    }

    /** Returns the template that matches a path, or null. */
    @Nullable
    String template(String path) {
        List<Route> found = matching(path);
        return found.isEmpty() ? null : found.getFirst().path();
    }

    ApiResponse dispatch(ApiRequest request) {
        try {
            return route(request);
        } catch (ApiException e) {
            return ApiResponse.problem(e.problem());
        }
    }

    /** Starts a request without a thread, or returns null if it needs {@link #dispatch}. Does not block. */
    @Nullable
    PendingResponse start(ApiRequest request) {
        try {
            for (Route route : matching(request.path())) {
                if (route.method().equals(request.method()) && route.handler() instanceof Route.AsyncHandler handler) {
                    request.requireRole(route.role());
                    request.rejectUnknownParameters(route.parameters());
                    return handler.start(request.withRoute(route));
                }
            }
            return null;
        } catch (ApiException reportedByDispatch) {
            return null;
        }
    }

    private ApiResponse route(ApiRequest request) throws ApiException {
        String path = request.path();
        List<Route> found = path.equals("*") && request.method().equals("OPTIONS") ? routes : matching(path);
        String method = request.method().equals("HEAD") ? "GET" : request.method();
        for (Route route : found) {
            if (route.method().equals(method)) {
                request.requireRole(route.role());
                return handle(route, request);
            }
        }
        ApiResponse file = page && found.isEmpty() ? SwarmPage.serve(request) : null;
        if (file != null) {
            return file;
        }
        request.requireRole(AccessRole.READ);
        if (found.isEmpty()) {
            throw new ApiException(ProblemKind.NO_PATH, path);
        }
        if (request.method().equals("OPTIONS")) {
            return ApiResponse.noContent().withHeader("Allow", methods(found));
        }
        String allowed = methods(found);
        Problem problem = Problem.of(ProblemKind.METHOD, "use one of " + allowed);
        return ApiResponse.problem(problem).withHeader("Allow", allowed);
    }

    private static ApiResponse handle(Route route, ApiRequest request) throws ApiException {
        request.rejectUnknownParameters(route.parameters());
        try {
            return route.handler().handle(request.withRoute(route));
        } catch (ApiException e) {
            assert route.declares(e.problem())
                    : route.method() + " " + route.path() + " does not declare " + e.problem();
            throw e;
        }
    }

    /** Returns the routes for a path. If several templates match, the longest wins. */
    private List<Route> matching(String path) {
        List<Route> found = new ArrayList<>();
        for (Route route : byResource.getOrDefault(resource(path), List.of())) {
            if (!found.isEmpty()
                    && route.path().length() < found.getFirst().path().length()) {
                break;
            }
            if (route.matches(path)) {
                found.add(route);
            }
        }
        return found;
    }

    /** Returns the first two segments of a path, such as {@code /v1/entries}. In a template they have no parameter. */
    private static String resource(String path) {
        int end = path.indexOf('/', path.indexOf('/', 1) + 1);
        return end < 0 ? path : path.substring(0, end);
    }

    private static String methods(List<Route> routes) {
        List<String> methods = new ArrayList<>();
        for (Route route : routes) {
            methods.add(route.method());
            if (route.method().equals("GET")) {
                methods.add("HEAD");
            }
        }
        methods.add("OPTIONS");
        return String.join(", ", methods.stream().distinct().toList());
    }
}
