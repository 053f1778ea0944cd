package io.murmur.sidecar.feature.telemetry;

import io.murmur.config.Config;
import io.murmur.config.ConfigDuration;
import io.murmur.config.TelemetryConfig;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.TestSwarm;
import io.murmur.telemetry.metric.MetricSet;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.util.List;
import java.util.Locale;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** A loopback swarm whose agents have an API and telemetry. The first agent is the seed. */
public final class ObservedSwarm implements AutoCloseable {
    private static final HttpClient HTTP = HttpClient.newHttpClient();

    private final TestSwarm swarm = new TestSwarm();
    private final Config.Topology topology;

    /** Creates a flat swarm. */
    ObservedSwarm() {
        this(Config.Topology.FLAT);
    }

    ObservedSwarm(Config.Topology topology) {
        this.topology = topology;
    }

    /** Returns settings that export to the receiver frequently and follow every trace. */
    static TelemetryConfig exportingTo(OtlpReceiver receiver, double spanShare) {
        return new TelemetryConfig(
                receiver.endpoint(), ConfigDuration.parse("100ms"), "", "", MetricSet.BASIC, spanShare, 1, 1_000, 8);
    }

    Sidecar join(TelemetryConfig telemetry) {
        String yaml = "{swarm: {topology: %s}, agent: {leave: 100ms}, api: {writeWait: 30s}}"
                .formatted(topology.name().toLowerCase(Locale.ROOT));
        return swarm.start(swarm.config(yaml).with(telemetry));
    }

    List<Sidecar> agents() {
        return swarm.agents();
    }

    /** Returns whether every agent sees all agents as live. */
    boolean complete() {
        return agents().stream().allMatch(agent -> agent.node().view().roster().live() == agents().size());
    }

    /** Returns whether every agent has exactly that many entries. */
    boolean allHaveEntries(int entries) {
        return agents().stream().allMatch(agent -> agent.node().view().state().size() == entries);
    }

    public static HttpRequest.Builder request(Sidecar agent, String path) {
        InetSocketAddress api = Objects.requireNonNull(agent.api()).bound();
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + api.getPort() + path));
    }

    /** Writes through an agent's API, with a trace context. */
    static int put(Sidecar agent, String key, String traceparent) throws IOException, InterruptedException {
        HttpRequest request = request(agent, "/v1/entries/" + key)
                .header("traceparent", traceparent)
                .PUT(BodyPublishers.ofString("value"))
                .build();
        return HTTP.send(request, BodyHandlers.discarding()).statusCode();
    }

    /** Sends a request and discards the response. */
    public static void send(HttpRequest.Builder request) throws IOException, InterruptedException {
        HTTP.send(request.build(), BodyHandlers.discarding());
    }

    /** Returns the series that a Prometheus endpoint exposes. */
    static Set<String> series(URI endpoint) throws IOException, InterruptedException {
        return get(endpoint, "text/plain")
                .lines()
                .filter(line -> !line.startsWith("#") && !line.isBlank())
                .map(line -> line.substring(0, line.lastIndexOf(' ')))
                .collect(Collectors.toCollection(TreeSet::new));
    }

    public static String get(URI uri, String accept) throws IOException, InterruptedException {
        HttpRequest request =
                HttpRequest.newBuilder(uri).header("Accept", accept).build();
        return HTTP.send(request, BodyHandlers.ofString()).body();
    }

    @Override
    public void close() {
        swarm.close();
    }

    static TelemetryConfig withMetrics(TelemetryConfig base, MetricSet set) {
        return new TelemetryConfig(
                base.endpoint(),
                base.interval(),
                base.prometheus(),
                base.configuration(),
                set,
                base.spanShare(),
                base.followShare(),
                base.followsPerSecond(),
                base.followHops());
    }
}
