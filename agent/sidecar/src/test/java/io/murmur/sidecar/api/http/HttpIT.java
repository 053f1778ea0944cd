package io.murmur.sidecar.api.http;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertNotNull;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.murmur.sidecar.api.http.RawClient.Reply;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.TestSwarm;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import org.junit.jupiter.api.AfterAll;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.Timeout;
import org.junit.jupiter.params.ParameterizedTest;
import org.junit.jupiter.params.provider.FieldSource;

/** Tests the server's HTTP handling with raw requests. */
@Timeout(60)
class HttpIT {
    private static final String HOST = "Host: localhost\r\n";
    private static final String LONG = "a".repeat(9_000);

    private static final TestSwarm SWARM = new TestSwarm();
    private static final Sidecar SIDECAR =
            SWARM.start("api: {health: '127.0.0.1:0', bodyMax: 1000B, hosts: [Murmur.Internal]}");
    private static final InetSocketAddress API =
            Objects.requireNonNull(SIDECAR.api()).bound();

    @AfterAll
    static void stop() {
        SWARM.close();
    }

    /**
     * A request and its expected response.
     *
     * @param line the request line without the version
     * @param expected a substring of the response's headers or body
     */
    record Row(String line, String headers, String body, int code, String expected) {
        private static Row get(String path, int code, String expected) {
            return new Row("GET " + path, HOST, "", code, expected);
        }

        private static Row with(String headers, int code, String expected) {
            return new Row("GET /v1/version", headers, "", code, expected);
        }

        private static Row put(String headers, int code, String expected) {
            return new Row("PUT /v1/entries/row", HOST + headers + "Content-Length: 3\r\n", "abc", code, expected);
        }

        @Override
        public String toString() {
            String text = line + " " + headers.replace("\r\n", "; ");
            return text.length() > 100 ? text.substring(0, 100) + "..." : text;
        }
    }

    static final List<Row> ROWS = List.of(
            // methods
            new Row("HEAD /v1/health", HOST, "", 200, "content-type: application/json"),
            new Row("HEAD /v1/watch", HOST, "", 200, "text/event-stream"),
            new Row("HEAD /v1/nothing", HOST, "", 404, "application/problem+json"),
            new Row("OPTIONS /v1/entries/a", HOST, "", 204, "Allow: GET, HEAD, PUT, DELETE, OPTIONS"),
            new Row("OPTIONS *", HOST, "", 204, "PUT"),
            new Row("POST /v1/members", HOST, "", 405, "Allow: GET, HEAD, OPTIONS"),
            new Row("PUT /v1/watch", HOST, "", 405, "Allow: GET, HEAD, OPTIONS"),
            new Row("GET *", HOST, "", 400, "malformed request target"),
            // request targets
            Row.get("http://127.0.0.1:7947/v1/version", 200, "\"version\""),
            Row.get("HTTP://localhost?x=1", 404, "no-path"),
            Row.get("http://evil.example/v1/version", 403, "api.hosts"),
            Row.get("v1/version", 400, "malformed request target"),
            Row.get("/v1/entries?prefix=a;b&limit=1", 200, "entries"),
            Row.get("/v1/entries?prefix=%zz", 400, "malformed request target"),
            Row.get("/v1/entries?prefix=" + LONG, 414, "address-size"),
            // hosts
            Row.with("", 400, "one Host"),
            Row.with(HOST + "Host: 127.0.0.1\r\n", 400, "one Host"),
            Row.with("Host: 127.0.0.1\r\n", 200, ""),
            Row.with("Host: 10.1.2.3:7947\r\n", 200, ""),
            Row.with("Host: [::1]:7947\r\n", 200, ""),
            Row.with("Host: LOCALHOST.:7947\r\n", 200, ""),
            Row.with("Host: murmur.internal:80\r\n", 200, ""),
            Row.with("Host: rebound.example\r\n", 403, "api.hosts"),
            Row.with("Host: 127.0.0.1.example\r\n", 403, "api.hosts"),
            Row.with("Host: \r\n", 403, "api.hosts"),
            // browsers
            Row.with(HOST + "Origin: null\r\n", 403, "other sites"),
            Row.with(HOST + "Sec-Fetch-Site: cross-site\r\n", 403, "other sites"),
            Row.with(HOST + "Sec-Fetch-Site: same-site\r\n", 403, "other sites"),
            Row.with(HOST + "Sec-Fetch-Site: none\r\n", 200, ""),
            // headers and bodies
            Row.with(HOST + "X: " + LONG + "\r\n", 431, "header-size"),
            Row.put("Expect: something\r\n", 200, "abc"),
            Row.put("Content-Encoding: gzip\r\n", 415, "Accept-Encoding: identity"),
            Row.put("Content-Encoding: identity\r\n", 200, "abc"),
            Row.put("Content-Range: bytes 0-2/9\r\n", 400, "Content-Range"),
            new Row("PUT /v1/entries/a", HOST + "Content-Length: 1001\r\n", "", 413, "body-size"),
            new Row(
                    "PUT /v1/entries/a",
                    HOST + "Content-Length: 1001\r\nExpect: 100-continue\r\n",
                    "",
                    413,
                    "body-size"),
            new Row(
                    "PUT /v1/entries/a",
                    HOST + "Transfer-Encoding: chunked\r\n",
                    "3e9\r\n" + "x".repeat(1001) + "\r\n0\r\n\r\n",
                    413,
                    "body-size"),
            new Row("PUT /v1/entries/a", HOST + "Transfer-Encoding: chunked\r\n", "zz\r\n", 400, "malformed HTTP"));

    @ParameterizedTest
    @FieldSource("ROWS")
    void respondsToEveryRequestAndExplainsEveryError(Row row) throws IOException {
        try (RawClient wire = new RawClient(API)) {
            wire.send(row.line + " HTTP/1.1\r\n" + row.headers + "\r\n" + row.body);
            Reply reply = wire.reply(row.line.startsWith("HEAD"));
            assertEquals(row.code, reply.code(), reply.toString());
            assertTrue(reply.toString().contains(row.expected), reply.toString());
            assertTrue(reply.header("Date").matches("\\w{3}, \\d\\d \\w{3} \\d{4} [\\d:]{8} GMT"), reply.toString());
            if (row.code >= 400) {
                assertEquals("application/problem+json", reply.header("Content-Type"));
            }
        }
    }

    @Test
    void respondsToPipelinedRequestsInOrder() throws IOException {
        String version = "GET /v1/version HTTP/1.1\r\n" + HOST;
        try (RawClient wire = new RawClient(API)) {
            wire.send(version + "\r\n"
                    + "PUT /v1/entries/order HTTP/1.1\r\n" + HOST + "Content-Length: 2\r\n\r\nhi"
                    + "HEAD /v1/entries/order HTTP/1.1\r\n" + HOST + "\r\n"
                    + version + "Origin: http://evil.example\r\n\r\n"
                    + "GET /v1/entries/order HTTP/1.1\r\n" + HOST + "\r\n"
                    + "DELETE /v1/version HTTP/1.1\r\n" + HOST + "\r\n"
                    + "GET /v1/watch HTTP/1.1\r\n" + HOST + "\r\n"
                    + version + "\r\n");
            List<Integer> codes = new ArrayList<>();
            for (int i = 0; i < 6; i++) {
                codes.add(wire.reply(i == 2).code());
            }
            assertEquals(List.of(200, 200, 200, 403, 200, 405), codes);
            assertEquals("HTTP/1.1 200 OK", wire.line());
        }
    }

    @Test
    void rejectsAnOversizedBodyInOrderAndClosesTheConnection() throws IOException {
        try (RawClient wire = new RawClient(API)) {
            wire.send("GET /v1/version HTTP/1.1\r\n" + HOST + "\r\n"
                    + "PUT /v1/entries/long HTTP/1.1\r\n" + HOST + "Content-Length: 5000\r\n\r\n" + "x".repeat(5000)
                    + "GET /v1/version HTTP/1.1\r\n" + HOST + "\r\n");
            assertEquals(200, wire.reply().code());
            Reply rejection = wire.reply();
            assertEquals(413, rejection.code());
            assertEquals("close", rejection.header("Connection"));
            assertTrue(wire.ended());
        }
    }

    @Test
    void sends100ContinueAfterEarlierResponses() throws IOException {
        try (RawClient wire = new RawClient(API)) {
            wire.send("GET /v1/version HTTP/1.1\r\n" + HOST + "\r\n"
                    + "PUT /v1/entries/expected HTTP/1.1\r\n" + HOST
                    + "Content-Length: 3\r\nExpect: 100-continue\r\n\r\n");
            assertEquals(200, wire.reply().code());
            assertEquals(100, wire.reply().code());
            wire.send("abc");
            assertTrue(wire.reply().body().contains("\"value\":\"abc\""));
        }
    }

    @Test
    void http10ClientsGetAConnectionHeaderAndNoChunks() throws IOException {
        try (RawClient wire = new RawClient(API)) {
            wire.send("GET /v1/version HTTP/1.0\r\nConnection: keep-alive\r\n\r\n");
            assertEquals("keep-alive", wire.reply().header("Connection"));
            wire.send("GET /v1/version HTTP/1.0\r\n\r\n");
            assertEquals("close", wire.reply().header("Connection"));
            assertTrue(wire.ended());
        }
        try (RawClient wire = new RawClient(API)) {
            wire.send("GET /v1/watch HTTP/1.0\r\n\r\n");
            List<String> head = new ArrayList<>();
            for (String line = wire.line(); !line.isEmpty(); line = wire.line()) {
                head.add(line);
            }
            assertTrue(head.stream().noneMatch(line -> line.startsWith("transfer-encoding")), head.toString());
            assertEquals("event: ready", wire.line());
        }
    }

    @Test
    void rejectsHttp2AndGarbage() throws IOException {
        for (String input : List.of("PRI * HTTP/2.0\r\n\r\nSM\r\n\r\n", "\0\1 nonsense\r\n\r\n")) {
            try (RawClient wire = new RawClient(API)) {
                wire.send(input);
                assertEquals(input.startsWith("PRI") ? 505 : 400, wire.reply().code());
                assertTrue(wire.ended());
            }
        }
    }

    @Test
    void theHealthAddressServesOnlyHealth() throws IOException {
        ApiServer health = SIDECAR.health();
        assertNotNull(health);
        for (String path : List.of("/v1/health", "/v1/health/live", "/v1/health/ready")) {
            assertEquals(200, status(health, "GET " + path));
            assertEquals(200, status(health, "HEAD " + path));
            assertEquals(405, status(health, "PUT " + path));
        }
        for (String path : List.of("/v1/members", "/v1/entries", "/v1/watch", "/")) {
            assertEquals(404, status(health, "GET " + path));
        }
    }

    private static int status(ApiServer server, String line) throws IOException {
        try (RawClient wire = new RawClient(server.bound())) {
            wire.send(line + " HTTP/1.1\r\n" + HOST + "\r\n");
            return wire.reply(line.startsWith("HEAD")).code();
        }
    }
}
