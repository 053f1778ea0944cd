package io.murmur.sidecar.api.http;

import io.murmur.sidecar.trust.access.AccessRole;
import io.murmur.sidecar.trust.access.Caller;
import io.netty.buffer.Unpooled;
import io.netty.handler.codec.http.DefaultFullHttpRequest;
import io.netty.handler.codec.http.HttpMethod;
import io.netty.handler.codec.http.HttpVersion;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;

/** Dispatches among the routes of {@code docs/openapi.yaml}, without an agent or a socket. */
public final class DescribedApi {
    private final List<Route> routes = new ArrayList<>();
    private final RouteTable table;

    /** Serves all routes. */
    public interface Handler {
        void handle(Route route, ApiRequest request) throws ApiException;
    }

    public DescribedApi(Handler handler) {
        for (String request : Contract.requests()) {
            String[] words = request.split(" ", -1);
            Parameter[] parameters = Contract.queryParameters(words[0], words[1]).stream()
                    .map(name -> Parameter.query(name, ""))
                    .toArray(Parameter[]::new);
            Route route = new Route(
                            words[0],
                            words[1],
                            AccessRole.READ,
                            "",
                            List.of(),
                            null,
                            List.of(),
                            List.of(),
                            Set.of(),
                            null,
                            _ -> ApiResponse.noContent())
                    .parameters(parameters);
            routes.add(route.handledBy(bound -> {
                handler.handle(route, bound);
                return ApiResponse.noContent();
            }));
        }
        table = new RouteTable(routes);
    }

    public List<Route> routes() {
        return routes;
    }

    /** Returns the status: 204 if the handler has returned. */
    public int send(Caller caller, String method, String target, byte[] body) {
        var request = new DefaultFullHttpRequest(
                HttpVersion.HTTP_1_1, HttpMethod.valueOf(method), "/", Unpooled.wrappedBuffer(body));
        try {
            return table.dispatch(ApiRequest.of(caller, request, Target.of(target)))
                    .status();
        } catch (ApiException e) {
            return e.problem().status();
        } finally {
            request.release();
        }
    }
}
