package io.murmur.sidecar.service;

import static io.murmur.sidecar.http.ProblemKind.WATCHERS;

import io.murmur.config.HostPort;
import io.murmur.sidecar.feature.Feature;
import io.murmur.sidecar.http.ApiException;
import io.murmur.sidecar.http.ApiRequest;
import io.murmur.sidecar.http.ApiResponse;
import io.murmur.sidecar.http.Encodings;
import io.murmur.sidecar.http.LatestValueStream;
import io.murmur.sidecar.http.Parameter;
import io.murmur.sidecar.http.Parameter.Choice;
import io.murmur.sidecar.http.Parameter.Range;
import io.murmur.sidecar.http.Parameter.Text;
import io.murmur.sidecar.http.Problem;
import io.murmur.sidecar.http.ProblemKind;
import io.murmur.sidecar.http.Route;
import io.murmur.sidecar.node.Node;
import io.murmur.sidecar.service.ServiceDocuments.InstanceDocument;
import io.murmur.sidecar.service.ServiceDocuments.InstancesDocument;
import io.murmur.sidecar.service.ServiceDocuments.ServiceDocument;
import io.murmur.sidecar.service.ServiceDocuments.ServicesDocument;
import io.murmur.sidecar.service.ServiceDocuments.TargetDocument;
import io.murmur.sidecar.service.Services.Search;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/** The routes for service discovery. */
public record ServiceRoutes(Node node, Services services) implements Feature {
    private static final int ALL = 10_000;
    private static final Search EVERYTHING = new Search(List.of(), true, false, ALL);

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

    @Override
    public List<Route> routes() {
        return List.of(
                Route.get("/v1/services", request -> list())
                        .summary("Lists the services of the swarm.")
                        .responds(ServicesDocument.class),
                Route.get("/v1/services/{service}", request -> lookUp(name(request), search(request)))
                        .summary("Returns the instances of a service.")
                        .parameters(TagRoutes.WHERE, HEALTH, ORDER, MOST)
                        .responds(InstancesDocument.class),
                Route.get("/v1/services/{service}/watch", this::watch)
                        .summary("Watches the instances of a service, as server-sent events.")
                        .parameters(TagRoutes.WHERE, HEALTH, ORDER, MOST)
                        .responds(new Route.Event(
                                "service",
                                "The service's instances. Sent immediately, and again after each change.",
                                InstancesDocument.class))
                        .problems(WATCHERS),
                Route.get("/v1/targets", this::targets)
                        .summary("Lists instances, healthy or not, as targets for Prometheus's `http_sd_configs`.")
                        .parameters(SERVICE)
                        .respondsWithListOf(TargetDocument.class)
                        .problems(ProblemKind.JOINING));
    }

    private ApiResponse list() {
        List<ServiceDocument> all = new ArrayList<>();
        for (String name : services.names()) {
            List<Instance> instances = services.find(name, EVERYTHING);
            int healthy = (int) instances.stream().filter(Instance::healthy).count();
            all.add(new ServiceDocument(name, healthy, instances.size()));
        }
        return ApiResponse.json(200, new ServicesDocument(all));
    }

    private static Search search(ApiRequest request) throws ApiException {
        return new Search(
                TagRoutes.where(request),
                request.choice(HEALTH).equals("any"),
                request.choice(ORDER).equals("shuffled"),
                request.number(MOST));
    }

    private ApiResponse lookUp(String name, Search search) {
        return ApiResponse.json(200, document(name, search));
    }

    private InstancesDocument document(String name, Search search) {
        return new InstancesDocument(
                name,
                services.find(name, search).stream().map(InstanceDocument::of).toList());
    }

    private ApiResponse watch(ApiRequest request) throws ApiException {
        String name = name(request);
        Search search = search(request);
        long heartbeatNanos = node.config().api().heartbeat().nanos();
        return LatestValueStream.response(
                "service", heartbeatNanos, services::addListener, services::removeListener, () -> {
                    InstancesDocument document = document(name, search);
                    return new LatestValueStream.Snapshot(
                            document, Set.copyOf(document.instances())); // order alone is no change
                });
    }

    private ApiResponse targets(ApiRequest request) throws ApiException {
        if (!node.hasJoined()) {
            // Prometheus keeps its targets after an error, but would drop them all for an empty list.
            throw new ApiException(Problem.of(ProblemKind.JOINING, "no seed has responded to this agent yet"));
        }
        List<String> names = request.all(SERVICE);
        return ApiResponse.json(
                200,
                (names.isEmpty() ? List.of(Services.AGENTS) : names)
                        .stream()
                                .flatMap(name -> services.find(name, EVERYTHING).stream())
                                .map(this::target)
                                .toList());
    }

    private TargetDocument target(Instance instance) {
        Map<String, String> labels = new TreeMap<>();
        labels.put("__meta_murmur_service", instance.spec().name());
        labels.put("__meta_murmur_service_id", instance.spec().effectiveId());
        labels.put("__meta_murmur_agent", instance.agent());
        labels.put("__meta_murmur_agent_id", Encodings.hex(instance.owner()));
        labels.put("__meta_murmur_zone", instance.zone().label());
        labels.put("__meta_murmur_healthy", Boolean.toString(instance.healthy()));
        Map<String, String> tags = new TreeMap<>(services.tags(instance.owner()).values());
        tags.putAll(instance.spec().tags().values());
        tags.forEach((name, value) -> labels.put("__meta_murmur_tag_" + name.replaceAll("[^A-Za-z0-9_]", "_"), value));
        String endpoint =
                new HostPort(instance.spec().address(), instance.spec().port()).toString();
        return new TargetDocument(List.of(endpoint), labels);
    }

    private static String name(ApiRequest request) throws ApiException {
        return new String(request.key(), StandardCharsets.UTF_8);
    }
}
