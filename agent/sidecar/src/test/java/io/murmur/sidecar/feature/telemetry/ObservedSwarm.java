package io.murmur.sidecar.feature.telemetry;

import io.murmur.config.Config;
import io.murmur.config.ConfigDuration;
import io.murmur.config.Size;
import io.murmur.config.TelemetryConfig;
import io.murmur.hierarchical.query.rollup.RollupLevel;
import io.murmur.sidecar.run.Sidecar;
import io.murmur.sidecar.testing.PlainHttp;
import io.murmur.sidecar.testing.TestSwarm;
import io.murmur.telemetry.metric.MetricSet;
import io.murmur.telemetry.trace.TraceAdmission;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest.BodyPublishers;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.TreeSet;
import java.util.stream.Collectors;

/** A loopback swarm whose agents have an API and telemetry. The first agent is the seed. */
final class ObservedSwarm extends TestSwarm {

    /** Exports spans without the SDK's delay of five seconds. */
    static final Map<String, String> SHORT_SPAN_DELAY = Map.of("OTEL_BSP_SCHEDULE_DELAY", "100");

    /** Creates a flat swarm. */
    ObservedSwarm() {
        this(Config.Topology.FLAT);
    }

    ObservedSwarm(Config.Topology topology) {
        super("{swarm: {topology: %s}, agent: {leave: 100ms}, api: {writeWait: 30s}}"
                .formatted(topology.name().toLowerCase(Locale.ROOT)));
    }

    /** Returns settings with the basic metrics that follow every trace. */
    static TelemetryConfig settings(
            String endpoint, String interval, String prometheus, String configuration, double spanShare) {
        return new TelemetryConfig(
                endpoint,
                ConfigDuration.parse(interval),
                prometheus,
                configuration,
                MetricSet.BASIC,
                spanShare,
                1,
                1_000,
                8,
                RollupLevel.NONE,
                TraceAdmission.CEILING,
                true,
                new Size(1 << 20),
                false);
    }

    /** Returns settings that export to the receiver frequently and follow every trace. */
    static TelemetryConfig exportingTo(OtlpReceiver receiver, double spanShare) {
        return settings(receiver.endpoint(), "100ms", "", "", spanShare);
    }

    Sidecar join(TelemetryConfig telemetry) {
        return start(config().with(telemetry));
    }

    Sidecar joinWithShortSpanDelay(TelemetryConfig telemetry) {
        return start(config(SHORT_SPAN_DELAY).with(telemetry));
    }

    /** Returns whether every agent has exactly that many entries. */
    boolean allHaveEntries(int entries) {
        return agents().stream().allMatch(agent -> agent.node().view().state().size() == entries);
    }

    /** Writes through an agent's API, with a trace context. */
    static int put(Sidecar agent, String key, String traceparent) throws IOException, InterruptedException {
        return PlainHttp.send(PlainHttp.request(agent, "/v1/entries/" + key)
                .header("traceparent", traceparent)
                .PUT(BodyPublishers.ofString("value")));
    }

    /** Returns the series that a Prometheus endpoint exposes. */
    static Set<String> series(URI endpoint) throws IOException, InterruptedException {
        return PlainHttp.get(endpoint, "text/plain")
                .lines()
                .filter(line -> !line.startsWith("#") && !line.isBlank())
                .map(line -> line.substring(0, line.lastIndexOf(' ')))
                .collect(Collectors.toCollection(TreeSet::new));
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
                base.followHops(),
                base.rollup(),
                base.followCeiling(),
                base.variables(),
                base.traceBuffer(),
                base.ephemeralMetrics());
    }
}
