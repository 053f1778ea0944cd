package io.murmur.telemetry.export;

import java.net.URLEncoder;
import java.nio.charset.StandardCharsets;
import java.time.Duration;
import java.util.Map;
import java.util.stream.Collectors;

/**
 * The destination and interval of OTLP exports.
 *
 * @param endpoint the base URL of an OTLP/HTTP receiver, such as {@code http://localhost:4318}
 * @param headers added to each request, for receivers that require credentials
 * @param interval the time between metric exports
 */
public record ExportSettings(String endpoint, Map<String, String> headers, Duration interval) {
    public ExportSettings {
        headers = Map.copyOf(headers);
        while (endpoint.endsWith("/")) { // signal paths start with a slash
            endpoint = endpoint.substring(0, endpoint.length() - 1);
        }
    }

    /** Returns the {@code OTEL_*} variables that export all signals this way. */
    public Map<String, String> variables() {
        String encoded = headers.entrySet().stream()
                .map(header -> header.getKey() + "=" + URLEncoder.encode(header.getValue(), StandardCharsets.UTF_8))
                .collect(Collectors.joining(","));
        return Map.of(
                "OTEL_EXPORTER_OTLP_ENDPOINT",
                endpoint,
                "OTEL_EXPORTER_OTLP_PROTOCOL",
                "http/protobuf",
                "OTEL_EXPORTER_OTLP_HEADERS",
                encoded,
                "OTEL_METRIC_EXPORT_INTERVAL",
                interval.toNanos() + "ns");
    }

    /** Omits the credentials. */
    @Override
    public String toString() {
        return "ExportSettings[" + Endpoint.withoutCredentials(endpoint) + "]";
    }
}
