package io.murmur.sidecar.os.process;

import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import org.jspecify.annotations.Nullable;

/**
 * Makes a child in another process group behave as part of this process's shell job.
 *
 * <p>Only the terminal's foreground group may read from it or configure it; the kernel stops any other group that
 * tries. If this process is a whole shell job, the child gets the foreground at once. Otherwise it gets it only when it is
 * stopped for that. Until then Ctrl-C reaches the calling script, and a pager in the same pipeline keeps the keyboard.
 */
public final class JobControl implements AutoCloseable {
    private static final int SIG_BLOCK = Libc.MAC ? 1 : 0;
    private static final int SIG_UNBLOCK = Libc.MAC ? 2 : 1;
    private static final int SIGSET_BYTES = 128;
    private static final int SEEK_CUR = 1;
    private static final int TERMIOS_BYTES = 128;
    private static final int TCSANOW = 0;

    private final ChildProcess child;

    /** The {@code FILE} of the controlling terminal, or 0 if there is none. */
    private final long terminal;

    /** The terminal's modes from before the child first had it. */
    private @Nullable MemorySegment modes;

    private boolean childHasTerminal;
    private boolean suspending;

    public JobControl(ChildProcess child) {
        this.child = child;
        try (Arena arena = Arena.ofConfined()) {
            long path = arena.allocateFrom("/dev/tty").address();
            this.terminal =
                    Libc.call("fopen", path, arena.allocateFrom("r").address()).value();
        }
        if (offerTerminal()) {
            child.group().signalOwn(PosixSignal.CONT); // it may have tried the terminal already
        }
    }

    /** Only the child's own stops are reported, and a command such as {@code timeout} does not stop with its children. */
    private boolean offerTerminal() {
        boolean isWholeJob =
                terminal != 0 && Libc.call("getpid").asInt() == ProcessGroup.own() && !isPipe(1) && !isPipe(2);
        return isWholeJob && handOver();
    }

    private static boolean isPipe(int stream) {
        return Libc.call("isatty", stream).asInt() == 0
                && Libc.call("lseek", stream, 0, SEEK_CUR).value() < 0;
    }

    /** Returns false if this job is in the background. */
    private boolean handOver() {
        int foreground = Libc.call("tcgetpgrp", descriptor()).asInt();
        if (foreground == ProcessGroup.own()) {
            if (modes == null) {
                modes = Arena.global().allocate(TERMIOS_BYTES, 8);
                Libc.call("tcgetattr", descriptor(), modes.address());
            }
            setForeground(child.group().id());
            childHasTerminal = true;
        }
        return foreground == ProcessGroup.own() || foreground == child.group().id();
    }

    /** Suspends the child. {@link #followStop} then suspends this process. */
    public void suspend() {
        suspending = true;
        child.group().signal(PosixSignal.TSTP);
    }

    /**
     * If the child has stopped, hands it the terminal, or stops this process too until the shell resumes the job.
     * Returns whether the child is waiting for SIGCONT.
     */
    public boolean followStop() {
        int signal = child.takeStopSignal();
        boolean wantsTerminal =
                terminal != 0 && (signal == PosixSignal.TTIN.number() || signal == PosixSignal.TTOU.number());
        if (signal == 0 || !(wantsTerminal || childHasTerminal || suspending)) {
            return false;
        }
        if (wantsTerminal && handOver()) {
            return true;
        }
        boolean byTerminal = wantsTerminal || childHasTerminal; // the terminal signalled only the child's group
        takeTerminalBack();
        stop(wantsTerminal ? PosixSignal.TTIN : PosixSignal.TSTP, byTerminal);
        suspending = false;
        var _ = offerTerminal();
        return true;
    }

    /** Stops this process with the signal's default action. Returns when it is resumed. */
    public static void stopThisProcess(PosixSignal signal) {
        stop(signal, false);
    }

    /**
     * The shell may resume the job as soon as any of its processes has stopped. This thread therefore raises its own
     * signal, blocked, before it signals the others: an early SIGCONT discards it, and otherwise unblocking it stops
     * this process.
     */
    private static void stop(PosixSignal signal, boolean wholeJob) {
        try (Arena arena = Arena.ofConfined()) {
            long set = arena.allocate(SIGSET_BYTES, 8).address();
            Libc.call("sigaddset", set, signal.number());
            withHandler(signal, PosixSignal.DEFAULT, () -> {
                Libc.call("pthread_sigmask", SIG_BLOCK, set, 0);
                Libc.call("raise", signal.number());
                if (wholeJob) {
                    Libc.call("kill", 0, signal.number());
                }
                Libc.call("pthread_sigmask", SIG_UNBLOCK, set, 0);
            });
        }
    }

    private void takeTerminalBack() {
        if (childHasTerminal) {
            setForeground(ProcessGroup.own());
            childHasTerminal = false;
        }
    }

    private void setForeground(int group) {
        withHandler(PosixSignal.TTOU, PosixSignal.IGNORE, () -> Libc.call("tcsetpgrp", descriptor(), group));
    }

    private int descriptor() {
        return Libc.call("fileno", terminal).asInt();
    }

    private static void withHandler(PosixSignal signal, long handler, Runnable action) {
        long previous = signal.handleWith(handler);
        action.run();
        signal.handleWith(previous);
    }

    @Override
    public void close() {
        if (terminal != 0) {
            if (childHasTerminal && child.diedOf(PosixSignal.INT)) {
                Libc.call("kill", 0, PosixSignal.INT.number()); // Ctrl-C has reached only the child's group
            }
            boolean restores = childHasTerminal && child.diedOfSignal();
            takeTerminalBack();
            if (restores && modes != null) { // a shell does this only if its own child is killed
                long saved = modes.address();
                withHandler(
                        PosixSignal.TTOU,
                        PosixSignal.IGNORE,
                        () -> Libc.call("tcsetattr", descriptor(), TCSANOW, saved));
            }
            Libc.call("fclose", terminal);
        }
    }
}
