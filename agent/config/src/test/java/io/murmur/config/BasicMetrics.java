package io.murmur.config;

import io.murmur.schema.Basic;
import io.murmur.schema.MurmurMetrics;
import io.murmur.schema.MurmurSchema;
import io.murmur.schema.Signal;
import java.util.List;
import java.util.Objects;
import java.util.stream.Collectors;

/** Makes the part of {@code docs/reference/configuration.md} that says what each value of {@code telemetry.metrics} holds. */
final class BasicMetrics {
    private static final String BEGINNING = """

            ### What `telemetry.metrics` holds
            `all` holds every metric of [telemetry](telemetry.md). `basic` holds these, and counts together what differs in other attributes:

            | metric | attributes | what it is |
            |---|---|---|
            """;

    /** Metrics of OpenTelemetry's own conventions, which the registry only imports. */
    private static final String IMPORTED = """
            | `http.server.request.duration` | `error.type` | Duration of HTTP server requests: their number and their sum. |
            | `jvm.memory.limit`, `jvm.memory.used_after_last_gc` | `jvm.memory.pool.name`, `jvm.memory.type` | The part of the heap in which objects stay. |
            | `otel.sdk.processor.log.processed`, `otel.sdk.processor.span.processed` | `error.type` | Log records and spans that were sent or dropped. |
            """;

    private BasicMetrics() {}

    static String text() {
        return BEGINNING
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
