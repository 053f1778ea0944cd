package io.murmur.config;

import io.murmur.config.text.ClosestWord;
import java.util.HashMap;
import java.util.List;
import java.util.Locale;
import java.util.Map;
import java.util.TreeMap;

/**
 * The standard {@code OTEL_*} variables of an agent's environment. As OpenTelemetry's specification asks, an empty or
 * invalid one counts as unset. Values can hold credentials, so no message repeats one.
 */
public final class OtelVariables implements Config.Section {
    public static final OtelVariables NONE = new OtelVariables(Map.of(), Map.of());

    static final List<String> SIGNALS = List.of("TRACES", "METRICS", "LOGS");

    /** Variables for the SDKs of other languages, and for instrumentation, which a shared environment can have. */
    private static final String FOREIGN =
            "OTEL_(CPP|DOTNET|GO|JAVA|JAVAAGENT|JS|NODE|PHP|PYTHON|RUBY|INSTRUMENTATION|SEMCONV)_.*";

    private final Map<String, String> valid;
    private final Map<String, String> ignored;

    private OtelVariables(Map<String, String> valid, Map<String, String> ignored) {
        this.valid = Map.copyOf(valid);
        this.ignored = Map.copyOf(ignored);
    }

    /** Selects and validates the variables of an environment. */
    public static OtelVariables of(Map<String, String> environment) {
        Map<String, String> valid = new HashMap<>();
        Map<String, String> ignored = new HashMap<>();
        for (Map.Entry<String, String> variable : environment.entrySet()) {
            String name = variable.getKey();
            String value = variable.getValue().strip();
            if (!name.startsWith("OTEL_") || value.isEmpty() || name.matches(FOREIGN)) {
                continue;
            }
            Format format = Format.BY_VARIABLE.get(name);
            if (format == null) {
                ignored.put(name, unsupported(name));
            } else if (value.matches(format.pattern)) {
                valid.put(name, format.isWord ? value.toLowerCase(Locale.ROOT) : value);
            } else {
                ignored.put(name, "expected " + format.expected);
            }
        }
        return valid.isEmpty() && ignored.isEmpty() ? NONE : new OtelVariables(valid, ignored);
    }

    private static String unsupported(String name) {
        return ClosestWord.find(name, List.copyOf(Format.BY_VARIABLE.keySet()), 2)
                .map(closest -> "unknown, did you mean \"" + closest + "\"?")
                .orElse("the agent does not support it");
    }

    /** Returns these variables without those whose names match a pattern. */
    public OtelVariables without(String names) {
        Map<String, String> kept = new HashMap<>(valid);
        kept.keySet().removeIf(name -> name.matches(names));
        return new OtelVariables(kept, ignored);
    }

    /** Returns whether a variable stands for settings that all have other values. */
    boolean isOverridden(String name, TelemetryConfig actual) {
        return switch (name) {
            case "OTEL_METRIC_EXPORT_INTERVAL" ->
                !sets("interval", actual.interval().nanos() / 1_000_000 + "ms");
            case "OTEL_TRACES_SAMPLER", "OTEL_TRACES_SAMPLER_ARG" ->
                !sets("spanShare", Double.toString(actual.spanShare()))
                        && !sets("followShare", Double.toString(actual.followShare()));
            case "OTEL_EXPORTER_PROMETHEUS_HOST", "OTEL_EXPORTER_PROMETHEUS_PORT" ->
                !actual.prometheus().isEmpty();
            default -> false;
        };
    }

    private boolean sets(String key, String value) {
        Setting setting = settings().get("telemetry." + key);
        return setting != null && setting.text().equals(value);
    }

    /** Returns the valid variables. */
    Map<String, String> valid() {
        return valid;
    }

    /** Returns the reason for each variable that is invalid or unknown. */
    Map<String, String> ignored() {
        return ignored;
    }

    /**
     * Returns the settings that variables stand for, by path. The agent samples before it starts a span, so a sampler
     * becomes two ratios: one for traces that start at an agent, and one for those of applications.
     */
    Map<String, Setting> settings() {
        Map<String, Setting> settings = new HashMap<>();
        String interval = valid.get("OTEL_METRIC_EXPORT_INTERVAL");
        if (interval != null) {
            settings.put("telemetry.interval", new Setting("OTEL_METRIC_EXPORT_INTERVAL", interval + "ms"));
        }
        String sampler = valid.get("OTEL_TRACES_SAMPLER");
        if (sampler != null) {
            String ratio = sampler.endsWith("ratio")
                    ? valid.getOrDefault("OTEL_TRACES_SAMPLER_ARG", "1")
                    : sampler.endsWith("_on") ? "1" : "0";
            Setting share = new Setting("OTEL_TRACES_SAMPLER", Double.toString(Double.parseDouble(ratio)));
            settings.put("telemetry.spanShare", share);
            if (!sampler.startsWith("parentbased_")) {
                settings.put("telemetry.followShare", share);
            }
        }
        return settings;
    }

    @Override
    public boolean equals(Object other) {
        return other instanceof OtelVariables variables && valid.equals(variables.valid);
    }

    @Override
    public int hashCode() {
        return valid.hashCode();
    }

    @Override
    public String toString() {
        return new TreeMap<>(valid).keySet().toString();
    }

    /** The values of a variable. */
    private record Format(String pattern, String expected, boolean isWord) {
        private static final Format TEXT = new Format("(?s).*", "text", false);
        /** The SDK allocates a queue at once, and a size for an application's heap can exceed the agent's. */
        private static final Format COUNT = new Format("[1-9]\\d{0,3}|1\\d{4}|20000", "1 to 20000", false);

        private static final Format LIMIT = new Format("\\d{1,9}", "an integer, 0 or more", false);
        private static final Format INTERVAL = new Format("[1-9]\\d{0,8}", "a positive number of milliseconds", false);
        private static final Format TIMEOUT = new Format(LIMIT.pattern, "a number of milliseconds", false);
        private static final Format URL = new Format(
                TelemetryConfig.URL,
                "a URL with http:// or https:// and no query, such as http://127.0.0.1:4318",
                false);
        private static final Format HEADERS =
                pairs("[\\w!#$%&'*+.^`|~-]+", "(?:(?!%(?i:0[^9]|[189a-f].|7f))[ -~&&[^,]])");
        private static final Map<String, Format> BY_VARIABLE = variables();

        private static Format words(String... words) {
            return new Format("(?i)" + String.join("|", words), "one of " + String.join(", ", words), true);
        }

        private static Format exporters(String... names) {
            String name = "(" + String.join("|", names) + ")";
            return new Format(
                    "(?i)none|" + name + "(\\s*,\\s*" + name + ")*+",
                    "none, or one or more of " + String.join(", ", names),
                    true);
        }

        private static Format pairs(String key, String valueCharacter) {
            String pair = "\\s*(" + key + "\\s*=" + valueCharacter + "*+)?";
            return new Format(
                    "(?s)(?!.*%(?!\\p{XDigit}{2}))" + pair + "(," + pair + ")*+",
                    "key=value pairs, separated by commas, with short ASCII keys and percent-encoded values",
                    false);
        }

        private static Map<String, Format> variables() {
            Map<String, Format> all = new TreeMap<>();
            all.put("OTEL_SDK_DISABLED", words("true", "false"));
            all.put("OTEL_CONFIG_FILE", TEXT);
            all.put("OTEL_SERVICE_NAME", TEXT);
            all.put("OTEL_RESOURCE_ATTRIBUTES", pairs("[!-~&&[^,=]][ -~&&[^,=]]{0,254}", "[^,]"));
            all.put(
                    "OTEL_PROPAGATORS",
                    new Format("(?i).*\\btracecontext\\b.*", "tracecontext, the only one that the agent uses", true));
            all.put(
                    "OTEL_TRACES_SAMPLER",
                    words(
                            "always_on",
                            "always_off",
                            "traceidratio",
                            "parentbased_always_on",
                            "parentbased_always_off",
                            "parentbased_traceidratio"));
            all.put(
                    "OTEL_TRACES_SAMPLER_ARG",
                    new Format("1(\\.0*)?|0|0?\\.\\d+|\\d(\\.\\d+)?[eE]-0*[1-9]\\d?", "a ratio, 0 to 1", false));
            all.put("OTEL_METRIC_EXPORT_INTERVAL", INTERVAL);
            all.put("OTEL_METRICS_EXEMPLAR_FILTER", words("always_on", "always_off", "trace_based"));
            for (String processor : List.of("OTEL_BSP_", "OTEL_BLRP_")) {
                all.put(processor + "SCHEDULE_DELAY", INTERVAL);
                all.put(processor + "EXPORT_TIMEOUT", TIMEOUT);
                all.put(processor + "MAX_QUEUE_SIZE", COUNT);
                all.put(processor + "MAX_EXPORT_BATCH_SIZE", COUNT);
            }
            for (String prefix : List.of("OTEL_", "OTEL_SPAN_")) {
                all.put(prefix + "ATTRIBUTE_COUNT_LIMIT", LIMIT);
                all.put(prefix + "ATTRIBUTE_VALUE_LENGTH_LIMIT", LIMIT);
            }
            all.put("OTEL_SPAN_EVENT_COUNT_LIMIT", LIMIT);
            all.put("OTEL_SPAN_LINK_COUNT_LIMIT", LIMIT);
            addExporters(all);
            return all;
        }

        private static void addExporters(Map<String, Format> all) {
            all.put("OTEL_TRACES_EXPORTER", exporters("otlp", "console"));
            all.put("OTEL_LOGS_EXPORTER", exporters("otlp", "console"));
            all.put("OTEL_METRICS_EXPORTER", exporters("otlp", "console", "prometheus"));
            all.put("OTEL_EXPORTER_PROMETHEUS_HOST", new Format("[\\w.:-]+", "a host name or an IP address", false));
            all.put("OTEL_EXPORTER_PROMETHEUS_PORT", new Format(TelemetryConfig.PORT, "a port", false));
            for (String signal : List.of("", "TRACES_", "METRICS_", "LOGS_")) {
                String prefix = "OTEL_EXPORTER_OTLP_" + signal;
                all.put(prefix + "ENDPOINT", URL);
                all.put(prefix + "PROTOCOL", words("http/protobuf", "grpc"));
                all.put(prefix + "HEADERS", HEADERS);
                all.put(prefix + "COMPRESSION", words("gzip", "none"));
                all.put(prefix + "TIMEOUT", TIMEOUT);
                List.of("CERTIFICATE", "CLIENT_KEY", "CLIENT_CERTIFICATE")
                        .forEach(file -> all.put(prefix + file, TEXT));
            }
            all.put("OTEL_EXPORTER_OTLP_METRICS_TEMPORALITY_PREFERENCE", words("cumulative", "delta", "lowmemory"));
            all.put(
                    "OTEL_EXPORTER_OTLP_METRICS_DEFAULT_HISTOGRAM_AGGREGATION",
                    words("explicit_bucket_histogram", "base2_exponential_bucket_histogram"));
        }
    }
}
