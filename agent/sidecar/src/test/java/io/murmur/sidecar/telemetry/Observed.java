package io.murmur.sidecar.telemetry;

import io.murmur.config.Config;
import io.murmur.config.ConfigDuration;
import io.murmur.config.HostPort;
import io.murmur.config.TelemetryConfig;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.security.Keyring;
import java.io.IOException;
import java.net.InetSocketAddress;
import java.net.URI;
import java.net.http.HttpClient;
import java.net.http.HttpRequest;
import java.net.http.HttpRequest.BodyPublishers;
import java.net.http.HttpResponse.BodyHandlers;
import java.security.SecureRandom;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** Whole agents on loopback, with API and telemetry; the first is the seed of the others. */
public final class Observed implements AutoCloseable {
    private static final HttpClient HTTP = HttpClient.newHttpClient();
    private static final HostPort ANY = new HostPort("127.0.0.1", 0);

    private final Keyring keyring = Keyring.of("observed", List.of(Keyring.generate(new SecureRandom())));
    private final List<Sidecar> agents = new ArrayList<>();
    private final Config.Topology topology;

    /** A flat swarm. */
    Observed() {
        this(Config.Topology.FLAT);
    }

    Observed(Config.Topology topology) {
        this.topology = topology;
    }

    /** Telemetry to a receiver, often, with everything followed. */
    static TelemetryConfig telling(OtlpReceiver receiver, double spanShare) {
        return new TelemetryConfig(receiver.endpoint(), ConfigDuration.parse("100ms"), "", "", spanShare, 1, 1_000, 8);
    }

    Sidecar join(TelemetryConfig telemetry) throws Exception {
        Config base = Config.DEFAULT;
        List<HostPort> seeds = agents.isEmpty()
                ? List.of()
                : List.of(new HostPort(
                        "127.0.0.1", agents.getFirst().node().self().address().port()));
        Config config = base.with(new Config.Swarm(base.swarm().id(), topology))
                .with(new Config.Agent("agent-" + agents.size(), ANY, "", seeds, ConfigDuration.parse("100ms")))
                .with(new Config.Api(
                        true,
                        ANY,
                        false,
                        base.api().bodyMax(),
                        ConfigDuration.parse("30s"),
                        base.api().watchHistory(),
                        base.api().watchersMax(),
                        base.api().heartbeat()))
                .with(telemetry);
        Sidecar agent = Sidecar.start(config, keyring, "test", List.of());
        agents.add(agent);
        return agent;
    }

    List<Sidecar> agents() {
        return agents;
    }

    /** Whether everyone knows everyone. */
    boolean complete() {
        return agents.stream().allMatch(agent -> agent.node().view().roster().live() == agents.size());
    }

    /** Whether every agent holds so many entries. */
    boolean hold(int entries) {
        return agents.stream().allMatch(agent -> agent.node().view().state().size() == entries);
    }

    public static HttpRequest.Builder request(Sidecar agent, String path) {
        InetSocketAddress api = Objects.requireNonNull(agent.api()).bound();
        return HttpRequest.newBuilder(URI.create("http://127.0.0.1:" + api.getPort() + path));
    }

    /** Writes through an agent's API, within a trace. */
    static int put(Sidecar agent, String key, String traceparent) throws IOException, InterruptedException {
        HttpRequest request = request(agent, "/v1/entries/" + key)
                .header("traceparent", traceparent)
                .PUT(BodyPublishers.ofString("value"))
                .build();
        return HTTP.send(request, BodyHandlers.discarding()).statusCode();
    }

    /** Sends a request; its answer does not matter. */
    public static void send(HttpRequest.Builder request) throws IOException, InterruptedException {
        HTTP.send(request.build(), BodyHandlers.discarding());
    }

    /** The series that Prometheus is told somewhere, by an agent or for it. */
    static Set<String> series(URI place) throws IOException, InterruptedException {
        return get(place, "text/plain")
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
        agents.forEach(Sidecar::close);
    }
}
