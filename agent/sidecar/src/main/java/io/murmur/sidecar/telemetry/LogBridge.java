package io.murmur.sidecar.telemetry;

import io.murmur.sidecar.log.Console;
import io.murmur.telemetry.vocabulary.Build;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.logs.LogRecordBuilder;
import io.opentelemetry.api.logs.Logger;
import io.opentelemetry.api.logs.Severity;
import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import io.opentelemetry.context.Context;
import java.util.HashMap;
import java.util.Map;
import java.util.logging.Formatter;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.SimpleFormatter;

/**
 * Emits every log line as an OpenTelemetry log record in the current span, and appends the span's ids to the console
 * line so that logs and traces can be correlated.
 *
 * <p>Logging is process-wide: if two agents share a process, both bridges emit every line.
 */
final class LogBridge extends Handler implements AutoCloseable {
    /** The parent of all of Murmur's loggers. */
    private static final String ROOT = "io.murmur";

    private final Logger logger;
    private final Formatter plain = new SimpleFormatter();
    private final Map<Handler, Formatter> originalFormatters = new HashMap<>();

    private LogBridge(Logger logger) {
        this.logger = logger;
    }

    /** Installs a bridge, which stays active until it is closed. */
    static LogBridge install(OpenTelemetry openTelemetry) {
        LogBridge bridge = new LogBridge(openTelemetry.getLogsBridge().get(Build.SCOPE));
        java.util.logging.Logger.getLogger(ROOT).addHandler(bridge);
        for (Handler console : java.util.logging.Logger.getLogger("").getHandlers()) {
            Formatter before = console.getFormatter();
            if (!(console instanceof Console)) { // Console adds the span ids itself
                bridge.originalFormatters.put(console, before);
                console.setFormatter(new SpanIdFormatter(before));
            }
        }
        return bridge;
    }

    @Override
    public void publish(LogRecord line) {
        LogRecordBuilder builder = logger.logRecordBuilder()
                .setTimestamp(line.getInstant())
                .setSeverity(severity(line.getLevel()))
                .setSeverityText(line.getLevel().getName())
                .setContext(Context.current())
                .setBody(plain.formatMessage(line));
        if (line.getThrown() != null) {
            builder.setException(line.getThrown());
        }
        builder.emit();
    }

    private static Severity severity(Level level) {
        int value = level.intValue();
        return value >= Level.SEVERE.intValue()
                ? Severity.ERROR
                : value >= Level.WARNING.intValue()
                        ? Severity.WARN
                        : value >= Level.INFO.intValue() ? Severity.INFO : Severity.DEBUG;
    }

    @Override
    public void flush() {
        // the pipeline batches and flushes
    }

    @Override
    public void close() {
        java.util.logging.Logger.getLogger(ROOT).removeHandler(this);
        originalFormatters.forEach(Handler::setFormatter);
    }

    /** Appends the current trace id and span id to a console line. */
    private static final class SpanIdFormatter extends Formatter {
        private final Formatter line;

        SpanIdFormatter(Formatter line) {
            this.line = line;
        }

        @Override
        public String format(LogRecord record) {
            SpanContext span = Span.current().getSpanContext();
            String text = line.format(record);
            return span.isValid()
                    ? text.stripTrailing() + " trace_id=" + span.getTraceId() + " span_id=" + span.getSpanId()
                            + System.lineSeparator()
                    : text;
        }
    }
}
