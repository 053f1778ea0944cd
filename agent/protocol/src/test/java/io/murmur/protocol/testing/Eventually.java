package io.murmur.protocol.testing;

import static org.junit.jupiter.api.Assertions.fail;

import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.Predicate;

/** Polls a condition on real agents, yielding the CPU to them in between. */
public final class Eventually {
    private static final int PAUSE_FACTOR = 5;
    private static final long PAUSE_NANOS_MIN = TimeUnit.MILLISECONDS.toNanos(5);
    private static final long PAUSE_NANOS_MAX = TimeUnit.MILLISECONDS.toNanos(100);
    private static final long TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(2);

    private Eventually() {}

    /** A condition to wait for. */
    @FunctionalInterface
    public interface Awaited<E extends Exception> {
        boolean holds() throws E;
    }

    /** A value that changes over time. */
    @FunctionalInterface
    public interface Read<T, E extends Exception> {
        T get() throws E;
    }

    /** Reads until a value matches, and returns that value: a second read might differ. Fails as {@link #until} does. */
    public static <T, E extends Exception> T read(Read<T, E> read, Predicate<? super T> wanted) throws E {
        long start = System.nanoTime();
        while (true) {
            long readStart = System.nanoTime();
            T value = read.get();
            if (wanted.test(value)) {
                return value;
            }
            long now = System.nanoTime();
            if (Thread.interrupted() || now - start > TIMEOUT_NANOS) {
                fail("timed out at " + value);
            }
            // Repeating a costly read, such as a command, at the shortest pause would fill a core.
            LockSupport.parkNanos(Math.clamp(PAUSE_FACTOR * (now - readStart), PAUSE_NANOS_MIN, PAUSE_NANOS_MAX));
        }
    }

    /** Blocks until a condition holds. Fails after two minutes, or when the test's timeout interrupts it. */
    public static <E extends Exception> void until(Awaited<E> condition) throws E {
        var _ = read(condition::holds, holds -> holds);
    }
}
