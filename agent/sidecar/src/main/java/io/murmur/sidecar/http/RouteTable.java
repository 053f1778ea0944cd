package io.murmur.sidecar.http;

import io.murmur.sidecar.access.AccessRole;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/** Dispatches requests to routes. Also provides the allowed methods of a path and its route name for telemetry. */
final class RouteTable {
    private final List<Route> routes;
    private final boolean page;

    /** @param routes unique by method and path */
    RouteTable(List<Route> routes) {
        this(routes, false);
    }

    /** @param page whether to serve the swarm's web page as well */
    RouteTable(List<Route> routes, boolean page) {
        this.routes = List.copyOf(routes);
        this.page = page;
    }

    List<Route> routes() {
        return routes;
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

    private ApiResponse route(ApiRequest request) throws ApiException {
        String path = request.path();
        List<Route> found = path.equals("*") ? routes : matching(path);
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
            throw new ApiException(Problem.notFound("no such path: " + path));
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
        List<Route> found = routes.stream().filter(route -> route.matches(path)).toList();
        int longest =
                found.stream().mapToInt(route -> route.path().length()).max().orElse(0);
        return found.stream().filter(route -> route.path().length() == longest).toList();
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
