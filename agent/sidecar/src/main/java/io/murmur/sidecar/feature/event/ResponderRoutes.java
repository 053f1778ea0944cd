package io.murmur.sidecar.feature.event;

import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiRequest;
import io.murmur.sidecar.api.http.ApiResponse;
import io.murmur.sidecar.api.http.EventStream;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.api.http.Route;
import io.murmur.sidecar.feature.event.EventDocuments.IncomingQueryDocument;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.OpenQueries;
import io.murmur.sidecar.trust.access.AccessRole;
import java.util.List;

/** The routes through which a running program answers queries. */
public record ResponderRoutes(Node node, QueryPrograms programs) implements Feature {
    @Override
    public List<Route> routes() {
        return List.of(
                Route.get("/v1/queries/{name}", this::subscribe)
                        .role(AccessRole.WRITE)
                        .summary("Receives the queries of this name to answer them, as server-sent events.")
                        .responds(
                                new Route.Event("ready", "The subscription has started.", null),
                                new Route.Event("query", "A query awaits its response.", IncomingQueryDocument.class))
                        .problems(ProblemKind.WATCHERS),
                Route.post("/v1/query-responses/{id}", this::respond)
                        .summary("Answers a received query. The body is the response, up to "
                                + OpenQueries.RESPONSE_BYTES_MAX + " bytes.")
                        .binaryRequestBody()
                        .responds(204, "", null)
                        .problems(ProblemKind.VALUE_SIZE, ProblemKind.ANSWERED, ProblemKind.QUERY_EXPIRED));
    }

    private ApiResponse subscribe(ApiRequest request) throws ApiException {
        String name = EventRequests.name(request);
        return ApiResponse.stream(channel -> {
            EventStream stream = new EventStream(channel);
            QueryPrograms.Program program = query -> offer(stream, query);
            programs.subscribe(name, program);
            stream.start(node.config().api().heartbeat().nanos(), () -> programs.unsubscribe(name, program));
            stream.sendReady();
            stream.flush();
            return () -> {};
        });
    }

    private static boolean offer(EventStream stream, IncomingQueryDocument query) {
        if (!stream.isWritable()) {
            return false;
        }
        stream.channel().eventLoop().execute(() -> {
            stream.send("query", query);
            stream.flush();
        });
        return true;
    }

    private ApiResponse respond(ApiRequest request) throws ApiException {
        if (request.body().length > OpenQueries.RESPONSE_BYTES_MAX) {
            throw new ApiException(
                    ProblemKind.VALUE_SIZE,
                    "up to " + OpenQueries.RESPONSE_BYTES_MAX
                            + " bytes; store a larger response in an entry and send its key");
        }
        programs.respond(request.keyText(), request.body());
        return ApiResponse.noContent();
    }
}
