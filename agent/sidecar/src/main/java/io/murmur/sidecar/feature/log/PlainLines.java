package io.murmur.sidecar.feature.log;

import io.opentelemetry.api.trace.Span;
import io.opentelemetry.api.trace.SpanContext;
import java.time.ZoneOffset;
import java.time.format.DateTimeFormatter;
import java.util.logging.Formatter;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.regex.Pattern;
import java.util.stream.Collectors;
import java.util.stream.Stream;

/** Formats the log as human-readable text: time, level, message, and the current span if there is one. */
final class PlainLines extends Formatter {
    private static final DateTimeFormatter TIME =
            DateTimeFormatter.ofPattern("uuuu-MM-dd'T'HH:mm:ss.SSS'Z'").withZone(ZoneOffset.UTC);

    /**
     * Replaced by a space. Members choose their own names, and must not be able to forge a line or control a terminal.
     */
    private static final Pattern CONTROL = Pattern.compile("[\\p{Cc}\\u2028\\u2029]+");

    private static final int FRAMES_MAX = 8;

    @Override
    public String format(LogRecord line) {
        Throwable thrown = line.getThrown();
        String text = formatMessage(line) + (thrown == null ? "" : " (" + trace(thrown) + ")");
        String time = TIME.format(line.getInstant());
        return "%s %-7s %s%s%n"
                .formatted(time, level(line.getLevel()), CONTROL.matcher(text).replaceAll(" "), span());
    }

    /** Returns a level's name as the configuration spells it. */
    static String level(Level level) {
        int value = level.intValue();
        return value >= Level.SEVERE.intValue()
                ? "ERROR"
                : value >= Level.WARNING.intValue() ? "WARNING" : value >= Level.INFO.intValue() ? "INFO" : "DEBUG";
    }

    private static String span() {
        SpanContext span = Span.current().getSpanContext();
        return span.isValid() ? " trace_id=" + span.getTraceId() + " span_id=" + span.getSpanId() : "";
    }

    /** Returns the root cause and its Murmur frames on one line. The JSON format has the full stack trace. */
    private static String trace(Throwable thrown) {
        Throwable last = thrown;
        while (last.getCause() != null) {
            last = last.getCause();
        }
        String frames = Stream.of(last.getStackTrace())
                .filter(frame -> frame.getClassName().startsWith("io.murmur."))
                .limit(FRAMES_MAX)
                .map(StackTraceElement::toString)
                .collect(Collectors.joining(" < "));
        return last + (frames.isEmpty() ? "" : " at " + frames);
    }
}
