package io.murmur.sidecar.feature.service;

import static io.murmur.sidecar.api.gather.GatherParameters.AFTER;
import static io.murmur.sidecar.api.gather.GatherParameters.GROUP;
import static io.murmur.sidecar.api.gather.GatherParameters.WITHIN;
import static io.murmur.sidecar.api.http.ProblemKind.WATCHERS;

import io.murmur.hierarchical.query.gather.question.PagedQuery;
import io.murmur.hierarchical.query.index.ServiceIndex;
import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.api.gather.GatherParameters;
import io.murmur.sidecar.api.gather.GatherRequest;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiRequest;
import io.murmur.sidecar.api.http.ApiResponse;
import io.murmur.sidecar.api.http.LatestValueStream;
import io.murmur.sidecar.api.http.Parameter;
import io.murmur.sidecar.api.http.Parameter.Choice;
import io.murmur.sidecar.api.http.Parameter.Range;
import io.murmur.sidecar.api.http.Parameter.Text;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.api.http.Route;
import io.murmur.sidecar.feature.service.ServiceDocuments.InstancesDocument;
import io.murmur.sidecar.feature.service.ServiceDocuments.ServicesDocument;
import io.murmur.sidecar.feature.service.ServiceDocuments.TargetDocument;
import io.murmur.sidecar.host.node.Node;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;

/** The routes for service discovery. */
public final class ServiceRoutes implements Feature {
    private static final int ALL = 10_000;

    private static final Parameter HEALTH = new Parameter(
            "health",
            false,
            "`good` returns only healthy instances, `any` returns all.",
            new Choice("good", "any"),
            "good");
    private static final Parameter ORDER = new Parameter(
            "order",
            false,
            "Instances are ordered nearest first. Equally near ones have a stable order, or a random one with `shuffled`.",
            new Choice("nearest", "shuffled"),
            "nearest");
    private static final Parameter MOST =
            new Parameter("most", false, "The maximum number of instances to return.", new Range(1, ALL), "100");
    private static final Parameter SERVICE = new Parameter(
            "service",
            false,
            "The service to scrape; may be repeated. Defaults to `murmur-agent`, the agents that set `services.metrics`.",
            Text.ANY,
            null);

    private static final Parameter LIMIT = new Parameter(
            "limit",
            false,
            "Requests a page of at most this many items. A page may be shorter although more follow.",
            new Range(1, PagedQuery.LIMIT_MAX),
            null);

    private static final Parameter AGENT =
            Parameter.query("agent", "Counts only the instances at the agent with this id.");

    private final Node node;
    private final Services services;
    private final ServicePages pages;
    private final Targets targets;

    public ServiceRoutes(Node node, Services services) {
        this.node = node;
        this.services = services;
        this.pages = new ServicePages(node, services);
        this.targets = new Targets(node, services);
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.get("/v1/services", this::list)
                        .readsState()
                        .summary("Lists the services of the swarm.")
                        .parameters(AGENT, GROUP, WITHIN, LIMIT, AFTER)
                        .responds(ServicesDocument.class)
                        .problems(ProblemKind.NOT_RUNNING),
                Route.get("/v1/services/{service}", this::lookUp)
                        .readsState()
                        .summary(
                                "Returns the instances of a service: the nearest, or with `limit` or `after` all of them in pages.")
                        .parameters(TagRoutes.WHERE, HEALTH, ORDER, MOST, GROUP, WITHIN, LIMIT, AFTER)
                        .responds(InstancesDocument.class),
                Route.get("/v1/services/{service}/watch", this::watch)
                        .readsState()
                        .summary("Watches the instances of a service, as server-sent events.")
                        .parameters(TagRoutes.WHERE, HEALTH, ORDER, MOST)
                        .responds(new Route.Event(
                                "service",
                                "The service's instances. Sent immediately, and again after each change.",
                                InstancesDocument.class))
                        .problems(WATCHERS),
                Route.get("/v1/targets", this::targets)
                        .readsState()
                        .summary("Lists instances, healthy or not, as targets for Prometheus's `http_sd_configs`.")
                        .parameters(SERVICE, TagRoutes.WHERE, GROUP, WITHIN)
                        .respondsWithListOf(TargetDocument.class)
                        .problems(ProblemKind.PARTIAL));
    }

    private ApiResponse list(ApiRequest request) throws ApiException {
        String after = Objects.requireNonNullElse(request.text(AFTER), "");
        if (!after.isEmpty() && !ServiceIndex.isName(after)) {
            throw ApiException.badRequest("after must be the `next` value of the previous page");
        }
        int unpaged = services.asksOtherGroups() ? ALL : Integer.MAX_VALUE;
        int limit = request.sent(LIMIT) == null ? unpaged : request.number(LIMIT);
        String agent = request.text(AGENT);
        if (agent != null) {
            long id = GatherParameters.id(agent).orElse(0);
            if (id == 0) {
                throw ApiException.badRequest("agent must be an id of 16 hexadecimal digits");
            }
            return ApiResponse.ok(pages.servicesAt(id, after, limit, GatherRequest.of(request)));
        }
        return ApiResponse.ok(pages.services(after, limit, GatherRequest.of(request)));
    }

    private static Search search(ApiRequest request) throws ApiException {
        return new Search(
                TagRoutes.where(request),
                request.choice(HEALTH).equals("any"),
                request.choice(ORDER).equals("shuffled"),
                request.number(MOST));
    }

    private ApiResponse lookUp(ApiRequest request) throws ApiException {
        String name = request.keyText();
        Search search = search(request);
        GatherRequest scope = GatherRequest.of(request);
        if (request.sent(LIMIT) == null && request.sent(AFTER) == null) {
            return ApiResponse.ok(InstancesDocument.of(name, services.lookUp(name, search, scope), search));
        }
        int limit = request.sent(LIMIT) == null ? PagedQuery.LIMIT_MAX : request.number(LIMIT);
        Search page = new Search(search.where(), search.includeUnhealthy(), false, limit);
        return ApiResponse.ok(pages.instances(name, page, InstanceKey.parse(request.sent(AFTER)), scope));
    }

    private ApiResponse watch(ApiRequest request) throws ApiException {
        ServiceWatch watch = new ServiceWatch(
                services, request.keyText(), search(request), node.config().hierarchical());
        long heartbeatNanos = node.config().api().heartbeat().nanos();
        return LatestValueStream.response(
                "service", heartbeatNanos, watch::subscribe, services::removeListener, watch::read);
    }

    private ApiResponse targets(ApiRequest request) throws ApiException {
        List<String> names = request.all(SERVICE);
        List<TargetDocument> all = new ArrayList<>();
        for (String name : names.isEmpty() ? List.of(Services.AGENTS) : names) {
            all.addAll(targets.list(name, TagRoutes.where(request), GatherRequest.of(request)));
        }
        return ApiResponse.ok(all);
    }
}
