package io.murmur.telemetry.export;

import java.time.Duration;
import java.util.Map;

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
}
