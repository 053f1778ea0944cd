package io.murmur.sidecar.feature.telemetry;

import io.murmur.telemetry.vocabulary.Build;
import io.opentelemetry.api.OpenTelemetry;
import io.opentelemetry.api.logs.LogRecordBuilder;
import io.opentelemetry.api.logs.Logger;
import io.opentelemetry.api.logs.Severity;
import io.opentelemetry.context.Context;
import java.util.logging.Formatter;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.SimpleFormatter;

/**
 * Emits every log line as an OpenTelemetry log record in the current span.
 *
 * <p>Logging is process-wide: if two agents share a process, both bridges emit every line.
 */
final class LogBridge extends Handler implements AutoCloseable {
    /** The parent of all of Murmur's loggers. */
    private static final String ROOT = "io.murmur";

    private final Logger logger;
    private final Formatter plain = new SimpleFormatter();

    private LogBridge(Logger logger) {
        this.logger = logger;
    }

    /** Installs a bridge, which stays active until it is closed. */
    static LogBridge install(OpenTelemetry openTelemetry) {
        LogBridge bridge = new LogBridge(openTelemetry.getLogsBridge().get(Build.SCOPE));
        java.util.logging.Logger.getLogger(ROOT).addHandler(bridge);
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
    }
}
