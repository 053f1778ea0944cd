package io.murmur.sidecar.os.process;

import static java.lang.foreign.ValueLayout.JAVA_INT;

import java.io.IOException;
import java.io.InputStream;
import java.io.OutputStream;
import java.lang.foreign.Arena;
import java.lang.foreign.MemorySegment;
import java.util.ArrayList;
import java.util.List;
import java.util.Map;
import java.util.Set;
import java.util.concurrent.ConcurrentHashMap;
import java.util.concurrent.CountDownLatch;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.atomic.AtomicInteger;
import org.jspecify.annotations.Nullable;

/** A child process that leads its own process group. */
public final class ChildProcess {
    private static final int WNOHANG = 1;
    private static final int WUNTRACED = 2;

    /** The children whose status a thread awaits. */
    private static final Set<Integer> AWAITED = ConcurrentHashMap.newKeySet();

    /** What the child's standard input, output and error are connected to. */
    public enum Streams {
        INHERIT,
        DISCARD,
        /** Pipes to this process. The caller must close all three. */
        PIPE
    }

    /** The program is missing, or cannot be executed. */
    public static final class CannotRunException extends IOException {
        private static final long serialVersionUID = 1;

        private final int errno;

        CannotRunException(String program, int errno) {
            super("cannot run " + program + ": " + Libc.describe(errno));
            this.errno = errno;
        }

        /** Returns the code that a shell would exit with. */
        public int exitCode() {
            return errno == Libc.ENOENT ? 127 : 126;
        }
    }

    private final int pid;
    private final ProcessGroup group;
    private final List<PipeEnd> pipes;
    private final CountDownLatch exited = new CountDownLatch(1);
    private final AtomicInteger stopSignal = new AtomicInteger();
    private volatile int exitCode = 255;
    private volatile boolean killed;
    private volatile Runnable onChange = () -> {};

    static {
        // An ignored SIGCHLD is inherited from the parent, and would make the kernel discard the children's exit codes.
        PosixSignal.CHLD.handleWith(PosixSignal.DEFAULT);
    }

    private ChildProcess(int pid, List<PipeEnd> pipes) {
        this.pid = pid;
        this.group = new ProcessGroup(pid);
        this.pipes = pipes;
    }

    /** Returns a mutable copy of the environment that this process's caller gave it. */
    public static Map<String, String> environment() {
        return CallerState.environment();
    }

    /** Removes the variables that may hold the agent's keys and tokens, or credentials for its telemetry. */
    public static void removeSecrets(Map<String, String> environment) {
        environment
                .entrySet()
                .removeIf(each -> each.getKey().matches("MURMUR_.*|OTEL_.*_(HEADERS|CLIENT_KEY|CLIENT_CERTIFICATE)")
                        || (each.getKey().matches("OTEL_.*_ENDPOINT")
                                && each.getValue().contains("@")));
    }

    /** Starts a command, looked up in {@code PATH}. */
    public static ChildProcess start(List<String> command, Map<String, String> environment, Streams streams)
            throws IOException {
        return start(command, environment, streams, null);
    }

    /** Starts a command in place of this process: with the streams, descriptors and limits that the caller gave it. */
    public static ChildProcess startWrapped(List<String> command, Map<String, String> environment, Descriptors passed)
            throws IOException {
        return start(command, environment, Streams.INHERIT, passed);
    }

    /** Synchronized so that no child inherits another's pipes. */
    private static synchronized ChildProcess start(
            List<String> command, Map<String, String> environment, Streams streams, @Nullable Descriptors passed)
            throws IOException {
        List<PipeEnd> ours = new ArrayList<>();
        List<PipeEnd> theirs = new ArrayList<>();
        try (PosixSpawn spawn = new PosixSpawn()) {
            for (int stream = 0; stream <= 2; stream++) {
                switch (streams) {
                    case INHERIT -> spawn.inherit(stream);
                    case DISCARD -> spawn.discard(stream);
                    case PIPE -> {
                        List<PipeEnd> pipe = PipeEnd.open();
                        ours.add(stream == 0 ? pipe.getLast() : pipe.getFirst());
                        theirs.add(stream == 0 ? pipe.getFirst() : pipe.getLast());
                        spawn.connect(stream, theirs.getLast());
                    }
                }
            }
            ChildProcess child = new ChildProcess(spawn.start(command, environment, passed), ours);
            AWAITED.add(child.pid);
            Thread.ofPlatform().name("murmur-child").daemon().start(child::reap);
            return child;
        } catch (IOException e) {
            ours.forEach(PipeEnd::close);
            throw e;
        } finally {
            theirs.forEach(PipeEnd::close);
        }
    }

    private void reap() {
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment result = arena.allocate(JAVA_INT);
            while (awaitChange(result)) {
                int signal = result.get(JAVA_INT, 0) & 0x7f;
                int detail = (result.get(JAVA_INT, 0) >> 8) & 0xff;
                if (signal != 0x7f) {
                    killed = signal != 0;
                    exitCode = killed ? 128 + signal : detail;
                    break;
                }
                stopSignal.set(detail);
                onChange.run();
            }
        } finally {
            AWAITED.remove(pid);
            exited.countDown();
            onChange.run();
        }
        while (Libc.call("waitpid", -pid, 0, 0).asInt() > 0) {
            // the group's remaining orphans
        }
    }

    /** As PID 1 in a container, this process inherits the group's orphans, and reaps them meanwhile. */
    private boolean awaitChange(MemorySegment result) {
        int changed = Libc.call("getpid").asInt() == 1 ? 0 : -1;
        while (changed >= 0 && changed != pid) {
            changed = Libc.call("waitpid", -pid, result.address(), WUNTRACED).asInt();
        }
        return changed == pid
                || Libc.call("waitpid", pid, result.address(), WUNTRACED).asInt() == pid;
    }

    /**
     * As PID 1, reaps the processes that have ended without a parent. Only for a process that starts all its children
     * through this class.
     */
    static synchronized void reapOrphans() {
        int waitAny = WNOHANG | 4 | 0x0100_0000; // WEXITED, and WNOWAIT, which only looks
        try (Arena arena = Arena.ofConfined()) {
            MemorySegment info = arena.allocate(128, 8);
            while (Libc.call("waitid", 0, 0, info.fill((byte) 0).address(), waitAny)
                            .asInt()
                    == 0) {
                int ended = info.get(JAVA_INT, 16);
                if (ended == 0 || AWAITED.contains(ended)) {
                    return;
                }
                Libc.call("waitpid", ended, 0, WNOHANG);
            }
        }
    }

    /** Runs a task, on another thread, whenever the child stops or exits from now on. */
    void onChange(Runnable task) {
        onChange = task;
    }

    public ProcessGroup group() {
        return group;
    }

    public OutputStream input() {
        return pipes.get(0).asOutput();
    }

    public InputStream output() {
        return pipes.get(1).asInput();
    }

    public InputStream errors() {
        return pipes.get(2).asInput();
    }

    /** Signals the child only, not its descendants. */
    public void signal(PosixSignal signal) {
        if (!hasExited()) {
            Libc.call("kill", pid, signal.number());
        }
    }

    public boolean hasExited() {
        return exited.getCount() == 0;
    }

    /** Waits for the child itself to exit. Returns false on timeout. */
    public boolean awaitExit(long timeoutNanos) throws InterruptedException {
        return exited.await(timeoutNanos, TimeUnit.NANOSECONDS);
    }

    /** Returns the exit code, or 128 plus the signal number if a signal killed the child. Valid once it has exited. */
    public int exitCode() {
        return exitCode;
    }

    /** Returns whether a signal killed the child. A shell tells that from an exit with the same code. */
    boolean diedOfSignal() {
        return killed;
    }

    boolean diedOf(PosixSignal signal) {
        return killed && exitCode == signal.exitCode();
    }

    /** Returns and clears the number of the signal that last stopped the child; 0 if there is none. */
    int takeStopSignal() {
        return stopSignal.getAndSet(0);
    }
}
