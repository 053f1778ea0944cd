package io.murmur.sidecar.testing;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Polls a condition on real agents, yielding the CPU to them in between. */
public final class Eventually {
    private static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(2);

    private Eventually() {}

    /** A condition to wait for. */
    @FunctionalInterface
    public interface Awaited<E extends Exception> {
        boolean holds() throws E;
    }

    /** Blocks until a condition holds. Fails after two minutes, or when the test's timeout interrupts it. */
    public static <E extends Exception> void until(Awaited<E> condition) throws E {
        long start = System.nanoTime();
        while (!condition.holds()) {
            assertFalse(Thread.interrupted() || System.nanoTime() - start > TIMEOUT_NANOS, "timed out");
            LockSupport.parkNanos(STEP_NANOS);
        }
    }
}
