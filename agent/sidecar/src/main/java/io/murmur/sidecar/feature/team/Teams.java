package io.murmur.sidecar.feature.team;

import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.api.http.Paces;
import io.murmur.sidecar.api.http.Route;
import io.murmur.sidecar.feature.call.OpenCalls;
import io.murmur.sidecar.feature.call.Workers;
import io.murmur.sidecar.feature.enrol.TeamTokens;
import io.murmur.sidecar.feature.gateway.Gateway;
import io.murmur.sidecar.feature.gateway.GatewayDirectory;
import io.murmur.sidecar.feature.gateway.LedgerRelay;
import io.murmur.sidecar.feature.kv.KeyIndex;
import io.murmur.sidecar.feature.ledger.LedgerPrefixes;
import io.murmur.sidecar.host.node.Node;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The feature of teams: its gate, its limits, and the routes of operators. */
public final class Teams implements Feature {
    private final Gate gate;
    private final JobService service;
    private final Invitations invitations;
    private final JobRoutes jobs;

    /** What teams need of the other features. {@code ledger} is null if this agent has none. */
    public record Needs(
            KeyIndex index,
            TeamTokens tokens,
            GatewayDirectory directory,
            Gateway gateway,
            @Nullable LedgerPrefixes ledger,
            OpenCalls calls,
            Workers workers,
            Paces paces) {}

    /** @param copies must have observed the agent since it started */
    public Teams(Node node, Needs needs, Copies copies) {
        SessionOwners sessions = new SessionOwners(needs.ledger);
        Usage usage = new Usage(node, needs.index, needs.ledger, sessions);
        Quotas quotas = new Quotas(needs.tokens, needs.directory, usage, needs.paces);
        copies.start(node, needs.calls, needs.workers, needs.directory, needs.gateway);
        gate = new Gate(node, usage, quotas, sessions, copies, needs.paces);
        service = new JobService(
                node,
                needs.gateway,
                needs.tokens,
                quotas,
                needs.paces,
                new Purge(node, needs.index, needs.ledger, quotas));
        needs.workers.serve(JobService.NAME, service);
        invitations = new Invitations(node, needs.tokens, needs.directory, needs.ledger);
        jobs = new JobRoutes(node, needs.directory, needs.tokens, needs.calls);
    }

    @Override
    public List<Route> routes() {
        return Stream.concat(Stream.of(invitations.route()), jobs.routes().stream())
                .toList();
    }

    /** Returns a route that confines the callers in teams. */
    public Route guard(Route route) {
        return gate.guard(route);
    }

    /** Returns those of all routes that members without a ledger may use. */
    public List<Route> forMembers(List<Route> all) {
        return all.stream()
                .filter(route -> LedgerRelay.RESOURCES.contains(route.resource()))
                .map(gate::forMembers)
                .toList();
    }

    public JobService service() {
        return service;
    }
}
