package io.murmur.telemetry.export;

import java.time.Duration;
import java.util.Map;

/**
 * Where signals are sent.
 *
 * @param endpoint the base URL of an OTLP receiver over HTTP, such as {@code http://localhost:4318}
 * @param headers sent with each request, for receivers that want credentials
 * @param interval between two exports of metrics
 */
public record ExportSettings(String endpoint, Map<String, String> headers, Duration interval) {
    public ExportSettings {
        headers = Map.copyOf(headers);
        while (endpoint.endsWith("/")) { // the paths of the signals are relative to it
            endpoint = endpoint.substring(0, endpoint.length() - 1);
        }
    }
}
