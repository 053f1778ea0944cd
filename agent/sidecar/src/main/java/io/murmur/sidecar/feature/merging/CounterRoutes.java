package io.murmur.sidecar.feature.merging;

import io.murmur.crdt.MergingValues;
import io.murmur.crdt.ValueChange;
import io.murmur.crdt.ValueWriter;
import io.murmur.crdt.counter.AddOutcome;
import io.murmur.crdt.counter.Addition;
import io.murmur.crdt.counter.Counter;
import io.murmur.crdt.counter.CounterWriter;
import io.murmur.crdt.part.Part;
import io.murmur.crdt.part.PartKey;
import io.murmur.crdt.part.ValueKind;
import io.murmur.protocol.host.WriteRejection;
import io.murmur.protocol.state.Entry;
import io.murmur.schema.MurmurAttributes.MergingKind;
import io.murmur.schema.MurmurAttributes.MergingOutcome;
import io.murmur.sidecar.api.AgentCalls;
import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiRequest;
import io.murmur.sidecar.api.http.ApiResponse;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.api.http.JsonException;
import io.murmur.sidecar.api.http.LatestValueStream;
import io.murmur.sidecar.api.http.Parameter;
import io.murmur.sidecar.api.http.Problem;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.api.http.Route;
import io.murmur.sidecar.feature.merging.CounterDocuments.AddedDocument;
import io.murmur.sidecar.feature.merging.CounterDocuments.AdditionDocument;
import io.murmur.sidecar.feature.merging.CounterDocuments.CounterDocument;
import io.murmur.sidecar.feature.watch.Watches;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.host.node.View;
import io.murmur.sidecar.os.health.Trouble;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicLong;
import java.util.stream.Stream;

/** The routes of counters. */
public final class CounterRoutes implements Feature {
    private static final String PATH = "/v1/counters/{counter}";
    private static final int ID_BYTES_MAX = 256;
    private static final int PROOFS_MAX = 1_000;
    private static final long CLOSE_SECONDS = 5;

    /** How long a retry may have been under way, which its age omits. Clients give up after this time. */
    public static final Duration TRANSIT_MAX = Duration.ofSeconds(10);

    public static final Parameter AGE = Parameter.duration(
            "age",
            "For a retry with an `id`: the time since the first attempt. The agent refuses it if it may have lost that id.",
            Duration.ZERO,
            Duration.ofDays(365),
            null);

    private static final Parameter TTL = Parameter.duration(
            "ttl",
            "The counter expires after this time, from `1s` to `3650d`, unless an addition gives it a later deadline.",
            Duration.ofSeconds(1),
            Duration.ofDays(3_650),
            null);

    private final MergingRequests requests;
    private final Watches watches;
    private final Node node;

    /** The number of accepted additions, and how many of them are known to be in the view. */
    private final AtomicLong accepted = new AtomicLong();

    private final AtomicLong flushed = new AtomicLong();

    public CounterRoutes(MergingRequests requests, Watches watches) {
        this.requests = requests;
        this.watches = watches;
        this.node = requests.node();
    }

    @Override
    public List<Route> routes() {
        return List.of(
                requests.namesRoute("/v1/counters", ValueKind.COUNTER).readsState(),
                Route.get(PATH, this::get)
                        .readsState()
                        .summary("Reads a counter. An unused name has the value 0.")
                        .parameters(MergingRequests.PROOF)
                        .responds(CounterDocument.class)
                        .problems(ProblemKind.WRONG_KIND, ProblemKind.NOT_RUNNING),
                Route.post(PATH, this::add)
                        .readsState()
                        .summary("Adds a positive or negative amount to a counter.")
                        .parameters(Parameter.COPIES, Parameter.WITHIN, AGE, TTL)
                        .requestBody(AdditionDocument.class)
                        .responds(AddedDocument.class)
                        .writesEntries()
                        .problems(
                                ProblemKind.WRONG_KIND,
                                ProblemKind.OVERFLOW,
                                ProblemKind.ID_REUSED,
                                ProblemKind.COUNTER_EXPIRED,
                                ProblemKind.OUTCOME_UNKNOWN,
                                ProblemKind.COUNTERS),
                Route.delete(PATH, this::delete)
                        .readsState()
                        .summary("Deletes the additions to a counter that this agent has, and frees its name.")
                        .parameters(Parameter.COPIES, Parameter.WITHIN)
                        .responds(CounterDocument.class)
                        .writesEntries()
                        .problems(ProblemKind.WRONG_KIND),
                Route.get(PATH + "/watch", this::watch)
                        .readsState()
                        .summary("Watches a counter, as server-sent events.")
                        .responds(new Route.Event(
                                "value", "The current value, and then each new one.", CounterDocument.class))
                        .problems(ProblemKind.WATCHERS, ProblemKind.WRONG_KIND, ProblemKind.NOT_RUNNING));
    }

    private ApiResponse get(ApiRequest request) throws ApiException {
        String name = MergingRequests.name(request);
        boolean proof = MergingRequests.wantsProof(request);
        View view = currentView(name);
        Counter counter = Counter.read(view.parts(), name);
        List<Part> proved = counter.parts().stream().limit(PROOFS_MAX).toList();
        return ApiResponse.ok(CounterDocument.of(name, counter, proof ? MergingRequests.proofs(view, proved) : null));
    }

    /** Responds with the counter as it was. The number of batches is fixed, because additions may continue. */
    private ApiResponse delete(ApiRequest request) throws ApiException {
        String name = MergingRequests.name(request);
        int copies = request.number(Parameter.COPIES);
        Duration within = request.duration(Parameter.WITHIN);
        Counter counter = Counter.read(currentView(name).parts(), name);
        List<Entry> tombstones = new ArrayList<>();
        try {
            for (long left = counter.inOrderOfDeletion().count(); left > 0; left -= ValueWriter.DELETIONS_MAX) {
                tombstones.addAll(requests.write(new ValueChange.DeleteCounter(name)));
            }
            for (Entry tombstone : tombstones) {
                requests.entries().awaitCopies(tombstone, copies, within);
            }
            return ApiResponse.ok(CounterDocument.of(name, counter, null)).wrote(List.of(name));
        } catch (ApiException e) {
            if (tombstones.isEmpty()) {
                throw e;
            }
            return ApiResponse.problem(e.problem()).wrote(List.of(name));
        }
    }

    private ApiResponse watch(ApiRequest request) throws ApiException {
        String name = MergingRequests.name(request);
        currentView(name);
        return watches.latest("value", MergingRequests.interest(ValueKind.COUNTER, name), () -> {
            Counter counter = Counter.read(node.view().parts(), name);
            return new LatestValueStream.Snapshot(CounterDocument.of(name, counter, null), counter.total());
        });
    }

    /** Returns a view with every addition that this agent has acknowledged. */
    private View currentView(String name) throws ApiException {
        long wanted = accepted.get();
        if (flushed.get() < wanted) {
            AgentCalls.await(node.flush());
            flushed.accumulateAndGet(wanted, Math::max);
        }
        return requests.view(ValueKind.COUNTER, name);
    }

    private ApiResponse add(ApiRequest request) throws ApiException {
        String name = MergingRequests.name(request);
        AdditionDocument addition = addition(request.body());
        int copies = request.number(Parameter.COPIES);
        Duration within = request.duration(Parameter.WITHIN);
        long ttlMillis = request.text(TTL) == null ? 0 : request.duration(TTL).toMillis();
        AddedDocument added =
                add(name, new Addition(addition.amount(), addition.id(), firstNanos(request, addition), ttlMillis));
        try {
            if (node.durability().waits()) {
                AgentCalls.await(node.synced());
            } else {
                accepted.incrementAndGet();
            }
            if (copies > 1) {
                awaitCopies(name, copies, within);
            }
            return ApiResponse.ok(added).wrote(List.of(name));
        } catch (ApiException e) {
            return ApiResponse.problem(e.problem()).wrote(List.of(name));
        }
    }

    /** Returns a time before the first attempt of a retry, or the end of time for a first attempt. */
    private long firstNanos(ApiRequest request, AdditionDocument addition) throws ApiException {
        if (request.text(AGE) == null) {
            return Long.MAX_VALUE;
        }
        if (addition.id() == null) {
            throw ApiException.badRequest("a retry with an age needs the id of its first attempt");
        }
        return node.nowNanos() - request.duration(AGE).plus(TRANSIT_MAX).toNanos();
    }

    private static AdditionDocument addition(byte[] body) throws ApiException {
        try {
            AdditionDocument addition = Json.readStrictly(body, AdditionDocument.class);
            if (addition.amount() == null) { // binding leaves a missing field null
                throw ApiException.badRequest("the body needs an amount, as in {\"amount\": 1}");
            }
            String id = addition.id();
            if (id != null && (id.isEmpty() || id.getBytes(StandardCharsets.UTF_8).length > ID_BYTES_MAX)) {
                throw ApiException.badRequest("an id must have 1 to " + ID_BYTES_MAX + " bytes");
            }
            return addition;
        } catch (JsonException e) {
            throw ApiException.badRequest(String.valueOf(e.getMessage()));
        }
    }

    private AddedDocument add(String name, Addition addition) throws ApiException {
        MergingOutcome result = MergingOutcome.REFUSED;
        try {
            AgentCalls.requireAdmitted(node);
            AddedDocument added = document(
                    name,
                    AgentCalls.await(node.write(
                            PartKey.of(ValueKind.COUNTER, name, new byte[0]),
                            1,
                            0,
                            (agent, now) -> MergingValues.of(agent).add(agent, now, name, addition))));
            result = MergingOutcome.APPLIED;
            return added;
        } finally {
            requests.signals().merged(MergingKind.COUNTER, result);
        }
    }

    private AddedDocument document(String name, AddOutcome outcome) throws ApiException {
        return switch (outcome) {
            case AddOutcome.Added added -> new AddedDocument(name, added.total().sum(), false);
            case AddOutcome.Repeated repeated ->
                new AddedDocument(name, repeated.total().sum(), true);
            case AddOutcome.IdReused(long amount) ->
                throw new ApiException(ProblemKind.ID_REUSED, "this id has already added " + amount + " to " + name);
            case AddOutcome.Unknown _ ->
                throw new ApiException(
                        ProblemKind.OUTCOME_UNKNOWN,
                        "this retry added nothing to " + name
                                + ", because the agent no longer knows whether the first attempt counted");
            case AddOutcome.Expired _ ->
                throw new ApiException(
                        ProblemKind.COUNTER_EXPIRED,
                        "nothing was added to " + name + "; retry in a minute, or delete it to start again at once");
            case AddOutcome.WrongKind(ValueKind actual) ->
                throw MergingRequests.wrongKind(ValueKind.COUNTER, name, actual);
            case AddOutcome.Exceeded(AddOutcome.Limit limit) -> throw new ApiException(exceeded(name, limit));
            case AddOutcome.Rejected(WriteRejection reason) ->
                throw new ApiException(AgentCalls.problemFor(node, reason));
        };
    }

    private static Problem exceeded(String name, AddOutcome.Limit limit) {
        return switch (limit) {
            case RANGE -> Problem.of(ProblemKind.OVERFLOW, name + " would leave the range of a signed 64-bit integer");
            case COUNTERS ->
                Problem.of(ProblemKind.COUNTERS, "the swarm already has " + CounterWriter.COUNTERS_MAX + " counters");
            case SHARES ->
                Problem.of(
                        ProblemKind.COUNTERS,
                        name + " already has " + CounterWriter.SHARES_MAX + " writers in this period");
        };
    }

    /** Waits for all parts by this agent, because a repeated addition may be in a share of an earlier run. */
    private void awaitCopies(String name, int copies, Duration within) throws ApiException {
        Counter counter = Counter.read(currentView(name).parts(), name);
        for (Part part : Stream.concat(counter.parts().stream(), Stream.ofNullable(counter.deadline()))
                .toList()) {
            if (part.entry().owner() == node.self().id()) {
                requests.entries().awaitCopies(part.entry(), copies, within);
            }
        }
    }

    /** Warns before new counters are refused. */
    @Override
    public void tick() {
        int count = node.view().parts().count(ValueKind.COUNTER);
        if (count < CounterWriter.COUNTERS_MAX * 0.9) {
            node.troubles().clear(Trouble.COUNTERS, "the swarm has room for counters again");
            return;
        }
        String state = count < CounterWriter.COUNTERS_MAX ? "nearly all" : "all";
        node.troubles()
                .raise(
                        Trouble.COUNTERS,
                        "the swarm has " + state + " of its " + CounterWriter.COUNTERS_MAX + " counters: list them with"
                                + " `murmur counter`, delete unused ones, and give short-lived ones a TTL");
    }

    /** Puts the last additions into the state that the agent saves when it stops. */
    @Override
    public void close() {
        if (flushed.get() < accepted.get() && node.running()) {
            node.flush().orTimeout(CLOSE_SECONDS, TimeUnit.SECONDS).join();
        }
    }
}
