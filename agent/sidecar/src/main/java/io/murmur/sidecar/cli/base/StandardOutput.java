package io.murmur.sidecar.cli.base;

import static java.lang.foreign.ValueLayout.JAVA_INT;
import static java.lang.foreign.ValueLayout.JAVA_SHORT;

import io.murmur.sidecar.os.process.Libc;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.time.Duration;
import java.util.concurrent.locks.LockSupport;

/**
 * Native queries about file descriptor 1 that the JDK does not offer. The first native call is slow, so commands avoid
 * them where possible.
 */
public final class StandardOutput {
    private static final int DESCRIPTOR = 1;

    // struct pollfd { int fd; short events; short revents; }
    private static final long POLLFD_BYTES = 8;
    private static final long REVENTS_OFFSET = 6;
    private static final int POLLERR_OR_POLLHUP = 0x08 | 0x10;

    /** Lets a command that has just printed its last line exit with its own code. */
    private static final Duration GRACE = Duration.ofSeconds(1);

    private StandardOutput() {}

    /**
     * Returns whether standard output is a terminal. {@code System.console()} would require standard input to be one
     * too.
     */
    static boolean isTerminal() {
        return Libc.call("isatty", DESCRIPTOR).asInt() == 1;
    }

    /** Exits the process once the pipe's reader has gone. An idle watch would not notice until its next write. */
    public static void exitWhenReaderIsGone() {
        Thread.ofPlatform().daemon().name("murmur-stdout").start(() -> {
            if (awaitHangUp()) {
                LockSupport.parkNanos(GRACE.toNanos());
                System.exit(Failure.UNWRITABLE);
            }
        });
    }

    private static boolean awaitHangUp() {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment pollfd = arena.allocate(POLLFD_BYTES, JAVA_INT.byteAlignment());
            pollfd.set(JAVA_INT, 0, DESCRIPTOR);
            return Libc.call("poll", pollfd.address(), 1, -1).asInt() == 1
                    && (pollfd.get(JAVA_SHORT, REVENTS_OFFSET) & POLLERR_OR_POLLHUP) != 0;
        }
    }
}
