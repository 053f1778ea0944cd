package io.murmur.sidecar.picture;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import com.sun.net.httpserver.HttpExchange;
import com.sun.net.httpserver.HttpServer;
import java.io.IOException;
import java.net.InetAddress;
import java.net.InetSocketAddress;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.ArrayList;
import java.util.List;
import java.util.stream.Stream;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.BeforeEach;
import org.junit.jupiter.api.Test;
import org.junit.jupiter.api.io.TempDir;

/** Renders dashboards from a stub Prometheus and inspects the SVG. */
class DrawTest {
    private static final Path DASHBOARDS = Path.of("../../telemetry-schema/dashboards");
    private static final Span SPAN = new Span(1_000, 1_100, 10);

    @TempDir
    private Path directory = Path.of("");

    private final List<String> queries = new ArrayList<>();
    private HttpServer prometheus;
    private String response = "{\"status\":\"success\",\"data\":{\"result\":[]}}";

    @BeforeEach
    void listen() throws IOException {
        prometheus = HttpServer.create(new InetSocketAddress(InetAddress.getLoopbackAddress(), 0), 0);
        prometheus.createContext("/", this::handle);
        prometheus.start();
    }

    @AfterEach
    void stop() {
        prometheus.stop(0);
    }

    private void handle(HttpExchange exchange) throws IOException {
        queries.add(exchange.getRequestURI().getQuery());
        byte[] body = response.getBytes(StandardCharsets.UTF_8);
        exchange.sendResponseHeaders(200, body.length);
        exchange.getResponseBody().write(body);
        exchange.close();
    }

    /** Returns a series that serves both range queries ({@code values}) and instant queries ({@code value}). */
    private static String series(String name, String... points) {
        return "{\"metric\":{\"name\":\"" + name + "\"},\"value\":" + points[points.length - 1] + ",\"values\":["
                + String.join(",", points) + "]}";
    }

    private void response(String... series) {
        response = "{\"status\":\"success\",\"data\":{\"result\":[" + String.join(",", series) + "]}}";
    }

    private String draw(String panel) throws Exception {
        Path file = directory.resolve("board.json");
        Files.writeString(file, """
                {"title": "Board", "templating": {"list": [{"name": "job", "type": "query", "includeAll": true, "allValue": ".+"}]},
                 "panels": [{"title": "Panel", "gridPos": {"x": 0, "y": 0, "w": 12, "h": 8}, %s,
                   "targets": [{"refId": "A", "expr": "rate(x{job=~\\"$job\\"}[$__rate_interval])", "legendFormat": "it is {{name}}"}]}]}
                """.formatted(panel));
        Draw.all("http://127.0.0.1:" + prometheus.getAddress().getPort(), directory, directory.resolve("drawn"), SPAN);
        assertTrue(Files.size(directory.resolve("drawn/board.png")) > 0);
        return Files.readString(directory.resolve("drawn/board.svg"));
    }

    private static long count(String text, String picture) {
        return picture.lines().filter(line -> line.contains(text)).count();
    }

    @Test
    void seriesAreNamedByTheirLegendsAndTheAxisHasTheUnit() throws Exception {
        response(series("ada", "[1000,\"0\"]", "[1010,\"2048\"]"), series("ben", "[1000,\"1\"]", "[1010,\"1\"]"));
        String picture =
                draw("\"type\": \"timeseries\", \"fieldConfig\": {\"defaults\": {\"unit\": \"bytes\", \"min\": 0}}");
        assertTrue(picture.contains(">it is ada<") && picture.contains(">it is ben<"), picture);
        assertTrue(picture.contains(" KiB<"), picture);
        assertEquals("start=1000&end=1100&step=10&query=rate(x{job=~\".+\"}[40s])", queries.getFirst());
    }

    @Test
    void missingSamplesLeaveAGapInTheLine() throws Exception {
        response(series("ada", "[1000,\"1\"]", "[1010,\"2\"]", "[1020,\"NaN\"]", "[1030,\"1\"]", "[1040,\"2\"]"));
        String line = draw("\"type\": \"timeseries\"")
                .lines()
                .filter(mark -> mark.contains("stroke=\"#7eb26d\""))
                .findFirst()
                .orElseThrow();
        assertEquals(2, line.chars().filter(c -> c == 'M').count(), line);
    }

    @Test
    void namesThatDoNotFitAreCounted() throws Exception {
        response(Stream.generate(() -> series("a name that is long", "[1000,\"1\"]"))
                .limit(100)
                .toArray(String[]::new));
        assertEquals(1, count(" more<", draw("\"type\": \"timeseries\"")));
    }

    @Test
    void emptyResultsAndQueryErrorsAreShownInThePanel() throws Exception {
        assertEquals(1, count(">No data<", draw("\"type\": \"timeseries\"")));
        response = "{\"status\":\"error\",\"error\":\"parse error\"}";
        assertEquals(1, count(">Error: parse error<", draw("\"type\": \"stat\"")));
    }

    @Test
    void aStatHasTheColourOfItsThreshold() throws Exception {
        response(series("ada", "[1000,\"0\"]", "[1010,\"3\"]"));
        String red = "font-weight=\"600\" text-anchor=\"middle\">3<";
        String steps = "\"thresholds\": {\"steps\": [{\"color\": \"green\"}, {\"color\": \"red\", \"value\": 1}]}";
        String picture = draw("\"type\": \"stat\", \"fieldConfig\": {\"defaults\": {" + steps + "}}");
        assertEquals(1, count("fill=\"" + Palette.named("red") + "\" " + red, picture), picture);
    }

    @Test
    void aStateTimelineHasASegmentForEachState() throws Exception {
        response(series("ada", "[1000,\"1\"]", "[1010,\"1\"]", "[1020,\"0\"]", "[1030,\"1\"]"));
        String texts =
                "\"mappings\": [{\"type\": \"value\", \"options\": {\"1\": {\"text\": \"leads\", \"color\": \"blue\"}}}]";
        String picture = draw("\"type\": \"state-timeline\", \"fieldConfig\": {\"defaults\": {" + texts + "}}");
        assertEquals(2, count("fill=\"" + Palette.named("blue"), picture), picture);
        assertEquals(2, count(">leads<", picture), picture);
    }

    @Test
    void everyPanelTypeInTheDashboardsIsSupported() throws Exception {
        response(series("ada", "[1000,\"1\"]", "[1010,\"1\"]"));
        Draw.all("http://127.0.0.1:" + prometheus.getAddress().getPort(), DASHBOARDS, directory, SPAN);
        try (Stream<Path> files = Files.list(directory)) {
            for (Path file :
                    files.filter(file -> file.toString().endsWith(".svg")).toList()) {
                assertFalse(Files.readString(file).contains("is not drawn"), file.toString());
            }
        }
    }
}
