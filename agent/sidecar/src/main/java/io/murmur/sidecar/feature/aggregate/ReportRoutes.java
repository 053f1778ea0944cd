package io.murmur.sidecar.feature.aggregate;

import io.murmur.config.text.TextFile;
import io.murmur.hierarchical.query.aggregate.Definition;
import io.murmur.hierarchical.query.summary.Reading;
import io.murmur.hierarchical.query.summary.Shape;
import io.murmur.protocol.agent.Outcome;
import io.murmur.schema.MurmurAttributes.AggregateOperation;
import io.murmur.sidecar.api.AgentCalls;
import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiRequest;
import io.murmur.sidecar.api.http.ApiResponse;
import io.murmur.sidecar.api.http.Parameter;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.api.http.Route;
import io.murmur.sidecar.feature.aggregate.AggregateDocuments.ReportedValueDocument;
import io.murmur.sidecar.feature.aggregate.AggregateDocuments.ReportedValuesDocument;
import io.murmur.sidecar.feature.application.Applications;
import io.murmur.sidecar.feature.kv.Entries;
import io.murmur.sidecar.host.node.Node;
import io.murmur.telemetry.FeatureSignals;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.CompletableFuture;
import org.jspecify.annotations.Nullable;

/** The routes for the values that this agent reports. A value needs no definition, so it can precede one. */
public final class ReportRoutes implements Feature {
    private static final Parameter TEXT = Parameter.flag(
            "text", "Whether the body is a text of up to 1,024 bytes, for a distinct count, rather than a number.");

    /** An agent that reports nothing only looks for an earlier run's entry, which gossip may bring back. */
    private static final int IDLE_TICKS = 5;

    private final AggregateRequests requests;
    private final OwnReadings own;
    private final Applications applications;
    private long ticks;

    public ReportRoutes(Node node, Entries entries, Applications applications, FeatureSignals signals) {
        this.requests = new AggregateRequests(node, entries, signals);
        this.applications = applications;
        this.own = new OwnReadings(node);
        var _ = own.publish(); // at once, because the store may have the values of an earlier run
    }

    public OwnReadings readings() {
        return own;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                Route.get("/v1/reports", _ -> document())
                        .summary("Returns the values that this agent reports.")
                        .responds(ReportedValuesDocument.class),
                Route.put(AggregateRequests.PATH + "/value", requests.measured(AggregateOperation.REPORT, this::report))
                        .summary(
                                "Reports the decimal number in the body as this agent's value, until it is withdrawn or the agent stops.")
                        .parameters(TEXT, Applications.APPLICATION)
                        .binaryRequestBody()
                        .responds(ReportedValuesDocument.class)
                        .writesEntries()
                        .problems(ProblemKind.AGGREGATE_KIND, ProblemKind.AGGREGATES, ProblemKind.NO_APPLICATION),
                Route.delete(
                                AggregateRequests.PATH + "/value",
                                requests.measured(AggregateOperation.WITHDRAW, this::withdraw))
                        .summary("Withdraws this agent's value, if it has one.")
                        .responds(ReportedValuesDocument.class)
                        .writesEntries());
    }

    private ApiResponse report(ApiRequest request) throws ApiException {
        String name = AggregateRequests.name(request);
        boolean text = request.choice(TEXT).equals("true");
        String body = TextFile.withoutMark(AggregateRequests.text(request.body(), "a value"))
                .strip();
        Definition definition = requests.find(name);
        if (definition != null && definition.shape().equals(Shape.TEXT) != text) {
            throw new ApiException(
                    ProblemKind.AGGREGATE_KIND,
                    name + (text ? " takes numbers, not texts" : " takes texts; use --text, or text=true"));
        }
        Reading reading = AggregateRequests.parse(() -> text ? Reading.ofText(body) : Reading.parse(body));
        AgentCalls.requireAdmitted(requests.node());
        return set(request, name, reading);
    }

    private ApiResponse withdraw(ApiRequest request) throws ApiException {
        return set(request, AggregateRequests.name(request), null);
    }

    private ApiResponse set(ApiRequest request, String name, @Nullable Reading reading) throws ApiException {
        requests.entries()
                .awaitWrite(applications.write(
                        request.text(Applications.APPLICATION),
                        "the report " + name,
                        () -> setting(name, own.current().byName().get(name)),
                        setting(name, reading)));
        return document();
    }

    private Applications.Write<CompletableFuture<@Nullable Outcome>> setting(String name, @Nullable Reading reading) {
        return () -> reading == null ? own.withdraw(name) : own.report(name, reading);
    }

    private ApiResponse document() {
        List<ReportedValueDocument> values = new ArrayList<>();
        own.current()
                .byName()
                .forEach((name, reading) -> values.add(
                        new ReportedValueDocument(name, reading.text() ? null : Reading.decimal(reading.value()))));
        return ApiResponse.ok(new ReportedValuesDocument(values));
    }

    @Override
    public void tick() {
        if (ticks++ % IDLE_TICKS == 0 || own.isUsed()) {
            var _ = own.publish();
        }
    }
}
