package io.murmur.config;

import io.murmur.hierarchical.query.rollup.RollupLevel;
import io.murmur.protocol.wire.CreationContext;
import io.murmur.telemetry.export.Endpoint;
import io.murmur.telemetry.metric.MetricSet;
import io.murmur.telemetry.trace.FollowSettings;
import io.murmur.telemetry.trace.TraceAdmission;

/**
 * Telemetry export and sampling.
 *
 * @param endpoint the OTLP/HTTP endpoint; empty for none
 * @param interval the interval between metric exports
 * @param prometheus the host:port of the Prometheus endpoint; empty for none
 * @param configuration an OpenTelemetry declarative configuration file, which replaces {@code endpoint} and
 *     {@code prometheus}; empty for none
 * @param metrics the set of metrics to export
 * @param spanShare the fraction of operations sampled as spans, 0 to 1
 * @param followShare the fraction of incoming traces to continue, 0 to 1
 * @param followsPerSecond the maximum number of traces continued per second
 * @param followHops the maximum number of hops over which agents continue the trace of a local write
 * @param rollup whose leader exports the agent's metrics
 * @param followCeiling the limit on other agents' traces, as a multiple of {@code followsPerSecond}
 * @param variables whether the {@code OTEL_*} variables apply
 * @param traceBuffer the memory for recent spans; 0 keeps none
 * @param ephemeralMetrics whether an ephemeral agent exports metrics of its own
 */
public record TelemetryConfig(
        String endpoint,
        ConfigDuration interval,
        String prometheus,
        String configuration,
        MetricSet metrics,
        double spanShare,
        double followShare,
        double followsPerSecond,
        int followHops,
        RollupLevel rollup,
        int followCeiling,
        boolean variables,
        Size traceBuffer,
        boolean ephemeralMetrics)
        implements Config.Section {
    static final String PORT = "(\\d{1,4}|[1-5]\\d{4}|6[0-4]\\d{3}|65[0-4]\\d\\d|655[0-2]\\d|6553[0-5])";
    /** An at sign in the path is most likely the end of a password with a slash, which would then be shown. */
    static final String URL = "https?://([^/?#\\s]*@)?([\\w.-]+|\\[[\\p{XDigit}:.]+])(:" + PORT + ")?(/[^?#@\\s]*)?";

    static final TelemetryConfig DEFAULT = new TelemetryConfig(
            "",
            ConfigDuration.parse("10s"),
            "",
            "",
            MetricSet.BASIC,
            .01,
            1,
            10,
            8,
            RollupLevel.NONE,
            TraceAdmission.CEILING,
            true,
            new Size(1 << 20),
            false);

    public TelemetryConfig {
        Check.that(endpoint.isEmpty() || endpoint.matches(URL), "endpoint must be a URL such as http://127.0.0.1:4318");
        Check.that(interval.nanos() >= 1_000_000, "interval must be at least 1ms");
        Check.that(spanShare >= 0 && spanShare <= 1, "spanShare must be 0 to 1");
        Check.that(followShare >= 0 && followShare <= 1, "followShare must be 0 to 1");
        Check.that(followsPerSecond >= 0 && followsPerSecond <= 1e6, "followsPerSecond must be 0 to 1000000");
        Check.that(traceBuffer.bytes() <= 16 << 20, "traceBuffer must be 0 to 16MiB");
        Check.that(followCeiling >= 1 && followCeiling <= 1000, "followCeiling must be 1 to 1000");
        Check.that(
                followHops >= 1 && followHops <= CreationContext.BUDGET_MAX,
                "followHops must be 1 to " + CreationContext.BUDGET_MAX);
        Check.that(
                configuration.isEmpty() || (endpoint.isEmpty() && prometheus.isEmpty()),
                "configuration defines the exporters, so endpoint and prometheus must be empty");
        if (!prometheus.isEmpty()) {
            HostPort.parse(prometheus);
        }
    }

    /** Omits the endpoint's user and password. */
    @Override
    public String toString() {
        return "TelemetryConfig[endpoint=" + Endpoint.withoutCredentials(endpoint) + ", prometheus=" + prometheus
                + ", configuration=" + configuration + "]";
    }

    /** Returns the settings for continuing incoming traces. */
    public FollowSettings following() {
        return new FollowSettings(followShare, followsPerSecond, followHops, followCeiling);
    }
}
