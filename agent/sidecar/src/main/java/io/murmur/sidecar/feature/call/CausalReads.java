package io.murmur.sidecar.feature.call;

import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.Route;
import io.murmur.sidecar.host.node.ExpectedWrites;
import io.murmur.sidecar.host.node.ExpectedWrites.Subjects;
import io.murmur.sidecar.host.node.Node;
import java.util.Set;

/** Makes a request wait for the {@link ExpectedWrites} of its name. A write waits too, so that it supersedes them. */
public record CausalReads(Node node) {
    private static final Set<String> RESOURCES =
            Set.of("entries", "proofs", "signed-proofs", "sets", "maps", "maxima", "minima", "counters");

    public Route guard(Route route) {
        if (!RESOURCES.contains(route.resource())) {
            return route;
        }
        ExpectedWrites expected = node.expectedWrites();
        return route.interceptedBy(_ -> !expected.isEmpty(), request -> {
            try {
                expected.await(
                        route.hasKey()
                                ? Subjects.named(request.keyText())
                                : Subjects.ofTeam(request.caller().team()),
                        node::view);
            } catch (InterruptedException e) {
                throw ApiException.interrupted();
            }
            return route.handler().handle(request);
        });
    }
}
