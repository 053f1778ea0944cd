package io.murmur.config;

import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.TreeMap;

/**
 * Where an agent's telemetry goes: its settings, and the {@code OTEL_*} variables for whatever those leave open.
 *
 * @param file a declarative configuration file; empty for none
 * @param prometheus the host:port of the Prometheus endpoint; empty for none
 * @param variables the variables for the SDK, in which each signal's exporter is {@code otlp} or {@code none}; empty
 *     if nothing is exported, or a file configures the SDK
 * @param ignored the reason for each variable that has no effect
 */
public record Destinations(String file, String prometheus, Map<String, String> variables, Map<String, String> ignored) {
    private static final String OTLP = "OTEL_EXPORTER_OTLP_";
    private static final String FILE = "OTEL_CONFIG_FILE";

    static Destinations of(TelemetryConfig settings, OtelVariables otel) {
        Map<String, String> variables = new HashMap<>(otel.valid());
        Map<String, String> ignored = new TreeMap<>(otel.ignored());
        if ("true".equals(variables.get("OTEL_SDK_DISABLED"))) {
            return new Destinations("", "", Map.of(), ignored);
        }
        if (!(settings.endpoint() + settings.prometheus() + settings.configuration()).isEmpty()
                && variables.remove(FILE) != null) {
            ignored.put(FILE, "telemetry.endpoint, telemetry.prometheus and telemetry.configuration take precedence");
        }
        String file = variables.getOrDefault(FILE, settings.configuration());
        if (!file.isEmpty()) {
            // The file can refer to any variable, in any format.
            ignored.keySet().retainAll(Set.of(FILE));
            return new Destinations(file, "", Map.of(), ignored);
        }
        if (!settings.endpoint().isEmpty()) {
            useEndpoint(settings.endpoint(), variables, ignored);
        }
        String prometheus = settings.prometheus().isEmpty() ? prometheus(variables) : settings.prometheus();
        OtelVariables.SIGNALS.forEach(signal -> ignoreGrpcPaths(signal, variables, ignored));
        OtelVariables.SIGNALS.forEach(signal -> chooseExporter(signal, variables));
        variables.putIfAbsent(OTLP + "PROTOCOL", "http/protobuf"); // the specification's default, but not the SDK's
        // the SDK would decode a plus, which base64 has, as a space
        variables.replaceAll((name, value) -> name.endsWith("_HEADERS") ? value.replace("+", "%2B") : value);
        variables.put("OTEL_METRIC_EXPORT_INTERVAL", settings.interval().nanos() + "ns");
        variables.keySet().removeIf(name -> name.startsWith("OTEL_TRACES_SAMPLER") || name.equals("OTEL_PROPAGATORS"));
        return new Destinations("", prometheus, Map.copyOf(variables), ignored);
    }

    private static void useEndpoint(String endpoint, Map<String, String> variables, Map<String, String> ignored) {
        Map.copyOf(variables).forEach((name, value) -> {
            if (name.endsWith("_ENDPOINT") || (name.endsWith("_PROTOCOL") && value.equals("grpc"))) {
                variables.remove(name);
                ignored.put(name, "telemetry.endpoint takes precedence, and uses OTLP over HTTP");
            }
        });
        variables.put(OTLP + "ENDPOINT", endpoint.replaceFirst("/+$", ""));
    }

    /** The SDK would refuse to start. */
    private static void ignoreGrpcPaths(String signal, Map<String, String> variables, Map<String, String> ignored) {
        String protocol =
                variables.getOrDefault(OTLP + signal + "_PROTOCOL", variables.getOrDefault(OTLP + "PROTOCOL", ""));
        if (!protocol.equals("grpc")
                || !variables.getOrDefault(exporter(signal), "otlp").contains("otlp")) {
            return;
        }
        for (String name : List.of(OTLP + signal + "_ENDPOINT", OTLP + "ENDPOINT")) {
            if (variables.getOrDefault(name, "").matches("https?://[^/]*/?")) {
                return;
            }
            if (variables.remove(name) != null) {
                ignored.put(name, "expected a URL without a path, because the protocol is grpc");
            }
        }
    }

    private static String prometheus(Map<String, String> variables) {
        if (!variables.getOrDefault("OTEL_METRICS_EXPORTER", "").contains("prometheus")) {
            return "";
        }
        String host = variables.getOrDefault("OTEL_EXPORTER_PROMETHEUS_HOST", "localhost");
        int port = Integer.parseInt(variables.getOrDefault("OTEL_EXPORTER_PROMETHEUS_PORT", "9464"));
        return new HostPort(host, port).toString();
    }

    /** Unlike an SDK in an application, the agent exports a signal only if it has an endpoint or an exporter. */
    private static void chooseExporter(String signal, Map<String, String> variables) {
        boolean hasEndpoint =
                variables.containsKey(OTLP + "ENDPOINT") || variables.containsKey(OTLP + signal + "_ENDPOINT");
        variables.compute(
                exporter(signal),
                (_, given) -> (given == null ? hasEndpoint : given.contains("otlp")) ? "otlp" : "none");
    }

    private static String exporter(String signal) {
        return "OTEL_" + signal + "_EXPORTER";
    }

    /** Leaders add up cumulative metrics with explicit buckets. */
    void checkRollup() {
        Check.that(file.isEmpty(), "telemetry.rollup cannot be combined with telemetry.configuration or " + FILE);
        requireDefault(OTLP + "METRICS_TEMPORALITY_PREFERENCE", "cumulative");
        requireDefault(OTLP + "METRICS_DEFAULT_HISTOGRAM_AGGREGATION", "explicit_bucket_histogram");
    }

    private void requireDefault(String variable, String value) {
        Check.that(
                variables.getOrDefault(variable, value).equalsIgnoreCase(value),
                "telemetry.rollup needs " + variable + " to be " + value);
    }

    /** Returns whether anything is exported. */
    public boolean enabled() {
        return !file.isEmpty()
                || !prometheus.isEmpty()
                || OtelVariables.SIGNALS.stream().anyMatch(this::usesOtlp);
    }

    /** Returns whether spans are exported. */
    public boolean traces() {
        return !file.isEmpty() || usesOtlp("TRACES");
    }

    private boolean usesOtlp(String signal) {
        return "otlp".equals(variables.get(exporter(signal)));
    }

    /** Omits the variables, which can hold credentials. */
    @Override
    public String toString() {
        return "Destinations[file=" + file + ", prometheus=" + prometheus + "]";
    }
}
