package io.murmur.sidecar.feature.call;

import static io.murmur.sidecar.api.http.ProblemKind.BAD_REQUEST;
import static io.murmur.sidecar.api.http.ProblemKind.CALLEE_BUSY;
import static io.murmur.sidecar.api.http.ProblemKind.CALLEE_UNREACHABLE;
import static io.murmur.sidecar.api.http.ProblemKind.CALLS;
import static io.murmur.sidecar.api.http.ProblemKind.CALL_ENDED;
import static io.murmur.sidecar.api.http.ProblemKind.CALL_FAILED;
import static io.murmur.sidecar.api.http.ProblemKind.CALL_TIMEOUT;
import static io.murmur.sidecar.api.http.ProblemKind.IDENTITY;
import static io.murmur.sidecar.api.http.ProblemKind.LEAVING;
import static io.murmur.sidecar.api.http.ProblemKind.NOT_ADMITTED;
import static io.murmur.sidecar.api.http.ProblemKind.NOT_FOUND;
import static io.murmur.sidecar.api.http.ProblemKind.NOT_RUNNING;
import static io.murmur.sidecar.api.http.ProblemKind.NO_INSTANCE;
import static io.murmur.sidecar.api.http.ProblemKind.OUTCOME_UNKNOWN;
import static io.murmur.sidecar.api.http.ProblemKind.PARTIAL;
import static io.murmur.sidecar.api.http.ProblemKind.SERVICES;
import static io.murmur.sidecar.api.http.ProblemKind.UNKNOWN_AGENT;
import static io.murmur.sidecar.api.http.ProblemKind.WATCHERS;

import io.murmur.config.Tags;
import io.murmur.protocol.call.CallOutcome;
import io.murmur.protocol.call.StreamPart;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.AgentCalls;
import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.api.gather.GatherParameters;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiRequest;
import io.murmur.sidecar.api.http.ApiResponse;
import io.murmur.sidecar.api.http.Encodings;
import io.murmur.sidecar.api.http.FrameChannel;
import io.murmur.sidecar.api.http.Pace;
import io.murmur.sidecar.api.http.Parameter;
import io.murmur.sidecar.api.http.Problem;
import io.murmur.sidecar.api.http.ProblemKind;
import io.murmur.sidecar.api.http.Route;
import io.murmur.sidecar.feature.call.CallDocuments.CallEndDocument;
import io.murmur.sidecar.feature.call.CallDocuments.CancelledCallDocument;
import io.murmur.sidecar.feature.call.CallDocuments.IncomingCallDocument;
import io.murmur.sidecar.feature.call.CallDocuments.PartDocument;
import io.murmur.sidecar.feature.call.CallDocuments.WorkerDocument;
import io.murmur.sidecar.feature.call.OpenCalls.Response;
import io.murmur.sidecar.feature.call.Workers.Attachment;
import io.murmur.sidecar.feature.service.RegistrationException;
import io.murmur.sidecar.feature.service.RegistrationException.Reason;
import io.murmur.sidecar.feature.service.Registrations;
import io.murmur.sidecar.feature.service.Services;
import io.murmur.sidecar.host.node.Node;
import io.murmur.sidecar.trust.access.AccessRole;
import io.murmur.telemetry.FeatureSignals;
import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.util.List;
import java.util.Objects;
import java.util.concurrent.CancellationException;
import java.util.concurrent.CompletableFuture;
import java.util.concurrent.ExecutionException;
import java.util.concurrent.Semaphore;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.TimeoutException;

/** The routes through which applications make calls and serve them. */
public final class CallRoutes implements Feature {
    private static final Parameter CONCURRENCY = new Parameter(
            "concurrency",
            false,
            "How many calls the worker takes at once. Further ones go to other instances.",
            new Parameter.Range(1, Workers.CONCURRENCY_MAX),
            "1");
    private static final Parameter TAG =
            Parameter.query("tag", "A tag of the worker's instance, such as `skills=search,code`. May be repeated.");
    public static final Parameter SERVE = Parameter.query("serve", "Makes the client a worker of this service.");
    private static final Parameter FAILED =
            Parameter.flag("failed", "Whether the call failed. The body is then the message, up to 4 KiB.");

    /** Half of a listener's. The others stay free for responses, heartbeats of locks and health checks. */
    private static final int CONNECTIONS_MAX = 512;

    private static final Parameter DECLINED = Parameter.flag(
            "declined", "Whether the worker has done nothing with the call, which may then go to another instance.");

    private static final Parameter PART = new Parameter(
            "part",
            false,
            "Makes the body the part with this index, from 0. The request returns when the next may follow, and may be repeated. One without `part` ends the response.",
            new Parameter.Range(0, Integer.MAX_VALUE),
            null);

    private static final List<String> CONTEXT = List.of("traceparent", "tracestate", "baggage");

    private final Semaphore connections = new Semaphore(CONNECTIONS_MAX);
    private final Node node;
    private final CallCommands commands;
    private final ResponseGate longResponses;
    private final OpenCalls calls;
    private final Workers workers;
    private final FeatureSignals signals;

    private CallRoutes(Node node, OpenCalls calls, Workers workers, FeatureSignals signals) {
        this.node = node;
        this.commands = new CallCommands(node);
        this.longResponses = new ResponseGate(commands);
        this.calls = calls;
        this.workers = workers;
        this.signals = signals;
    }

    /** Starts the feature. {@code calls} and {@code workers} must have observed the agent since it started. */
    public static CallRoutes start(
            Node node,
            Services services,
            Registrations registrations,
            OpenCalls calls,
            Workers workers,
            FeatureSignals signals) {
        CallRoutes routes = new CallRoutes(node, calls, workers, signals);
        calls.start(node, routes.commands, new Callees(node, services));
        workers.start(routes.commands, registrations, signals);
        return routes;
    }

    @Override
    public List<Route> routes() {
        return List.of(
                calling(Route.post("/v1/calls", request -> call(request, false)))
                        .summary(
                                "Calls an agent or a service, and returns the response. `Murmur-Agent-Id` and"
                                        + " `Murmur-Agent-Name` (percent-encoded) identify the callee. A disconnect cancels the call.")
                        .responds(200, "application/octet-stream", null),
                calling(Route.post("/v1/call-streams", request -> call(request, true)))
                        .summary(
                                "Makes a call, and streams its response as server-sent events. A disconnect cancels the call.")
                        .responds(
                                new Route.Event("part", "The next part.", PartDocument.class),
                                new Route.Event(
                                        "end",
                                        "The response is complete. Without this event, it is not.",
                                        CallEndDocument.class),
                                new Route.Event("error", "The call has failed.", Problem.class)),
                Route.get("/v1/calls/{service}", this::serve)
                        .role(AccessRole.WRITE)
                        .summary(
                                "Serves calls as an instance of a service, until the stream of server-sent events ends.")
                        .parameters(CONCURRENCY, TAG)
                        .responds(
                                new Route.Event("ready", "The worker takes calls.", WorkerDocument.class),
                                new Route.Event("call", "A call awaits its response.", IncomingCallDocument.class),
                                new Route.Event(
                                        "cancel",
                                        "The call should stop. It counts against `concurrency` until it has a response.",
                                        CancelledCallDocument.class),
                                new Route.Event(
                                        "move",
                                        "The worker's job moves to another gateway, and this stream ends after its calls. See the frame `move`.",
                                        WorkerDocument.class))
                        .problems(WATCHERS, SERVICES),
                Route.post("/v1/call-responses/{id}", this::respond)
                        .summary("Responds to a received call. The body is the response, up to 1 MiB.")
                        .parameters(FAILED, DECLINED, PART)
                        .binaryRequestBody()
                        .responds(204, "", null)
                        .problems(CALL_ENDED),
                Route.delete("/v1/workers/{id}", this::drainWorker)
                        .summary(
                                "Gives a worker no more calls, and ends its stream when it has responded to the others.")
                        .responds(204, "", null)
                        .problems(NOT_FOUND),
                Route.post("/v1/call-channels", this::openChannel)
                        .summary("Upgrades the connection to `" + FrameChannel.PROTOCOL
                                + "`, which carries many calls at once.")
                        .parameters(SERVE, CONCURRENCY, TAG)
                        .responds(101, "", null)
                        .problems(WATCHERS, SERVICES));
    }

    private static Route calling(Route route) {
        return route.parameters(CallSpec.PARAMETERS.toArray(Parameter[]::new))
                .binaryRequestBody()
                .problems(UNKNOWN_AGENT, NO_INSTANCE, CALLEE_BUSY, CALLEE_UNREACHABLE, CALLS)
                .problems(CALL_FAILED, CALL_TIMEOUT, OUTCOME_UNKNOWN, PARTIAL, NOT_ADMITTED, NOT_RUNNING)
                .problems(IDENTITY, LEAVING, ProblemKind.INCOMPLETE, ProblemKind.JOINING);
    }

    private ApiResponse call(ApiRequest request, boolean streams) throws ApiException {
        CallSpec spec = CallSpec.of(request, index -> request.header(CONTEXT.get(index)), Bytes.of(request.takeBody()));
        // A team has limits of its own, and must not take the places of others.
        int places = request.caller().hasTeam() ? 0 : 1;
        if (!connections.tryAcquire(places)) {
            throw new ApiException(CALLS, CONNECTIONS_MAX + " requests are waiting for their calls");
        }
        ResponseEvents events = null;
        try {
            if (!streams) {
                return awaitCall(request, spec);
            }
            events = new ResponseEvents(
                    calls, spec, signals.causedByRequest(), heartbeatNanos(), () -> connections.release(places));
            return events.awaitResponse(request);
        } finally {
            if (events == null) {
                connections.release(places);
            }
        }
    }

    private ApiResponse awaitCall(ApiRequest request, CallSpec spec) throws ApiException {
        CompletableFuture<Response> result = calls.call(spec, signals.causedByRequest(), null).result;
        var _ = request.disconnected().thenRun(() -> result.cancel(false));
        try {
            Response response = result.get(spec.timeout().toSeconds() + AgentCalls.TIMEOUT_SECONDS, TimeUnit.SECONDS);
            String name = URLEncoder.encode(response.agentName(), StandardCharsets.UTF_8);
            return ApiResponse.bytes(response.body().toArray())
                    .withHeader("Murmur-Agent-Id", Encodings.hex(response.agent()))
                    .withHeader("Murmur-Agent-Name", name.replace("+", "%20"));
        } catch (ExecutionException e) {
            return ApiResponse.failedCall(OpenCalls.problem(Objects.requireNonNull(e.getCause())));
        } catch (CancellationException | TimeoutException | InterruptedException e) {
            result.cancel(false);
            Problem unknown = Problem.of(OUTCOME_UNKNOWN, "the call is cancelled, and may have run");
            return e instanceof CancellationException ? ApiResponse.failedCall(unknown) : ApiResponse.problem(unknown);
        }
    }

    private ApiResponse serve(ApiRequest request) throws ApiException {
        return ApiResponse.stream(new WorkerStream(attach(request, request.keyText()), heartbeatNanos()));
    }

    private ApiResponse openChannel(ApiRequest request) throws ApiException {
        if (!FrameChannel.PROTOCOL.equals(request.header("Upgrade"))) {
            throw ApiException.badRequest("send the header Upgrade: " + FrameChannel.PROTOCOL);
        }
        String service = request.text(SERVE);
        Attachment attachment = service == null ? null : attach(request, service);
        return ApiResponse.upgrade(new CallChannel(request, calls, workers, signals, attachment, heartbeatNanos()));
    }

    private Attachment attach(ApiRequest request, String service) throws ApiException {
        if (!request.caller().mayServe(service)) {
            throw request.beyondLimits("serve " + service);
        }
        try {
            for (String tag : request.all(TAG)) {
                if (Tags.parse(tag).values().size() > 1) {
                    throw ApiException.badRequest("a tag's value cannot have an equals sign after a comma: " + tag);
                }
            }
            Tags tags = Tags.parse(Tags.join(request.all(TAG)));
            Attachment worker = workers.attach(
                    service,
                    tags.values(),
                    request.number(CONCURRENCY),
                    request.caller().team());
            worker.tokenName = request.caller().name();
            return worker;
        } catch (RegistrationException | IllegalArgumentException e) {
            boolean full = e instanceof RegistrationException refused && refused.reason() == Reason.LIMIT;
            Pace pace = request.pace();
            if (full && pace != null) {
                throw pace.refuse(ProblemKind.TEAM_LIMIT, String.valueOf(e.getMessage()));
            }
            throw new ApiException(full ? SERVICES : BAD_REQUEST, String.valueOf(e.getMessage()));
        }
    }

    private ApiResponse respond(ApiRequest request) throws ApiException {
        CallSpec.requireSize(request.body().length);
        CallOutcome ran = request.choice(FAILED).equals("true") ? CallOutcome.FAILED : CallOutcome.OK;
        CallOutcome outcome = request.choice(DECLINED).equals("true") ? CallOutcome.BUSY : ran;
        if (request.sent(PART) != null) {
            if (outcome != CallOutcome.OK) {
                throw ApiException.badRequest("part cannot go with failed or declined");
            }
            return emit(request);
        }
        long call = id(request);
        if (!longResponses.send(
                request.body().length,
                () -> workers.respond(request.caller(), call, outcome, Bytes.of(request.body())))) {
            throw new ApiException(CALL_ENDED, "respond once, while the worker's stream is open");
        }
        return ApiResponse.noContent();
    }

    private ApiResponse emit(ApiRequest request) throws ApiException {
        CompletableFuture<Boolean> room = workers.emitAt(
                        request.caller(),
                        id(request),
                        request.number(PART),
                        new StreamPart(Bytes.of(request.body()), false))
                .copy();
        if (!room.isDone()) {
            var _ = request.disconnected().thenRun(() -> room.complete(false));
        }
        if (!room.join()) {
            throw new ApiException(CALL_ENDED, "nobody reads further parts; end the response, to free its place");
        }
        return ApiResponse.noContent();
    }

    private ApiResponse drainWorker(ApiRequest request) throws ApiException {
        Attachment worker = workers.find(id(request));
        if (worker == null || !worker.isOpenTo(request.caller())) {
            throw new ApiException(Problem.notFound("no worker has the id " + request.keyText()));
        }
        worker.drain();
        return ApiResponse.noContent();
    }

    private static long id(ApiRequest request) throws ApiException {
        return GatherParameters.id(request.keyText()).orElse(0);
    }

    private long heartbeatNanos() {
        return node.config().api().heartbeat().nanos();
    }

    @Override
    public void drain() {
        new CallDrain(node, calls, workers).run();
    }
}
