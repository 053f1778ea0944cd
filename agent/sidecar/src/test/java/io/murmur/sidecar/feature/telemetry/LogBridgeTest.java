package io.murmur.sidecar.feature.telemetry;

import static org.junit.jupiter.api.Assertions.assertEquals;
import static org.junit.jupiter.api.Assertions.assertFalse;
import static org.junit.jupiter.api.Assertions.assertTrue;

import io.opentelemetry.api.logs.Severity;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.context.Scope;
import io.opentelemetry.sdk.OpenTelemetrySdk;
import io.opentelemetry.sdk.logs.SdkLoggerProvider;
import io.opentelemetry.sdk.logs.data.LogRecordData;
import io.opentelemetry.sdk.logs.export.SimpleLogRecordProcessor;
import io.opentelemetry.sdk.testing.exporter.InMemoryLogRecordExporter;
import io.opentelemetry.sdk.trace.SdkTracerProvider;
import io.opentelemetry.semconv.ExceptionAttributes;
import java.util.Objects;
import org.junit.jupiter.api.AfterEach;
import org.junit.jupiter.api.Test;

/** Log lines are exported, and can be correlated with spans. */
class LogBridgeTest {
    private final InMemoryLogRecordExporter exported = InMemoryLogRecordExporter.create();
    private final OpenTelemetrySdk sdk = OpenTelemetrySdk.builder()
            .setTracerProvider(SdkTracerProvider.builder().build())
            .setLoggerProvider(SdkLoggerProvider.builder()
                    .addLogRecordProcessor(SimpleLogRecordProcessor.create(exported))
                    .build())
            .build();
    private final System.Logger log = System.getLogger("io.murmur.sidecar.test");

    @AfterEach
    void close() {
        sdk.close();
    }

    @Test
    void emitsALineInTheCurrentSpan() {
        Span span = sdk.getTracer("test").spanBuilder("request").startSpan();
        try (LogBridge _ = LogBridge.install(sdk);
                Scope _ = span.makeCurrent()) {
            log.log(System.Logger.Level.ERROR, "a request failed: {0}", "/v1/entries/a");
        }
        LogRecordData record = exported.getFinishedLogRecordItems().getFirst();
        assertEquals(span.getSpanContext().getSpanId(), record.getSpanContext().getSpanId());
        assertEquals(
                "a request failed: /v1/entries/a",
                Objects.requireNonNull(record.getBodyValue()).asString());
        assertEquals(Severity.ERROR, record.getSeverity());
    }

    @Test
    void emitsTheExceptionOfALine() {
        try (LogBridge _ = LogBridge.install(sdk)) {
            log.log(System.Logger.Level.WARNING, "a task failed", new IllegalStateException("no disk"));
        }
        LogRecordData record = exported.getFinishedLogRecordItems().getFirst();
        assertEquals("java.lang.IllegalStateException", record.getAttributes().get(ExceptionAttributes.EXCEPTION_TYPE));
        assertEquals("no disk", record.getAttributes().get(ExceptionAttributes.EXCEPTION_MESSAGE));
        assertFalse(record.getSpanContext().isValid());
    }

    @Test
    void emitsNothingAfterClose() {
        LogBridge.install(sdk).close();
        log.log(System.Logger.Level.ERROR, "later");
        assertTrue(exported.getFinishedLogRecordItems().isEmpty());
    }
}
