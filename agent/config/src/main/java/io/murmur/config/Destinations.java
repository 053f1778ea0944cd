package io.murmur.config;

import io.murmur.hierarchical.query.rollup.RollupLevel;
import io.murmur.telemetry.export.Endpoint;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.Set;
import java.util.StringJoiner;
import java.util.TreeMap;
import java.util.stream.Stream;

/**
 * Where an agent's telemetry goes: its settings, and the {@code OTEL_*} variables for whatever those leave open.
 *
 * @param file a declarative configuration file; empty for none
 * @param prometheus the host:port of the Prometheus endpoint; empty for none
 * @param variables the variables for the SDK, in which each signal's exporter is {@code otlp}, {@code console},
 *     both or {@code none}; empty if nothing is exported, or a file configures the SDK
 * @param used the names of the variables that take effect, sorted
 * @param ignored the reason for each variable that has no effect
 */
public record Destinations(
        String file, String prometheus, Map<String, String> variables, List<String> used, Map<String, String> ignored) {
    private static final String OTLP = "OTEL_EXPORTER_OTLP_";
    private static final String FILE = "OTEL_CONFIG_FILE";

    private static final String DISABLED = "OTEL_SDK_DISABLED";

    static Destinations of(TelemetryConfig settings, OtelVariables otel) {
        Map<String, String> variables = new HashMap<>(otel.valid());
        Map<String, String> ignored = new TreeMap<>(otel.ignored());
        if ("true".equals(variables.remove(DISABLED))) {
            return new Destinations("", "", Map.of(), List.of(DISABLED), ignored);
        }
        if (!(settings.endpoint() + settings.prometheus() + settings.configuration()).isEmpty()) {
            ignore(
                    FILE,
                    "telemetry.endpoint, telemetry.prometheus and telemetry.configuration take precedence",
                    variables,
                    ignored);
        }
        if (settings.rollup() != RollupLevel.NONE) {
            ignore(
                    FILE + "|.*_(TEMPORALITY_PREFERENCE|HISTOGRAM_AGGREGATION)",
                    "telemetry.rollup needs cumulative metrics with explicit buckets",
                    variables,
                    ignored);
        }
        String file = variables.getOrDefault(FILE, settings.configuration());
        if (!file.isEmpty()) {
            // The file can refer to any variable, in any format.
            ignored.keySet().retainAll(Set.of(FILE));
            return new Destinations(
                    file, "", Map.of(), variables.containsKey(FILE) ? List.of(FILE) : List.of(), ignored);
        }
        if (settings.endpoint().isEmpty()) {
            OtelVariables.SIGNALS.forEach(signal -> ignoreGrpcPaths(signal, variables, ignored));
            OtelVariables.SIGNALS.forEach(signal -> preventFallback(signal, variables, ignored));
        } else {
            useEndpoint(settings.endpoint(), variables, ignored);
        }
        String prometheus = settings.prometheus().isEmpty() ? prometheus(variables) : settings.prometheus();
        OtelVariables.SIGNALS.forEach(signal -> chooseExporter(signal, variables));
        List<String> used = otel.valid().keySet().stream()
                .filter(name ->
                        variables.containsKey(name) && !ignored.containsKey(name) && !otel.isOverridden(name, settings))
                .sorted()
                .toList();
        variables.putIfAbsent(OTLP + "PROTOCOL", "http/protobuf"); // the specification's default, but not the SDK's
        // the SDK would decode a plus, which base64 has, as a space
        variables.replaceAll((name, value) -> name.endsWith("_HEADERS") ? value.replace("+", "%2B") : value);
        variables.put("OTEL_METRIC_EXPORT_INTERVAL", settings.interval().nanos() + "ns");
        variables.keySet().removeIf(name -> name.startsWith("OTEL_TRACES_SAMPLER") || name.equals("OTEL_PROPAGATORS"));
        return new Destinations("", prometheus, Map.copyOf(variables), used, ignored);
    }

    private static void ignore(
            String names, String reason, Map<String, String> variables, Map<String, String> ignored) {
        variables.keySet().stream().filter(name -> name.matches(names)).forEach(name -> ignored.put(name, reason));
        variables.keySet().removeIf(name -> name.matches(names));
    }

    private static void useEndpoint(String endpoint, Map<String, String> variables, Map<String, String> ignored) {
        boolean otherReceiver = ignored.keySet().stream().anyMatch(name -> name.matches(".*_(ENDPOINT|CONFIG_FILE)"))
                || variables.entrySet().stream()
                        .anyMatch(each -> each.getKey().endsWith("_ENDPOINT")
                                && !receiver(each.getValue()).equals(receiver(endpoint)));
        if (otherReceiver) {
            ignore(".*EXPORTER.*", "it is meant for another receiver than telemetry.endpoint", variables, ignored);
        }
        Map.copyOf(variables).forEach((name, value) -> {
            if (name.endsWith("_ENDPOINT") || (name.endsWith("_PROTOCOL") && value.equals("grpc"))) {
                variables.remove(name);
                ignored.put(name, "telemetry.endpoint takes precedence, and uses OTLP over HTTP");
            }
        });
        for (String signal : OtelVariables.SIGNALS) { // an application's debugging must not end the agent's export
            variables.computeIfPresent(
                    exporter(signal), (_, given) -> given.contains("console") ? given + ",otlp" : given);
        }
        variables.put(OTLP + "ENDPOINT", endpoint.replaceFirst("/+$", ""));
    }

    private static String receiver(String url) {
        return Endpoint.withoutCredentials(url).replaceFirst("(/v1/(traces|metrics|logs))?/*$", "");
    }

    /** Without its invalid endpoint, a signal would take its credentials to the general one, or to localhost. */
    private static void preventFallback(String signal, Map<String, String> variables, Map<String, String> ignored) {
        String own = OTLP + signal + "_ENDPOINT";
        if (ignored.containsKey(own) || (!variables.containsKey(own) && ignored.containsKey(OTLP + "ENDPOINT"))) {
            variables.merge(exporter(signal), "none", (given, none) -> given.replace("otlp", none));
        }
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
        String given = variables.getOrDefault(exporter(signal), hasEndpoint ? "otlp" : "none");
        List<String> chosen =
                Stream.of("otlp", "console").filter(given::contains).toList();
        variables.put(exporter(signal), chosen.isEmpty() ? "none" : String.join(",", chosen));
    }

    private static String exporter(String signal) {
        return "OTEL_" + signal + "_EXPORTER";
    }

    /** Returns a line that says what is exported, and names the variables in effect. It is empty if none is. */
    public String effect() {
        if (used.isEmpty() || !(enabled() || used.stream().anyMatch(name -> name.matches(DISABLED + "|.*_EXPORTER")))) {
            return "";
        }
        StringJoiner exports =
                new StringJoiner(", ").setEmptyValue(file.isEmpty() ? "nothing" : "as " + file + " says");
        OtelVariables.SIGNALS.stream().filter(signal -> uses(signal, "otlp")).forEach(signal -> {
            String url = variables.getOrDefault(
                    OTLP + signal + "_ENDPOINT", variables.getOrDefault(OTLP + "ENDPOINT", "localhost"));
            exports.add(signal.toLowerCase(Locale.ROOT) + " to " + Endpoint.withoutCredentials(url));
        });
        OtelVariables.SIGNALS.stream()
                .filter(signal -> uses(signal, "console"))
                .forEach(signal -> exports.add(signal.toLowerCase(Locale.ROOT) + " to the console"));
        if (!prometheus.isEmpty()) {
            exports.add("metrics at " + prometheus);
        }
        return "telemetry uses " + String.join(", ", used) + ", and exports " + exports;
    }

    /** Returns whether anything is exported. */
    public boolean enabled() {
        return !file.isEmpty()
                || !prometheus.isEmpty()
                || OtelVariables.SIGNALS.stream().anyMatch(this::pushes);
    }

    /** Returns whether spans are exported. */
    public boolean traces() {
        return !file.isEmpty() || pushes("TRACES");
    }

    private boolean pushes(String signal) {
        return uses(signal, "otlp") || uses(signal, "console");
    }

    private boolean uses(String signal, String name) {
        return variables.getOrDefault(exporter(signal), "").contains(name);
    }

    /** Omits the variables, which can hold credentials. */
    @Override
    public String toString() {
        return "Destinations[file=" + file + ", prometheus=" + prometheus + "]";
    }
}
