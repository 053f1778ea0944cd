package io.murmur.config;

import io.murmur.schema.Basic;
import io.murmur.schema.MurmurMetrics;
import io.murmur.schema.MurmurSchema;
import io.murmur.schema.Signal;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** Generates the part of {@code docs/reference/configuration.md} that lists the basic metrics. */
final class BasicMetrics {
    private static final String HEADER = """

            ### Metric sets
            `all` exports every metric in [telemetry](telemetry.md). `basic` exports the following metrics, aggregated over all attributes that are not listed:

            | metric | attributes | description |
            |---|---|---|
            """;

    /** Metrics from OpenTelemetry's semantic conventions, which the registry only imports. */
    private static final String IMPORTED = """
            | `http.server.request.duration` | `error.type` | Duration of HTTP server requests, as a count and a sum. |
            | `jvm.memory.limit`, `jvm.memory.used_after_last_gc` | `jvm.memory.pool.name`, `jvm.memory.type` | The heap pool for long-lived objects. |
            | `otel.sdk.processor.log.processed`, `otel.sdk.processor.span.processed` | `error.type` | Log records and spans that were sent or dropped. |
            """;

    private BasicMetrics() {}

    static String text() {
        return HEADER
                + MurmurSchema.SCHEMA.metrics().stream()
                        .filter(metric -> MurmurMetrics.BASIC.containsKey(metric.name()))
                        .map(BasicMetrics::row)
                        .collect(Collectors.joining())
                + IMPORTED;
    }

    private static String row(Signal.Metric metric) {
        Basic basic = Objects.requireNonNull(MurmurMetrics.BASIC.get(metric.name()));
        String only = basic.only().isEmpty() ? "" : ", only " + code(basic.only());
        return "| `%s` | %s%s | %s |\n".formatted(metric.name(), code(basic.by()), only, metric.brief());
    }

    private static String code(List<String> words) {
        return words.stream().map(word -> "`" + word + "`").collect(Collectors.joining(", "));
    }
}
