package io.murmur.sidecar.feature.swarm;

import static io.murmur.sidecar.api.http.Parameter.WRITERS;
import static io.murmur.sidecar.api.http.ProblemKind.BUSY;
import static io.murmur.sidecar.api.http.ProblemKind.FLAT;
import static io.murmur.sidecar.api.http.ProblemKind.KEY_SIZE;
import static io.murmur.sidecar.api.http.ProblemKind.NOT_FOUND;
import static io.murmur.sidecar.api.http.ProblemKind.NOT_RUNNING;
import static io.murmur.sidecar.api.http.ProblemKind.PARTIAL;
import static io.murmur.sidecar.api.http.ProblemKind.UNCOUNTED;
import static io.murmur.sidecar.api.http.ProblemKind.WATCHERS;

import io.murmur.sidecar.api.AgentCalls;
import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.api.gather.CoverageDocuments.CoverageDocument;
import io.murmur.sidecar.api.gather.GatherParameters;
import io.murmur.sidecar.api.gather.GatherRequest;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiRequest;
import io.murmur.sidecar.api.http.ApiResponse;
import io.murmur.sidecar.api.http.LatestValueStream;
import io.murmur.sidecar.api.http.Parameter;
import io.murmur.sidecar.api.http.Route;
import io.murmur.sidecar.api.http.Route.Event;
import io.murmur.sidecar.feature.kv.RequestKeys;
import io.murmur.sidecar.feature.swarm.MemberDocuments.LostDocument;
import io.murmur.sidecar.feature.swarm.NetworkDocuments.NetworkDocument;
import io.murmur.sidecar.feature.swarm.PatternDocuments.PatternsDocument;
import io.murmur.sidecar.feature.swarm.TreeDocuments.CountDocument;
import io.murmur.sidecar.feature.swarm.TreeDocuments.LeaderDocument;
import io.murmur.sidecar.feature.swarm.TreeDocuments.TreeDocument;
import io.murmur.sidecar.feature.swarm.UnitDocuments.SubtreeDocument;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.trust.access.AccessRole;
import java.util.List;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The routes for the swarm's size, network, patterns and leaders. */
public record SwarmRoutes(Node node, Counts counts, RequestKeys keys) implements Feature {
    private static final Parameter LEVEL = new Parameter(
            "level",
            false,
            "Whose leader: that of this agent's group, or that of the top of the tree, which leads the swarm.",
            new Parameter.Choice("group", "top"),
            "group");

    @Override
    public List<Route> routes() {
        return Stream.of(countRoutes(), observationRoutes(), unitRoutes(new Units(node)), leaderRoutes(new Trees(node)))
                .flatMap(List::stream)
                .toList();
    }

    private List<Route> countRoutes() {
        return List.of(
                Route.get("/v1/count", request -> respond(request, counts::count))
                        .summary("Counts the agents in the swarm.")
                        .parameters(GatherParameters.PARTIAL)
                        .responds(CountDocument.class)
                        .problems(PARTIAL, UNCOUNTED, BUSY, NOT_RUNNING),
                Route.get(
                                "/v1/count/{key}",
                                request -> respond(
                                        request, () -> counts.count(keys.forRead(request), GatherRequest.of(request))))
                        .readsState()
                        .summary("Counts the agents in the swarm, and those that have an entry.")
                        .parameters(WRITERS, GatherParameters.WITHIN, GatherParameters.PARTIAL)
                        .responds(CountDocument.class)
                        .problems(KEY_SIZE, NOT_FOUND, PARTIAL, UNCOUNTED, BUSY, NOT_RUNNING));
    }

    private static ApiResponse respond(ApiRequest request, GatherParameters.Total<CountDocument> count)
            throws ApiException {
        return ApiResponse.ok(GatherParameters.requireWhole(request, count, SwarmRoutes::whyPartial));
    }

    private static @Nullable String whyPartial(CountDocument count) {
        CoverageDocument coverage = count.coverage();
        if (coverage != null && coverage.partial()) {
            return coverage.explanation();
        }
        return count.partial() ? "the count of " + count.live() + " may lack agents; `murmur doctor` says why" : null;
    }

    private List<Route> observationRoutes() {
        return List.of(
                Route.get(
                                "/v1/network",
                                request -> ApiResponse.ok(new NetworkReport(node)
                                        .document(AgentCalls.await(node.execute(
                                                (agent, now) -> agent.paths(now).report())))))
                        .summary("Returns this agent's network observations and protocol settings.")
                        .responds(NetworkDocument.class),
                Route.get("/v1/patterns", request -> ApiResponse.ok(PatternsDocument.of(node)))
                        .summary("Lists the patterns of collective behaviour in the swarm.")
                        .responds(PatternsDocument.class));
    }

    private static List<Route> unitRoutes(Units units) {
        return List.of(Route.get("/v1/tree/{id}", request -> ApiResponse.ok(units.describe(request.keyText())))
                .summary(
                        "Returns any group of the tree, or with `top` the highest, and its children. The answer may be up to a minute old.")
                .responds(SubtreeDocument.class)
                .problems(FLAT, NOT_FOUND, PARTIAL, NOT_RUNNING));
    }

    private List<Route> leaderRoutes(Trees trees) {
        return List.of(
                Route.get("/v1/tree", request -> ApiResponse.ok(trees.tree()))
                        .summary("Returns this agent's group and the groups above it.")
                        .responds(TreeDocument.class)
                        .problems(FLAT),
                Route.get("/v1/leader", request -> ApiResponse.ok(trees.leader(isTop(request))))
                        .summary("Returns the leader of this agent's group, or of the swarm.")
                        .parameters(LEVEL)
                        .responds(LeaderDocument.class)
                        .problems(FLAT),
                Route.get("/v1/leader/watch", request -> watchLeader(trees, isTop(request)))
                        .summary("Watches the leader of this agent's group, or of the swarm, as server-sent events.")
                        .parameters(LEVEL)
                        .responds(new Event(
                                "leader",
                                "The leader, its term, this agent's right to act or the lost groups changed. The first event is sent immediately.",
                                LeaderDocument.class))
                        .problems(FLAT, WATCHERS),
                Route.delete("/v1/groups/{id}", request -> forgetGroup(trees, request))
                        .role(AccessRole.ADMIN)
                        .summary("Forgets a lost group, so that the swarm stops waiting for it.")
                        .responds(LostDocument.class)
                        .problems(FLAT, NOT_FOUND, NOT_RUNNING));
    }

    private static boolean isTop(ApiRequest request) throws ApiException {
        return request.choice(LEVEL).equals("top");
    }

    private static ApiResponse forgetGroup(Trees trees, ApiRequest request) throws ApiException {
        return ApiResponse.ok(trees.forget(request.keyText()));
    }

    private ApiResponse watchLeader(Trees trees, boolean top) throws ApiException {
        trees.view(); // throws in a flat swarm, which has no leader
        long heartbeatNanos = node.config().api().heartbeat().nanos();
        return LatestValueStream.response(
                "leader",
                heartbeatNanos,
                node::addLeadershipListener,
                node::removeLeadershipListener,
                () -> trees.leaderSnapshot(top));
    }
}
