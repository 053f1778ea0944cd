package io.murmur.sidecar.picture;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import io.murmur.sidecar.picture.Series.Point;
import java.io.IOException;
import java.net.URI;
import java.net.URLEncoder;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse.BodyHandlers;
import java.nio.charset.StandardCharsets;
import java.util.ArrayList;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;

/** Runs the queries of panels against a Prometheus server. */
final class DataSource {
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private final String address;
    private final Span span;

    /** @param address such as {@code http://127.0.0.1:9090} */
    DataSource(String address, Span span) {
        this.address = address;
        this.span = span;
    }

    /** Returns the series of all visible queries of a panel. */
    List<Series> query(JsonNode panel, Variables variables) throws IOException, InterruptedException {
        List<Series> all = new ArrayList<>();
        for (JsonNode target : panel.path("targets")) {
            if (!target.path("hide").asBoolean()) {
                all.addAll(query(target, variables.in(target.path("expr").asText()), variables));
            }
        }
        return all;
    }

    private List<Series> query(JsonNode target, String query, Variables variables)
            throws IOException, InterruptedException {
        boolean instant = target.path("instant").asBoolean();
        String path = instant
                ? "/api/v1/query?time=" + span.to()
                : "/api/v1/query_range?start=" + span.from() + "&end=" + span.to() + "&step=" + span.step();
        String format = variables.in(target.path("legendFormat").asText());
        List<Series> all = new ArrayList<>();
        for (JsonNode result : get(path + "&query=" + URLEncoder.encode(query, StandardCharsets.UTF_8))) {
            Map<String, String> labels = new LinkedHashMap<>();
            result.path("metric")
                    .properties()
                    .forEach(
                            label -> labels.put(label.getKey(), label.getValue().asText()));
            List<Point> points = new ArrayList<>();
            if (instant) {
                add(points, result.path("value"));
            } else {
                result.path("values").forEach(point -> add(points, point));
            }
            all.add(new Series(target.path("refId").asText(), Series.named(format, labels), labels, points));
        }
        return all;
    }

    /** Skips NaN, which Grafana shows as a gap. */
    private static void add(List<Point> points, JsonNode point) {
        double value = Double.parseDouble(point.path(1).asText().replace("Inf", "Infinity"));
        if (!Double.isNaN(value)) {
            points.add(new Point(point.path(0).asDouble(), value));
        }
    }

    private JsonNode get(String path) throws IOException, InterruptedException {
        HttpRequest request = HttpRequest.newBuilder(URI.create(address + path)).build();
        JsonNode response = new ObjectMapper()
                .readTree(HTTP.send(request, BodyHandlers.ofString()).body());
        if (!response.path("status").asText().equals("success")) {
            throw new IOException(response.path("error").asText("invalid response from Prometheus"));
        }
        return response.at("/data/result");
    }
}
