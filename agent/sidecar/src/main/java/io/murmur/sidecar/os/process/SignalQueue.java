package io.murmur.sidecar.os.process;

import java.time.Duration;
import java.util.ArrayList;
import java.util.List;
import java.util.Objects;
import java.util.Optional;
import java.util.concurrent.ArrayBlockingQueue;
import java.util.concurrent.BlockingQueue;
import java.util.concurrent.TimeUnit;

/**
 * Queues the signals that this process receives. While a queue is open they have no other effect.
 *
 * <p>The JVM does not let Java code handle SIGQUIT, and a native handler must not call into Java. SIGQUIT's handler is
 * therefore the C function {@code sigignore}, which marks the signal as ignored. {@link #poll} detects that mark and
 * reinstalls the handler.
 */
public final class SignalQueue implements AutoCloseable {
    private static final List<PosixSignal> HANDLED_IN_JAVA = List.of(
            PosixSignal.HUP,
            PosixSignal.INT,
            PosixSignal.TERM,
            PosixSignal.USR1,
            PosixSignal.USR2,
            PosixSignal.ALRM,
            PosixSignal.TSTP,
            PosixSignal.WINCH,
            PosixSignal.ABRT,
            PosixSignal.XCPU,
            PosixSignal.VTALRM,
            PosixSignal.PROF,
            PosixSignal.IO,
            PosixSignal.PWR);
    private static final long QUIT_HANDLER =
            Libc.symbol("sigignore").orElseThrow().address();

    // Handlers are process-wide. The first queue to open installs them, and the last to close restores the previous
    // ones.
    private static final List<SignalQueue> OPEN = new ArrayList<>();
    private static final List<Runnable> RESTORE = new ArrayList<>();

    private final BlockingQueue<Optional<PosixSignal>> received = new ArrayBlockingQueue<>(64);

    private SignalQueue() {}

    public static synchronized SignalQueue open() {
        if (OPEN.isEmpty()) {
            HANDLED_IN_JAVA.forEach(signal -> RESTORE.add(SignalHandlers.handle(signal.name(), () -> publish(signal))));
            long previous = PosixSignal.QUIT.handleWith(QUIT_HANDLER);
            RESTORE.add(() -> PosixSignal.QUIT.handleWith(previous));
        }
        OPEN.add(new SignalQueue());
        return OPEN.getLast();
    }

    private static synchronized void publish(PosixSignal signal) {
        OPEN.forEach(queue -> queue.received.offer(Optional.of(signal)));
    }

    /**
     * Returns the next signal, or empty on timeout. A SIGQUIT that arrives during the wait is returned by the next
     * call.
     */
    public Optional<PosixSignal> poll(Duration timeout) throws InterruptedException {
        if (PosixSignal.QUIT.handleWith(QUIT_HANDLER) == PosixSignal.IGNORE) {
            publish(PosixSignal.QUIT);
        }
        return Objects.requireNonNullElse(received.poll(timeout.toNanos(), TimeUnit.NANOSECONDS), Optional.empty());
    }

    /** Makes a {@link #poll} return at once. */
    void wake() {
        var _ = received.offer(Optional.empty());
    }

    @Override
    public void close() {
        synchronized (SignalQueue.class) {
            if (OPEN.remove(this) && OPEN.isEmpty()) {
                RESTORE.forEach(Runnable::run);
                RESTORE.clear();
            }
        }
    }
}
