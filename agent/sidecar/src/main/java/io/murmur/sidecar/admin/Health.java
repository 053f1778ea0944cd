package io.murmur.sidecar.admin;

import io.murmur.protocol.host.Lifecycle;
import io.murmur.sidecar.access.AccessRole;
import io.murmur.sidecar.admin.HealthDocuments.HealthDocument;
import io.murmur.sidecar.admin.HealthDocuments.TroubleDocument;
import io.murmur.sidecar.http.ApiResponse;
import io.murmur.sidecar.http.Documents;
import io.murmur.sidecar.http.Route;
import io.murmur.sidecar.node.Node;
import io.murmur.sidecar.node.View;
import java.util.List;

/** Answers requests for the agent's health. A person gets exact hashes; a supervisor gets an answer at once. */
public final class Health {

    private final Node node;
    private final StateHashes hashes;

    public Health(Node node) {
        this.node = node;
        this.hashes = new StateHashes(node);
    }

    /** Returns the health routes. If {@code exact}, {@code /v1/health} waits for the current hashes; probes never do. */
    public List<Route> routes(boolean exact) {
        return List.of(
                route(Route.HEALTH, request -> exact ? now() : soon(false))
                        .does("Shows how the agent is: 200 if it is ready, or else 503."),
                route(Route.HEALTH + "/ready", request -> soon(false))
                        .does("Does the same without waiting: the hashes may be a moment old."),
                route(Route.HEALTH + "/live", request -> soon(true))
                        .does("Shows the same, and answers 200 as long as the agent has not left."));
    }

    private static Route route(String path, Route.Handler handler) {
        return Route.get(path, handler)
                .needs(AccessRole.ANYBODY)
                .tells(HealthDocument.class)
                .tells(503, "application/json", HealthDocument.class);
    }

    private ApiResponse now() {
        View view = node.view();
        return answer(view, StateHashes.Known.of(view.state()), false);
    }

    private ApiResponse soon(boolean living) {
        return answer(node.view(), hashes.soon(), living);
    }

    /** @param living whether the answer is 200 for an agent that is alive but not ready */
    private ApiResponse answer(View view, StateHashes.Known hashes, boolean living) {
        List<TroubleDocument> troubles =
                node.troubles().now().stream().map(TroubleDocument::of).toList();
        boolean ready = view.lifecycle() == Lifecycle.READY && node.troubles().ready();
        boolean live = view.lifecycle() != Lifecycle.LEFT;
        HealthDocument document = new HealthDocument(
                live,
                ready,
                Documents.lower(view.lifecycle()),
                view.roster().live(),
                view.state().size() + view.home().size(),
                hashes.whole(),
                hashes.swarm(),
                troubles.isEmpty() ? "ok" : "degraded",
                troubles);
        return ApiResponse.json((living ? live : ready) ? 200 : 503, document);
    }
}
