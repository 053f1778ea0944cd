package io.murmur.sidecar.testing;

import static org.junit.jupiter.api.Assertions.assertFalse;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;

/** Waits for what real agents do, and leaves the processor to them meanwhile. */
public final class Eventually {
    private static final long STEP_NANOS = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long PATIENCE_NANOS = TimeUnit.MINUTES.toNanos(2);

    private Eventually() {}

    /** Something that a test waits for. */
    @FunctionalInterface
    public interface Awaited<E extends Exception> {
        boolean holds() throws E;
    }

    /** Blocks until a condition holds. Fails when the test's time is over. */
    public static <E extends Exception> void until(Awaited<E> condition) throws E {
        long begin = System.nanoTime();
        while (!condition.holds()) {
            assertFalse(Thread.interrupted() || System.nanoTime() - begin > PATIENCE_NANOS, "not in time");
            LockSupport.parkNanos(STEP_NANOS);
        }
    }
}
