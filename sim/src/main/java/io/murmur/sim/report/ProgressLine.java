package io.murmur.sim.report;

import java.io.PrintWriter;
import java.util.concurrent.TimeUnit;

/** Shows progress from a thread of its own, because set-up or a single round can take minutes. */
public final class ProgressLine implements AutoCloseable {
    private static final String CLEAR = "\r\u001b[K";
    /** A line that wraps cannot be overwritten. */
    private static final int COLUMNS = 79;

    private static final long REDRAW_NANOS = TimeUnit.MILLISECONDS.toNanos(250);
    private static final long LOG_NANOS = TimeUnit.SECONDS.toNanos(30);

    private final PrintWriter err;
    private final Style style;
    private final long startNanos = System.nanoTime();
    private final ProgressText text = new ProgressText(() -> (System.nanoTime() - startNanos) / 1e9);
    private final Thread timer = Thread.ofPlatform().name("progress").daemon().unstarted(this::repeat);
    private boolean drawn;
    private boolean closed;

    /** How progress is shown. */
    public enum Style {
        NONE,
        /** One line that is overwritten, and erased at the end. */
        TERMINAL,
        /** A plain line every 30 seconds, so a short run prints none. */
        LOG
    }

    private ProgressLine(PrintWriter err, Style style) {
        this.err = err;
        this.style = style;
    }

    public static ProgressLine start(PrintWriter err, Style style) {
        ProgressLine line = new ProgressLine(err, style);
        if (style != Style.NONE) {
            line.timer.start();
        }
        return line;
    }

    /** Returns the receiver of the progress. */
    public ProgressText text() {
        return text;
    }

    private synchronized void repeat() {
        long interval = style == Style.TERMINAL ? REDRAW_NANOS : LOG_NANOS;
        long due = startNanos + interval;
        try {
            while (!closed) {
                if (System.nanoTime() - due >= 0) {
                    show();
                    due = System.nanoTime() + interval;
                }
                TimeUnit.NANOSECONDS.timedWait(this, due - System.nanoTime());
            }
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }

    synchronized void show() {
        String line = text.line();
        drawn = style == Style.TERMINAL;
        if (drawn) {
            err.print(CLEAR + line.substring(0, Math.min(COLUMNS, line.length())));
        } else {
            err.println("murmur sim: " + line);
        }
        err.flush();
    }

    /** Erases the line. Nothing is printed afterwards. */
    @Override
    public synchronized void close() {
        closed = true;
        notifyAll();
        if (drawn) {
            drawn = false;
            err.print(CLEAR);
            err.flush();
        }
    }
}
