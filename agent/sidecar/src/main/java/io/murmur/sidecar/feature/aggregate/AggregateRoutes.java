package io.murmur.sidecar.feature.aggregate;

import io.murmur.hierarchical.query.aggregate.Definition;
import io.murmur.hierarchical.query.aggregate.Definitions;
import io.murmur.hierarchical.query.summary.Shape;
import io.murmur.protocol.state.Scope;
import io.murmur.schema.MurmurAttributes.AggregateOperation;
import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.api.gather.CoverageDocuments.CoverageDocument;
import io.murmur.sidecar.api.gather.GatherParameters;
import io.murmur.sidecar.api.gather.GatherRequest;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiRequest;
import io.murmur.sidecar.api.http.ApiResponse;
import io.murmur.sidecar.api.http.Parameter;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.api.http.Route;
import io.murmur.sidecar.feature.aggregate.AggregateDocuments.AggregateDefinitionDocument;
import io.murmur.sidecar.feature.aggregate.AggregateDocuments.AggregateDocument;
import io.murmur.sidecar.feature.aggregate.AggregateDocuments.AggregatesDocument;
import io.murmur.sidecar.feature.kv.Entries;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.write.Condition;
import io.murmur.telemetry.FeatureSignals;
import java.util.Comparator;
import java.util.List;
import java.util.Objects;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.jspecify.annotations.Nullable;

/** The routes that define, read and watch aggregates. */
public final class AggregateRoutes implements Feature {
    private static final Parameter WITH = new Parameter(
            "with",
            false,
            "What to compute besides count, sum, mean and extremes: `plain` (nothing), `top:K` (K up to 32), `histogram` or `distinct`."
                    + " With `text`, agents report texts, and the distinct ones are counted.",
            Parameter.Text.ANY,
            "plain");
    private static final Parameter PUBLISH = Parameter.flag(
            "publish",
            "Whether the leader of a tree writes the figures into an entry, which agents read instead of gathering.");
    private static final Parameter QUANTILES = new Parameter(
            "quantiles",
            false,
            "Up to 32 comma-separated fractions from 0 to 1, for an aggregate with a histogram.",
            Parameter.Text.ANY,
            "0.5,0.9,0.95,0.99");
    private static final Parameter FRESH =
            Parameter.flag("fresh", "Whether to gather the figures even if they are published.");
    private static final Parameter PROOF = Parameter.flag(
            "proof", "Whether to gather signed figures, with a proof that an agent's value is part of them.");
    private static final Parameter AGENT = Parameter.query(
            "agent", "The name or id of the agent whose value to prove; by default this agent. Implies `proof`.");
    private static final int QUANTILES_MAX = 32;
    private static final Pattern FRACTION = Pattern.compile("0|0?\\.\\d{1,9}|1(\\.0{1,9})?");

    private final AggregateRequests requests;

    /** Both are null until their first use. */
    private @Nullable AggregateReader reader;

    private @Nullable AggregateWatches watches;

    /** Held while a definition is checked against the limit and written. */
    private final Object defining = new Object();

    public AggregateRoutes(Node node, Entries entries, FeatureSignals signals) {
        this.requests = new AggregateRequests(node, entries, signals);
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.get("/v1/aggregates", _ -> list())
                        .readsState()
                        .summary("Lists the definitions of the swarm's aggregates.")
                        .responds(AggregatesDocument.class),
                Route.put(AggregateRequests.PATH, requests.measured(AggregateOperation.DEFINE, this::define))
                        .readsState()
                        .summary(
                                "Defines an aggregate of the values that agents report under a name, or changes its definition.")
                        .parameters(WITH, PUBLISH)
                        .responds(AggregateDefinitionDocument.class)
                        .writesEntries()
                        .problems(ProblemKind.AGGREGATE_KIND, ProblemKind.AGGREGATES),
                Route.get(AggregateRequests.PATH, this::get)
                        .readsState()
                        .summary("Returns the figures of an aggregate over all live agents.")
                        .parameters(
                                QUANTILES,
                                FRESH,
                                PROOF,
                                AGENT,
                                GatherParameters.GROUP,
                                GatherParameters.WITHIN,
                                GatherParameters.PARTIAL)
                        .responds(AggregateDocument.class)
                        .problems(ProblemKind.NOT_FOUND, ProblemKind.NOT_RUNNING, ProblemKind.PARTIAL),
                Route.get(AggregateRequests.PATH + "/watch", this::watch)
                        .readsState()
                        .summary("Watches the figures of an aggregate, as server-sent events.")
                        .parameters(QUANTILES, GatherParameters.PARTIAL)
                        .responds(new Route.Event(
                                AggregateWatches.EVENT,
                                "The current figures: at the start, and after each change. Partial ones are skipped without `partial`.",
                                AggregateDocument.class))
                        .problems(ProblemKind.NOT_FOUND, ProblemKind.WATCHERS),
                Route.delete(AggregateRequests.PATH, requests.measured(AggregateOperation.DELETE, this::delete))
                        .readsState()
                        .summary("Deletes the definition of an aggregate. Agents keep their values.")
                        .responds(AggregateDefinitionDocument.class)
                        .writesEntries()
                        .problems(ProblemKind.NOT_FOUND));
    }

    private ApiResponse list() {
        return ApiResponse.ok(new AggregatesDocument(new Definitions()
                .all(requests.node().view().state()).stream()
                        .map(AggregateDefinitionDocument::of)
                        .sorted(Comparator.comparing(AggregateDefinitionDocument::name))
                        .toList()));
    }

    private ApiResponse define(ApiRequest request) throws ApiException {
        Shape shape = AggregateRequests.parse(() -> Shape.parse(String.valueOf(request.text(WITH))));
        Definition next = new Definition(
                AggregateRequests.name(request), shape, request.choice(PUBLISH).equals("true"));
        synchronized (defining) {
            Definition last = requests.find(next.name());
            if (last == null
                    && !new Definitions().hasRoomFor(requests.node().view().state(), next.name())) {
                throw new ApiException(
                        ProblemKind.AGGREGATES,
                        "a swarm has at most " + Definitions.MAX + " aggregates; delete one first");
            }
            if (last != null && last.shape().equals(Shape.TEXT) != shape.equals(Shape.TEXT)) {
                throw new ApiException(
                        ProblemKind.AGGREGATE_KIND,
                        next.name() + " takes " + (shape.equals(Shape.TEXT) ? "numbers" : "texts")
                                + "; delete it first, or use another name");
            }
            ApiResponse response = ApiResponse.ok(AggregateDefinitionDocument.of(next));
            return response.wrote(
                    requests.entries().put(next.key().toArray(), next.value().toArray(), Scope.SWARM, Condition.NONE));
        }
    }

    private ApiResponse delete(ApiRequest request) throws ApiException {
        Definition definition = requests.definition(request);
        return ApiResponse.ok(AggregateDefinitionDocument.of(definition))
                .wrote(requests.entries().delete(definition.key().toArray(), Scope.SWARM, Condition.NONE));
    }

    private ApiResponse get(ApiRequest request) throws ApiException {
        boolean proof = request.choice(PROOF).equals("true") || request.text(AGENT) != null;
        GatherParameters.Total<AggregateDocument> total = () -> requests.measure(
                proof ? AggregateOperation.PROVE : AggregateOperation.READ,
                () -> read(request, proof),
                document -> Objects.requireNonNull(document.coverage()).partial());
        return ApiResponse.ok(GatherParameters.requireWhole(request, total, AggregateRoutes::whyPartial));
    }

    private static @Nullable String whyPartial(AggregateDocument aggregate) {
        CoverageDocument coverage = Objects.requireNonNull(aggregate.coverage());
        return coverage.partial() ? coverage.explanation() : null;
    }

    private AggregateDocument read(ApiRequest request, boolean proof) throws ApiException {
        Definition definition = requests.definition(request);
        List<Double> quantiles = quantiles(request, definition);
        GatherRequest gather = GatherRequest.of(request);
        boolean fresh = request.choice(FRESH).equals("true");
        return proof
                ? reader().prove(definition, quantiles, gather, request.text(AGENT))
                : reader().read(definition, quantiles, gather, fresh);
    }

    private ApiResponse watch(ApiRequest request) throws ApiException {
        Definition definition = requests.definition(request);
        return watches().watch(definition, quantiles(request, definition), GatherParameters.acceptsPart(request));
    }

    private static List<Double> quantiles(ApiRequest request, Definition definition) throws ApiException {
        List<String> parts = Stream.of(String.valueOf(request.text(QUANTILES)).split(",", -1))
                .map(String::strip)
                .toList();
        if (parts.size() > QUANTILES_MAX || !parts.stream().allMatch(FRACTION.asMatchPredicate())) {
            throw ApiException.badRequest(
                    "quantiles must be up to " + QUANTILES_MAX + " fractions from 0 to 1, such as 0.5,0.999");
        }
        List<Double> quantiles = parts.stream().map(Double::valueOf).toList();
        // generated clients send the default
        if (!definition.shape().equals(Shape.HISTOGRAM)
                && !Objects.equals(request.text(QUANTILES), QUANTILES.defaultValue())) {
            throw ApiException.badRequest(definition.name() + " has no quantiles; define it with a histogram");
        }
        return quantiles;
    }

    private synchronized AggregateReader reader() {
        if (reader == null) {
            reader = new AggregateReader(requests.node());
        }
        return reader;
    }

    private synchronized AggregateWatches watches() {
        if (watches == null) {
            watches = new AggregateWatches(requests, reader());
        }
        return watches;
    }
}
