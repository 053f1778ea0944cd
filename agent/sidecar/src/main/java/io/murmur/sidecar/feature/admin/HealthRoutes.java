package io.murmur.sidecar.feature.admin;

import io.murmur.protocol.host.Lifecycle;
import io.murmur.sidecar.api.http.ApiResponse;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.Route;
import io.murmur.sidecar.feature.admin.HealthDocuments.HealthDocument;
import io.murmur.sidecar.feature.admin.HealthDocuments.TroubleDocument;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.View;
import io.murmur.sidecar.trust.access.AccessRole;
import io.murmur.sidecar.trust.security.Envelope;
import java.util.List;

/** The health routes. Operators get exact state hashes; probes get a prompt response. */
public final class HealthRoutes {

    private final Node node;
    private final StateHashes hashes;

    public HealthRoutes(Node node) {
        this.node = node;
        this.hashes = new StateHashes(node);
    }

    /** Returns the health routes. If {@code exact}, {@code /v1/health} waits for the current hashes; probes never do. */
    public List<Route> routes(boolean exact) {
        return List.of(
                route(Route.HEALTH, request -> exact ? exactResponse() : probeResponse(false))
                        .summary("Returns the agent's health: 200 if it is ready, otherwise 503."),
                route(Route.HEALTH + "/ready", request -> probeResponse(false))
                        .summary("Readiness probe: 200 if the agent is ready, otherwise 503. The hashes may be stale."),
                route(Route.HEALTH + "/live", request -> probeResponse(true))
                        .summary("Liveness probe: 200 until the agent has left the swarm. The hashes may be stale."));
    }

    private static Route route(String path, Route.Handler handler) {
        return Route.get(path, handler)
                .role(AccessRole.ANONYMOUS)
                .responds(HealthDocument.class)
                .responds(503, "application/json", HealthDocument.class);
    }

    private ApiResponse exactResponse() {
        View view = node.view();
        return response(view, StateHashes.Roots.of(view.state()), false);
    }

    private ApiResponse probeResponse(boolean liveness) {
        return response(node.view(), hashes.recent(), liveness);
    }

    /** @param liveness whether to respond with 200 if the agent is live but not ready */
    private ApiResponse response(View view, StateHashes.Roots hashes, boolean liveness) {
        List<TroubleDocument> troubles =
                node.troubles().active().stream().map(TroubleDocument::of).toList();
        Lifecycle stage = view.stage();
        boolean ready = stage == Lifecycle.READY && node.troubles().ready();
        boolean live = view.lifecycle() != Lifecycle.LEFT;
        long lagMillis = node.writeLag().nanos() / 1_000_000;
        HealthDocument document = new HealthDocument(
                live,
                ready,
                Encodings.lower(stage),
                view.roster().live(),
                view.state().size() + view.home().size(),
                hashes.whole(),
                hashes.swarm(),
                troubles.isEmpty() ? "ok" : "degraded",
                troubles,
                node.config().security().envelopeMin() == Envelope.PAIRED,
                stage == Lifecycle.JOINING ? progress(view) : null,
                view.missing().total(),
                lagMillis == 0 ? null : lagMillis);
        return ApiResponse.json((liveness ? live : ready) ? 200 : 503, document);
    }

    private String progress(View view) {
        if (view.lifecycle() == Lifecycle.JOINING) {
            return view.isWaiting() ? HealthDocument.WAITING : "waiting for a seed to respond";
        }
        String held = HealthDocument.SYNCHRONISING + ": " + view.state().size() + " entries so far";
        if (view.isIncomplete()) {
            return held + ", and no capacity for the others";
        }
        if (view.synchronised() && view.missing().total() > 0) {
            return held + ", and " + view.missing().total() + " large values to fetch";
        }
        return view.roster().live() == 1 ? held + ", and no peer responds" : held;
    }
}
