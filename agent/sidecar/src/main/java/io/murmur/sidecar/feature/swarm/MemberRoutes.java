package io.murmur.sidecar.feature.swarm;

import static io.murmur.sidecar.api.gather.GatherParameters.AFTER;
import static io.murmur.sidecar.api.gather.GatherParameters.GROUP;
import static io.murmur.sidecar.api.gather.GatherParameters.LIMIT;
import static io.murmur.sidecar.api.gather.GatherParameters.WITHIN;
import static io.murmur.sidecar.api.http.ProblemKind.IDENTITY;
import static io.murmur.sidecar.api.http.ProblemKind.NOT_DEAD;
import static io.murmur.sidecar.api.http.ProblemKind.NOT_FOUND;
import static io.murmur.sidecar.api.http.ProblemKind.NOT_RUNNING;
import static io.murmur.sidecar.api.http.ProblemKind.PARTIAL;

import io.murmur.hierarchical.query.gather.question.MemberFilter;
import io.murmur.hierarchical.query.gather.question.MemberQuery;
import io.murmur.hierarchical.query.gather.question.Page;
import io.murmur.protocol.roster.Member;
import io.murmur.protocol.roster.Zone;
import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.api.gather.Covered;
import io.murmur.sidecar.api.gather.GatherParameters;
import io.murmur.sidecar.api.gather.GatherRequest;
import io.murmur.sidecar.api.gather.RecentGathers;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiRequest;
import io.murmur.sidecar.api.http.ApiResponse;
import io.murmur.sidecar.api.http.Parameter;
import io.murmur.sidecar.api.http.Route;
import io.murmur.sidecar.feature.service.Catalogue;
import io.murmur.sidecar.feature.service.TagRoutes;
import io.murmur.sidecar.feature.swarm.MemberDocuments.MemberDocument;
import io.murmur.sidecar.feature.swarm.MemberDocuments.MembersDocument;
import io.murmur.sidecar.feature.swarm.MemberDocuments.SwarmDocument;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.trust.access.AccessRole;
import java.util.ArrayList;
import java.util.List;
import java.util.Locale;

/** The routes that list and forget the members of the swarm. */
public final class MemberRoutes implements Feature {
    private static final Parameter NAME = Parameter.query("name", "Selects the members with this name, in any case.");
    private static final Parameter ID = Parameter.query(
            "id", "Selects the members with these ids: comma-separated, up to " + MemberFilter.IDS_MAX + ".");
    private static final Parameter STATUS = new Parameter(
            "status",
            false,
            "Selects the members that are `live` (alive or suspect), or `dead` and not ephemeral.",
            new Parameter.Choice("any", "live", "dead"),
            "any");
    private static final Parameter CACHE_CONTROL = new Parameter(
            "Cache-Control",
            true,
            "With `no-cache`, the agent asks the other groups again instead of reusing a recent answer.",
            Parameter.Text.ANY,
            null);

    /** The number of dead members that an overview names. */
    private static final int DEAD_LISTED = 5;

    private final Node node;
    private final Members members;
    private final RecentGathers recent;

    public MemberRoutes(Node node, Catalogue catalogue) {
        this.node = node;
        this.members = new Members(node, catalogue);
        this.recent = new RecentGathers(node);
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.get("/v1/members", request -> ApiResponse.ok(list(request)))
                        .readsStateIf(request -> request.sent(TagRoutes.WHERE) != null)
                        .summary("Lists the members of the swarm. Without `limit` and `after`, the first page includes"
                                + " all of this agent's group, and the rest of it may be up to a minute old.")
                        .parameters(TagRoutes.WHERE, NAME, ID, STATUS, GROUP, WITHIN, LIMIT, AFTER, CACHE_CONTROL)
                        .responds(MembersDocument.class)
                        .problems(NOT_RUNNING),
                Route.get("/v1/swarm", request -> ApiResponse.ok(overview(request)))
                        .summary(
                                "Returns the size of the swarm, its dead members and lost groups, and what it waits for.")
                        .parameters(WITHIN, CACHE_CONTROL)
                        .responds(SwarmDocument.class)
                        .problems(NOT_RUNNING),
                Route.delete("/v1/members/{id}", this::forget)
                        .role(AccessRole.ADMIN)
                        .summary("Forgets a dead member of any group, which then counts as left.")
                        .parameters(WITHIN)
                        .responds(MemberDocument.class)
                        .problems(NOT_FOUND, NOT_DEAD, IDENTITY, PARTIAL, NOT_RUNNING));
    }

    private MembersDocument list(ApiRequest request) throws ApiException {
        MemberQuery query = new MemberQuery(filter(request), GatherParameters.afterId(request), request.number(LIMIT));
        GatherRequest gather = GatherRequest.of(request);
        boolean paged = request.sent(LIMIT) != null || request.sent(AFTER) != null;
        if (gather.group() || !node.config().hierarchical()) {
            return paged ? members.pageOfRoster(query) : members.ofRoster(query.filter());
        }
        return paged
                ? members.page(gather.run(node, query))
                : members.firstPageAndRoster(query.filter(), recentUnlessDeclined(request, query));
    }

    private SwarmDocument overview(ApiRequest request) throws ApiException {
        MemberQuery query = new MemberQuery(MemberFilter.DEAD, 0, DEAD_LISTED);
        var _ = request.duration(WITHIN); // validates it in a flat swarm too
        MembersDocument dead = node.config().hierarchical()
                ? members.page(recentUnlessDeclined(request, query))
                : members.pageOfRoster(query);
        return SwarmDocument.of(dead, node);
    }

    /** Clients that poll with neither of these options must not start a gather each time. */
    private Covered<Page<MemberQuery.Row>> recentUnlessDeclined(ApiRequest request, MemberQuery query)
            throws ApiException {
        String cacheControl = request.header(CACHE_CONTROL.name());
        boolean noCache =
                cacheControl != null && cacheControl.toLowerCase(Locale.ROOT).contains("no-cache");
        return noCache || request.sent(WITHIN) != null
                ? GatherRequest.of(request).run(node, query)
                : recent.get(query);
    }

    private ApiResponse forget(ApiRequest request) throws ApiException {
        String id = request.keyText();
        Member forgotten = new DeadMembers(node).forget(id, GatherRequest.of(request));
        return ApiResponse.ok(MemberDocument.of(forgotten, node.self().id()));
    }

    private static MemberFilter filter(ApiRequest request) throws ApiException {
        String name = request.text(NAME);
        if (name != null && name.isEmpty()) {
            throw ApiException.badRequest("name must not be empty");
        }
        return new MemberFilter(
                Zone.NONE,
                TagRoutes.where(request),
                name == null ? "" : name,
                ids(request),
                MemberFilter.Liveness.valueOf(request.choice(STATUS).toUpperCase(Locale.ROOT)));
    }

    private static List<Long> ids(ApiRequest request) throws ApiException {
        List<Long> ids = new ArrayList<>();
        for (String list : request.all(ID)) {
            for (String text : list.split(",", -1)) {
                ids.add(GatherParameters.id(text).orElseThrow(MemberRoutes::invalidIds));
            }
        }
        if (ids.size() > MemberFilter.IDS_MAX) {
            throw invalidIds();
        }
        return ids;
    }

    private static ApiException invalidIds() {
        return ApiException.badRequest(
                "id must be up to " + MemberFilter.IDS_MAX + " comma-separated ids of 16 hexadecimal digits");
    }
}
