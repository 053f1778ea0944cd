package io.murmur.sim.cli;

import com.fasterxml.jackson.databind.JsonNode;
import com.fasterxml.jackson.databind.ObjectMapper;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpResponse;
import java.time.Duration;
import java.util.LinkedHashMap;
import java.util.Map;

/**
 * A running agent's view of its swarm.
 *
 * @param options the swarm's size, zones, loss and latencies and the agent's settings, as command-line values
 * @param writesPerSecond the write rate of the entire swarm
 * @param exchanges the sample size behind the latencies and the loss
 */
record ObservedSwarm(Map<String, String> options, double writesPerSecond, int exchanges) {
    private static final Duration TIMEOUT = Duration.ofSeconds(10);
    private static final ObjectMapper MAPPER = new ObjectMapper();
    private static final int UNAUTHORIZED = 401;
    private static final int OK = 200;
    private static final int NANOS_PER_MILLI = 1_000_000;

    /** Returns whether the source is an agent's URL rather than a file. */
    static boolean isUrl(String source) {
        return source.startsWith("http://") || source.startsWith("https://");
    }

    /**
     * Fetches the view from an agent.
     *
     * @param api the base URL of its API
     * @param token the bearer token, or empty for none
     * @throws IOException if a request fails
     */
    static ObservedSwarm fetch(String api, String token) throws IOException {
        String base = api.endsWith("/") ? api.substring(0, api.length() - 1) : api;
        try (HttpClient client = HttpClient.newBuilder().connectTimeout(TIMEOUT).build()) {
            JsonNode network = get(client, base + "/v1/network", token);
            JsonNode count = get(client, base + "/v1/count", token);
            return of(network, count.path("live").asInt(network.path("members").asInt()));
        }
    }

    private static JsonNode get(HttpClient client, String url, String token) throws IOException {
        HttpRequest.Builder request = HttpRequest.newBuilder(URI.create(url)).timeout(TIMEOUT);
        if (!token.isEmpty()) {
            request.header("Authorization", "Bearer " + token);
        }
        try {
            HttpResponse<String> response = client.send(request.build(), HttpResponse.BodyHandlers.ofString());
            if (response.statusCode() != OK) {
                String help = response.statusCode() == UNAUTHORIZED ? "; set MURMUR_TOKEN to the agent's token" : "";
                throw new IOException(url + " returned HTTP " + response.statusCode() + help);
            }
            return MAPPER.readTree(response.body());
        } catch (InterruptedException interrupted) {
            Thread.currentThread().interrupt();
            throw new IOException("interrupted", interrupted);
        }
    }

    /** Parses a {@code /v1/network} response for a swarm of the given size. */
    static ObservedSwarm of(JsonNode network, int agents) {
        Map<String, String> options = new LinkedHashMap<>();
        options.put("agents", Integer.toString(agents));
        options.put("zones", Integer.toString(Math.max(1, network.path("zones").size())));
        options.put("loss", Double.toString(network.path("loss").asDouble(0)));
        String home = network.path("zone").asText();
        Mean near = new Mean();
        Mean far = new Mean();
        for (JsonNode zone : network.path("zones")) {
            (zone.path("zone").asText().equals(home) ? near : far)
                    .add(
                            zone.path("medianMillis").asDouble(),
                            zone.path("roundTrips").asInt());
        }
        if (near.weight > 0 || far.weight > 0) {
            options.put("latency", near.weight > 0 ? near.oneWay() : far.oneWay());
            options.put("zone-latency", far.weight > 0 ? far.oneWay() : near.oneWay());
        }
        network.path("settings")
                .forEach(setting -> options.put(
                        setting.path("path").asText(), setting.path("value").asText()));
        return new ObservedSwarm(
                options,
                network.path("writesPerSecond").asDouble(),
                network.path("exchanges").asInt());
    }

    /** The mean of the zones' round-trip times, weighted by sample count. */
    private static final class Mean {
        private double sum;
        private long weight;

        private void add(double millis, int roundTrips) {
            sum += millis * roundTrips;
            weight += roundTrips;
        }

        /** Returns half the round-trip time, formatted as an option value. */
        private String oneWay() {
            return Math.max(10, Math.round(sum / weight / 2 * NANOS_PER_MILLI)) + "ns";
        }
    }
}
