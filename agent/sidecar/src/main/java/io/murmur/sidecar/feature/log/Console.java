package io.murmur.sidecar.feature.log;

import io.murmur.config.Config;
import io.murmur.config.Config.LogFormat;
import io.murmur.config.Config.LogLevel;
import io.murmur.sidecar.os.process.TaskThreads;
import java.io.PrintWriter;
import java.util.ArrayList;
import java.util.List;
import java.util.concurrent.Executors;
import java.util.concurrent.ScheduledExecutorService;
import java.util.concurrent.TimeUnit;
import java.util.function.LongSupplier;
import java.util.logging.Formatter;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;

/** Prints the process's log, rate-limited by a {@link RepeatFilter}. */
public final class Console extends Handler implements AutoCloseable {
    /** The parent of all Murmur loggers. Referenced here because the JDK drops an unreferenced logger and its level. */
    private static final Logger MURMUR = Logger.getLogger("io.murmur");

    private static final Logger ROOT = Logger.getLogger("");

    private final LogWriter out;
    private final LongSupplier nanos;
    private final RepeatFilter repeats = new RepeatFilter();
    private final ScheduledExecutorService executor =
            Executors.newSingleThreadScheduledExecutor(TaskThreads.named("murmur-log"));
    private final List<Handler> previous = new ArrayList<>();
    private boolean scheduled;
    private long dropped;

    Console(PrintWriter out, Config.Log settings, LongSupplier nanos) {
        this.out = new LogWriter(out);
        this.nanos = nanos;
        setFormatter(formatter(settings.format()));
        setLevel(level(settings.level()));
    }

    /** Installs a console in place of the root logger's handlers. */
    public static Console install(PrintWriter out, Config.Log settings) {
        Console console = new Console(out, settings, System::nanoTime);
        for (Handler other : ROOT.getHandlers()) {
            console.previous.add(other);
            ROOT.removeHandler(other);
        }
        ROOT.addHandler(console);
        MURMUR.setLevel(console.getLevel());
        LastingLog.disableReset();
        return console;
    }

    /** Sets the minimum level to print. */
    public void changeLevel(LogLevel minimum) {
        setLevel(level(minimum));
        MURMUR.setLevel(getLevel());
    }

    private static Formatter formatter(LogFormat format) {
        return switch (format) {
            case PLAIN -> new PlainLines();
            case JSON -> new JsonLines();
        };
    }

    private static Level level(LogLevel level) {
        return switch (level) {
            case DEBUG -> Level.FINE;
            case INFO -> Level.INFO;
            case WARNING -> Level.WARNING;
            case ERROR -> Level.SEVERE;
        };
    }

    @Override
    public void publish(LogRecord line) {
        if (isLoggable(line)) {
            synchronized (this) {
                long now = nanos.getAsLong();
                print(repeats.closeExpired(now));
                if (repeats.admits(line, now)) {
                    print(List.of(line));
                } else {
                    scheduleSummaries();
                }
            }
        }
    }

    /** Schedules the summaries of suppressed lines, in case nothing else is logged to trigger them. */
    private void scheduleSummaries() {
        if (!scheduled && !executor.isShutdown()) {
            scheduled = true;
            var _ = executor.schedule(this::printSummaries, RepeatFilter.WINDOW_NANOS, TimeUnit.NANOSECONDS);
        }
    }

    synchronized void printSummaries() {
        scheduled = false;
        print(repeats.closeExpired(nanos.getAsLong()));
        if (repeats.hasSuppressed()) {
            scheduleSummaries();
        }
    }

    private void print(List<LogRecord> lines) {
        for (LogRecord line : lines) {
            dropped = out.write(droppedNotice() + getFormatter().format(line)) ? 0 : dropped + 1;
        }
    }

    private String droppedNotice() {
        LogRecord notice = new LogRecord(Level.WARNING, "lines dropped while the log was not read: " + dropped);
        notice.setLoggerName(MURMUR.getName());
        return dropped == 0 ? "" : getFormatter().format(notice);
    }

    @Override
    public void flush() {}

    /** Prints the pending summaries and restores the previous handlers. */
    @Override
    public synchronized void close() {
        ROOT.removeHandler(this);
        previous.forEach(ROOT::addHandler);
        previous.clear();
        executor.shutdownNow();
        print(repeats.closeAll());
        out.close();
    }
}
