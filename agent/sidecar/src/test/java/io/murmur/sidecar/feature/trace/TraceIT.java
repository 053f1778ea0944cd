package io.murmur.sidecar.feature.trace;

import static io.murmur.sidecar.api.http.Requests.assertProblem;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.murmur.protocol.testing.Eventually;
import io.murmur.protocol.testing.Ports;
import io.murmur.sidecar.api.http.Events;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.feature.ledger.LocalLedger;
import io.murmur.sidecar.feature.trace.TraceDocuments.GapDocument;
import io.murmur.sidecar.feature.trace.TraceDocuments.RecentTracesDocument;
import io.murmur.sidecar.feature.trace.TraceDocuments.SpanRowDocument;
import io.murmur.sidecar.feature.trace.TraceDocuments.WaterfallDocument;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.CommandRun;
import io.murmur.sidecar.testing.TestSwarm;
import io.murmur.sidecar.trust.access.AccessRole;
import io.murmur.sidecar.trust.access.Tokens;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collections;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.Set;
import java.util.concurrent.Callable;
import java.util.concurrent.ExecutorService;
import java.util.concurrent.Executors;
import java.util.concurrent.Future;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.IntStream;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Tag;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** Agents without telemetry settings show the traces of their requests. */
@Timeout(60)
class TraceIT {

    private static final String TRACE = "4bf92f3577b34da6a3ce929d0e0e4736";
    private static final String PARENT = "00-" + TRACE + "-00f067aa0ba902b7-01";
    private static final String WORKERS = """
            events:
              handlers:
                - {on: call, name: slow, run: [sleep, '0.6']}
                - {on: query, name: slow, run: [sleep, '0.6']}
                - {on: call, name: context, run: [sh, -c, 'printf %s $TRACEPARENT']}
            """;

    private final TestSwarm swarm = new TestSwarm();

    @AfterEach
    void stop() {
        swarm.close();
    }

    private void start(String... settings) {
        Stream.of(settings).forEach(swarm::start);
        swarm.awaitMembers();
    }

    private static HttpResponse<String> send(Sidecar agent, String method, String path, String... headers)
            throws Exception {
        Requests api = Requests.to(agent);
        return api.send(api.request(path)
                .headers(headers)
                .method(method, BodyPublishers.ofString(method.equals("GET") ? "" : "value")));
    }

    private static WaterfallDocument waterfall(Sidecar agent, String query) throws Exception {
        HttpResponse<String> response = Requests.to(agent).get("/v1/traces/" + TRACE + "/waterfall" + query);
        assertEquals(200, response.statusCode(), response.body());
        return Json.read(response.body(), WaterfallDocument.class);
    }

    private static void assertHas(String pattern, String text) {
        assertTrue(Pattern.compile(pattern, Pattern.MULTILINE).matcher(text).find(), text);
    }

    private static List<String> gaps(WaterfallDocument trace) {
        return trace.gaps().stream().map(GapDocument::text).toList();
    }

    @Test
    void aWriteIsTracedToEveryAgentOfATree() {
        swarm.startTree(5, "{}");

        CommandRun put = swarm.at(0, "put", "greeting", "hello", "--trace");

        assertHas("\\Agreeting written, version [0-9.]+\n\\z", put.expect(0));
        assertHas("^agent-0 +PUT /v1/entries/greeting .*\n└─ agent-0 +create greeting ", put.err());
        IntStream.range(1, 5).forEach(agent -> assertHas("─ agent-" + agent + " +process ", put.err()));
        assertHas("another group", put.err());
        assertHas("spans at 5 of 5 agents.*\n(Trace|For all spans: murmur trace) \\p{XDigit}{32}", put.err());
    }

    @Test
    void aFailedRequestShowsItsTraceAndKeepsItsExitCode() {
        start("{}");

        CommandRun traced = swarm.at(0, "get", "absent", "--trace");

        CommandRun plain = swarm.at(0, "get", "absent");
        assertTrue(traced.expectError(plain.code()).startsWith(plain.err()), traced.err());
        assertHas("GET /v1/entries/absent .* status 404", traced.err());
    }

    @Test
    void manyCommandsAtOnceAllShowTheirTraces() throws Exception {
        start("{}");

        try (ExecutorService threads = Executors.newVirtualThreadPerTaskExecutor()) {
            Callable<CommandRun> add =
                    () -> CommandRun.of("counter", "--trace", "add", "jobs", "--api=" + CommandRun.api(swarm.agent(0)));
            for (Future<CommandRun> run : threads.invokeAll(Collections.nCopies(8, add))) {
                assertHas("create jobs", run.get().err());
            }
        }
    }

    @Test
    void aLargeBatchSaysThatOnlyItsFirstEntriesAreTraced() throws Exception {
        start("{}", "{}");
        Requests api = Requests.to(swarm.agent(0));
        String changes = IntStream.range(0, 40)
                .mapToObj("{\"key\": \"k%d\", \"value\": \"v\"}"::formatted)
                .collect(Collectors.joining(","));

        api.send(api.request("/v1/entries")
                .header("traceparent", PARENT)
                .POST(BodyPublishers.ofString("{\"changes\": [" + changes + "]}")));

        assertEquals(
                List.of("Only the first 32 entries of a request are traced."),
                gaps(waterfall(swarm.agent(0), "?settle=true")));
        assertHas("process a write of agent-0$", swarm.at(1, "trace").expect(0));
    }

    @Test
    void theTracePointsToASlowWorker() throws Exception {
        start("events: {handlers: [{on: query, name: slow, run: [echo]}]}", WORKERS);
        Eventually.until(() -> swarm.at(0, "call", "context", "").code() == 0);

        assertHas(
                "Slowest step: \\d{3,} ms in call slow at agent-1\\.",
                swarm.at(0, "call", "slow", "", "--trace").err());
        assertHas(
                "Slowest step: \\d{3,} ms in \\w+.* at agent-1\\.",
                swarm.at(0, "query", "slow", "--trace").err());
    }

    /** Its backend lacks the agents' spans, so a worker or a watcher below one of them would be an orphan. */
    @Test
    void anApplicationsTraceIsFetchedFromAnyAgentAndKeepsItsParents() throws Exception {
        start("{}", WORKERS, "{}");
        Eventually.until(() -> swarm.at(0, "call", "context", "").code() == 0);

        assertEquals(
                PARENT,
                send(swarm.agent(0), "POST", "/v1/calls?service=context", "traceparent", PARENT)
                        .body());

        List<SpanRowDocument> rows =
                Eventually.read(() -> waterfall(swarm.agent(2), "").rows(), all -> all.size() == 3);
        assertEquals(
                List.of("0 agent-0 POST /v1/calls", "1 agent-0 call", "2 agent-1 call"),
                rows.stream()
                        .map(row -> row.depth() + " " + row.agent() + " " + row.name())
                        .toList());
        assertHas(
                "^" + TRACE + " .* POST /v1/calls .*context$",
                swarm.at(0, "trace").expect(0));
        assertHas("Trace " + TRACE, swarm.at(1, "trace", PARENT).expect(0));
        try (Events watch = Requests.to(swarm.agent(2)).events("/v1/watch", null)) {
            assertEquals("ready", watch.next().name());
            send(swarm.agent(0), "PUT", "/v1/entries/key", "traceparent", PARENT);
            assertFalse(watch.next("change", Map.class).containsKey("traceparent"));
        }
    }

    @Test
    void aWorkerContinuesTheTraceOfACommand() throws Exception {
        start("{}", WORKERS);
        Eventually.until(() -> swarm.at(0, "call", "context", "").code() == 0);

        String response =
                swarm.at(0, "call", "context", "", "--trace", "--json").expect(0);
        String context = new ObjectMapper().readTree(response).path("body").asText();

        String otlp = swarm.at(0, "trace", context, "--json").expect(0);
        JsonNode served = new ObjectMapper()
                .readTree(otlp).findParents("spanId").stream()
                        .filter(span -> span.path("spanId").asText().equals(context.substring(36, 52)))
                        .findFirst()
                        .orElseThrow();
        assertEquals(
                "call 2",
                served.path("name").asText() + " " + served.path("kind").asInt());
    }

    @Test
    void aTraceNamesTheAgentsThatItLacks() throws Exception {
        start("{}", "telemetry: {traceBuffer: 0}", "telemetry: {traceBuffer: 1}", "{}");
        send(swarm.agent(0), "PUT", "/v1/entries/key", "traceparent", PARENT);
        swarm.awaitConvergence();
        swarm.stop(swarm.agent(3));

        List<String> gaps = gaps(waterfall(swarm.agent(0), "?within=1s"));

        assertHas("^(agent-3 did not respond|Dead members were not asked: agent-3)\\.$", gaps.getFirst());
        assertEquals(
                List.of(
                        "No spans are kept by agent-1: telemetry.traceBuffer is 0.",
                        "agent-2 may have evicted spans of this trace."),
                gaps.subList(1, gaps.size()));
        CommandRun json = swarm.at(0, "trace", TRACE, "--json");
        assertEquals(
                Set.of("resourceSpans"), Json.read(json.expect(0), Map.class).keySet());
        assertHas("^murmur: No spans are kept by agent-1", json.err());
        assertHas(
                "\\Amurmur: cannot show the trace \\w+: .*telemetry.traceBuffer is 0\n\\z",
                swarm.at(1, "put", "a", "b", "--trace").err());
    }

    @Test
    void aTraceNamesAnAgentThatHasLeftWithItsSpans() throws Exception {
        start("{}", "{}");
        send(swarm.agent(1), "PUT", "/v1/entries/key", "traceparent", PARENT);
        swarm.awaitConvergence();
        swarm.leave(swarm.agent(1));

        List<String> expected = List.of("agent-1 left the swarm, and took any spans along.");
        Eventually.read(() -> gaps(waterfall(swarm.agent(0), "")), expected::equals);
    }

    @Test
    void aJobsSpansOutliveItAndAreRedactedAndErasedLikeOthers() throws Exception {
        start("{}", "{}", "{ephemeral: true}");
        send(swarm.agent(2), "PUT", "/v1/entries/plan", "traceparent", PARENT);
        send(swarm.agent(2), "PUT", "/v1/entries/secret?scope=agent", "traceparent", PARENT);
        Eventually.until(() -> gaps(waterfall(swarm.agent(0), "")).isEmpty());

        swarm.leave(swarm.agent(2));

        for (int reader = 0; reader < 2; reader++) {
            Sidecar agent = swarm.agent(reader);
            Eventually.read(() -> gaps(waterfall(agent, "")), List::isEmpty);
            String shown = swarm.at(reader, "trace", TRACE).expect(0);
            assertHas("^agent-2 +PUT /v1/entries/plan ", shown);
            assertHas("spans at 3 of 3 agents", shown);
            assertFalse(Requests.to(agent).get("/v1/traces/" + TRACE).body().contains("secret"));
        }
        RecentSpans.eraseEverywhere(swarm.node(0));
        Eventually.until(
                () -> Requests.to(swarm.agent(0)).get("/v1/traces/" + TRACE).statusCode() == 404);
    }

    @Test
    void spansThatMissedAnErasureAreRefused() throws Exception {
        start("{}");
        RecentSpans.eraseEverywhere(swarm.node(0));
        RecentSpans recent = swarm.agent(0).feature(RecentSpans.class);

        Eventually.until(() -> !recent.keep(0, _ -> {}));
        assertTrue(recent.keep(recent.erased(), _ -> {}));
    }

    @Test
    void aJobLeavesCleanlyIfItsSpansAreRefused() throws Exception {
        start("telemetry: {traceBuffer: 0}", "{ephemeral: true}");
        send(swarm.agent(1), "PUT", "/v1/entries/plan", "traceparent", PARENT);

        assertTrue(swarm.agent(1).leave());
    }

    @Test
    @Tag("thorough")
    void everyJobOfATreeFindsALastingMember() throws Exception {
        swarm.startTree(6, agent -> agent == 0 ? "{}" : "{ephemeral: true}");
        Sidecar job = swarm.groups().stream()
                .filter(group -> !group.contains(swarm.agent(0)))
                .findFirst()
                .orElseThrow()
                .getLast();
        String name = job.node().self().name();
        send(job, "PUT", "/v1/entries/plan", "traceparent", PARENT);

        swarm.leave(job);

        Eventually.read(() -> swarm.at(0, "trace", TRACE).out(), shown -> shown.matches("(?s).*" + name + " +PUT .*"));
    }

    @Test
    void anAgentThatJoinsLaterIsNoSlowStep() throws Exception {
        start("{}");
        send(swarm.agent(0), "PUT", "/v1/entries/key", "traceparent", PARENT);
        start("{}");
        swarm.awaitConvergence();

        WaterfallDocument trace = waterfall(swarm.agent(0), "");

        assertHas("^2 spans at 1 of 2 agents", trace.summary());
        assertEquals(List.of("agent-1 started or restarted after this trace began."), gaps(trace));
    }

    @Test
    void anUnknownOrUnsampledTraceGetsOneLine() throws Exception {
        start("telemetry: {followsPerSecond: 0}");

        assertHas(
                "\\Amurmur: .*no agent has a span of trace " + TRACE + ": .*\n\\z",
                swarm.at(0, "trace", TRACE).expectError(1));
        assertHas(
                "\\Amurmur: a trace id has 32 .*\n\\z",
                swarm.at(0, "trace", "4bf9").expectError(2));
        assertProblem(400, Requests.to(swarm.agent(0)).get("/v1/traces/4bf9"));
        assertEquals(
                "murmur: the agent did not trace the request, because of telemetry.followsPerSecond\n",
                swarm.at(0, "put", "a", "b", "--trace").err());
    }

    @Test
    void aCommandIsTracedWhileApplicationsUseTheRate() throws Exception {
        start("telemetry: {followsPerSecond: 0.001}");
        send(swarm.agent(0), "PUT", "/v1/entries/first", "traceparent", PARENT);

        HttpResponse<String> limited = send(swarm.agent(0), "PUT", "/v1/entries/second", "traceparent", PARENT);

        assertEquals(Optional.of("limited"), limited.headers().firstValue("Murmur-Trace"));
        assertHas(
                "create third", swarm.at(0, "put", "third", "value", "--trace").err());
    }

    @Test
    void aTokenSeesOnlyTheNamesThatItCouldRead(@TempDir Path folder) throws Exception {
        String tokens = Stream.of(AccessRole.READ, AccessRole.ADMIN)
                .map(role -> Tokens.line(role.label(), role, role.label().repeat(10)))
                .collect(Collectors.joining("\n"));
        start("api: {tokens: '" + Files.writeString(folder.resolve("tokens"), tokens) + "'}", "{}");
        String[] admin = {"traceparent", PARENT, "Authorization", "Bearer " + "admin".repeat(10)};
        send(swarm.agent(0), "DELETE", "/v1/join-tokens/of-admins", admin);
        send(swarm.agent(0), "GET", "/v1/mistyped/secret", admin);
        send(swarm.agent(0), "PUT", "/v1/entries/of-one-agent?scope=agent", admin);
        send(swarm.agent(0), "PUT", "/v1/entries/of-all", admin);
        List<String> names = List.of("of-admins", "secret", "of-one-agent", "of-all");

        for (String path : List.of("/v1/traces/" + TRACE, "/v1/traces/" + TRACE + "/waterfall")) {
            String toAdmin =
                    send(swarm.agent(0), "GET", path, "Authorization", admin[3]).body();
            String toReader = send(swarm.agent(0), "GET", path, "Authorization", "Bearer " + "read".repeat(10))
                    .body();
            String elsewhere = Requests.to(swarm.agent(1)).get(path).body();

            assertEquals(names, names.stream().filter(toAdmin::contains).toList());
            assertEquals(
                    names.subList(2, 4),
                    names.stream().filter(toReader::contains).toList());
            assertEquals(
                    names.subList(3, 4),
                    names.stream().filter(elsewhere::contains).toList());
            assertProblem(401, Requests.to(swarm.agent(0)).get(path));
        }
        String listed = send(swarm.agent(0), "GET", "/v1/traces", "Authorization", "Bearer " + "read".repeat(10))
                .body();
        assertHas("\"name\":\"[A-Z]+ /(v1/[-a-z]+/\\{\\w+})?\"", listed);
    }

    @Test
    void aLimitedTokenSeesNoMoreThanAReader(@TempDir Path folder) throws Exception {
        String tokens = Tokens.line("app", AccessRole.WRITE, "app".repeat(15)) + "\n"
                + Tokens.line("worker", AccessRole.WRITE, "worker".repeat(8)) + " serve=summarise";
        start("api: {tokens: '" + Files.writeString(folder.resolve("tokens"), tokens) + "'}");
        String[] app = {"Authorization", "Bearer " + "app".repeat(15)};
        String[] worker = {"Authorization", "Bearer " + "worker".repeat(8)};
        send(swarm.agent(0), "POST", "/v1/queries/acme?within=100ms", "traceparent", PARENT, app[0], app[1]);

        for (String path : List.of("/v1/traces", "/v1/traces/" + TRACE, "/v1/traces/" + TRACE + "/waterfall")) {
            assertHas("/v1/queries/acme", send(swarm.agent(0), "GET", path, app).body());
            HttpResponse<String> limited = send(swarm.agent(0), "GET", path, worker);
            assertEquals(200, limited.statusCode());
            assertFalse(limited.body().contains("/v1/queries/acme"), limited.body());
        }
    }

    @Test
    void anAgentThatExportsOnlyMetricsKeepsSpansToo(@TempDir Path folder) throws Exception {
        Path file = Files.writeString(folder.resolve("otel.yaml"), "file_format: '1.2'");
        start(
                "telemetry: {prometheus: '127.0.0.1:" + Ports.free() + "'}",
                "telemetry: {configuration: '" + file + "'}");

        assertHas(
                "3 spans at 2 of 2 agents",
                swarm.at(0, "put", "a", "b", "--trace").err());
    }

    @Test
    @Tag("thorough")
    void aLedgersErasureErasesTheSpansOfEveryAgent(@TempDir Path folder) throws Exception {
        try (LocalLedger ledger = new LocalLedger(folder, "ada", "ben")) {
            Sidecar ada = ledger.start("ada", Map.of());
            Sidecar ben = ledger.start("ben", Map.of());
            ledger.awaitLeaders();
            Eventually.until(() ->
                    send(ben, "PUT", "/v1/ledger/secret", "traceparent", PARENT).statusCode() == 200);
            Eventually.until(() -> waterfall(ada, "").rows().stream()
                    .anyMatch(row -> row.name().equals("apply")));

            CommandRun.at(ada, "ledger", "erase").expect(0);

            Eventually.until(() -> Requests.to(ada).get("/v1/traces/" + TRACE).statusCode() == 404);
            assertEquals(
                    List.of(),
                    Json.read(Requests.to(ben).get("/v1/traces").body(), RecentTracesDocument.class)
                            .traces());
        }
    }

    @Test
    @Tag("thorough")
    void inALargeTreeAGatherFindsTheAgentsThatHaveSpans() throws Exception {
        swarm.startTree(6, "{}");
        List<Sidecar> writers = swarm.groups().getFirst();
        Sidecar reader = swarm.groups().getLast().getFirst();
        send(writers.getFirst(), "PUT", "/v1/entries/of-one-group?scope=group", "traceparent", PARENT);

        TraceCollector.Trace trace = Eventually.read(
                () -> reader.feature(TraceRoutes.class)
                        .collector(TRACE, AccessRole.ADMIN, Duration.ofSeconds(3))
                        .collect(false, 2),
                found -> found.agents().size() == writers.size());

        assertEquals(
                writers.stream().map(agent -> agent.node().self().name()).collect(Collectors.toSet()),
                trace.agents().stream().map(AgentSpans::name).collect(Collectors.toSet()));
        assertEquals(
                List.of("sampled"), trace.gaps().stream().map(GapDocument::kind).toList());
        assertFalse(Json.text(Otlp.of(trace)).contains("of-one-group"));
    }
}
