package io.murmur.sidecar.os.process;

import static org.junit.jupiter.api.Assertions.assertTrue;

import java.io.IOException;
import java.io.UncheckedIOException;
import java.nio.charset.StandardCharsets;
import java.nio.file.Files;
import java.nio.file.Path;
import java.util.List;
import java.util.concurrent.TimeUnit;
import java.util.concurrent.locks.LockSupport;
import java.util.function.BooleanSupplier;
import org.jspecify.annotations.NullMarked;

/** Observes the processes that a test has started. */
@NullMarked
public final class Processes {
    private Processes() {}

    /** Returns whether a process exists and is not a zombie. */
    public static boolean runs(String pid) {
        try {
            Process ps = new ProcessBuilder("ps", "-o", "stat=", "-p", pid.strip()).start();
            String state = new String(ps.getInputStream().readAllBytes(), StandardCharsets.UTF_8).strip();
            return !state.isEmpty() && !state.startsWith("Z");
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static void awaitEnd(String pid) {
        await("process " + pid + " ends", () -> !runs(pid));
    }

    /** Returns the lines of a file; empty if it does not exist yet. */
    public static List<String> lines(Path file) {
        try {
            return Files.exists(file) ? Files.readAllLines(file) : List.of();
        } catch (IOException e) {
            throw new UncheckedIOException(e);
        }
    }

    public static void await(String what, BooleanSupplier condition) {
        long deadline = System.nanoTime() + TimeUnit.SECONDS.toNanos(40);
        while (!condition.getAsBoolean()) {
            assertTrue(System.nanoTime() - deadline < 0, "timed out waiting until " + what);
            LockSupport.parkNanos(TimeUnit.MILLISECONDS.toNanos(50));
        }
    }
}
