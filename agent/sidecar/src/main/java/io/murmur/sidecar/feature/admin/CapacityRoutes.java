package io.murmur.sidecar.feature.admin;

import io.murmur.config.Capacity;
import io.murmur.protocol.agent.Outcome;
import io.murmur.protocol.host.WriteRejection;
import io.murmur.protocol.state.Entry;
import io.murmur.protocol.state.Limits;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.state.State;
import io.murmur.sidecar.api.AgentCalls;
import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiRequest;
import io.murmur.sidecar.api.http.ApiResponse;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.api.http.Route;
import io.murmur.sidecar.api.http.StateGuard;
import io.murmur.sidecar.feature.admin.CapacityDocuments.AmountDocument;
import io.murmur.sidecar.feature.admin.CapacityDocuments.CapacityChangeDocument;
import io.murmur.sidecar.feature.admin.CapacityDocuments.CapacityDocument;
import io.murmur.sidecar.host.node.MemoryBudget;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.trust.access.AccessRole;
import java.nio.charset.StandardCharsets;
import java.util.List;

/** The routes that show and change the swarm's capacity. */
public record CapacityRoutes(Node node, SwarmCapacity capacity) implements Feature {
    @Override
    public List<Route> routes() {
        return List.of(
                Route.get("/v1/capacity", _ -> show())
                        .summary("Returns the swarm's capacity, and how much of it this agent uses.")
                        .responds(CapacityDocument.class)
                        .problems(ProblemKind.JOINING),
                Route.put("/v1/capacity", this::change)
                        .role(AccessRole.ADMIN)
                        .summary(
                                "Sets the capacity of all agents. Where a change of keys needs a permit, so does this.")
                        .requestBody(CapacityChangeDocument.class)
                        .responds(CapacityDocument.class)
                        .writesEntries()
                        .problems(ProblemKind.PERMIT, ProblemKind.JOINING));
    }

    private ApiResponse show() throws ApiException {
        StateGuard.awaitState(node);
        AgentCalls.await(capacity.follow()); // a record may have arrived since the last tick
        MemoryBudget budget = node.budget();
        Capacity swarm = budget.swarm();
        State state = node.view().state();
        return ApiResponse.ok(new CapacityDocument(
                swarm == null ? null : AmountDocument.of(swarm),
                AmountDocument.of(budget.heap().surelyHolds()),
                new AmountDocument(Limits.memoryBytes(state.size(), state.bytes()), budget.contentBytes()),
                budget.fill(),
                budget.isSmall(),
                node.view().missing().examples().stream()
                        .map(CapacityRoutes::name)
                        .toList()));
    }

    private static String name(Entry entry) {
        OwnedName owned = OwnedName.read(entry.keyBytes());
        return new String(owned == null ? entry.keyBytes() : owned.name(), StandardCharsets.UTF_8);
    }

    private ApiResponse change(ApiRequest request) throws ApiException {
        StateGuard.awaitState(node);
        Capacity next;
        try {
            next = Json.readStrictly(request.body(), CapacityChangeDocument.class)
                    .capacity();
        } catch (IllegalArgumentException e) {
            throw ApiException.badRequest(String.valueOf(e.getMessage()));
        }
        AgentCalls.requireAdmitted(node);
        try {
            if (AgentCalls.await(capacity.change(next)) instanceof Outcome.Rejected(WriteRejection reason)) {
                throw new ApiException(AgentCalls.problemFor(node, reason));
            }
        } catch (OperationException e) {
            throw new ApiException(
                    ProblemKind.PERMIT, e.getMessage() + ". An issuer from `murmur init` has a permit already");
        }
        return show();
    }
}
