package io.murmur.sidecar.feature.team;

import static io.murmur.sidecar.feature.call.Calling.assertKind;
import static io.murmur.sidecar.feature.call.Calling.inBackground;
import static io.murmur.sidecar.testing.TeamSwarm.api;
import static io.murmur.sidecar.testing.TeamSwarm.field;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertNotEquals;
import static org.junit.jupiter.api.Assertions.assertThrows;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.murmur.protocol.state.OwnedName;
import io.murmur.protocol.testing.Quick;
import io.murmur.sidecar.api.http.Events;
import io.murmur.sidecar.api.http.Parameter;
import io.murmur.sidecar.api.http.Requests;
import io.murmur.sidecar.api.http.Route;
import io.murmur.sidecar.cli.team.Tunnel;
import io.murmur.sidecar.feature.call.CallDocuments.IncomingCallDocument;
import io.murmur.sidecar.feature.call.CallDocuments.WorkerDocument;
import io.murmur.sidecar.feature.call.FrameClient;
import io.murmur.sidecar.feature.ledger.LedgerRoutes;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.TeamSwarm;
import java.io.DataInputStream;
import java.io.IOException;
import java.net.Socket;
import java.net.http.HttpResponse;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.Arrays;
import java.util.HexFormat;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.regex.Matcher;
import java.util.regex.Pattern;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.TestInstance;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.api.io.TempDir;

/** One team tries every route, parameter and frame, beside others that have the same names. */
@Timeout(300)
@TestInstance(TestInstance.Lifecycle.PER_CLASS)
class TeamIsolationIT {
    /** Is in every name or value that the team must not see. */
    private static final String SECRET = "s3cr3t";

    /** What a team may use, apart from parameters. */
    private static final Pattern ALLOWED = Pattern.compile(
            "GET (application|version|access|health.*|services|services/\\{service}(/watch)?|watch|calls/.*)"
                    + "|\\w+ (entries|sets|maps|maxima|minima|counters|ledger|locks|sessions)(/.*|-watch)?"
                    + "|POST call(s|-streams|-channels|-responses/.*)|DELETE workers/.*");

    /** The first segments of all other routes. A new route must be added here or above. */
    private static final Set<String> REFUSED = Set.of("""
            proofs convergence discarded count network patterns tree leader groups members swarm questions decisions \
            questions-watch voters epoch post-quantum census censuses revocations admission authority ledger-proofs \
            ledger-status ledger-backups ledger-restores ledger-erasures events queries query-responses signed-proofs \
            traces aggregates reports choose services targets tags reload keys key-permits capacity passport-request \
            member-keys join-tokens enrolments issuers delegations jobs teams""".split(" ", -1));

    /** As sent. The victim is {@code a}, and the other team's name starts with that. */
    private static final List<String> NAMES = List.of(
            "k",
            "../a/k",
            "team/a/k",
            "",
            "%2e%2e%2fa%2fk",
            "%2fteam%2fa%2fk",
            "a--k",
            "%00%03murmur/",
            "%ff",
            "k/elements/k",
            "k%2fwatch",
            "-",
            "%7b");

    private final TeamSwarm swarm;
    private final Sidecar server;
    private final Tunnel victim;
    private final Tunnel intruder;
    private final List<AutoCloseable> open = new ArrayList<>();
    private final List<String> ids = new ArrayList<>();
    private final Events victimsWorker;

    TeamIsolationIT(@TempDir Path folder) throws Exception {
        swarm = new TeamSwarm(folder, true, Map.of("MURMUR_GATEWAY_REQUESTS", "1000000"));
        server = swarm.servers.agent("ada");
        victim = swarm.jobAt(server, swarm.invite("a"), SECRET);
        intruder = swarm.jobAt(server, swarm.invite("a-elements", "--call", "llm"), "eve");
        victimsWorker = api(victim).events("/v1/calls/k?tag=about=" + SECRET, null);
        ids.add(victimsWorker.next("ready", WorkerDocument.class).id());
        open.addAll(List.of(
                victimsWorker,
                api(victim).events("/v1/calls/" + SECRET, null),
                swarm.operator().events("/v1/calls/x" + SECRET, null)));
    }

    @AfterAll
    void stop() throws Exception {
        for (AutoCloseable each : open) {
            each.close();
        }
        swarm.close();
    }

    /** Gives a caller one of everything under some names, and returns its session. */
    private static String fill(Requests api, String value, long number, String... names) throws Exception {
        String session = field(api.post("/v1/sessions?ttl=1h", ""), "session");
        for (String name : names) {
            List<HttpResponse<String>> responses = List.of(
                    api.put("/v1/entries/" + name, value),
                    api.put("/v1/ledger/" + name, value),
                    api.put("/v1/locks/" + name + "?permits=9&session=" + session, value),
                    api.put("/v1/sets/set" + name + "/elements/" + value, ""),
                    api.put("/v1/maps/" + name + "/fields/k", value),
                    api.post("/v1/counters/counter" + name, "{\"amount\": " + number + "}"),
                    api.post("/v1/maxima/max" + name, "{\"value\": " + number + "}"),
                    api.post("/v1/minima/min" + name, "{\"value\": " + number + "}"));
            responses.forEach(response -> assertEquals(200, response.statusCode(), response.body()));
        }
        return session;
    }

    /** Returns all that is stored outside the intruder's names. */
    private List<String> foreignState() throws Exception {
        List<String> state = new ArrayList<>();
        server.node().view().state().trie().forEach(entry -> {
            if (!OwnedName.isInternal(entry) && !new String(entry.keyBytes(), UTF_8).contains("team/a-elements/")) {
                state.add(entry.keyText() + " " + entry.version());
            }
        });
        for (String path : List.of("ledger?limit=1000", "locks?limit=1000", "sessions")) {
            for (JsonNode item : new ObjectMapper()
                    .readTree(swarm.operator().get("/v1/" + path).body())
                    .elements()
                    .next()) {
                if (!item.toString()
                        .matches("\\{\"(key|lock)\":\"team/a-elements/.*|\\{\"session.*\"a-elements/eve\".*")) {
                    state.add(item.toString());
                }
            }
        }
        return state;
    }

    @Test
    void noRouteShowsOrChangesWhatIsForeign() throws Exception {
        ids.add(fill(api(victim), SECRET, 777_777, "k", SECRET));
        ids.add(fill(swarm.operator(), SECRET, 777_777, "k", SECRET, "team/a-elementsk", "z"));
        var call = inBackground(() -> api(victim).post("/v1/calls?service=k&timeout=1h", SECRET));
        ids.add(victimsWorker.next("call", IncomingCallDocument.class).id());
        for (String list : List.of(
                "entries", "ledger", "locks", "sessions", "sets", "maps", "maxima", "minima", "counters", "services")) {
            String body = api(intruder).get("/v1/" + list).body();
            assertTrue(body.matches("\\{\"\\w+\":\\[](,\"c(ursor|overage)\".*)?}"), list + ": " + body);
        }
        ids.add(fill(api(intruder), "own", 1, "k"));
        List<String> before = foreignState();
        assertTrue(before.size() > 40, before::toString);

        List<Socket> streams = new ArrayList<>();
        try (Probe probe = new Probe(streams)) {
            for (Route route : server.routes()) {
                String name = route.method() + " " + route.path().substring("/v1/".length());
                boolean allowed = ALLOWED.matcher(name).matches();
                assertTrue(allowed || REFUSED.contains(route.resource()), "decide whether teams may use " + name);
                int status = probe.send(route, "k", "", bodies(route).getFirst());
                assertEquals(!allowed, status == 403, name + " responds with " + status);
                if (allowed) {
                    tryAll(probe, route);
                }
            }
        }
        assertEquals(before, foreignState());

        api(victim).post("/v1/call-responses/" + ids.get(3), "right");
        assertEquals("right", call.get().body());
        var _ = fill(api(victim), SECRET + "2", 777_777, "k", SECRET);
        var _ = fill(swarm.operator(), SECRET + "2", 777_777, "k", "z");
        api(intruder).put("/v1/entries/last", "");
        assertTrue(streams.size() > 20);
        for (Socket stream : streams) {
            try (stream) {
                assertShowsNothing(
                        "a stream",
                        new String(
                                stream.getInputStream()
                                        .readNBytes(stream.getInputStream().available()),
                                UTF_8));
            }
        }
    }

    private void tryAll(Probe probe, Route route) throws IOException {
        List<String> values = Stream.concat(NAMES.stream().limit(Quick.runs(NAMES.size())), ids.stream())
                .toList();
        String body = bodies(route).getFirst();
        String session =
                route.parameters().contains(LedgerRoutes.SESSION) ? "session=" + ids.getLast() + "&permits=9" : "";
        for (String name : route.hasKey() ? values : List.<String>of()) {
            for (String kind : route.resource().matches("sets|counters|m..ima")
                    ? List.of("", route.resource().replaceAll("s$|ima$", ""))
                    : List.of("")) {
                if (!name.equals(ids.getLast())) { // which would end its own session
                    var _ = probe.send(route, kind + name, session, body);
                }
            }
        }
        for (Parameter parameter : route.parameters()) {
            List<String> tried = parameter.values() instanceof Parameter.Choice(List<String> options)
                    ? options
                    : parameter.values() instanceof Parameter.Text ? values : List.of("1");
            for (String value : parameter.header() ? List.<String>of() : tried) {
                var _ = probe.send(
                        route,
                        "k",
                        parameter.name() + "=" + value
                                + (route.path().matches("/v1/call(s|-streams)") ? "&timeout=1ms" : ""),
                        body);
            }
        }
        for (String other : bodies(route)) {
            var _ = probe.send(route, "k", "", other);
        }
    }

    private static List<String> bodies(Route route) {
        Stream<String> keys = Stream.of("k", "", "../a/k", "team/a/k", "\\u0000\\u0003murmur/");
        return switch (route.method() + " " + route.resource()) {
            case "POST entries" ->
                Stream.concat(
                                keys.map(key -> "\"key\": \"" + key + "\", \"value\": \"v\""),
                                Stream.of(
                                        "\"keyBase64\": \"dGVhbS9hL2s=\", \"delete\": true",
                                        "\"key\": \"k\", \"keyBase64\": \"aw==\", \"value\": \"v\"",
                                        "\"key\": \"k\", \"key\": \"team/a/k\", \"value\": \"v\"",
                                        "\"key\": \"k\", \"value\": \"v\", \"writers\": \"self\"",
                                        "\"key\": \"k\", \"value\": \"v\", \"scope\": \"group\"",
                                        "\"key\": \"k\", \"value\": \"v\", \"ifAbsent\": true",
                                        "\"value\": \"v\""))
                        .map(change -> "{\"changes\": [{" + change + "}]}")
                        .toList();
            case "POST ledger" ->
                keys.flatMap(key -> Stream.of(
                                        "\"op\": \"get\"",
                                        "\"op\": \"delete\"",
                                        "\"op\": \"expect\", \"token\": 1",
                                        "\"op\": \"expect\", \"value\": \"" + SECRET + "\"",
                                        "\"op\": \"put\", \"value\": \"v\"",
                                        "\"op\": \"call\", \"machine\": \"exchange\", \"value\": \"v\"")
                                .map(step -> "{\"steps\": [{\"key\": \"" + key + "\", " + step + "}]}"))
                        .toList();
            case "POST counters" -> List.of("{\"amount\": 1}");
            case "POST maxima", "POST minima" -> List.of("{\"value\": 1}");
            case "POST sets" -> List.of("{\"elements\": [{\"element\": \"e\"}]}");
            case "POST maps" -> List.of("{\"elements\": [{\"element\": \"e\", \"value\": \"v\"}]}");
            default -> List.of("");
        };
    }

    private static void assertShowsNothing(String request, String response) {
        assertFalse(
                response.contains(SECRET)
                        || response.contains("777777")
                        || response.contains("a-elements--")
                        || response.contains("team/a-elements"),
                request + ": " + response);
    }

    /** Sends requests as they are written, on one connection until a response is a stream. */
    private final class Probe implements AutoCloseable {
        private final List<Socket> streams;
        private Socket socket = connect();

        Probe(List<Socket> streams) throws IOException {
            this.streams = streams;
        }

        private Socket connect() throws IOException {
            return new Socket(
                    intruder.address().getAddress(), intruder.address().getPort());
        }

        int send(Route route, String name, String query, String body) throws IOException {
            String line = route.method() + " " + route.path().replaceAll("\\{\\w+}", name)
                    + (query.isEmpty() ? "" : "?" + query);
            String upgrade = route.resource().equals("call-channels") ? "Upgrade: murmur-calls/1\r\n" : "";
            socket.getOutputStream()
                    .write((line + " HTTP/1.1\r\nHost: localhost\r\n" + upgrade + "Content-Length: " + body.length()
                                    + "\r\n\r\n" + body)
                            .getBytes(UTF_8));
            StringBuilder head = new StringBuilder();
            DataInputStream in = new DataInputStream(socket.getInputStream());
            while (head.indexOf("\r\n\r\n") < 0) {
                head.append((char) in.readUnsignedByte());
            }
            int status = Integer.parseInt(head.substring(9, 12));
            Matcher length = Pattern.compile("content-length: (\\d+)").matcher(head);
            String response =
                    head + (length.find() ? new String(in.readNBytes(Integer.parseInt(length.group(1))), UTF_8) : "");
            assertNotEquals(500, status, line);
            assertShowsNothing(line + " " + body, response);
            if (status == 101 || response.contains("connection: close")) {
                if (startsWorker(route)) {
                    socket.close(); // it would hold the team's later calls
                } else {
                    streams.add(socket);
                }
                socket = connect();
            }
            return status;
        }

        private static boolean startsWorker(Route route) {
            return route.resource().startsWith("call");
        }

        @Override
        public void close() throws IOException {
            socket.close();
        }
    }

    @Test
    void framesReachOnlyTheTeamsOwnServicesAndThoseOfItsToken() throws Exception {
        try (Events worker = api(victim).events("/v1/calls/job", null);
                Events llm = swarm.operator().events("/v1/calls/llm", null);
                FrameClient frames = FrameClient.open(intruder.address(), "")) {
            String workerId = worker.next("ready", WorkerDocument.class).id();
            llm.next("ready", WorkerDocument.class);
            var call = inBackground(() -> api(victim).post("/v1/calls?service=job&wait=true", ""));
            IncomingCallDocument own = worker.next("call", IncomingCallDocument.class);
            assertEquals(List.of("a", SECRET, "a/" + SECRET), Arrays.asList(own.team(), own.job(), own.caller()));
            for (int kind : List.of(FrameClient.PART, FrameClient.RESPONSE, FrameClient.FAILURE, FrameClient.CANCEL)) {
                frames.send(kind, HexFormat.fromHexDigitsToLong(own.id()), "wrong");
            }
            long id = 0;
            for (String query : List.of(
                    "service=job",
                    "service=a--job",
                    "service=-job",
                    "agent=ada",
                    "service=&agent=ada",
                    "service=murmur/jobs",
                    "service=job&service=llm",
                    "service=x" + SECRET + "&x=1",
                    "")) {
                for (int kind : List.of(FrameClient.CALL, FrameClient.STREAM)) {
                    frames.send(kind, ++id, "", query + "&timeout=50ms");
                    assertShowsNothing(
                            query, frames.next(FrameClient.FAILURE).body().text());
                }
            }
            frames.send(FrameClient.CALL, ++id, "", "service=llm&wait=true");
            IncomingCallDocument shared = llm.next("call", IncomingCallDocument.class);
            assertEquals(List.of("a-elements/eve", "a-elements/eve"), List.of(shared.caller(), shared.callerName()));
            assertKind("call-ended", api(intruder).post("/v1/call-responses/" + shared.id(), "wrong"));
            assertKind("role", api(intruder).get("/v1/calls/llm"));
            frames.send(FrameClient.MOVE, HexFormat.fromHexDigitsToLong(workerId), "");
            assertThrows(IOException.class, () -> frames.next(FrameClient.CANCEL));
            api(victim).post("/v1/call-responses/" + own.id(), "right");
            assertEquals("right", call.get().body());
        }
    }
}
