package io.murmur.sidecar.http;

import io.murmur.sidecar.access.AccessRole;
import java.util.ArrayList;
import java.util.List;
import org.jspecify.annotations.Nullable;

/**
 * Finds the route of a request. The allowed methods, the route's name in telemetry and the description of the API come from
 * this table too.
 */
final class RouteTable {
    private final List<Route> routes;
    private final boolean page;

    /** @param routes of which no two have one method and one path */
    RouteTable(List<Route> routes) {
        this(routes, false);
    }

    /** @param page whether browsers are shown the page of the swarm beside these routes */
    RouteTable(List<Route> routes, boolean page) {
        this.routes = List.copyOf(routes);
        this.page = page;
    }

    /** Returns all routes, to describe the API. */
    List<Route> routes() {
        return routes;
    }

    /** Returns the documented path with its names in braces. Null if the API has no such path. */
    @Nullable
    String template(String path) {
        List<Route> found = to(path);
        return found.isEmpty() ? null : found.getFirst().path();
    }

    ApiResponse answer(ApiRequest request) {
        try {
            return route(request);
        } catch (ApiException e) {
            return ApiResponse.problem(e.problem());
        }
    }

    private ApiResponse route(ApiRequest request) throws ApiException {
        String path = request.path();
        List<Route> found = path.equals("*") ? routes : to(path);
        String method = request.method().equals("HEAD") ? "GET" : request.method();
        for (Route route : found) {
            if (route.method().equals(method)) {
                request.check(route.role());
                return answer(route, request);
            }
        }
        ApiResponse shown = page && found.isEmpty() ? SwarmPage.answer(request) : null;
        if (shown != null) {
            return shown;
        }
        request.check(AccessRole.READ);
        if (found.isEmpty()) {
            throw new ApiException(Problem.notFound("no such path: " + path));
        }
        if (request.method().equals("OPTIONS")) {
            return ApiResponse.nothing().with("Allow", methods(found));
        }
        String allowed = methods(found);
        Problem problem = Problem.of(ProblemKind.METHOD, "it answers " + allowed);
        return ApiResponse.problem(problem).with("Allow", allowed);
    }

    private static ApiResponse answer(Route route, ApiRequest request) throws ApiException {
        request.allow(route.parameters());
        try {
            return route.handler().answer(request.by(route));
        } catch (ApiException e) {
            assert route.mayRefuse(e.problem()) : route.method() + " " + route.path() + " does not say " + e.problem();
            throw e;
        }
    }

    /** The routes of a path. Where it fits two paths of the API, that is the longer one. */
    private List<Route> to(String path) {
        List<Route> found = routes.stream().filter(route -> route.leadsTo(path)).toList();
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
