package io.murmur.sidecar.feature.call;

import java.util.concurrent.Semaphore;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;

/** Lets long responses wait for memory, one at a time. In a burst, those that do not fit would be lost. Thread-safe. */
final class ResponseGate {
    private static final int LONG_BYTES = 16 << 10;
    private static final long WAIT_NANOS = 5_000_000_000L;
    private static final long POLL_NANOS = 10_000_000;

    private final CallCommands commands;
    private final Semaphore turn = new Semaphore(1, true);

    ResponseGate(CallCommands commands) {
        this.commands = commands;
    }

    boolean send(int bytes, BooleanSupplier respond) {
        if (bytes < LONG_BYTES) {
            return respond.getAsBoolean();
        }
        long endNanos = System.nanoTime() + WAIT_NANOS;
        turn.acquireUninterruptibly();
        try {
            while (System.nanoTime() - endNanos < 0 && !commands.ask(calls -> calls.hasRoomFor(bytes))) {
                LockSupport.parkNanos(POLL_NANOS);
            }
            return respond.getAsBoolean();
        } finally {
            turn.release();
        }
    }
}
