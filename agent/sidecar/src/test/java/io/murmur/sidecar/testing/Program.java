package io.murmur.sidecar.testing;

import static org.junit.jupiter.api.Assumptions.assumeTrue;

import io.murmur.protocol.testing.Starvation;
import java.io.File;
import java.io.IOException;
import java.net.URI;
import java.net.http.HttpRequest;
import java.nio.file.Files;
import java.nio.file.Path;
import java.time.Duration;
import java.util.Collection;
import java.util.List;
import java.util.Map;
import java.util.Optional;
import java.util.concurrent.Callable;
import java.util.concurrent.TimeUnit;
import java.util.stream.Stream;

/** A child process of a test. Its output goes to a file. */
public final class Program implements AutoCloseable {
    private static final long TIMEOUT_NANOS = TimeUnit.MINUTES.toNanos(2);

    private final String name;
    private final Process process;
    private final Path log;

    private Program(String name, Process process, Path log) {
        this.name = name;
        this.process = process;
        this.log = log;
    }

    /** Returns the path of an installed program, or skips the test if it is missing. */
    public static String onThePath(String name) {
        Optional<Path> found = find(name);
        assumeTrue(found.isPresent(), "skipped: there is no '" + name + "' on the PATH");
        return found.orElseThrow().toString();
    }

    /** Returns whether a program is on the PATH. */
    public static boolean installed(String name) {
        return find(name).isPresent();
    }

    private static Optional<Path> find(String name) {
        return Stream.of(System.getenv().getOrDefault("PATH", "").split(File.pathSeparator))
                .map(folder -> Path.of(folder, name))
                .filter(Files::isExecutable)
                .findFirst();
    }

    /**
     * Starts a process.
     *
     * @param name its name in failure messages, and the name of its log file
     */
    public static Program start(String name, Path folder, List<String> command, Map<String, String> environment)
            throws IOException {
        Path log = folder.resolve(name + ".log");
        Starvation.watch(log);
        ProcessBuilder builder = new ProcessBuilder(command)
                .directory(folder.toFile())
                .redirectErrorStream(true)
                .redirectOutput(ProcessBuilder.Redirect.appendTo(log.toFile()));
        builder.environment().putAll(environment);
        return new Program(name, builder.start(), log);
    }

    /** Blocks until a condition holds. Fails on timeout, or if the process exits. */
    public void await(String what, Callable<Boolean> condition) throws Exception {
        awaitNone(what, () -> condition.call() ? List.of() : List.of("the condition is false"));
    }

    /** Blocks until nothing is missing. Fails with the missing items on timeout, or if the process exits. */
    public void awaitNone(String what, Callable<? extends Collection<String>> missing) throws Exception {
        long end = System.nanoTime() + TIMEOUT_NANOS;
        for (Collection<String> left = missing.call(); !left.isEmpty(); left = missing.call()) {
            if (process.waitFor(100, TimeUnit.MILLISECONDS)) {
                throw new AssertionError(name + " exited with " + process.exitValue() + ":\n" + log());
            }
            if (System.nanoTime() - end > 0) {
                throw new AssertionError("timed out: " + what + "\n" + String.join("\n", left) + "\n" + log());
            }
        }
    }

    /** Blocks until a GET of the URI returns 200. */
    public void awaitOk(URI uri) throws Exception {
        await(name + " responds", () -> status(uri) == 200);
    }

    private static int status(URI uri) throws InterruptedException {
        try {
            return PlainHttp.send(HttpRequest.newBuilder(uri));
        } catch (IOException notListening) {
            return 0;
        }
    }

    /** Returns the output so far. */
    public String log() throws IOException {
        return Files.readString(log);
    }

    public boolean running() {
        return process.isAlive();
    }

    /** Waits up to the given time for the process to exit, and returns whether it did. */
    public boolean endsWithin(Duration time) throws InterruptedException {
        return process.waitFor(time.toNanos(), TimeUnit.NANOSECONDS);
    }

    public long pid() {
        return process.pid();
    }

    /** Kills the process with SIGKILL. */
    public void kill() throws InterruptedException {
        process.destroyForcibly().waitFor();
    }

    /** Sends SIGTERM, and waits for the process to exit. */
    public void stop() throws InterruptedException {
        process.destroy();
        awaitExit();
    }

    /** Waits for the process to exit, and returns its exit code. */
    public int awaitExit() throws InterruptedException {
        if (!process.waitFor(TIMEOUT_NANOS, TimeUnit.NANOSECONDS)) {
            throw new AssertionError(name + " did not exit in time");
        }
        return process.exitValue();
    }

    @Override
    public void close() {
        try {
            kill(); // waits, because the test may next delete the files of the process or reuse its ports
        } catch (InterruptedException e) {
            Thread.currentThread().interrupt();
        }
    }
}
