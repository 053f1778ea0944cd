package io.murmur.sidecar.feature.log;

import java.util.ArrayList;
import java.util.HashSet;
import java.util.Iterator;
import java.util.LinkedHashMap;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.logging.Formatter;
import java.util.logging.LogRecord;
import java.util.logging.SimpleFormatter;

/**
 * Rate-limits the log. Within a one-minute window it admits each line once, and at most {@value #DISTINCT_MAX} lines
 * of one kind (same logger and template). The rest are counted, and summarised when the window closes. Guarded by its
 * {@link Console}.
 */
final class RepeatFilter {
    static final long WINDOW_NANOS = 60_000_000_000L;

    /** The maximum number of distinct lines of one kind in a window. */
    static final int DISTINCT_MAX = 10;

    /** The maximum number of open windows. Beyond it, the oldest closes early. */
    static final int KINDS_MAX = 256;

    private static final Formatter TEXT = new SimpleFormatter();

    /** The open windows by logger and template, oldest first. */
    private final Map<String, Window> kinds = new LinkedHashMap<>();

    /** One window of lines that differ only in their parameters. */
    private static final class Window {
        private final long sinceNanos;
        private final Set<String> admitted = new HashSet<>();
        private LogRecord last;
        private int suppressed;

        Window(LogRecord first, long sinceNanos) {
            this.last = first;
            this.sinceNanos = sinceNanos;
        }

        boolean admits(LogRecord line) {
            boolean admits = admitted.size() < DISTINCT_MAX && admitted.add(TEXT.formatMessage(line));
            if (!admits) {
                last = line;
                suppressed++;
            }
            return admits;
        }

        /** Returns the last suppressed line, with the number suppressed. */
        LogRecord summary() {
            // the count comes first, or a reader would take the line for news
            LogRecord summary = new LogRecord(
                    last.getLevel(),
                    "suppressed " + suppressed + " in the last minute, such as: " + TEXT.formatMessage(last));
            summary.setLoggerName(last.getLoggerName());
            return summary;
        }
    }

    /** Returns whether to print a line, and counts it if not. */
    boolean admits(LogRecord line, long nowNanos) {
        return kinds.computeIfAbsent(line.getLoggerName() + " " + line.getMessage(), _ -> new Window(line, nowNanos))
                .admits(line);
    }

    /** Closes the expired windows and returns their summaries. */
    List<LogRecord> closeExpired(long nowNanos) {
        List<LogRecord> summaries = new ArrayList<>();
        Iterator<Window> oldestFirst = kinds.values().iterator();
        while (oldestFirst.hasNext()) {
            Window kind = oldestFirst.next();
            if (nowNanos - kind.sinceNanos < WINDOW_NANOS && kinds.size() <= KINDS_MAX) {
                break;
            }
            oldestFirst.remove();
            if (kind.suppressed > 0) {
                summaries.add(kind.summary());
            }
        }
        return summaries;
    }

    /** Closes all windows and returns their summaries. */
    List<LogRecord> closeAll() {
        List<LogRecord> summaries = kinds.values().stream()
                .filter(kind -> kind.suppressed > 0)
                .map(Window::summary)
                .toList();
        kinds.clear();
        return summaries;
    }

    /** Returns whether any suppressed line awaits its summary. */
    boolean hasSuppressed() {
        return kinds.values().stream().anyMatch(kind -> kind.suppressed > 0);
    }
}
