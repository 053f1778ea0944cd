package io.murmur.sidecar.feature.log;

import java.util.List;
import java.util.concurrent.CopyOnWriteArrayList;
import java.util.logging.Formatter;
import java.util.logging.Handler;
import java.util.logging.Level;
import java.util.logging.LogRecord;
import java.util.logging.Logger;
import java.util.logging.SimpleFormatter;

/** Captures a class's log until it is closed. */
public final class Lines extends Handler implements AutoCloseable {
    private static final Formatter TEXT = new SimpleFormatter();

    private final Logger logger;
    private final Level before;
    private final List<String> seen = new CopyOnWriteArrayList<>();

    public Lines(Class<?> subject) {
        logger = loggerOf(subject);
        before = logger.getLevel();
        logger.addHandler(this);
    }

    /** Returns a class's logger by its released name, which omits the layer. */
    public static Logger loggerOf(Class<?> subject) {
        return Logger.getLogger(subject.getName().replaceFirst("sidecar\\.(os|trust|host|api|feature)\\.", "sidecar."));
    }

    /** Captures all levels. */
    public Lines all() {
        logger.setLevel(Level.ALL);
        return this;
    }

    /** Returns the level and message of each line. */
    public List<String> seen() {
        return List.copyOf(seen);
    }

    @Override
    public void publish(LogRecord line) {
        seen.add(PlainLines.level(line.getLevel()) + " " + TEXT.formatMessage(line));
    }

    @Override
    public void flush() {}

    @Override
    public void close() {
        logger.removeHandler(this);
        logger.setLevel(before);
    }
}
