package io.murmur.embedded;

import io.murmur.config.text.ControlCharacters;
import io.murmur.sidecar.api.Feature;
import io.murmur.sidecar.os.health.Trouble;
import io.murmur.sidecar.os.health.Troubles;
import java.lang.System.Logger;
import java.util.Arrays;
import org.jspecify.annotations.Nullable;

/** Reports a program that has thrown, is blocked, or has fallen so far behind that events are lost. Thread-safe. */
final class ProgramTrouble implements Feature {
    private static final Logger LOG = System.getLogger(ProgramTrouble.class.getName());

    /** Ticks are counted rather than time, so that a pause of the JVM is not blamed on the program. */
    private static final int BLOCKED_TICKS = 5;

    private final Troubles troubles;
    private final String agent;

    private String program = "";
    private @Nullable Thread thread;
    /** Null between callbacks. */
    private @Nullable String callback;

    private int ticks;
    private boolean overflowed;
    private @Nullable String failure;

    ProgramTrouble(Troubles troubles, String agent) {
        this.troubles = troubles;
        this.agent = agent;
    }

    /** Notes that the current thread enters a method of a program. */
    synchronized void enter(Class<?> type, String method) {
        program = type.getName();
        thread = Thread.currentThread();
        callback = method;
        ticks = 0;
    }

    synchronized void exit() {
        callback = null;
    }

    synchronized void overflowed() {
        overflowed = true;
    }

    /** Reports that the program has stopped for good. */
    synchronized void fail(String method, Throwable cause) {
        troubles.clear(Trouble.PROGRAM, line("is no longer blocked"));
        failure = line("has stopped: " + method + " threw " + cause + location(cause.getStackTrace()));
        troubles.raise(Trouble.PROGRAM, failure);
        LOG.log(Logger.Level.DEBUG, failure, cause);
    }

    /** Returns the reason why the program has stopped, or null. */
    synchronized @Nullable String failure() {
        return failure;
    }

    @Override
    public synchronized void tick() {
        if (failure != null) {
            return;
        }
        if (callback != null && thread != null && ++ticks > BLOCKED_TICKS) {
            String blocked = "is blocked: " + callback + " has run for more than " + BLOCKED_TICKS + " s";
            troubles.raise(Trouble.PROGRAM, line(blocked + location(thread.getStackTrace())));
        } else if (overflowed) {
            troubles.raise(Trouble.PROGRAM, line("is too slow, and has missed events or results"));
        } else if (!troubles.reason(Trouble.PROGRAM).isEmpty()) {
            troubles.clear(Trouble.PROGRAM, line("has caught up"));
        }
        overflowed = false;
    }

    private String line(String problem) {
        return ControlCharacters.escape("the program " + program + " in agent " + agent + " " + problem);
    }

    /** Returns the innermost line of the program's class, or else the innermost line outside the JDK. */
    private String location(StackTraceElement[] frames) {
        return Arrays.stream(frames)
                .filter(frame -> frame.getClassName().startsWith(program))
                .findFirst()
                .or(() -> Arrays.stream(frames)
                        .filter(frame -> !"java.base".equals(frame.getModuleName()))
                        .findFirst())
                .map(frame -> ", at " + frame.getFileName() + ":" + frame.getLineNumber())
                .orElse("");
    }
}
