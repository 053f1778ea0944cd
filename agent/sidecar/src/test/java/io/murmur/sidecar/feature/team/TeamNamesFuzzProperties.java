package io.murmur.sidecar.feature.team;

import static java.nio.charset.StandardCharsets.ISO_8859_1;
import static java.nio.charset.StandardCharsets.UTF_8;
import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.murmur.protocol.wire.Bytes;
import io.murmur.sidecar.api.http.ApiException;
import io.murmur.sidecar.api.http.ApiRequest;
import io.murmur.sidecar.api.http.DescribedApi;
import io.murmur.sidecar.api.http.Json;
import io.murmur.sidecar.api.http.Parameter;
import io.murmur.sidecar.api.http.Route;
import io.murmur.sidecar.feature.kv.BatchDocuments.ChangesDocument;
import io.murmur.sidecar.feature.ledger.LedgerDocuments.TransactionDocument;
import io.murmur.sidecar.testing.FuzzTarget;
import io.murmur.sidecar.trust.access.AccessRole;
import io.murmur.sidecar.trust.access.Caller;
import java.io.IOException;
import java.io.UncheckedIOException;
import java.util.ArrayList;
import java.util.List;
import java.util.Set;
import java.util.stream.Stream;
import net.jqwik.api.Example;

/**
 * Whatever the path, query and body, a handler sees only names of the caller's team, or services that its token names.
 * An input is a method, a space, a target, a newline and a body.
 */
class TeamNamesFuzzProperties extends FuzzTarget {
    private static final String KEYS = "team/a/";
    private static final Caller CALLER =
            new Caller("job", AccessRole.WRITE, Set.of("served"), Set.of("called")).inTeam("a", 0);
    private static final Set<String> METHODS = Set.of("GET", "HEAD", "PUT", "POST", "DELETE", "OPTIONS");
    private static final List<Parameter> FRAMED = Stream.of(
                    "service", "agent", "where", "timeout", "idempotent", "wait")
            .map(name -> Parameter.query(name, ""))
            .toList();
    private static final ObjectMapper JSON = new ObjectMapper();
    private static final DescribedApi API = new DescribedApi(TeamNamesFuzzProperties::translate);
    private static final List<String> ACCEPTED = List.of(
            "GET /v1/entries?prefix=x&prefix=&scope=swarm\n",
            "PUT /v1/maps/..%2Fb/fields/x/fields/y\n",
            "GET /v1/calls/served?tag=a\n",
            "POST /v1/calls?service=called\n",
            "POST /v1/call-channels?serve=own\nservice=b--x&wait=true",
            """
            POST /v1/entries
            {"changes":[{"key":"k","value":"v","scope":"swarm"},{"keyBase64":"/w==","delete":true}]}""",
            """
            POST /v1/ledger
            {"steps":[{"op":"put","key":"k","value":"v"},{"op":"add","key":"n","amount":1}]}""");

    @Override
    protected List<byte[]> seeds() {
        List<String> seeds = new ArrayList<>(ACCEPTED);
        for (Route route : API.routes()) {
            String request = route.method() + " " + route.path().replaceAll("\\{\\w+}", "x");
            seeds.add(request + "\n");
            route.parameters().forEach(parameter -> seeds.add(request + "?" + parameter.name() + "=x\n"));
        }
        seeds.add("POST /v1/call-channels\nservice=x&agent=ada");
        seeds.add(
                "POST /v1/entries\n{\"changes\":[{\"key\":\"k\",\"writers\":[\"self\"],\"lifetime\":\"ephemeral\"}]}");
        seeds.add("POST /v1/ledger\n{\"steps\":[{\"op\":\"call\",\"key\":\"k\",\"machine\":\"m\"}]}");
        return seeds.stream().map(seed -> seed.getBytes(ISO_8859_1)).toList();
    }

    @Example
    void ordinaryRequestsReachTheHandler() {
        ACCEPTED.forEach(request -> assertEquals(204, send(request), request));
    }

    @Example
    void anAsteriskSelectsNoRoute() {
        assertEquals(404, send("PUT *\n"));
    }

    @Override
    protected void check(byte[] input) {
        int status = send(new String(input, ISO_8859_1));
        assertTrue(status < 500);
    }

    private static int send(String input) {
        String[] parts = input.split("\n", 2);
        String[] line = parts[0].split(" ", 2);
        return parts.length < 2 || line.length < 2 || !METHODS.contains(line[0])
                ? 400
                : API.send(CALLER, line[0], line[1], parts[1].getBytes(ISO_8859_1));
    }

    /** Takes the steps of {@link Gate} that need no agent. */
    private static void translate(Route route, ApiRequest request) throws ApiException {
        TeamRoute kind = TeamRoute.of(route);
        Namespace team = new Namespace(request.caller());
        if (kind == null) {
            throw team.refusal("use this route");
        }
        TeamNames names = new TeamNames(team, kind, route, request);
        byte[] key = names.key();
        byte[] body = request.takeBody();
        String operation = route.method() + " " + route.path();
        switch (operation) {
            case "POST /v1/entries" -> checkItems(Json.bytes(new ChangesDocument(names.changes(body))), "changes");
            case "POST /v1/ledger" -> checkItems(Json.bytes(new TransactionDocument(names.steps(body))), "steps");
            default -> {}
        }
        ApiRequest stored = request.translated(names, key, body);
        checkPath(route, request, stored);
        checkQuery(stored);
        if (route.parameters().stream().anyMatch(each -> each.name().equals("prefix"))) {
            assertFalse(all(stored, "prefix").isEmpty() && all(stored, "lock").isEmpty(), "selects all keys");
        }
        if (operation.equals("POST /v1/call-channels")) {
            checkQuery(stored.framed(new String(body, UTF_8), FRAMED));
        }
    }

    private static void checkPath(Route route, ApiRequest sent, ApiRequest stored) throws ApiException {
        if (!route.hasKey()) {
            return;
        }
        switch (route.resource()) {
            case "sessions", "workers", "call-responses" -> {} // ids, which are bound to their owner
            case "calls" -> checkService(stored.keyText(), "served");
            case "services" -> checkService(stored.keyText(), "served", "called");
            default -> assertEquals(KEYS + new String(sent.key(), ISO_8859_1), new String(stored.key(), ISO_8859_1));
        }
        if (route.path().indexOf('{') != route.path().lastIndexOf('{')) {
            assertEquals(Bytes.of(sent.secondKey()), Bytes.of(stored.secondKey()));
        }
    }

    private static void checkQuery(ApiRequest stored) {
        all(stored, "prefix").forEach(TeamNamesFuzzProperties::checkKey);
        all(stored, "lock").forEach(TeamNamesFuzzProperties::checkKey);
        all(stored, "service").forEach(service -> checkService(service, "served", "called"));
        all(stored, "serve").forEach(service -> checkService(service, "served"));
        all(stored, "scope").forEach(scope -> assertEquals("swarm", scope));
        all(stored, "of").forEach(subject -> assertEquals("entries", subject));
        for (String name : List.of("agent", "writers", "key")) {
            assertEquals(List.of(), all(stored, name), name);
        }
    }

    private static void checkItems(byte[] body, String list) {
        try {
            for (JsonNode item : JSON.readTree(body).required(list)) {
                assertTrue(item.hasNonNull("key") || item.hasNonNull("keyBase64"));
                if (item.hasNonNull("key")) {
                    checkKey(item.path("key").asText());
                }
                if (item.hasNonNull("keyBase64")) {
                    checkKey(new String(item.path("keyBase64").binaryValue(), ISO_8859_1));
                }
                assertFalse(item.hasNonNull("writers") || item.hasNonNull("machine"));
                assertEquals("swarm", item.path("scope").asText("swarm"));
            }
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    private static List<String> all(ApiRequest request, String name) {
        return request.all(Parameter.query(name, ""));
    }

    private static void checkKey(String key) {
        assertTrue(key.startsWith(KEYS), key);
    }

    private static void checkService(String service, String... shared) {
        assertTrue(service.matches("a--[a-z0-9-]+") || List.of(shared).contains(service), service);
    }
}
