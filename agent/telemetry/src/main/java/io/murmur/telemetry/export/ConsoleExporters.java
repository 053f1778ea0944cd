package io.murmur.telemetry.export;

import io.opentelemetry.api.common.Attributes;
import io.opentelemetry.api.common.AttributesBuilder;
import io.opentelemetry.api.logs.Severity;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.exporter.logging.LoggingSpanExporter;
import io.opentelemetry.sdk.autoconfigure.spi.ConfigProperties;
import io.opentelemetry.sdk.common.InstrumentationScopeInfo;
import io.opentelemetry.sdk.logs.LogRecordProcessor;
import io.opentelemetry.sdk.logs.data.LogRecordData;
import io.opentelemetry.sdk.logs.export.BatchLogRecordProcessor;
import io.opentelemetry.sdk.logs.export.SimpleLogRecordProcessor;
import io.opentelemetry.sdk.resources.Resource;
import io.opentelemetry.sdk.trace.SpanProcessor;
import io.opentelemetry.sdk.trace.export.BatchSpanProcessor;
import io.opentelemetry.sdk.trace.export.SimpleSpanProcessor;
import java.time.Duration;
import java.util.function.UnaryOperator;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.StreamHandler;
import org.jspecify.annotations.Nullable;

/** Makes the SDK's {@code console} exporters print one escaped line for each item, on their own threads. */
final class ConsoleExporters {
    /** The exporters of spans and metrics print through it. The JDK would drop an unreferenced logger's settings. */
    private static final Logger LINES = Logger.getLogger(LoggingSpanExporter.class.getPackageName());

    private ConsoleExporters() {}

    /** Sends spans and metrics to standard output, where log records go, and so past the log's level and filter. */
    static synchronized void print(UnaryOperator<String> escape) {
        LINES.setLevel(Level.INFO);
        LINES.setUseParentHandlers(false);
        if (LINES.getHandlers().length == 0) {
            LINES.addHandler(new StreamHandler() {
                @Override
                @SuppressWarnings("SystemOut")
                public void publish(LogRecord line) {
                    System.out.println(escape.apply(getFormatter().formatMessage(line)));
                }
            });
        }
    }

    /** Replaces the processor that autoconfiguration gives {@code console}, which prints on the event loop. */
    static SpanProcessor batched(SpanProcessor processor, ConfigProperties config) {
        if (!(processor instanceof SimpleSpanProcessor simple)) {
            return processor;
        }
        int queue = config.getInt("otel.bsp.max.queue.size", 2_048);
        return BatchSpanProcessor.builder(simple.getSpanExporter())
                .setScheduleDelay(config.getDuration("otel.bsp.schedule.delay", Duration.ofSeconds(5)))
                .setMaxQueueSize(queue)
                .setMaxExportBatchSize(Math.min(queue, config.getInt("otel.bsp.max.export.batch.size", 512)))
                .build();
    }

    static LogRecordProcessor batched(LogRecordProcessor processor, ConfigProperties config) {
        if (!(processor instanceof SimpleLogRecordProcessor simple)) {
            return processor;
        }
        int queue = config.getInt("otel.blrp.max.queue.size", 2_048);
        return BatchLogRecordProcessor.builder(simple.getLogRecordExporter())
                .setScheduleDelay(config.getDuration("otel.blrp.schedule.delay", Duration.ofSeconds(1)))
                .setMaxQueueSize(queue)
                .setMaxExportBatchSize(Math.min(queue, config.getInt("otel.blrp.max.export.batch.size", 512)))
                .build();
    }

    /** Escapes a record's text beforehand, because its exporter writes to standard output itself. */
    @SuppressWarnings("deprecation") // LogRecordData requires a Body
    static LogRecordData escaped(LogRecordData log, UnaryOperator<String> escape) {
        AttributesBuilder attributes = log.getAttributes().toBuilder();
        log.getAttributes().forEach((key, value) -> {
            String text = escape.apply(value.toString());
            if (!text.equals(value.toString())) {
                attributes.remove(key).put(key.getKey(), text);
            }
        });
        record Escaped(
                io.opentelemetry.sdk.logs.data.Body getBody,
                Attributes getAttributes,
                Resource getResource,
                InstrumentationScopeInfo getInstrumentationScopeInfo,
                long getTimestampEpochNanos,
                long getObservedTimestampEpochNanos,
                SpanContext getSpanContext,
                Severity getSeverity,
                @Nullable String getSeverityText,
                @Nullable String getEventName,
                int getTotalAttributeCount)
                implements LogRecordData {}
        return new Escaped(
                io.opentelemetry.sdk.logs.data.Body.string(
                        escape.apply(log.getBody().asString())),
                attributes.build(),
                log.getResource(),
                log.getInstrumentationScopeInfo(),
                log.getTimestampEpochNanos(),
                log.getObservedTimestampEpochNanos(),
                log.getSpanContext(),
                log.getSeverity(),
                log.getSeverityText(),
                log.getEventName(),
                log.getTotalAttributeCount());
    }
}
