package io.murmur.sidecar.os.process;

import io.murmur.config.Platform;
import java.io.DataInputStream;
import java.io.IOException;
import java.io.InputStream;
import java.nio.ByteBuffer;
import java.nio.charset.StandardCharsets;
import java.util.HashMap;
import java.util.List;
import java.util.Map;
import java.util.concurrent.atomic.AtomicLong;
import java.util.concurrent.locks.LockSupport;

/**
 * A second process that kills a process group if this process is killed or stopped and cannot do so itself.
 *
 * <p>The watchdog repeatedly reads the group's id and a deadline from a pipe. It kills the group when the pipe closes
 * or the latest deadline passes. Deadlines are {@link System#nanoTime} values, which all processes share on Linux and
 * macOS. The watchdog is Murmur itself, because the container image has no other program.
 */
public final class Watchdog implements AutoCloseable {
    private static final int READY = 0;
    private static final List<String> JVM_OPTIONS = List.of(
            "-Xint",
            "-Xrs",
            "-Xmx16m",
            "-XX:+UseSerialGC",
            "-XX:-UsePerfData",
            "-XX:+DisableAttachMechanism",
            "--enable-native-access=ALL-UNNAMED");

    private final ChildProcess process;

    private Watchdog(ChildProcess process) {
        this.process = process;
    }

    /** Starts a watchdog without waiting for it to be ready. */
    public static Watchdog start() throws IOException {
        Map<String, String> environment = new HashMap<>(System.getenv());
        environment.keySet().removeAll(List.of("JAVA_TOOL_OPTIONS", "JDK_JAVA_OPTIONS", "_JAVA_OPTIONS"));
        List<String> command = Platform.CURRENT.command(Watchdog.class, JVM_OPTIONS);
        return new Watchdog(ChildProcess.start(command, environment, ChildProcess.Streams.PIPE));
    }

    /** Blocks until the watchdog is ready. */
    public void awaitReady() throws IOException {
        InputStream output = process.output();
        for (int next = output.read(); next != READY; next = output.read()) { // skips the JVM's warnings
            if (next < 0) {
                String errors = new String(process.errors().readNBytes(500), StandardCharsets.UTF_8);
                throw new IOException("the watchdog did not start: "
                        + errors.lines().findFirst().orElse("no message"));
            }
        }
    }

    /** Sets or extends the group's deadline. Throws if the watchdog has exited. */
    public void killAt(ProcessGroup group, long deadlineNanos) throws IOException {
        process.input()
                .write(ByteBuffer.allocate(12)
                        .putInt(group.id())
                        .putLong(deadlineNanos)
                        .array());
    }

    /** Stops the watchdog without killing the group. */
    @Override
    public void close() throws IOException {
        process.signal(PosixSignal.KILL);
        process.input().close();
        process.output().close();
        process.errors().close();
    }

    /** The entry point of the watchdog process. */
    public static void main(String[] arguments) throws IOException {
        // A service manager may signal all processes of a service at once.
        for (PosixSignal signal : List.of(
                PosixSignal.HUP,
                PosixSignal.INT,
                PosixSignal.QUIT,
                PosixSignal.TERM,
                PosixSignal.USR1,
                PosixSignal.USR2,
                PosixSignal.ALRM)) {
            signal.handleWith(PosixSignal.IGNORE);
        }
        new ProcessGroup(ProcessGroup.own()).signal(PosixSignal.CONT); // harmless, and preloads the code that kills
        System.out.write(READY);
        System.out.flush();
        DataInputStream input = new DataInputStream(System.in);
        ProcessGroup group = new ProcessGroup(input.readInt());
        AtomicLong deadline = new AtomicLong(input.readLong());
        Thread timer = Thread.ofPlatform().start(() -> {
            while (deadline.get() - System.nanoTime() > 0) {
                LockSupport.parkNanos(deadline.get() - System.nanoTime());
            }
            group.signal(PosixSignal.KILL);
        });
        try {
            while (true) {
                input.readInt();
                deadline.set(input.readLong());
            }
        } catch (IOException closed) {
            deadline.set(System.nanoTime());
            LockSupport.unpark(timer);
        }
    }
}
